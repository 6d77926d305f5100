import type { Alert } from './alert';
import { NAMESPACE, releaseValue } from './placeholders';

const SECRET = releaseValue('certificate');
const TWO_WEEKS_IN_SECONDS = 14 * 24 * 3600;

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
    // cert-manager planned to renew the certificate more than an hour ago.
    expression:
      'time() - certmanager_certificate_renewal_timestamp_seconds' +
      `{namespace="${NAMESPACE}",name="${SECRET}"} > 3600`,
    summary: `the certificate in the Secret ${SECRET} was not renewed`,
  },
  {
    ...CERTIFICATE_EXPIRES,
    when: ['certificate'],
    unless: ['cert-manager'],
    // This metric comes from x509-certificate-exporter.
    expression:
      `x509_cert_not_after{secret_namespace="${NAMESPACE}",secret_name="${SECRET}"} ` +
      `- time() < ${TWO_WEEKS_IN_SECONDS}`,
    summary: `the certificate in the Secret ${SECRET} expires in {{ $value | humanizeDuration }}`,
  },
];
