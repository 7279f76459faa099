/** Follows what an id names. It only reads, so it wakes no resting network. */

import { PsephosError, unlessUnknown } from '../../../client/error.ts'
import { modelOf } from '../../../client/group/model.ts'
import { type ChainReader, electionWithoutVotes, withVotes } from '../../../client/queries/certified-reads.ts'
import { readCurrentGroup } from '../../../client/queries/group.ts'
import { groupSource } from '../../../client/queries/group-source.ts'
import { readGenesis } from '../../../client/queries/offices.ts'
import { sumGroup } from '../../../client/queries/results.ts'
import { ElectionWatch } from '../../../client/queries/watch.ts'
import type { CertifiedGenesis } from '../../../client/types.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { reasonOf } from '../../../core/base/text.ts'
import { isUuid } from '../../../core/election/setup/election.ts'
import { sleep } from '../parts/sleep.ts'
import { READ_ANYWAY_MS, REFRESH_MS } from '../results/limits.ts'
import { type CountedGroup, canChange } from '../results/overview.ts'
import { connectOnce } from './network.ts'

/** Maximum number of rankings or grades that a visitor of another site downloads and counts. */
const BALLOTS_MAX = 10_000
/** How old a block may be by the visitor's clock before it counts as an outage. A network rests for ten minutes. */
const MAX_BLOCK_AGE_MS = 1_200_000

export interface WidgetAttributes {
  readonly network: string
  readonly election: string
  /** The administrator's public key. Any administrator can take an id that does not exist yet. */
  readonly organiser: string | null
}

/** The last certified state. `group` is missing while the id names nothing. */
export interface WidgetReading {
  readonly site: string
  readonly genesis: CertifiedGenesis
  readonly group: CountedGroup | undefined
}

/** An outage keeps the last reading. Any other problem removes it. */
export interface WidgetState {
  readonly reading?: WidgetReading | undefined
  readonly problem?: 'outage' | 'setup' | 'refused'
}

/** Reports each state, until no block can change it or the signal is aborted. */
export async function follow(
  { network, election: id, organiser }: WidgetAttributes,
  signal: AbortSignal,
  show: (state: WidgetState) => void,
): Promise<void> {
  let reading: WidgetReading | undefined
  let watch: ElectionWatch | undefined
  let lastCause = ''
  signal.addEventListener('abort', () => watch?.release())
  while (!signal.aborted) {
    try {
      if (!isUuid(id))
        throw new PsephosError('unknown-election', `election="${id}" is not the id of an election`)
      const { reader, findSite } = await connectOnce(network)
      // Reads never go back, so the group is at least as new as this height.
      const genesis = await readGenesis(reader)
      const group = await unlessUnknown(readShownGroup(reader, id))
      if (group && organiser !== null && organiser !== toHex(group.lineage[0]!.draftedBy))
        throw new PsephosError('unknown-election', `organiser="${organiser}" has not drafted this election`)
      if (signal.aborted) break
      reading = { site: findSite(), genesis, group }
      const isFinal = group !== undefined && !canChange(group)
      const isOld = !isFinal && Date.now() - genesis.time > MAX_BLOCK_AGE_MS
      show(isOld ? { reading, problem: 'outage' } : { reading })
      if (isFinal) break

      watch ??= new ElectionWatch(reader, 'record', genesis.height)
      const subjects = [id, ...(group?.members ?? []).map(({ uuid }) => uuid)]
      const isDue = (): boolean => signal.aborted || watch!.changedAt() > genesis.height
      await watch.next({ subjects, pauseMs: REFRESH_MS, maxMs: READ_ANYWAY_MS, isDue })
    } catch (error) {
      if (signal.aborted) break
      const problem = classifyProblem(error)
      if (problem !== 'outage') reading = undefined
      show({ reading, problem })
      const cause = reasonOf(error)
      // biome-ignore lint/suspicious/noConsole: the site's programmer needs the cause. Browsers log an outage anyway
      if (problem !== 'outage' && cause !== lastCause) console.warn(`<psephos-result> ${id}: ${cause}`)
      lastCause = cause
      watch?.release()
      await sleep(REFRESH_MS)
    }
  }
  watch?.release()
}

async function readShownGroup(reader: ChainReader, id: string): Promise<CountedGroup> {
  const source = groupSource(reader, async (_, uuid) => {
    const read = await electionWithoutVotes(reader, uuid)
    const { result: _result, ...record } = read.record
    return record.mixing && record.voted > BALLOTS_MAX ? { ...read, record } : withVotes(reader, read)
  })
  return modelOf(sumGroup(await readCurrentGroup(source, id)))
}

function classifyProblem(error: unknown): NonNullable<WidgetState['problem']> {
  const code = error instanceof PsephosError ? error.code : undefined
  if (code === 'no-peer' || code === 'untrusted-answer') return 'outage'
  return code === 'wrong-network' || code === 'unknown-election' ? 'setup' : 'refused'
}
