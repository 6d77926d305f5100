import type { Size } from 'cdk8s';
import { refuse } from '../refusal';

/** One mebibyte in bytes. */
export const MEBIBYTE = 1024 * 1024;

// Kubernetes quantity suffixes: apimachinery/pkg/api/resource/suffix.go
const FACTORS = new Map<string, number>([
  ['', 1],
  ['k', 1e3],
  ['M', 1e6],
  ['G', 1e9],
  ['T', 1e12],
  ['P', 1e15],
  ['Ki', 2 ** 10],
  ['Mi', 2 ** 20],
  ['Gi', 2 ** 30],
  ['Ti', 2 ** 40],
  ['Pi', 2 ** 50],
]);

const BYTES = /^(\d+(?:\.\d+)?)([kMGTP]|[KMGTP]i)?$/;
const CPU = /^(\d+(?:\.\d+)?)(m)?$/;
/** 100 CPUs, in millicores. A value this large means that the `m` suffix is missing. */
const TOO_MUCH_CPU = 100_000;

/**
 * Parses a cdk8s Size or a Kubernetes quantity (`512Mi`, `1.5Gi`, `8G`, `1048576`), rounding down
 * to whole bytes. Unlike Kubernetes, it rejects the `m` suffix (millibytes), which is always a
 * mistake.
 *
 * @throws if the size is invalid or zero, or is below 1 MiB and has no suffix
 */
export function parseBytes(prop: string, given: Size | string): number {
  const text = sizeText(given);
  const match = BYTES.exec(text);
  const bytes = match
    ? Math.floor(Number(match[1]) * (FACTORS.get(match[2] ?? '') as number))
    : Number.NaN;
  const lacksSuffix = match !== null && match[2] === undefined && bytes > 0 && bytes < MEBIBYTE;
  if (bytes > 0 && Number.isSafeInteger(bytes) && !lacksSuffix) return bytes;
  let reason = 'not a valid size';
  if (match) reason = bytes === 0 ? 'must be at least one byte' : 'the size is too large';
  if (lacksSuffix) reason = 'a number without a suffix means bytes';
  return refuse({
    prop,
    reason,
    got: text,
    allowed: 'a number with one of the suffixes Ki, Mi, Gi, Ti, Pi, k, M, G, T, P',
    fix: "write it like '512Mi' or '8Gi'",
  });
}

/**
 * Parses a CPU quantity into millicores: `250m` is 250, `1.5` is 1500.
 *
 * @throws if the quantity is invalid, zero, finer than a millicore, or 100 CPUs or more
 */
export function parseMillicores(prop: string, text: string): number {
  const match = CPU.exec(text);
  const millicores = match ? Math.round(Number(match[1]) * (match[2] ? 1 : 1000) * 1e6) / 1e6 : 0;
  if (millicores > 0 && millicores < TOO_MUCH_CPU && Number.isSafeInteger(millicores))
    return millicores;
  let reason = match
    ? 'must be a whole number of millicores, at least 1m'
    : 'not a valid CPU quantity';
  if (millicores >= TOO_MUCH_CPU) reason = 'a number without the m suffix means whole CPUs';
  return refuse({
    prop,
    reason,
    got: text,
    allowed:
      'CPUs as a whole or decimal number, or millicores with the m suffix, from 1m to less ' +
      'than 100 CPUs',
    fix: "write it like '250m' or '2'",
  });
}

/** Formats a size as a Kubernetes quantity. */
export function sizeText(given: Size | string): string {
  if (typeof given === 'string') return given;
  const kibibytes = given.toKibibytes();
  return kibibytes % 1024 === 0 ? formatBytes(kibibytes * 1024) : `${kibibytes}Ki`;
}

/** Formats bytes without rounding: `512Mi`, or `8 bytes`. */
export function exactBytes(bytes: number): string {
  return bytes % MEBIBYTE === 0 ? formatBytes(bytes) : `${bytes} bytes`;
}

/** Formats bytes as in `512Mi`, rounding up so that a suggested minimum is large enough. */
export function formatBytes(bytes: number): string {
  const mebibytes = Math.ceil(bytes / MEBIBYTE);
  return mebibytes % 1024 === 0 && mebibytes > 0 ? `${mebibytes / 1024}Gi` : `${mebibytes}Mi`;
}
