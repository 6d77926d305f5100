// jsii requires every prop type to be exported, and sidecars, volumes and affinities are Kubernetes
// structs. In TypeScript, those from cdk8s-plus and `cdk8s import` work too.
export * as k8s from '../imports/k8s';
export { MaxmemoryPolicy } from './configuration';
export { Engine, EngineFamily, type EngineProps, RedisModule } from './engine';
export type { IRedis, RedisAttributes } from './existing-release';
export {
  ExternalRedis,
  type ExternalRedisProps,
  type ExternalSentinelProps,
  type ExternalServerProps,
  type MigrationProps,
  type StandbyProps,
} from './follow';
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
} from './jobs';
export type { INamedSecret, SecretKeyReference } from './kubernetes';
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
export {
  AccessMode,
  AntiAffinity,
  ClaimRetention,
  type EmptyDirProps,
  type ICpuAmount,
  type PlacementProps,
  PullPolicy,
  type RedisContainerResources,
  type RedisPodProps,
  RedisStorage,
  type ResourcesProps,
  type SecurityContextProps,
  StorageMedium,
  type VolumeClaimProps,
  ZoneSpread,
} from './pods';
export { type ProxyProps, ProxyTls, RedisProxy } from './proxy';
export { Redis } from './redis';
export type { RedisProps } from './redis-props';
export type { FailoverProps, ReleaseProps } from './release';
export {
  AclAccess,
  type AclProps,
  type AclUserProps,
  Auth,
  type AuthProps,
  type CertManagerProps,
  ClientAuthentication,
  type IssuerReference,
  Tls,
  type TlsFromSecretProps,
  type TlsProps,
} from './security';
