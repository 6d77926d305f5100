/**
 * A limit on one prop, with its hint. A prop declares it in its docstring, and synth, the JSON
 * schemas, the Helm chart and the reference all read that declaration.
 *
 * A value must meet every condition. In a list or a map, each element must.
 */
export interface Limit {
  /** Applies the limit to this field of a Kubernetes struct: `ports.containerPort`. */
  readonly field?: string;
  /** Applies the limit to the keys of a map. */
  readonly keys?: boolean;

  /** The value must match. Go reads patterns too, so they have no lookaround or backreference. */
  readonly pattern?: string;
  /** The value must not match. */
  readonly except?: string;
  readonly maxLength?: number;
  /** A number, or a size, duration or CPU quantity with its unit. */
  readonly minimum?: number | string;
  readonly maximum?: number | string;
  readonly whole?: boolean;
  readonly noneOf?: readonly (number | string)[];
  /** The list or map itself must have an element. */
  readonly nonEmpty?: boolean;

  /** Whether synth reads the value, so that an AWS CDK token cannot stand for it. */
  readonly literal?: boolean;
  /** Whether the value may be a password, and must be kept out of messages. */
  readonly sensitive?: boolean;

  readonly reason: string;
  /** @default - that of the previous limit, or the range */
  readonly allowed: string;
  /** @default - that of the previous limit, or to leave the prop out */
  readonly fix: string;
}

/** One of a prop's declared limits: a format's name, a format for one field, or a limit of its own. */
export type Declaration =
  string | { readonly field: string; readonly format: string } | Partial<Limit>;
