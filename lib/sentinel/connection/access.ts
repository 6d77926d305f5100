import type { IConstruct } from 'constructs';
import { checkType, refuse } from '../../core';
import { Access, type Clients, groupDestination } from '../../network';
import { proxyDestination } from '../proxy';
import type { SentinelRelease } from '../release';
import { type ConnectProps, EnvStyle, type IConnection } from './iconnection';

/** Gives applications access to the members and the proxies. */
export class SentinelAccess extends Access<SentinelRelease> {
  /** @param clients the clients that the NetworkPolicy allows; undefined if this app has none */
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
    checkHasMaster(release);
    // A client of the proxy still needs the members, because its init container asks the Sentinels.
    const destinations = [groupDestination(release.group)];
    if (props.style === EnvStyle.PROXY) destinations.push(proxyDestination(release));
    this.connectWorkload(workload, { env, containers, waitContainer }, destinations, egress);
  }
}

function checkHasMaster({ replicatesFrom }: SentinelRelease): void {
  if (replicatesFrom === undefined) return;
  refuse({
    prop: 'connect',
    reason:
      'the release replicates from another server, so it has no master or client Services yet',
    got: replicatesFrom,
    allowed: 'a release without migration or standby',
    fix: `connect the application after you promote a member and remove ${replicatesFrom}`,
  });
}
