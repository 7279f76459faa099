/** Text fragments for messages to people. */

/** Maximum number of names that a sentence lists. Further names are only counted. */
const NAMED = 8

export function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}

/** The last millisecond of the year 9999. */
const LAST_CALENDAR_MS = 253_402_300_799_999

/**
 * Limits a time to the end of the year 9999, so that it can always be formatted as a date. Use it for times
 * from the chain, because protocol versions 1 to 3 allow an election's draft to state any time up to 2^53.
 */
export function calendarTime(ms: number): number {
  return Math.min(ms, LAST_CALENDAR_MS)
}

export function durationText(ms: number): string {
  const seconds = Math.max(0, Math.round(ms / 1000))
  if (seconds < 120) return `${seconds} s`
  if (seconds < 7200) return `${Math.round(seconds / 60)} min`
  return seconds < 172_800 ? `${Math.round(seconds / 3600)} h` : `${Math.round(seconds / 86_400)} days`
}

export function megabytes(bytes: number): string {
  return `${Math.ceil(bytes / 1e6)} MB`
}

/** Joins names as `a`, `a and b` or `a, b and c`. A long list is cut short and ends like `and 3 more`. */
export function listText(names: readonly string[]): string {
  const rest = names.length - NAMED
  const parts = rest > 0 ? [...names.slice(0, NAMED), `${rest} more`] : names
  const last = parts.at(-1) ?? ''
  return parts.length < 2 ? last : `${parts.slice(0, -1).join(', ')} and ${last}`
}

/** Writes JSON for a file that people may read: indented, and with a line feed at its end. */
export function jsonFileText(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`
}
