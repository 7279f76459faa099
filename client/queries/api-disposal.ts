/** Describes an election's disposal as plain data, for the library and the HTTP API. */
import { present, toHex } from '../../core/base/index.ts'
import { disposalDueAt, type ElectionRecord, standingHoldsOf } from '../../core/ledger/index.ts'
import type { ElectionDisposal } from '../api.ts'

/** Returns undefined until a disposal is scheduled or a hold is placed. `writeTime` gets milliseconds. */
export function describeDisposal<Time>(
  record: ElectionRecord,
  writeTime: (ms: number) => Time,
): ElectionDisposal<Time> | undefined {
  const { scheduled, holds = [], doneAt } = record.disposal ?? {}
  if (scheduled === undefined && holds.length === 0) return undefined

  const at = (ms: number | undefined): Time | undefined => (ms === undefined ? undefined : writeTime(ms))
  const unscheduled = standingHoldsOf(record).length > 0 ? 'held' : 'none'
  return present({
    state: doneAt !== undefined ? ('done' as const) : scheduled ? ('scheduled' as const) : unscheduled,
    decision: scheduled && {
      time: writeTime(scheduled.time),
      reason: scheduled.reason,
      signers: scheduled.signatures.map(({ registrar, evidence }) =>
        present({ registrar: toHex(registrar), dossier: evidence === 'none' ? undefined : toHex(evidence) }),
      ),
    },
    dueAt: at(disposalDueAt(record)),
    doneAt: at(doneAt),
    holds: holds.map(({ holder, office, time, reason, lifted }) =>
      present({ holder: toHex(holder), office, time: writeTime(time), reason, liftedAt: at(lifted?.time) }),
    ),
  }) as ElectionDisposal<Time>
}
