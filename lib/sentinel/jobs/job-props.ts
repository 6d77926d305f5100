import type { RedisJobProps } from '../../backup';
import type { SecretKeyReference } from '../../core';
import type { ExternalRedis } from '../external-redis';

/** Settings for the smoke test Job. */
export interface VerificationProps extends RedisJobProps {
  /**
   * Annotations for the Job, such as one that makes Argo CD or Flux recreate it.
   *
   * @default - none
   * @limit annotations
   */
  readonly annotations?: { [key: string]: string };
}

/** Settings for the Job that copies another server's keys into the release. */
export interface CopyProps extends RedisJobProps {
  /** The source server. The Job only reads from it. */
  readonly from: ExternalRedis;

  /**
   * The CA certificate for verifying a source that uses TLS. If the release runs Redis 8.12 or
   * later, the certificate must also have each hostname that the Job dials. Other engines cannot
   * check that, and accept every certificate from this CA.
   *
   * @default - none
   * @constraint required if the source uses TLS, even with a public CA, and otherwise not allowed
   */
  readonly caSecret?: SecretKeyReference;
}
