import { DESCRIPTOR_VERSION, type Descriptor, type ReplicaGroup } from '../core';
import type { CommonRedisProps } from './common-props';
import { checkPolicy, resolveSettings, type ServerProps } from './configuration';
import { engineWarning, moduleFiles, type RedisModule } from './engine';
import {
  givenSizes,
  type RedisStorage,
  type ResourcesProps,
  resolveResources,
  resolveStorage,
} from './pods';
import type { Release } from './release';
import {
  checkCommands,
  checkKnownVulnerability,
  type SecuritySettings,
  warnOfIdleUsers,
} from './security';

/** Each topology declares the further props itself, because their constraints differ. */
interface MemberProps extends CommonRedisProps, Pick<ServerProps, 'redisConfig'> {
  readonly storage?: RedisStorage;
  readonly resources?: ResourcesProps;
  readonly modules?: RedisModule[];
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
  topology: Pick<ServerProps, 'reserved' | 'receivesCopies'>,
) {
  const { engine } = release;
  const { maxmemory, development } = props;
  checkKnownVulnerability(release, encryption);
  const settings = resolveSettings({
    ...topology,
    engine,
    sizes: { ...givenSizes(props.storage, props.resources?.redis), maxmemory, development },
    maxmemoryPolicy: checkPolicy(engine, props.maxmemoryPolicy),
    modules: moduleFiles(engine, props.modules),
    redisConfig: props.redisConfig,
  });
  const storage = resolveStorage(props.storage, settings.defaultVolume);
  const resources = resolveResources(props.resources, settings.memoryLimit, development);
  const warnings = [
    warnOfIdleUsers(credentials.users),
    engineWarning(engine) ?? [],
    settings.warnings,
    checkCommands({ engine, modules: settings.modules }, credentials.users),
  ].flat();
  return { settings, storage, resources, warnings };
}

/** The descriptor of a group's pods. */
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
