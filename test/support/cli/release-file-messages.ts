import { splitPath } from '../../../cli/release-file';
import { CLASSES, ENUMS, STRUCTS } from '../../../tables/props';
import { findProblems } from './release-files';

const TYPES = [...Object.keys(CLASSES), ...Object.keys(ENUMS), ...Object.keys(STRUCTS)];
const TYPESCRIPT = new RegExp(
  `\\b(${TYPES.join('|')})\\b|\\bk8s\\.[A-Z]|cdk8s(?!-redis-ha)|\\w\\(\\)|\\bnew [A-Z]|` +
    '\\b(the class|construct|undefined|props?|(?<!-ha/)charts?)\\b|the result of',
);

/** What is wrong with the messages about a file. */
export function findFaults(file: object): string[] {
  return findProblems(file).flatMap((message) => {
    const [, path, notSet] = /^(.*?)( \(not set\))?: /.exec(message) ?? [];
    const steps = splitPath(path);
    const has = (count: number) =>
      steps.slice(0, count).reduce((value, step) => Object(value)[step], file) !== undefined;
    // The key of a directive with a password is cut off after its name.
    const isThere = has(steps.length) || message.includes('not shown');
    const isRight = notSet ? !has(steps.length) && has(steps.length - 1) : isThere;
    const word = TYPESCRIPT.exec(message)?.[0];
    const lacksFactory = /[ (](storage\.(size|medium)|tls\.(duration|client)|auth\.users)/;
    return [
      ...(word ? [`"${word}" in ${message}`] : []),
      ...(isRight && !lacksFactory.test(message) ? [] : [`wrong path in ${message}`]),
    ];
  });
}
