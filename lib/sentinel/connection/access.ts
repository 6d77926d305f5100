import type { IConstruct } from 'constructs';
import { checkType, refuse } from '../../core';
import { Access, type Clients, groupDestination } from '../../network';
import type { Release } from '../../server';
import { proxyDestination } from '../proxy';
import { type ConnectProps, EnvStyle, type IConnection } from './iconnection';

/** Gives applications access to the members and the proxies. */
export class SentinelAccess extends Access<Release> {
  /** @param clients the clients in its NetworkPolicy; undefined if this app renders none */
  public constructor(
    release: Release,
    private readonly connection: IConnection,
    clients?: Clients,
  ) {
    super(release, [groupDestination(release.group), proxyDestination(release)], clients);
  }

  public connect(workload: IConstruct, props: ConnectProps): void {
    checkType('ConnectProps', 'connect', props);
    const { release } = this;
    const { certificate, containers, egress, ...envProps } = props;
    const waiter = this.connection.waitForMaster({ user: props.user, certificate });
    const env = this.connection.env(envProps);
    if (release.follows !== undefined)
      refuse({
        prop: 'connect',
        reason:
          'the release replicates from another server, so it has no master or client Services yet',
        got: release.follows,
        allowed: 'a release without migration or standby',
        fix: `connect the application after you promote a member and remove ${release.follows}`,
      });
    const destinations =
      props.style === EnvStyle.PROXY ? this.destinations : [groupDestination(release.group)];
    this.connectWorkload(workload, { env, containers, waiter }, destinations, egress);
  }
}
