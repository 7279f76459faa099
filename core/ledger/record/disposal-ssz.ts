/** Encodes the field `disposal` of a record. */
import * as ssz from '../../base/ssz/index.ts'
import { MAX_HOLDS, MAX_LISTED_REQUESTS, MAX_REGISTRARS } from '../limits.ts'
import { optionalRecord, recordsUpTo } from '../schemas.ts'
import type * as types from '../types/disposal.ts'
import { CHANGE_REASON } from './changes-ssz.ts'

export const DOSSIER_EVIDENCE: ssz.SszSchema<types.DossierEvidence> = ssz.converted<
  types.DossierEvidence,
  Uint8Array | undefined
>(
  ssz.optional(ssz.BYTES32),
  (evidence) => (evidence === 'none' ? undefined : evidence),
  (hash) => hash ?? 'none',
)

const SIGNATURE: ssz.SszFields<types.DisposalSignature> = {
  request: ssz.BYTES32,
  registrar: ssz.BYTES32,
  time: ssz.UINT64,
  evidence: DOSSIER_EVIDENCE,
}

const SCHEDULE = optionalRecord<types.DisposalSchedule>({
  time: ssz.UINT64,
  reason: CHANGE_REASON,
  signatures: recordsUpTo(MAX_REGISTRARS, SIGNATURE),
  dueAt: ssz.UINT64,
})

const HOLD = ssz.constant<types.DisposalHold>({
  holder: ssz.BYTES32,
  office: ssz.oneOf('office of a holder', ['registrar', 'administrator', 'validator'] as const),
  reason: CHANGE_REASON,
  time: ssz.UINT64,
  stopped: SCHEDULE,
  lifted: optionalRecord<NonNullable<types.DisposalHold['lifted']>>({
    time: ssz.UINT64,
    by: ssz.oneOf('party that lifts a hold', ['holder', 'validators'] as const),
    reason: CHANGE_REASON,
  }),
})

export const DISPOSAL: ssz.SszSchema<types.Disposal> = ssz.constant<types.Disposal>({
  signatures: recordsUpTo(MAX_LISTED_REQUESTS, SIGNATURE),
  holds: ssz.listOf(HOLD, MAX_HOLDS),
  scheduled: SCHEDULE,
  doneAt: ssz.optional(ssz.UINT64),
})
