/** Describes an election's disposal as plain data, for the library and the HTTP API. */

import { toHex } from '../../core/base/bytes.ts'
import { present } from '../../core/base/present.ts'
import { disposalDueAt, standingHoldsOf } from '../../core/ledger/record/disposal.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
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
