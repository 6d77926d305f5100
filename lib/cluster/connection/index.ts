export { ClusterAccess } from './access';
export { ClusterConnection, type IClusterConnection } from './connection';
