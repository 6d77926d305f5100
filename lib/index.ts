// jsii requires every prop type to be exported, and sidecars, volumes and affinities are Kubernetes
// structs. In TypeScript, those from cdk8s-plus and `cdk8s import` work too.
export * as k8s from '../imports/k8s';
export {
  Backup,
  type BackupProps,
  BackupStore,
  type CopyProps,
  type INamedClaim,
  RedisJob,
  type RedisJobProps,
  Restore,
  type RestoreProps,
  type S3Props,
  type ScratchVolumeProps,
  type StoreClientProps,
  type VerificationProps,
} from './backup';
export type { INamedSecret, SecretKeyReference } from './core';
export {
  AlertFormat,
  type AlertsProps,
  type DashboardProps,
  type MetricsProps,
  type MonitoringObjectProps,
  RelabelAction,
  type RelabelingProps,
  type ServiceMonitorProps,
} from './metrics';
export {
  type ConnectionSecretKey,
  type ConnectProps,
  type EgressRule,
  type EnvProps,
  EnvStyle,
  type IConnection,
  type IConnectionSecret,
  IpFamily,
  IpFamilyPolicy,
  type MasterServiceProps,
  Peer,
  type RedisNetworkPolicyProps,
  type RedisServiceProps,
  RedisServiceType,
  type SecretEnvOptions,
  type SecretEnvValue,
  type ServicesProps,
  TrafficPolicy,
  type WaitForMasterProps,
} from './network';
export type { IRedis, RedisAttributes } from './sentinel/existing-release';
export {
  ExternalRedis,
  type ExternalRedisProps,
  type ExternalSentinelProps,
  type ExternalServerProps,
  type MigrationProps,
  type StandbyProps,
} from './sentinel/external-source';
export { type ProxyProps, ProxyTls, RedisProxy } from './sentinel/proxy';
export { Redis } from './sentinel/redis';
export type { RedisProps } from './sentinel/redis-props';
export type { FailoverProps, ReleaseProps } from './server';
export {
  AccessMode,
  AclAccess,
  type AclProps,
  type AclUserProps,
  AntiAffinity,
  Auth,
  type AuthProps,
  type CertManagerProps,
  ClaimRetention,
  ClientAuthentication,
  type EmptyDirProps,
  Engine,
  EngineFamily,
  type EngineProps,
  type ICpuAmount,
  type IssuerReference,
  MaxmemoryPolicy,
  type PlacementProps,
  PullPolicy,
  type RedisContainerResources,
  RedisModule,
  type RedisPodProps,
  RedisStorage,
  type ResourcesProps,
  type SecurityContextProps,
  StorageMedium,
  Tls,
  type TlsFromSecretProps,
  type TlsProps,
  type VolumeClaimProps,
  ZoneSpread,
} from './server';
