/** Says what is outdated in the runtime: the version of Node.js, or the data about time zones. */
import { loadTimeZoneData } from '../time/time-zones.ts'

export interface RuntimeVersions {
  /** The version of Node.js, such as `26.1.0`. */
  readonly node: string
  /** The newest release of time zone data on this machine, such as `2026c`. */
  readonly zones: string
}

export interface RuntimeWarning {
  readonly code: 'old-node' | 'old-time-zones'
  readonly message: string
  /** What the operator should do. */
  readonly advice: string
}

/** The last day of security updates for each version, from https://github.com/nodejs/Release. */
const END_OF_LIFE: Readonly<Record<number, string>> = {
  26: '2029-04-30',
  27: '2030-04-30',
}

/** Returns what is outdated at the time `now`, by default in this process. None of it stops psephos. */
export function listRuntimeWarnings(
  now: number,
  { node, zones }: RuntimeVersions = { node: process.versions.node, zones: loadTimeZoneData().version },
): readonly RuntimeWarning[] {
  const warnings: RuntimeWarning[] = []
  const hasEnded = (day: string): boolean => now > Date.parse(`${day}T23:59:59.999Z`)

  const end = END_OF_LIFE[Number.parseInt(node, 10)]
  if (end !== undefined && hasEnded(end)) {
    warnings.push({
      code: 'old-node',
      message: `Node.js ${node} has had no security updates since ${end}`,
      advice: 'install a newer psephos and Node.js',
    })
  }

  // IANA publishes a year's first release by April, and systems need some weeks to pass it on.
  if (hasEnded(`${Number(zones.slice(0, 4)) + 1}-06-30`))
    warnings.push({
      code: 'old-time-zones',
      message: `the newest time zone data here is ${zones}, so local times may be wrong by an hour`,
      advice: "update the system's package tzdata, Node.js or psephos",
    })
  return warnings
}
