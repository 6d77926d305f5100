/**
 * The annotation of the member pods that holds their descriptor, as JSON. It is part of the pod
 * template, so it stays true for each pod during a rollout, and after `kubectl rollout undo`.
 */
export const DESCRIPTOR_ANNOTATION = 'cdk8s-redis-ha/descriptor';

/** The version of the descriptor's format. Raise it when an older CLI would misread a release. */
export const DESCRIPTOR_VERSION = 2;

/**
 * What tools need to know about a release, and cannot read from the fields of its Kubernetes
 * objects. Changing the descriptor restarts the members, so it holds only settings that restart
 * them anyway.
 */
export interface Descriptor {
  readonly version: number;
  /** The value of the topology label, such as `cluster`. */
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
  /**
   * Set during a migration: the source's hosts, their port, and their master name, which may be
   * empty: `HOST1,HOST2:PORT/mymaster`.
   */
  readonly migratesFrom?: string;
}
