import { type Size, SizeRoundingBehavior } from 'cdk8s';
import { k8s } from './k8s';

/** One mebibyte in bytes. */
export const MEBIBYTE = 1024 * 1024;
export const GIBIBYTE = 1024 * MEBIBYTE;

/** Maps each suffix to its value in the base unit, such as bytes or milliseconds. */
export type Units = { readonly [suffix: string]: number };

/** The bytes in each suffix of a Kubernetes quantity (apimachinery/pkg/api/resource/suffix.go). */
export const SIZE_UNITS = {
  '': 1,
  k: 1e3,
  M: 1e6,
  G: 1e9,
  T: 1e12,
  P: 1e15,
  Ki: 2 ** 10,
  Mi: 2 ** 20,
  Gi: 2 ** 30,
  Ti: 2 ** 40,
  Pi: 2 ** 50,
};

/** The millicores in each suffix. */
export const CPU_UNITS = { '': 1000, m: 1 };

/** Converts a number with a suffix to the base unit: `2Ki` is 2048 with `SIZE_UNITS`. */
export function toBaseUnit(text: string, units: Units): number {
  const suffix = text.replace(/^[\d.]+/, '');
  return Number.parseFloat(text) * units[suffix];
}

/** The bytes, rounded down, of a valid size such as `512Mi`, `1.5Gi`, `8G`, `1048576`. */
export function parseBytes(given: Size | string): number {
  return Math.floor(toBaseUnit(sizeText(given), SIZE_UNITS));
}

/** The millicores of a valid CPU quantity: `250m` is 250, `1.5` is 1500. */
export function parseMillicores(text: string): number {
  return Math.round(toBaseUnit(text, CPU_UNITS));
}

/**
 * Formats a size as a Kubernetes quantity. A `Size` is rounded up to whole kibibytes, because the
 * API server warns of a fraction of a byte, and stores another value in its place.
 */
export function sizeText(given: Size | string): string {
  if (typeof given === 'string') return given;
  const kibibytes = Math.ceil(given.toKibibytes({ rounding: SizeRoundingBehavior.NONE }));
  const isWholeMebibytes = kibibytes % 1024 === 0;
  return isWholeMebibytes ? formatBytes(kibibytes * 1024) : `${kibibytes}Ki`;
}

/** Converts a size, or any quantity as text, to the type that the Kubernetes schema expects. */
export function toQuantity(given: Size | string): k8s.Quantity {
  return k8s.Quantity.fromString(sizeText(given));
}

/** Formats bytes without rounding: `512Mi`, or `8 bytes`. */
export function formatExactBytes(bytes: number): string {
  return bytes % MEBIBYTE === 0 ? formatBytes(bytes) : `${bytes} bytes`;
}

/** Formats bytes as in `512Mi`, rounding up so that a suggested minimum is large enough. */
export function formatBytes(bytes: number): string {
  const mebibytes = Math.ceil(bytes / MEBIBYTE);
  const isWholeGibibytes = mebibytes > 0 && mebibytes % 1024 === 0;
  return isWholeGibibytes ? `${mebibytes / 1024}Gi` : `${mebibytes}Mi`;
}
