/** Finds the disposal of which an operator should hear, because each validator can stop it. */
import { collect, sortBy } from '../../../core/base/lists.ts'
import { exchangeIn } from '../../../core/election/exchange/exchange.ts'
import { listScheduledDisposals } from '../../../core/ledger/disposal/subjects.ts'
import { disposalDueAt } from '../../../core/ledger/record/disposal.ts'
import { electionRecord, type State } from '../../../core/ledger/state/state.ts'

export interface NextDisposal {
  /** The id of the election. */
  readonly uuid: string
  /** Its name. */
  readonly name: string
  /** The earliest time at which it takes effect, in milliseconds since 1970. */
  readonly dueAt: number
  /** The number of other elections whose disposal is scheduled, without exchanges. */
  readonly others: number
}

export function findNextDisposal(state: State): NextDisposal | undefined {
  const records = collect(listScheduledDisposals(state), ({ uuid }) => electionRecord(state, uuid))
  const scheduled = records
    .filter(({ draft }) => exchangeIn(draft.questions) === undefined)
    .map((record) => ({
      uuid: record.draft.uuid,
      name: record.draft.name,
      dueAt: disposalDueAt(record) ?? 0,
    }))
  const [first] = sortBy(scheduled, ({ dueAt }) => dueAt)
  return first && { ...first, others: scheduled.length - 1 }
}
