/** Reads what the public sees of the poll: the two records, and the verdict that a client gives. */
import { addFigures, recordFigures } from '../../../../client/queries/record-figures.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { statusOf } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { type OrderWorld, recordIn } from './network.ts'
import { ELECTORATES, type TestElectorate } from './poll.ts'

export interface PartView {
  readonly electorate: TestElectorate
  readonly status: string
  readonly voted: number
  /** Whether the trustee may decrypt, or has done so. */
  readonly isDecrypted: boolean
  /** The votes for Yes and No. */
  readonly result: string | undefined
  readonly paperVotes: string | undefined
  /** The acts that the record shows as made, in the words of the model's effects. */
  readonly facts: readonly string[]
}

export interface PublicView {
  readonly parts: readonly PartView[]
  /** Undefined if the client gives none. */
  readonly verdict: 'carried' | 'failed' | undefined
}

function partView(record: ElectionRecord, electorate: TestElectorate): PartView {
  const { phase, course, ending, changes, paper, safeguards, requests, result } = record
  const made = {
    cancellation: course?.cancelledAt,
    'later closing': course?.closesAt,
    'new code': changes?.made.some(({ request }) => request.change.kind === 'replace'),
    strike: paper?.struck,
    totals: safeguards?.agreement,
    release: ending?.release,
    declaration: ending?.declaration,
    succession: requests?.successions.length,
  }
  return {
    electorate,
    status: statusOf(record),
    voted: record.voted,
    isDecrypted: phase === 'decrypting' || record.decryptions.length > 0,
    result: result?.join(),
    paperVotes: safeguards?.agreement?.totals.counts.join(),
    facts: Object.entries(made).flatMap(([name, sign]) => (sign ? [`${name} in ${electorate}`] : [])),
  }
}

export function viewOf(world: OrderWorld): PublicView {
  const records = ELECTORATES.map((electorate) => recordIn(world, electorate))
  const figures = records.some(({ result }) => result) ? addFigures(records.map(recordFigures)) : undefined
  const verdict = figures && decide(figures).questions[0]!.verdict
  return {
    parts: records.map((record, i) => partView(record, ELECTORATES[i]!)),
    verdict: verdict?.kind !== 'motion' ? undefined : verdict.status === 'carried' ? 'carried' : 'failed',
  }
}
