// Formats sizes, durations and counts for people.

const SIZE_UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

/** Formats a size, such as `1.5 MiB`. */
export function size(bytes: number): string {
  let value = bytes;
  let unit = 0;
  while (value >= 1024 && unit < SIZE_UNITS.length - 1) {
    value /= 1024;
    unit += 1;
  }
  const digits = value < 10 && unit > 0 ? value.toFixed(1) : Math.round(value);
  return `${digits} ${SIZE_UNITS[unit]}`;
}

const SECONDS_PER_UNIT = { day: 86_400, hour: 3600, minute: 60 };

/**
 * Formats a duration in the largest unit that fits at least twice: `119 minutes`, then `2 hours`.
 */
export function duration(seconds: number): string {
  for (const [unit, length] of Object.entries(SECONDS_PER_UNIT)) {
    if (seconds >= 2 * length) return counted(Math.floor(seconds / length), unit);
  }
  return counted(Math.max(0, Math.floor(seconds)), 'second');
}

/** Formats a count with its noun, such as `1 key` or `7 keys`. */
export function counted(count: number, noun: string): string {
  return count === 1 ? `1 ${noun}` : `${count} ${noun}s`;
}
