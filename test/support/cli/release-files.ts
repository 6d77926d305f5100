import { readReleases, YamlFileError } from '../../../cli/release-file';
import { CLASSES, STRUCTS } from '../../../data/props';

// Release files for generated tests, made from the table of the props: a new prop is in them.

/** The lines of the error of a file; none if it is accepted. Any other error is thrown. */
export function findProblems(file: string | object): string[] {
  try {
    readReleases(typeof file === 'string' ? file : JSON.stringify(file), 'release.yaml');
    return [];
  } catch (error) {
    if (error instanceof YamlFileError) return error.problems.map(({ text }) => text);
    throw error;
  }
}

/** A place in a release file. */
export interface Place {
  readonly path: string;
  /** As in `data/props.ts`. */
  readonly type: string;
  /** The struct or factory that has the prop, as in `Auth.acl`; none for an element. */
  readonly owner?: string;
  /** A release that has a value at this place, and whatever else the place requires. */
  with(value: unknown): object;
}

type Types = { readonly [name: string]: string };

/** Valid values by the name of a field, or else by its type. */
const VALID: { readonly [nameOrType: string]: unknown } = {
  schedule: '0 2 * * *',
  version: '8.2.11',
  image: 'registry.example.com/redis:8.2.11',
  cidr: '192.0.2.0/24',
  rules: ['+get'],
  Size: '8Gi',
  EngineFamily: 'redis',
};

function valid(name: string, type: string): unknown {
  if (name in VALID || type in VALID) return VALID[name] ?? VALID[type];
  if (type.endsWith('[]')) return [valid('', type.slice(0, -2))];
  if (type.endsWith('{}')) return { app: 'shop' };
  if (type in STRUCTS) return required(STRUCTS[type]);
  if (!(type in CLASSES)) return 'shop';
  const [[factory, parameters]] = Object.entries(CLASSES[type]);
  return { [factory]: required(readFields(parameters)) };
}

const required = (fields: Types) =>
  Object.fromEntries(
    Object.entries(fields)
      .filter(([, type]) => type.endsWith('!'))
      .map(([name, type]) => [name, valid(name, type.slice(0, -1))]),
  );

const readFields = ({ props, ...leading }: Types): Types => ({
  ...leading,
  ...STRUCTS[props?.replace('!', '')],
});

function inFields(fields: Types, parent: Place, owner = parent.type): Place[] {
  return Object.entries(fields).flatMap(([name, type]) =>
    below({
      path: `${parent.path}${parent.path && '.'}${name}`,
      type: type.replace('!', ''),
      owner,
      with: (value) => parent.with({ ...required(fields), [name]: value }),
    }),
  );
}

/** A struct of the library is entered once: the resources of one container stand for all. */
const entered = new Set<string>();

function below(place: Place): Place[] {
  const { path, type } = place;
  const child = (step: string, childType: string, wrap: (value: unknown) => unknown): Place => ({
    path: path + step,
    type: childType,
    with: (value) => place.with(wrap(value)),
  });
  if (type.endsWith('[]')) return [place, ...below(child('[0]', type.slice(0, -2), (v) => [v]))];
  if (type.endsWith('{}')) return [place, child("['hz']", type.slice(0, -2), (hz) => ({ hz }))];
  if (entered.has(type) || !(type in STRUCTS || type in CLASSES)) return [place];
  entered.add(type);
  if (type in STRUCTS) return [place, ...inFields(STRUCTS[type], place)];
  const factories = Object.entries(CLASSES[type]).flatMap(([name, parameters]) => {
    const factory = child(`.${name}`, 'factory', (value) => ({ [name]: value }));
    // `Peer.of()` takes a struct of Kubernetes, without the name of its parameter.
    return [
      factory,
      ...(name === 'of' ? [] : inFields(readFields(parameters), factory, `${type}.${name}`)),
    ];
  });
  return [place, ...factories];
}

/** What some props need beside them. */
function inContext(fields: { [name: string]: unknown }): object {
  const services = Object(fields.services);
  const needsProxy = 'master' in services || 'replicas' in services;
  return { namespace: 'shop', ...(needsProxy ? { proxy: {} } : {}), ...fields };
}

/** Every place of a release file, but the fields of Kubernetes structs. */
export const PLACES = inFields(
  { namespace: 'string', ...STRUCTS.RedisProps },
  { path: '', type: 'RedisProps', with: (value) => inContext(Object(value)) },
);

/** The top level of a RedisCluster, and the structs that only it has. */
export const CLUSTER_PLACES = inFields(
  { kind: 'string', ...STRUCTS.RedisClusterProps },
  {
    path: '',
    type: 'RedisClusterProps',
    with: (value) => ({ kind: 'RedisCluster', namespace: 'shop', ...Object(value) }),
  },
);
