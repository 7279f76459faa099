/** Encodes the fields of a record about an election's end, and derives the record's `reason`. */
import * as ssz from '../../base/ssz/index.ts'
import { MAX_CAUSE_BYTES, MAX_TALLY_BYTES, MAX_UNSTRIKES, MAX_WITHDRAWALS } from '../limits.ts'
import {
  type Cause,
  type CauseCode,
  formatCauseInEnglish,
  listCausePlaceholders,
  truncateReason,
} from '../reasons.ts'
import { optionalRecord, recordsUpTo } from '../schemas.ts'
import type {
  CountAwaits,
  Declaration,
  ElectionRecord,
  Ending,
  MadeAct,
  MadeUnstrike,
  Reconciliation,
  SealedBallots,
  Secrecy,
  Withdrawal,
} from '../types.ts'
import { CHANGE_REASON, FLAG, REGISTRARS, WITHDRAWAL_FIELDS } from './changes-ssz.ts'
import { LOTS } from './requests-ssz.ts'

/** Each value is encoded as its index, so never reorder this list. */
const AWAITED: readonly CountAwaits[] = [
  'voting',
  'ballots',
  'release',
  'strikes',
  'request',
  'standstill',
  'copy',
  'others',
]

/** Maximum nesting of causes: a ceremony that is not ready waits in a later attempt at a step. */
const MAX_CAUSE_DEPTH = 4

/** A cause is the JSON array of its code and its values, without blanks. */
const CAUSE: ssz.SszSchema<Cause> = ssz.converted(ssz.textUpTo(MAX_CAUSE_BYTES), encodeCause, (text) => {
  const cause = causeFromJson(parseCauseJson(text), MAX_CAUSE_DEPTH)
  if (encodeCause(cause) !== text) throw new ssz.SszDecodeError('a cause is not in its canonical form')
  return cause
})

function encodeCause(cause: Cause): string {
  return JSON.stringify(causeToJson(cause))
}

function causeToJson({ code, values }: Cause): unknown {
  return [code, ...values.map((value) => (typeof value === 'string' ? value : value.map(causeToJson)))]
}

function parseCauseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    throw new ssz.SszDecodeError('a cause is not JSON')
  }
}

function causeFromJson(json: unknown, depth: number): Cause {
  const [code, ...values]: unknown[] = Array.isArray(json) && depth > 0 ? json : []
  if (typeof code !== 'string' || listCausePlaceholders(code)?.length !== values.length)
    throw new ssz.SszDecodeError('an unknown cause')

  const parseValue = (value: unknown): Cause['values'][number] =>
    typeof value === 'string' ? value : [value].flat().map((part) => causeFromJson(part, depth - 1))
  return { code: code as CauseCode, values: values.map(parseValue) }
}

const AGREED: ssz.SszFields<MadeAct> = { time: ssz.UINT64, signers: REGISTRARS }
const WITHDRAWAL = ssz.converted<Withdrawal, Omit<Withdrawal, 'kind'>>(
  ssz.container(WITHDRAWAL_FIELDS),
  (withdrawal) => withdrawal,
  (fields) => ({ kind: 'withdraw', ...fields }),
)

export const ENDING: ssz.SszSchema<Ending> = ssz.constant({
  electorates: ssz.optional(ssz.UINT16),
  revision: ssz.UINT32,
  awaits: ssz.optional(ssz.oneOf('reason to wait', AWAITED)),
  calmAt: ssz.optional(ssz.UINT64),
  release: optionalRecord<MadeAct>(AGREED),
  count: optionalRecord({ begunAt: ssz.UINT64, failsAt: ssz.UINT64 }),
  unfinishedStrikes: ssz.optional(ssz.UINT32),
  totals: optionalRecord<MadeAct>(AGREED),
  declaration: optionalRecord<Declaration>({ ...AGREED, lots: LOTS, reason: CHANGE_REASON }),
  failedIn: ssz.optional(ssz.oneOf('phase of a failed count', ['open', 'sorting', 'decrypting'] as const)),
  cause: ssz.optional(CAUSE),
  withdrawals: ssz.optional(ssz.listOf(WITHDRAWAL, MAX_WITHDRAWALS)),
})

const SEALED = optionalRecord<SealedBallots>({ ballots: ssz.UINT32, weight: ssz.BIG_UINT64 })

export const RECONCILIATION: ssz.SszSchema<Reconciliation> = ssz.constant({
  struckWeight: ssz.BIG_UINT64,
  hasNoDeadline: FLAG,
  isAccepted: FLAG,
  sealed: SEALED,
})

export const SECRECY: ssz.SszSchema<Secrecy> = ssz.constant({
  acceptingSeats: REGISTRARS,
  isAcceptedWithRoll: FLAG,
  acceptedPaper: ssz.optional(ssz.UINT32),
  sealedPaper: SEALED,
  sealedCount: optionalRecord({
    tally: ssz.bytesUpTo(MAX_TALLY_BYTES),
    board: ssz.container({ hash: ssz.BYTES32, height: ssz.UINT32 }),
  }),
  emptyResultAt: ssz.optional(ssz.UINT64),
  opened: optionalRecord<MadeAct>(AGREED),
})

export const UNSTRIKES: ssz.SszSchema<readonly MadeUnstrike[]> = recordsUpTo<MadeUnstrike>(MAX_UNSTRIKES, {
  id: ssz.BYTES32,
  ...AGREED,
})

type Ended = Pick<ElectionRecord, 'ending' | 'reason'>

/** Adds the `reason` that follows from the cause of a record or an outline, if it has one. */
export function withReasonText<T extends Ended>(record: T): T {
  const cause = record.ending?.cause
  return cause === undefined ? record : { ...record, reason: truncateReason(formatCauseInEnglish(cause)) }
}

/** Reverses {@link withReasonText}. */
export function withoutDerivedReasonText(record: ElectionRecord): ElectionRecord {
  if (record.ending?.cause === undefined) return record
  const { reason: _, ...stored } = record
  return stored
}
