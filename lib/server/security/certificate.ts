import type { ApiObjectProps, Duration } from 'cdk8s';
import { Certificate } from '../../../imports/cert-manager.io';
import {
  checkType,
  closestMatch,
  type Durations,
  durationText,
  hasToken,
  isDnsName,
  isIP,
  objectName,
  parseDuration,
  refuse,
} from '../../core';
import type { Release } from '../release';
import type { TlsProps } from './tls-props';

/** A reference to a cert-manager Issuer or ClusterIssuer. */
export interface IssuerReference {
  /**
   * The issuer's name.
   *
   * @example 'redis-ca'
   */
  readonly name: string;
  /**
   * The issuer's kind: `Issuer`, `ClusterIssuer`, or an external issuer's kind.
   *
   * @default 'Issuer'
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
   * @constraint at least 1h
   * @see https://cert-manager.io/docs/usage/certificate/
   */
  readonly duration?: Duration | string;

  /**
   * How long before expiry cert-manager renews the certificate.
   *
   * @default - a third of the duration
   * @constraint at least 5m, less than `duration`
   * @see https://cert-manager.io/docs/usage/certificate/
   */
  readonly renewBefore?: Duration | string;

  /**
   * The cluster's DNS domain, used in the certificate's fully qualified names.
   *
   * @default 'cluster.local'
   * @constraint a DNS name without a wildcard
   * @see https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
   */
  readonly clusterDomain?: string;

  /**
   * Additional DNS names (SANs) for the certificate.
   *
   * @default - none
   * @constraint DNS names, which may begin with `*.`
   * @see https://cert-manager.io/docs/usage/certificate/
   */
  readonly dnsNames?: string[];

  /**
   * Additional IP addresses (SANs) for the certificate. If a client verifies the members'
   * addresses, list the member Services' cluster IPs here. They are stable for the lifetime
   * of the release, but known only after Kubernetes assigns them.
   *
   * @default - only 127.0.0.1
   * @constraint IP addresses
   * @see https://cert-manager.io/docs/usage/certificate/
   */
  readonly ipAddresses?: string[];
}

const DURATION = '2160h';
const CLUSTER_DOMAIN = 'cluster.local';
const CERT_MANAGER_DURATION: Durations = {
  units: ['s', 'm', 'h'],
  below: 'the duration is too short for cert-manager',
  example: '720h',
};

/**
 * Checks the settings of a Certificate.
 *
 * @throws if the name of the issuer, a duration, a DNS name or an IP address is invalid
 */
export function checkCertificate(props: CertManagerProps): void {
  checkType('CertManagerProps', 'tls', props);
  objectName('tls.issuerRef.name', props.issuerRef.name);
  checkKind(props.issuerRef.kind ?? 'Issuer');
  const duration = props.duration ?? DURATION;
  const valid = parseDuration('tls.duration', duration, {
    ...CERT_MANAGER_DURATION,
    minimum: '1h',
  });
  if (
    props.renewBefore !== undefined &&
    parseDuration('tls.renewBefore', props.renewBefore, {
      ...CERT_MANAGER_DURATION,
      minimum: '5m',
    }) >= valid
  ) {
    refuse({
      prop: 'tls.renewBefore',
      reason: 'cert-manager would renew the certificate continuously',
      got: durationText(props.renewBefore),
      allowed: `less than the duration, ${durationText(duration)}`,
      fix: 'leave it out to renew the certificate after two thirds of the duration',
    });
  }
  const dnsNames = props.dnsNames ?? [];
  const wrong = dnsNames.findIndex((name) => !isDnsName(name.replace(/^\*\./, '')));
  if (wrong >= 0) {
    refuse({
      prop: `tls.dnsNames[${wrong}]`,
      reason: 'not a valid DNS name, so no issuer would sign it',
      got: dnsNames[wrong],
      allowed: 'lowercase letters, digits, dashes and dots, after an optional *.',
      fix: "write it like 'redis.example.com'",
    });
  }
  if (!isDnsName(props.clusterDomain ?? CLUSTER_DOMAIN)) {
    refuse({
      prop: 'tls.clusterDomain',
      reason: 'not a valid DNS domain, so no issuer would sign the names in it',
      got: props.clusterDomain,
      allowed: 'lowercase letters, digits, dashes and dots, no wildcard',
      fix: `leave it out to use ${CLUSTER_DOMAIN}`,
    });
  }
  const addresses = props.ipAddresses ?? [];
  const invalid = addresses.findIndex((address) => isIP(address) === 0 && !hasToken(address));
  if (invalid < 0) return;
  refuse({
    prop: `tls.ipAddresses[${invalid}]`,
    reason: 'not a valid IP address, so no issuer would sign it',
    got: addresses[invalid],
    allowed: 'IPv4 and IPv6 addresses',
    fix: "write the Service's IP address as kubectl shows it; put names in dnsNames",
  });
}

function checkKind(kind: string): void {
  if (/^[A-Z][A-Za-z\d]*$/.test(kind) || hasToken(kind)) return;
  refuse({
    prop: 'tls.issuerRef.kind',
    reason: 'not a valid Kubernetes kind, so cert-manager would not find the issuer',
    got: kind,
    allowed: 'Issuer, ClusterIssuer, or the kind of an external issuer',
    fix: `write ${closestMatch(kind, ['Issuer', 'ClusterIssuer']) ?? 'it with a capital letter'}`,
  });
}

/** Builds the `<name>-tls` Certificate. cert-manager creates a Secret of the same name. */
export function certificate(
  release: Release,
  props: CertManagerProps,
  services: string[],
): ApiObjectProps {
  const name = release.certificateName;
  return Certificate.manifest({
    metadata: release.metadata(name),
    spec: {
      secretName: name,
      issuerRef: {
        name: props.issuerRef.name,
        kind: props.issuerRef.kind ?? 'Issuer',
        group: props.issuerRef.group ?? 'cert-manager.io',
      },
      duration: durationText(props.duration ?? DURATION),
      renewBefore: props.renewBefore && durationText(props.renewBefore),
      // ECDSA signs fastest, and every probe and hook opens a new connection.
      privateKey: { algorithm: 'ECDSA', size: 256, rotationPolicy: 'Always' },
      // Members connect to each other as clients with the same certificate.
      usages: ['digital signature', 'key encipherment', 'server auth', 'client auth'],
      dnsNames: [
        ...new Set([
          ...serviceDnsNames(release, props.clusterDomain ?? CLUSTER_DOMAIN, services),
          ...(props.dnsNames ?? []),
        ]),
      ],
      ipAddresses: [...new Set(['127.0.0.1', ...(props.ipAddresses ?? [])])],
    },
  });
}

/** The DNS names of the Services, of the pods behind the headless Service, and localhost. */
function serviceDnsNames(release: Release, domain: string, others: string[]): string[] {
  const { groups, headlessServiceName } = release;
  const memberNames = groups.flatMap((group) => group.memberNames);
  const services = [
    release.name,
    ...memberNames,
    headlessServiceName,
    release.metricsServiceName,
    ...others,
  ];
  const pods = memberNames.map((pod) => `${pod}.${headlessServiceName}`);
  const forms = (name: string) => {
    if (release.namespace === undefined) return [name];
    const full = `${name}.${release.namespace}.svc`;
    return [name, `${name}.${release.namespace}`, full, `${full}.${domain}`];
  };
  return [...[...services, ...pods].flatMap(forms), 'localhost'];
}
