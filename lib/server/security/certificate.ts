import type { ApiObjectProps, Duration } from 'cdk8s';
import { Certificate } from '../../../imports/cert-manager.io';
import { checkType, durationText, parseDuration, refuse } from '../../core';
import type { Release } from '../release';
import type { TlsProps } from './tls-props';

/** A reference to a cert-manager Issuer or ClusterIssuer. */
export interface IssuerReference {
  /**
   * The issuer's name.
   *
   * @limit objectName
   * @example 'redis-ca'
   */
  readonly name: string;
  /**
   * The issuer's kind: `Issuer`, `ClusterIssuer`, or an external issuer's kind.
   *
   * @default 'Issuer'
   * @limit { pattern: '^[A-Z][A-Za-z0-9]*$',
   *   reason: 'not a valid Kubernetes kind, so cert-manager would not find the issuer',
   *   allowed: 'Issuer, ClusterIssuer, or the kind of an external issuer',
   *   fix: 'write it with capital letters, like ClusterIssuer' }
   */
  readonly kind?: string;
  /**
   * The issuer's API group.
   *
   * @default 'cert-manager.io'
   */
  readonly group?: string;
}

/** Settings for a cert-manager Certificate. */
export interface CertManagerProps extends TlsProps {
  /**
   * The issuer. Use a CA dedicated to this release, because members trust every certificate that it
   * signs.
   *
   * @see https://cert-manager.io/docs/usage/certificate/
   */
  readonly issuerRef: IssuerReference;

  /**
   * The certificate's lifetime, in hours, minutes or seconds.
   *
   * @default '2160h'
   * @limit certificateDuration, { minimum: 1h, reason: the duration is too short for cert-manager }
   * @see https://cert-manager.io/docs/usage/certificate/
   */
  readonly duration?: Duration | string;

  /**
   * How long before expiry cert-manager renews the certificate.
   *
   * @default - a third of the duration
   * @limit certificateDuration, { minimum: 5m, reason: the duration is too short for cert-manager }
   * @constraint less than `duration`
   * @see https://cert-manager.io/docs/usage/certificate/
   */
  readonly renewBefore?: Duration | string;

  /**
   * The cluster's DNS domain, used in the certificate's fully qualified names.
   *
   * @default 'cluster.local'
   * @limit certificateDomain
   * @see https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
   */
  readonly clusterDomain?: string;

  /**
   * Additional DNS names (SANs) for the certificate.
   *
   * @default - none
   * @limit certificateName
   * @see https://cert-manager.io/docs/usage/certificate/
   */
  readonly dnsNames?: string[];

  /**
   * Additional IP addresses (SANs) for the certificate. If a client verifies the members'
   * addresses, list the member Services' cluster IPs here. They are stable for the lifetime
   * of the release, but known only after Kubernetes assigns them.
   *
   * @default - only 127.0.0.1
   * @limit ipAddress
   * @see https://cert-manager.io/docs/usage/certificate/
   */
  readonly ipAddresses?: string[];
}

const DEFAULT_DURATION = '2160h';
const DEFAULT_CLUSTER_DOMAIN = 'cluster.local';

/**
 * Checks the settings of a Certificate.
 *
 * @throws if the name of the issuer, a duration, a DNS name or an IP address is invalid
 */
export function checkCertificate(props: CertManagerProps): void {
  checkType('CertManagerProps', 'tls', props);
  const { renewBefore } = props;
  const duration = props.duration ?? DEFAULT_DURATION;
  if (renewBefore !== undefined && parseDuration(renewBefore) >= parseDuration(duration)) {
    refuse({
      prop: 'tls.renewBefore',
      reason: 'cert-manager would renew the certificate continuously',
      got: durationText(renewBefore),
      allowed: `less than the duration, ${durationText(duration)}`,
      fix: 'leave it out to renew the certificate after two thirds of the duration',
    });
  }
}

/** Builds the `<name>-tls` Certificate. cert-manager creates a Secret of the same name. */
export function buildCertificate(
  release: Release,
  props: CertManagerProps,
  extraServices: string[],
): ApiObjectProps {
  const name = release.certificateName;
  const clusterDomain = props.clusterDomain ?? DEFAULT_CLUSTER_DOMAIN;
  const dnsNames = [
    ...releaseDnsNames(release, clusterDomain, extraServices),
    ...(props.dnsNames ?? []),
  ];
  const ipAddresses = ['127.0.0.1', ...(props.ipAddresses ?? [])];
  return Certificate.manifest({
    metadata: release.metadata(name),
    spec: {
      secretName: name,
      issuerRef: {
        name: props.issuerRef.name,
        kind: props.issuerRef.kind ?? 'Issuer',
        group: props.issuerRef.group ?? 'cert-manager.io',
      },
      duration: durationText(props.duration ?? DEFAULT_DURATION),
      renewBefore: props.renewBefore && durationText(props.renewBefore),
      // ECDSA signs fastest, and every probe and hook opens a new connection. Changing the key or a
      // name makes cert-manager reissue the certificate of every running release.
      privateKey: { algorithm: 'ECDSA', size: 256, rotationPolicy: 'Always' },
      // Members connect to each other as clients with the same certificate.
      usages: ['digital signature', 'key encipherment', 'server auth', 'client auth'],
      dnsNames: [...new Set(dnsNames)],
      ipAddresses: [...new Set(ipAddresses)],
    },
  });
}

/** The DNS names of the Services, of the pods behind the headless Service, and localhost. */
function releaseDnsNames(
  release: Release,
  clusterDomain: string,
  extraServices: string[],
): string[] {
  const { groups, headlessServiceName } = release;
  const memberNames = groups.flatMap((group) => group.memberNames);
  const services = [
    release.name,
    ...memberNames,
    headlessServiceName,
    release.metricsServiceName,
    ...extraServices,
  ];
  const pods = memberNames.map((pod) => `${pod}.${headlessServiceName}`);
  const hosts = [...services, ...pods];
  const names = hosts.flatMap((host) => qualifiedNames(host, release.namespace, clusterDomain));
  return [...names, 'localhost'];
}

/** Every name by which a client in the cluster can reach a host. */
function qualifiedNames(
  host: string,
  namespace: string | undefined,
  clusterDomain: string,
): string[] {
  if (namespace === undefined) return [host];
  return [
    host,
    `${host}.${namespace}`,
    `${host}.${namespace}.svc`,
    `${host}.${namespace}.svc.${clusterDomain}`,
  ];
}
