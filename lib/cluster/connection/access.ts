import type { IConstruct } from 'constructs';
import { checkType } from '../../core';
import { Access, type Clients, type CommonConnectProps } from '../../network';
import { clientDestination } from '../network-policy';
import { refuseUnsupported } from '../refusals';
import type { ClusterRelease } from '../release';
import type { IClusterConnection } from './connection';

/** Gives applications access to the members of all shards. */
export class ClusterAccess extends Access<ClusterRelease> {
  /** @param clients the clients that the NetworkPolicy allows; undefined if it is disabled */
  public constructor(
    release: ClusterRelease,
    private readonly connection: IClusterConnection,
    clients?: Clients,
  ) {
    super(release, [clientDestination(release)], clients);
  }

  public connect(workload: IConstruct, props: CommonConnectProps): void {
    refuseUnsupported(props);
    checkType('CommonConnectProps', 'connect', props);
    const { certificate, containers, egress, sharedPassword, waitForMaster, ...envProps } = props;
    const waitContainer = waitForMaster
      ? this.connection.waitForCluster({ user: props.user, certificate })
      : undefined;
    const env = this.connection.env(envProps);
    this.connectWorkload(workload, { env, containers, waitContainer }, this.destinations, props);
  }
}
