import { readReleases, YamlFileError } from '../../../cli/release-file';
import {
  CLASSES,
  elementType,
  type Fields,
  namedArgumentTypes,
  STRUCTS,
  type Type,
} from '../../../tables/props';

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
  readonly type: Type;
  /** The struct or factory that has the prop, as in `Auth.acl`; none for an element. */
  readonly owner?: string;
  /** A release that has a value at this place, and whatever else the place requires. */
  with(value: unknown): object;
}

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

function valid(name: string, type: Type): unknown {
  if (name in VALID) return VALID[name];
  if (type.collection === 'list') return [valid('', elementType(type))];
  if (type.collection === 'map') return { app: 'shop' };
  if (type.name in STRUCTS) return required(STRUCTS[type.name]);
  if (!(type.name in CLASSES)) return VALID[type.name] ?? 'shop';
  const [[factory, parameters]] = Object.entries(CLASSES[type.name]);
  return { [factory]: required(namedArgumentTypes(parameters)) };
}

const required = (fields: Fields) =>
  Object.fromEntries(
    Object.entries(fields)
      .filter(([, type]) => type.isRequired)
      .map(([name, type]) => [name, valid(name, type)]),
  );

function inFields(fields: Fields, parent: Place, owner = parent.type.name): Place[] {
  return Object.entries(fields).flatMap(([name, type]) =>
    below({
      path: `${parent.path}${parent.path && '.'}${name}`,
      type,
      owner,
      with: (value) => parent.with({ ...required(fields), [name]: value }),
    }),
  );
}

/** A struct of the library is entered once: the resources of one container stand for all. */
const entered = new Set<string>();

function below(place: Place): Place[] {
  const { path, type } = place;
  const child = (step: string, childType: Type, wrap: (value: unknown) => unknown): Place => ({
    path: path + step,
    type: childType,
    with: (value) => place.with(wrap(value)),
  });
  if (type.collection === 'list')
    return [place, ...below(child('[0]', elementType(type), (v) => [v]))];
  // The only map of structs has the names of alerts as its keys.
  if (type.collection === 'map' && type.name in STRUCTS)
    return [
      place,
      ...below(child('.RedisDown', elementType(type), (RedisDown) => ({ RedisDown }))),
    ];
  if (type.collection === 'map')
    return [place, child("['hz']", elementType(type), (hz) => ({ hz }))];
  if (entered.has(type.name) || !(type.name in STRUCTS || type.name in CLASSES)) return [place];
  entered.add(type.name);
  if (type.name in STRUCTS) return [place, ...inFields(STRUCTS[type.name], place)];
  const factories = Object.entries(CLASSES[type.name]).flatMap(([name, parameters]) => {
    const factory = child(`.${name}`, { name: 'factory' }, (value) => ({ [name]: value }));
    // `Peer.of()` takes a struct of Kubernetes, without the name of its parameter.
    return [
      factory,
      ...(name === 'of'
        ? []
        : inFields(namedArgumentTypes(parameters), factory, `${type.name}.${name}`)),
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
  { namespace: { name: 'string' }, ...STRUCTS.RedisProps },
  { path: '', type: { name: 'RedisProps' }, with: (value) => inContext(Object(value)) },
);

/** The top level of a RedisCluster, and the structs that only it has. */
export const CLUSTER_PLACES = inFields(
  { kind: { name: 'string' }, ...STRUCTS.RedisClusterProps },
  {
    path: '',
    type: { name: 'RedisClusterProps' },
    with: (value) => ({ kind: 'RedisCluster', namespace: 'shop', ...Object(value) }),
  },
);

/** Stand-ins for the library's classes, whose factories return what a release file has. */
export const FACTORIES = Object.fromEntries(
  Object.entries(CLASSES).map(([type, factories]) => {
    const entries = Object.entries(factories).map(([factory, parameters]) => {
      const write = (...given: unknown[]) => {
        const named = Object.keys(parameters).map((name, index) =>
          ['props', 'peer'].includes(name) ? given[index] : { [name]: given[index] },
        );
        return { [factory]: Object.assign({}, ...named) };
      };
      return [factory, write];
    });
    return [type, Object.fromEntries(entries)];
  }),
);
