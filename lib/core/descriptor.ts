/**
 * The annotation of the member pods that holds their descriptor, as JSON. It is part of the pod
 * template, so it stays true for each pod during a rollout, and after `kubectl rollout undo`.
 */
export const DESCRIPTOR_ANNOTATION = 'cdk8s-redis-ha/descriptor';

/** The descriptor format. Raise it when an older command line would misread a release. */
export const DESCRIPTOR_VERSION = 1;

/**
 * What tools need to know about a release, and cannot read from the fields of its Kubernetes
 * objects. Changing the descriptor restarts the members, so it holds only settings that restart
 * them anyway.
 */
export interface Descriptor {
  readonly version: number;
  /** The same as the topology label. */
  readonly topology: string;
  /**
   * The replica group of these pods. To find a release's other groups, list its StatefulSets. They
   * are not named here, because adding a group would then restart every member.
   */
  readonly group: { readonly name: string; readonly members: number };
  readonly engine: { readonly family: 'redis' | 'valkey'; readonly version: string };
  /** How clients log in: not at all, with one shared password, or as ACL users. */
  readonly auth: 'none' | 'password' | 'users';
  readonly tls: boolean;
  /** Why the members replicate from a server outside the release. Absent if they do not. */
  readonly source?: 'migration' | 'standby';
  /** Identifies that server: its hosts, its port and its master name, if it has one. */
  readonly sourceAddress?: string;
}
