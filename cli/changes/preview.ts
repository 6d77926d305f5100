// Formats the parts of a change that both `diff` and `apply` show.

import { type KubeObject, objectTitle } from '../kube';
import { withPrefix } from '../layout';
import { withoutDuplicates } from '../lists';
import { printable } from '../untrusted-text';
import type { Detail } from './differences';
import { type Changes, type MatchedRow, type Plan, rowVerdict } from './plan';
import type { Step } from './steps';
import { describeCost, type Finding, formatHeadline, listFindings, listTexts } from './verdict';

/** The text may quote a file or an object on the cluster. */
export const item = (prefix: string, text: string) =>
  withPrefix(prefix, text.split('\n').map(printable).join('\n'), 80);

export const describeStep = ({ text, isManual }: Step) => (isManual ? `Up to you: ${text}` : text);

export const numberedStep = (step: Step, index: number) =>
  item(`  ${index + 1}. `, describeStep(step));

/** Joins the paragraphs that are not empty. */
export const paragraphs = (...texts: string[]) => texts.filter(Boolean).join('\n\n');

/** A title with its lines. Empty without lines, so that `paragraphs` leaves it out. */
export const section = (title: string, lines: readonly string[]) =>
  lines.length === 0 ? '' : [title, ...lines].join('\n');

/** Adds an object's namespace to its title, if the output covers several namespaces. */
export type Qualifier = (title: string, object: KubeObject) => string;

export const unqualified: Qualifier = (title) => title;

export const listTitles = (objects: readonly KubeObject[], qualifier: Qualifier) =>
  objects.map((object) => qualifier(objectTitle(object), object)).join(', ');

export function formatLosses(findings: readonly Finding[]): string[] {
  const losses = listTexts(findings, 'loss');
  return losses.length === 0 ? [] : [item('May remove: ', losses.join('; '))];
}

/** Each change once, under all the objects that have it. */
export function formatEffects({ effects, added }: Changes, qualifier = unqualified): string {
  const changes = effects.flatMap(({ object, title, details }) =>
    formatDetails(details).map((line) => ({ title: qualifier(title, object), line })),
  );
  const distinct = [...Map.groupBy(changes, ({ line }) => line)].map(([line, occurrences]) => ({
    line,
    titles: occurrences.map(({ title }) => title).join(', '),
  }));
  const sections = [...Map.groupBy(distinct, ({ titles }) => titles)].map(([titles, group]) =>
    section(
      item('', `${titles}:`),
      group.map(({ line }) => item('  - ', line)),
    ),
  );
  if (added.length > 0) sections.push(item('New: ', listTitles(added, qualifier)));
  return sections.join('\n');
}

/** More lines for one object come from a switch such as TLS, and would bury the steps. */
const MAX_DETAILS = 10;

/** Matches a whole config file, or the start of a field: `redis.conf`, or the container `redis`. */
const PART = /^[^.]+(\.(conf|cfg|env)$)?/;

/** The images, and who may access which keys, are never left out. */
const isEssential = ({ field }: Detail) => field.endsWith('.image') || field.endsWith('.acl');

function formatDetails(details: readonly Detail[]): string[] {
  const lines = joinFields(details);
  if (lines.length <= MAX_DETAILS) return lines;
  const others = details.filter((detail) => !isEssential(detail));
  const parts = withoutDuplicates(others.map(({ field }) => PART.exec(field)?.[0]));
  const summary = `${others.length} changes in ${parts.join(', ')}`;
  return [...joinFields(details.filter(isEssential)), summary];
}

/** Fields that change in the same way share a line, such as the images of two containers. */
function joinFields(details: readonly Detail[]): string[] {
  return [...Map.groupBy(details, ({ change }) => change)].map(([change, group]) => {
    const fields = withoutDuplicates(group.map(({ field }) => field));
    return `${fields.join(', ')}: ${change}`;
  });
}

/** The rows of the table of changes that make a change impossible. */
export function formatObstacles(plan: Plan): string {
  const obstacles = plan.rows.filter((row) => rowVerdict(row) === 'impossible');
  // The user may accept the loss, and so needs to know the cost.
  const cost = obstacles.every(({ dataRisk }) => dataRisk) ? describeCost(plan) : [];
  const headline = formatHeadline(plan.change.before.title, listFindings(plan));
  return section(headline, [...cost, ...obstacles.map(formatRow)]);
}

/** The rows of the table of changes that match a possible change. */
export const formatNotes = ({ rows }: Plan) => rows.map(formatRow).join('\n');

export function formatRow({ title, detail, reason, alternative }: MatchedRow): string {
  const heading = detail === undefined ? title : `${title} (${detail})`;
  return item('* ', [`${heading}: ${reason}`, alternative].filter(Boolean).join('\n'));
}
