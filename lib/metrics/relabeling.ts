/** A Prometheus relabeling rule. */
export interface RelabelingProps {
  /**
   * The labels whose values are concatenated.
   *
   * @default - none
   */
  readonly sourceLabels?: string[];

  /**
   * The separator between the concatenated values.
   *
   * @default ';'
   */
  readonly separator?: string;

  /**
   * The regular expression that the concatenated values must match in full.
   *
   * @default '(.*)'
   */
  readonly regex?: string;

  /**
   * The modulus applied to the hash of the concatenated values, for the `hashmod` action.
   *
   * @default - none
   * @limit { minimum: 1 }
   */
  readonly modulus?: number;

  /**
   * The label to write the result to.
   *
   * @default - none
   */
  readonly targetLabel?: string;

  /**
   * The target label's new value. May refer to capture groups of `regex`.
   *
   * @default '$1'
   */
  readonly replacement?: string;

  /**
   * The action to perform.
   *
   * @default RelabelAction.REPLACE
   * @see https://prometheus.io/docs/prometheus/latest/configuration/configuration/#relabel_config
   */
  readonly action?: RelabelAction;
}

/** The action of a relabeling rule. */
export enum RelabelAction {
  /** Write `replacement` to the target label if the regex matches. */
  REPLACE = 'replace',
  /** Keep only the targets or samples that match. */
  KEEP = 'keep',
  /** Drop the targets or samples that match. */
  DROP = 'drop',
  /** Keep the targets or samples whose source labels equal the target label. */
  KEEP_EQUAL = 'keepequal',
  /** Drop the targets or samples whose source labels equal the target label. */
  DROP_EQUAL = 'dropequal',
  /** Write a hash of the source labels, modulo `modulus`, to the target label. */
  HASH_MOD = 'hashmod',
  /** Copy the labels whose names match to new names. */
  LABEL_MAP = 'labelmap',
  /** Remove the labels whose names match. */
  LABEL_DROP = 'labeldrop',
  /** Remove the labels whose names do not match. */
  LABEL_KEEP = 'labelkeep',
  /** Write the source labels in lowercase to the target label. */
  LOWERCASE = 'lowercase',
  /** Write the source labels in uppercase to the target label. */
  UPPERCASE = 'uppercase',
}
