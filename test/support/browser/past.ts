/** Prepares elections an hour ago. No step is late, no test waits, and browsers keep their own clock. */

import { MAX_WAIT_MS } from '../basics/max-wait.ts'
import { type SkipTo, withDirectoryAndClock } from '../basics/shifted-clock.ts'
import {
  aRoll,
  DRAFT,
  draft,
  type OpenTownElection,
  type TownOffices,
  untilFrozen,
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
  skipTo: (time: number) => unknown,
  voters: number,
  file: object = DRAFT,
): Promise<OpenTownElection> {
  const [election] = await openAllAtPresent(town, skipTo, voters, [file])
  return election!
}

/** Like {@link openAtPresent}, for several elections with the same times. */
export async function openAllAtPresent(
  town: TownOffices,
  skipTo: (time: number) => unknown,
  voters: number,
  files: readonly object[],
): Promise<readonly OpenTownElection[]> {
  const opensAt = new Date(realNow()).setMilliseconds(0)
  const closesAt = opensAt + HOUR_MS
  const elections: OpenTownElection[] = []
  for (const file of files) {
    const uuid = await draft(town, { ...file, opensAt: new Date(opensAt), closesAt: new Date(closesAt) })
    elections.push({ ...(await aRoll(town, uuid, voters)), closesAt })
    await untilFrozen(town, uuid)
  }
  await skipTo(realNow())
  for (const { uuid } of elections)
    await town.client.waitFor(uuid, ({ phase }) => phase === 'open', MAX_WAIT_MS)
  return elections
}
