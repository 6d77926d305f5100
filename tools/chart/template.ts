// Turns a function of the library into a Helm template, so that no text is written twice. It calls
// the function for every combination of some switches, and finds the condition of each line.

/** @typedef {{ [name: string]: boolean }} Switches */

/** @param {string[]} names @returns {Switches[]} */
const combine = (names) =>
  names.reduce(
    (/** @type {Switches[]} */ all, name) =>
      all.flatMap((each) => [true, false].map((isOn) => ({ ...each, [name]: isOn }))),
    [{}],
  );

/** @typedef {{ text: string, variants: Set<number> }} Line */

/**
 * Adds the lines of one variant to those of the earlier ones, sharing as many as possible.
 *
 * @param {Line[]} merged
 * @param {string[]} texts
 * @param {number} variant
 */
function merge(merged, texts, variant) {
  const shared = [...merged, 0].map(() => Array(texts.length + 1).fill(0));
  for (let old = merged.length - 1; old >= 0; old -= 1)
    for (let at = texts.length - 1; at >= 0; at -= 1)
      shared[old][at] =
        merged[old].text === texts[at]
          ? shared[old + 1][at + 1] + 1
          : Math.max(shared[old + 1][at], shared[old][at + 1]);
  /** @type {Line[]} */
  const result = [];
  for (let [old, at] = [0, 0]; old < merged.length || at < texts.length; ) {
    if (merged[old]?.text === texts[at]) {
      merged[old].variants.add(variant);
      result.push(merged[old++]);
      at += 1;
    } else if (old < merged.length && shared[old + 1][at] === shared[old][at])
      result.push(merged[old++]);
    else result.push({ text: texts[at++], variants: new Set([variant]) });
  }
  return result;
}

/**
 * A condition that holds for exactly the chosen combinations. It is empty if that is all of them.
 *
 * @param {Switches[]} all
 * @param {Set<number>} chosen
 * @param {{ [name: string]: string }} expressions of the switches
 */
function findCondition(all, chosen, expressions) {
  const select = (/** @type {[string, boolean][]} */ term) =>
    all.flatMap((each, index) => (term.every(([name, isOn]) => each[name] === isOn) ? index : []));
  const join = (/** @type {string} */ operator, /** @type {string[]} */ parts) =>
    parts.length > 1 ? `(${operator} ${parts.join(' ')})` : (parts[0] ?? '');
  const covered = new Set();
  const terms = [];
  for (const index of chosen) {
    if (covered.has(index)) continue;
    let term = Object.entries(all[index]);
    for (const name of Object.keys(expressions).reverse()) {
      const shorter = term.filter(([other]) => other !== name);
      if (select(shorter).every((each) => chosen.has(each))) term = shorter;
    }
    for (const each of select(term)) covered.add(each);
    const tests = term.map(([name, isOn]) =>
      isOn ? expressions[name] : `(not ${expressions[name]})`,
    );
    terms.push(join('and', tests));
  }
  return join('or', terms).replace(/^\((.*)\)$/, '$1');
}

/**
 * @param {object} source
 * @param {string} source.name of the Helm template, which takes the release's settings
 * @param {{ [name: string]: string }} source.switches each with its expression in a template
 * @param {(on: Switches) => string[]} source.render the lines, with markers in place of values
 * @param {{ [marker: string]: string }} [source.markers] each with its expression in a template
 * @param {(line: string, fill: (text: string) => string) => string} [source.convert] one line
 */
export function toTemplate({
  name,
  switches,
  render,
  markers = {},
  convert = (line, fill) => fill(line),
}) {
  const all = combine(Object.keys(switches));
  const lines = all.reduce(
    (/** @type {Line[]} */ merged, on, index) => merge(merged, render(on), index),
    [],
  );
  const names = Object.keys(markers).map((each) =>
    /^\d/.test(each) ? `(?<!\\d)${each}(?!\\d)` : each.replace('{', '\\{'),
  );
  const pattern = new RegExp(['\\{\\{', ...names].join('|'), 'g');
  const fill = (/** @type {string} */ text) =>
    text.replaceAll(pattern, (marker) => `{{ ${markers[marker] ?? '"{{"'} }}`);
  let open = '';
  const body = [...lines, undefined].flatMap((line) => {
    const [previous, condition] = [open, line ? findCondition(all, line.variants, switches) : ''];
    open = condition;
    return [
      ...(previous && previous !== condition ? ['{{- end }}'] : []),
      ...(condition && previous !== condition ? [`{{- if ${condition} }}`] : []),
      ...(line ? [convert(line.text, fill) || '{{ "" }}'] : []),
    ];
  });
  return `{{/* Generated from the library by \`npm run generate\`. */}}
{{- define "redisha.${name}" }}
${body.join('\n')}
{{- end }}
`;
}
