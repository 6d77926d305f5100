import type { Alert } from './alert';
import { NAMESPACE, releaseValue } from './placeholders';

const SECRET = releaseValue('certificate');
const TWO_WEEKS_IN_SECONDS = 14 * 24 * 3600;

/** Whether cert-manager planned to renew the certificate more than an hour ago. */
function isRenewalOverdue(namespaceMatchers: string): string {
  const selector = `{${namespaceMatchers},name="${SECRET}"}`;
  return `time() - certmanager_certificate_renewal_timestamp_seconds${selector} > 3600`;
}

/** The fields shared by two alerts below: one for cert-manager, and one for other certificates. */
const CERTIFICATE_EXPIRES = {
  name: 'RedisCertificateExpires',
  severity: 'warning',
  seconds: 600,
  description: 'When it expires, members and clients refuse all new connections.',
} as const;

export const CERTIFICATE_ALERTS: Alert[] = [
  {
    ...CERTIFICATE_EXPIRES,
    when: ['cert-manager'],
    // Prometheus renames the certificate's namespace, unless it honors the target's labels. The
    // monitors of cert-manager 1.21 don't: `honorLabels` in deploy/charts/cert-manager/values.yaml.
    expression:
      `${isRenewalOverdue(`exported_namespace="${NAMESPACE}"`)} or ` +
      isRenewalOverdue(`exported_namespace="",namespace="${NAMESPACE}"`),
    summary: `the certificate in the Secret ${SECRET} was not renewed`,
  },
  {
    ...CERTIFICATE_EXPIRES,
    when: ['certificate'],
    unless: ['cert-manager'],
    // x509-certificate-exporter 4.1 has this metric only for Secrets of the type kubernetes.io/tls:
    // `secretTypes` in its chart/values.yaml.
    expression:
      `x509_cert_not_after{secret_namespace="${NAMESPACE}",secret_name="${SECRET}"} ` +
      `- time() < ${TWO_WEEKS_IN_SECONDS}`,
    summary: `the certificate in the Secret ${SECRET} expires in {{ $value | humanizeDuration }}`,
  },
];
