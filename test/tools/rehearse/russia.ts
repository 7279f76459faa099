/**
 * 1,700 elections at once, each with its own roll and key, as Russian regions held them on one platform: 500
 * ballots a second over ten minutes. The ballots are made beforehand.
 */
import { createUuid } from '../../../core/election/setup/election.ts'
import type { RollEntry } from '../../../core/election/types.ts'
import type { OfferedTransaction } from '../../../network/messages/transactions.ts'
import { tryEnableNativeHasher } from '../../../node/system/process/native-hasher.ts'
import { seededRandom } from '../../support/basics/parties.ts'
import { type SkipTo, withSkippingClock } from '../../support/basics/shifted-clock.ts'
import { skipToClosing } from '../../support/processes/town.ts'
import { type BenchDaemons, cast, draftFor, largestMemory, withDaemons } from '../bench/daemons.ts'
import { fillingCredentials, withNetwork } from '../bench/made-network.ts'
import { prepare, reach } from './many-elections.ts'
import { NewspaperChecks } from './newspaper.ts'
import { ballotsOf } from './prepared-ballots.ts'
import { say } from './steps.ts'

const ELECTIONS = 1700
const SECONDS = 600
const RATE = 500
/** How long preparing and voting may each take. The clock skips the rest. */
const PHASE_MS = 6 * 3_600_000
/** How long a slow machine may take for the remaining ballots. The expected results need all of them. */
const SETTLE_S = 3600
/** The goal: all results are there this long after the closing. */
const TALLY_MS = 300_000
/** Records that the official tool verifies. */
const OFFICIAL = 3

export interface RussiaOptions {
  readonly scale: number
}

/** An election, and the place of its first voter among all voters. The secret of voter N is N + 1. */
interface Election {
  readonly uuid: string
  readonly from: number
  readonly roll: readonly RollEntry[]
}

export async function russia({ scale }: RussiaOptions): Promise<void> {
  // As the daemons do.
  await tryEnableNativeHasher()
  const count = Math.max(2, Math.round(ELECTIONS * scale))
  const seconds = Math.max(2, Math.round(SECONDS * scale))
  const voters = Math.ceil((RATE * seconds) / count)
  await withSkippingClock((skipTo) =>
    withNetwork({ validators: 4 }, (network) =>
      withDaemons(network, (daemons) => hold(daemons, { count, voters }, skipTo)),
    ),
  )
}

interface Size {
  readonly count: number
  readonly voters: number
}

const isForIt = (voter: number): boolean => voter % 3 !== 2

async function hold(daemons: BenchDaemons, { count, voters }: Size, skipTo: SkipTo): Promise<void> {
  const { client } = daemons
  const checks = new NewspaperChecks()
  const credentials = fillingCredentials(count * voters).map((credential) => ({ credential, weight: 1n }))
  const elections = Array.from({ length: count }, (_, i): Election => {
    const from = i * voters
    const uuid = createUuid(seededRandom(`election ${i + 1} of ${count}`))
    return { uuid, from, roll: credentials.slice(from, from + voters) }
  })
  const uuids = elections.map(({ uuid }) => uuid)
  const opensAt = Date.now() + PHASE_MS
  const closesAt = opensAt + PHASE_MS
  say(`${count} elections are drafted`)
  const times = { opensAt, closesAt }
  await prepare(
    daemons,
    elections.map(({ uuid, roll }) => ({ draft: { ...draftFor(daemons, times), uuid }, roll })),
  )
  say('all have their keys and rolls')
  const made: (readonly OfferedTransaction[])[] = []
  for (const { uuid, from, roll } of elections) {
    const own = roll.map(({ credential }, voter) => {
      return { secret: BigInt(from + voter + 1), credential, isForIt: isForIt(voter) }
    })
    made.push(await ballotsOf(daemons, { uuid, voters: own }))
  }
  say(`${count * voters} ballots are there`)
  skipTo(opensAt)
  await reach(daemons, uuids, 'open')
  // One voter of each election after the other, as people come.
  const ballots = Array.from({ length: voters }, (_, voter) => made.map((own) => own[voter]!)).flat()
  const load = { ballots, rate: RATE, warmUp: 0, seconds: ballots.length / RATE, settle: SETTLE_S }
  const { fates, window } = await cast(daemons, load)
  say(`${fates.finalised} ballots are final`)
  checks.equal('every ballot became final', fates.finalised, ballots.length)
  await skipToClosing(daemons, uuids[0]!, skipTo)
  await reach(daemons, uuids, 'tallied')
  const tallyMs = Date.now() - closesAt
  checks.add(
    'all results were there within five minutes',
    tallyMs <= TALLY_MS ? undefined : `after ${tallyMs} ms`,
  )
  const yes = BigInt(elections[0]!.roll.filter((_, voter) => isForIt(voter)).length)
  const wrong: string[] = []
  for (const uuid of uuids)
    if ((await client.election(uuid)).record.result?.[0]?.[0] !== yes) wrong.push(uuid)
  checks.add('every result is right', wrong[0] && `${wrong.length} differ, such as ${wrong[0]}`)
  const { peak } = await largestMemory(daemons)
  const archives: Uint8Array[] = []
  for (const uuid of uuids.slice(0, OFFICIAL)) archives.push((await client.export(uuid)).archive)
  // The tool stops this process, and with it the connections.
  for (const [i, archive] of archives.entries()) checks.official(uuids[i]!, archive, uuids[i]!)
  const { fromDue } = window
  checks.print(`${count.toLocaleString('en-GB')} elections at once`, [
    ['voters', count * voters],
    ['votes', fates.finalised],
    ['votes a second', `${Math.round(window.finalisedPerSecond)} of ${RATE} that were due`],
    ['for it, in each election', `${yes} of ${voters}`],
    [
      'until a vote was final',
      `half within ${secondsText(fromDue.p50)}, 95 % within ${secondsText(fromDue.p95)}`,
    ],
    ['until all results were there', secondsText(tallyMs)],
    ['memory of a daemon at most', `${Math.round(peak)} MB`],
  ])
}

const secondsText = (ms: number | null): string => (ms === null ? 'no time' : `${(ms / 1000).toFixed(1)} s`)
