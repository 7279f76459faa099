/** Prepares elections an hour ago. No step is late, no test waits, and browsers keep their own clock. */

import { type SkipTo, withDirectoryAndClock } from '../basics/shifted-clock.ts'
import {
  aRoll,
  DRAFT,
  draft,
  type OpenTownElection,
  skipToOpening,
  type TownOffices,
} from '../processes/town.ts'

const HOUR_MS = 3_600_000

const realNow = (): number => Math.round(performance.timeOrigin + performance.now())

/** Calls `use` with a temporary directory, and with a clock that begins an hour ago. */
export function anHourAgo<T>(use: (directory: string, skipTo: SkipTo) => Promise<T>): Promise<T> {
  return withDirectoryAndClock((directory, skipTo) => {
    skipTo(realNow() - HOUR_MS)
    return use(directory, skipTo)
  })
}

/** Within {@link anHourAgo}: prepares an election and skips to the real time, when it is open for an hour. */
export async function openAtPresent(
  town: TownOffices,
  skipTo: SkipTo,
  voters: number,
  file: object = DRAFT,
): Promise<OpenTownElection> {
  const opensAt = new Date(realNow()).setMilliseconds(0)
  const closesAt = opensAt + HOUR_MS
  const uuid = await draft(town, { ...file, opensAt: new Date(opensAt), closesAt: new Date(closesAt) })
  const prepared = await aRoll(town, uuid, voters)
  await skipToOpening(town, uuid, () => skipTo(realNow()))
  return { ...prepared, closesAt }
}
