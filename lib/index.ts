export * as k8s from '../imports/k8s';
// Functions for programs that make releases, such as the command line. Only in TypeScript and JavaScript.
export { checkType, meant } from './checks';
export { Engine, type EngineProps, maintainedVersion, RedisModule } from './engine';
export type { IRedis, RedisAttributes } from './existing-release';
export {
  type RedisSourceProps,
  type SentinelSourceProps,
  Source,
  type SourceProps,
} from './follow';
export {
  type BackupProps,
  type CopyProps,
  type RestoreProps,
  type S3Props,
  Store,
  type StoreClientProps,
  type VerificationProps,
} from './jobs';
export {
  AlertFormat,
  type AlertsProps,
  type DashboardProps,
  type MetricsProps,
  type MonitoringObjectProps,
  type RelabelingProps,
  runbookOf,
  type ServiceMonitorProps,
} from './metrics';
export {
  type ConnectProps,
  type EnvProps,
  EnvStyle,
  type IConnection,
  IpFamily,
  IpFamilyPolicy,
  type NetworkPolicyProps,
  Peer,
  type ServiceMetadataProps,
  type ServiceProps,
  type ServicesProps,
  ServiceType,
  TrafficPolicy,
  type WaitForMasterProps,
} from './network';
export {
  AccessMode,
  AntiAffinity,
  ClaimRetention,
  type ContainerResources,
  EmptyDirMedium,
  type EmptyDirProps,
  type PersistentVolumeClaimProps,
  type PlacementProps,
  type PodProps,
  type ResourcesProps,
  type SecurityContextProps,
  Storage,
  ZoneSpread,
} from './pods';
export { type ProxyObjects, type ProxyProps, ProxyTls } from './proxy';
export { Redis } from './redis';
export type { RedisProps } from './redis-props';
export { type Refusal, refusalOf, refuse } from './refusal';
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
  type SecretReference,
  Tls,
  type TlsProps,
  type TlsSecretProps,
} from './security';
