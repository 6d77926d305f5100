import type { IConstruct } from 'constructs';
import { checkType, refuse } from '../../core';
import { Access, type Clients, type Destination, groupDestination } from '../../network';
import { proxyDestination } from '../proxy';
import type { SentinelRelease } from '../release';
import type { Connection } from './connection';
import type { ConnectProps } from './iconnection';

/** Gives applications access to the members and the proxies. */
export class SentinelAccess extends Access<SentinelRelease> {
  /** @param clients the clients that the NetworkPolicy allows; undefined if this app has none */
  public constructor(
    release: SentinelRelease,
    private readonly connection: Connection,
    clients?: Clients,
  ) {
    super(release, [groupDestination(release.group), proxyDestination(release)], clients);
  }

  public connect(workload: IConstruct, props: ConnectProps): void {
    checkType('ConnectProps', 'connect', props);
    const { release } = this;
    const { certificate, containers, egress, sharedPassword, waitForMaster, ...envProps } = props;
    const { style, user } = props;
    const waitContainer = waitForMaster
      ? this.connection.waitContainerFor(style, { user, certificate })
      : undefined;
    const env = this.connection.env(envProps);
    checkHasMaster(release);
    const destinations = this.connection.usesHost(style)
      ? hostDestinations(release)
      : [groupDestination(release.group)];
    this.connectWorkload(workload, { env, containers, waitContainer }, destinations, props);
  }
}

/**
 * The pods behind the Service for writes: one server, the proxies, or both while a release grows
 * from the first to the second. A client is always allowed to reach both, so that its egress policy
 * does not have to change at the same moment as the release.
 */
function hostDestinations(release: SentinelRelease): Destination[] {
  const server = { labels: release.selectorLabels, ports: [release.redisPort] };
  return [server, proxyDestination(release)];
}

function checkHasMaster({ isMigrating }: SentinelRelease): void {
  if (!isMigrating) return;
  refuse({
    prop: 'connect',
    reason:
      'the release replicates from another server, so it has no master or client Services yet',
    got: 'migration',
    allowed: 'a release without migration',
    fix: 'connect the application after you take over and remove migration',
  });
}
