// jsii requires every prop type to be exported, and sidecars, volumes and affinities are Kubernetes
// structs. In TypeScript, those from cdk8s-plus and `cdk8s import` work too.
export * as k8s from '../imports/k8s';
export {
  type BackupProps,
  BackupStore,
  type INamedClaim,
  RedisJob,
  type RedisJobProps,
  type RestoreProps,
  type S3Props,
  type ScratchVolumeProps,
  type StoreClientProps,
} from './backup';
export type { INamedSecret, SecretKeyReference } from './core';
export {
  AlertFormat,
  type AlertsProps,
  type CommonMetricsProps,
  type DashboardProps,
  type MonitoringObjectProps,
  RelabelAction,
  type RelabelingProps,
  type ServiceMonitorProps,
} from './metrics';
export {
  type CommonConnectProps,
  type CommonEnvProps,
  type CommonServicesProps,
  type ConnectionSecretKey,
  type EgressRule,
  type ICommonConnection,
  type IConnectionSecret,
  IpFamily,
  IpFamilyPolicy,
  Peer,
  type RedisNetworkPolicyProps,
  type RedisServiceProps,
  RedisServiceType,
  type SecretEnvOptions,
  type SecretEnvValue,
  TrafficPolicy,
  type WaitForMasterProps,
} from './network';
export {
  type ConnectProps,
  type EnvProps,
  EnvStyle,
  type IConnection,
} from './sentinel/connection';
export type { IRedis, RedisAttributes } from './sentinel/existing-release';
export {
  ExternalRedis,
  type ExternalRedisProps,
  type ExternalSentinelProps,
  type ExternalServerProps,
  type MigrationProps,
  type StandbyProps,
} from './sentinel/external-source';
export type { CopyProps, VerificationProps } from './sentinel/jobs';
export type { MetricsProps } from './sentinel/monitoring';
export type { SentinelResourcesProps } from './sentinel/pods';
export { type ProxyProps, ProxyTls, RedisProxy } from './sentinel/proxy';
export { Redis } from './sentinel/redis';
export type { RedisProps } from './sentinel/redis-props';
export type { MasterServiceProps, ServicesProps } from './sentinel/services-props';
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
