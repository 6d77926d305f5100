// How rclone addresses a bucket: which provider it takes the store for, and what it can't do.

import { refuse } from '../core';

/** The fields of `S3Props` that matter here. */
interface S3Address {
  readonly bucket: string;
  readonly endpoint?: string;
  readonly provider?: string;
  readonly forceVirtualHostedStyle?: boolean;
}

const GOOGLE_ENDPOINT = /^https?:\/\/storage\.googleapis\.com(:\d+)?$/i;
/** Those with `use_unsigned_payload: false` (rclone 1.76.1, backend/s3/provider/). */
const TLS_ONLY_PROVIDERS = ['AWS', 'Intercolo', 'Zata'];
const IP_ENDPOINT = /^https?:\/\/(\[|[\d.:]+$)/;

/**
 * Google changes the Accept-Encoding header, which breaks the signature of the provider `Other`
 * (rclone 1.76.1, backend/s3/provider/GCS.yaml).
 */
export function defaultProvider(endpoint: string | undefined): string {
  if (endpoint === undefined) return 'AWS';
  return GOOGLE_ENDPOINT.test(endpoint) ? 'GCS' : 'Other';
}

/** Refuses the settings that rclone would not follow. */
export function checkS3Address(address: S3Address): void {
  const { bucket, endpoint, provider, forceVirtualHostedStyle } = address;
  if (provider !== undefined && endpoint === undefined)
    refuse({
      prop: 'store.provider',
      reason: 'without an endpoint, the store is Amazon S3',
      got: provider,
      allowed: 'a provider together with its endpoint',
      fix: 'set endpoint, or leave provider out',
    });
  if (TLS_ONLY_PROVIDERS.includes(provider ?? '') && endpoint?.startsWith('http://'))
    refuse({
      prop: 'store.provider',
      reason: 'with this provider, rclone can upload only over TLS',
      got: provider,
      allowed: 'this provider with an https:// endpoint',
      fix: 'use https://, or leave provider out',
    });
  // For these, the AWS SDK in rclone 1.76.1 can put the bucket in the path regardless
  // (aws-sdk-go-v2/service/s3 1.114.3, the rules in endpoints.go).
  if (forceVirtualHostedStyle && (bucket.includes('.') || IP_ENDPOINT.test(endpoint ?? '')))
    refuse({
      prop: 'store.forceVirtualHostedStyle',
      reason: 'the bucket and the endpoint do not make a host name that rclone would use',
      allowed: 'a bucket name without dots, and an endpoint that is not an IP address',
      fix: 'change those, or leave forceVirtualHostedStyle out',
    });
}
