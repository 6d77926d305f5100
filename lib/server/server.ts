import { DESCRIPTOR_VERSION, type Descriptor, type ReplicaGroup } from '../core';
import type { CommonRedisProps } from './common-props';
import {
  resolveMaxmemoryPolicy,
  resolveSettings,
  type ServerInputs,
  type ServerSettings,
} from './configuration';
import { engineWarning, moduleFiles, type RedisModule } from './engine';
import {
  givenSizes,
  type RedisStorage,
  type ResourceSettings,
  type ResourcesProps,
  resolveResources,
  resolveStorage,
  type StorageSettings,
} from './pods';
import type { Release } from './release';
import {
  checkKnownVulnerability,
  noAccessWarnings,
  type SecuritySettings,
  validateCommandRules,
} from './security';

/**
 * The props that configure a member. `storage`, `resources`, `modules` and `redisConfig` are not in
 * `CommonRedisProps`, because each topology declares them in its own props, with its own
 * constraints in their docstrings.
 */
interface MemberProps extends CommonRedisProps, Pick<ServerInputs, 'redisConfig'> {
  readonly storage?: RedisStorage;
  readonly resources?: ResourcesProps;
  readonly modules?: RedisModule[];
}

/** A member's server settings, volume and resources. */
export interface ResolvedServer {
  readonly settings: ServerSettings;
  readonly storage: StorageSettings;
  readonly resources: ResourceSettings;
  readonly warnings: string[];
}

/**
 * Resolves a member's server settings, volume and resources.
 *
 * @throws if a prop is invalid, alone or in combination with others
 */
export function resolveServer(
  release: Release,
  props: MemberProps,
  { credentials, encryption }: SecuritySettings,
  topology: Pick<ServerInputs, 'reserved' | 'receivesFullSyncs' | 'isSingleServer'>,
): ResolvedServer {
  const { engine } = release;
  const { maxmemory, development } = props;
  checkKnownVulnerability(release, encryption);
  const settings = resolveSettings({
    ...topology,
    engine,
    sizes: { ...givenSizes(props.storage, props.resources?.redis), maxmemory, development },
    maxmemoryPolicy: resolveMaxmemoryPolicy(engine, props.maxmemoryPolicy),
    modules: moduleFiles(engine, props.modules),
    redisConfig: props.redisConfig,
  });
  const storage = resolveStorage(props.storage, settings.defaultVolume);
  const resources = resolveResources(props.resources, settings.memoryLimit, development);

  const warnings = noAccessWarnings(credentials.users);
  const versionWarning = engineWarning(engine);
  if (versionWarning !== undefined) warnings.push(versionWarning);
  warnings.push(...settings.warnings);
  warnings.push(...validateCommandRules({ engine, modules: settings.modules }, credentials.users));
  return { settings, storage, resources, warnings };
}

/** Builds the descriptor: the pod annotation that tells the command line what a release is. */
export function describeGroup(
  { topology, engine }: Release,
  { name, memberNames }: ReplicaGroup,
  { credentials, encryption }: SecuritySettings,
): Descriptor {
  return {
    version: DESCRIPTOR_VERSION,
    topology,
    group: { name, members: memberNames.length },
    engine: { family: engine.family, version: engine.version },
    auth: credentials.mode,
    tls: encryption.enabled,
  };
}
