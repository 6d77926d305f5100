import type { IConstruct } from 'constructs';
import { checkType, refuse } from '../../core';
import { Access, type Clients, groupDestination } from '../../network';
import { proxyDestination } from '../proxy';
import type { SentinelRelease } from '../release';
import { type ConnectProps, EnvStyle, type IConnection } from './iconnection';

/** Gives applications access to the members and the proxies. */
export class SentinelAccess extends Access<SentinelRelease> {
  /** @param clients the clients in the release's NetworkPolicy; undefined if this app has none */
  public constructor(
    release: SentinelRelease,
    private readonly connection: IConnection,
    clients?: Clients,
  ) {
    super(release, [groupDestination(release.group), proxyDestination(release)], clients);
  }

  public connect(workload: IConstruct, props: ConnectProps): void {
    checkType('ConnectProps', 'connect', props);
    const { release } = this;
    const { certificate, containers, egress, ...envProps } = props;
    const waitContainer = this.connection.waitForMaster({ user: props.user, certificate });
    const env = this.connection.env(envProps);
    if (release.replicatesFrom !== undefined)
      refuse({
        prop: 'connect',
        reason:
          'the release replicates from another server, so it has no master or client Services yet',
        got: release.replicatesFrom,
        allowed: 'a release without migration or standby',
        fix:
          'connect the application after you promote a member and remove ' +
          `${release.replicatesFrom}`,
      });
    const destinations =
      props.style === EnvStyle.PROXY ? this.destinations : [groupDestination(release.group)];
    this.connectWorkload(workload, { env, containers, waitContainer }, destinations, egress);
  }
}
