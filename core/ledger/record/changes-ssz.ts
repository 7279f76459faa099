/** Encodes requests for changes, and the two fields of a record that changes leave. */
import { concat, equalBytes } from '../../base/bytes.ts'
import * as ssz from '../../base/ssz/index.ts'
import { MAX_SPARES } from '../../election/rules/limits.ts'
import * as limits from '../limits.ts'
import { MAX_REGISTRARS, MAX_UUID_LENGTH } from '../limits.ts'
import { hashesUpTo, optionalRecord, recordCodec, recordsUpTo } from '../schemas.ts'
import type * as types from '../types/changes.ts'
import type { Act } from '../types/requests.ts'

/** Maximum size of a change: its kind and two credentials. */
const MAX_CHANGE_BYTES = 65

const createChangeCodec = <T extends object>(fields: ssz.SszFields<Omit<T, 'kind'>>): ssz.SszCodec<object> =>
  recordCodec<object>(MAX_CHANGE_BYTES - 1, fields)
export const WITHDRAWAL_FIELDS: ssz.SszFields<Omit<types.Withdrawal, 'kind'>> = {
  question: ssz.UINT16,
  answer: ssz.UINT16,
  candidate: ssz.optional(ssz.UINT16),
}
const REPLACEMENT = createChangeCodec<types.Replacement>({
  credential: ssz.BYTES32,
  spare: ssz.BYTES32,
})

/** The body of each kind of change, if it has one. The order gives the first byte, so never change it. */
const BODIES: Readonly<Record<types.PlanChange['kind'], ssz.SszCodec<object> | undefined>> = {
  cancel: undefined,
  open: undefined,
  close: undefined,
  move: createChangeCodec<{ from: number; to: number }>({
    from: ssz.SAFE_UINT64,
    to: ssz.SAFE_UINT64,
  }),
  replace: REPLACEMENT,
  proxy: REPLACEMENT,
  add: createChangeCodec<types.Addition>({ spare: ssz.BYTES32, person: ssz.BYTES32 }),
  remove: createChangeCodec<types.Removal>({ credential: ssz.BYTES32 }),
  withdraw: createChangeCodec<types.Withdrawal>(WITHDRAWAL_FIELDS),
}
const KINDS = Object.keys(BODIES) as readonly types.PlanChange['kind'][]

/** Whether an act is a change of plans. */
export function isPlanChange(act: Act): act is types.PlanChange {
  return act.kind in BODIES
}

export function encodePlanChange(change: types.PlanChange): Uint8Array {
  const body = BODIES[change.kind]?.encode(change) ?? new Uint8Array(0)
  return concat(Uint8Array.of(KINDS.indexOf(change.kind) + 1), body)
}

export function decodePlanChange(bytes: Uint8Array): types.PlanChange {
  const kind = KINDS[(bytes[0] ?? 0) - 1]
  if (kind === undefined) throw new ssz.SszDecodeError('an unknown kind of change')

  const body = BODIES[kind]?.decode(bytes.slice(1))
  if (body?.ok === false) throw new ssz.SszDecodeError(body.error.detail)
  if (body === undefined && bytes.length > 1) throw new ssz.SszDecodeError(`bytes after the change "${kind}"`)
  return { kind, ...body?.value } as types.PlanChange
}

export function isSameChange(a: types.PlanChange, b: types.PlanChange): boolean {
  return a.kind === b.kind && equalBytes(encodePlanChange(a), encodePlanChange(b))
}

export function isSameRequest(a: types.ChangeRequest, b: types.ChangeRequest): boolean {
  return a.expiresAt === b.expiresAt && a.reason === b.reason && isSameChange(a.change, b.change)
}

export const CHANGE_REASON: ssz.SszSchema<string> = ssz.textUpTo(limits.MAX_CHANGE_REASON_BYTES)
export const SPARES: ssz.SszSchema<readonly number[]> = ssz.listOf(ssz.UINT32, MAX_SPARES)
export const REQUEST: ssz.SszSchema<types.ChangeRequest> = ssz.container({
  change: ssz.converted(ssz.bytesUpTo(MAX_CHANGE_BYTES), encodePlanChange, decodePlanChange),
  reason: CHANGE_REASON,
  expiresAt: ssz.SAFE_UINT64,
})

export const REGISTRARS: ssz.SszSchema<readonly number[]> = ssz.listOf(ssz.UINT8, MAX_REGISTRARS)
export const CHANGES: ssz.SszSchema<types.Changes> = ssz.constant({
  made: ssz.listOf(
    ssz.constant<types.MadeChange>({
      request: REQUEST,
      signers: REGISTRARS,
      time: ssz.UINT64,
      ballots: ssz.UINT32,
      weight: ssz.BIG_UINT64,
      hadBallot: ssz.BOOLEAN,
    }),
    limits.MAX_MADE_CHANGES,
  ),
  pending: ssz.listOf(
    ssz.constant<types.PendingChange>({ request: REQUEST, signers: REGISTRARS, retracted: REGISTRARS }),
    MAX_REGISTRARS * (limits.MAX_PENDING_REQUESTS + limits.MAX_OTHER_REQUESTS),
  ),
  acts: ssz.listOf(ssz.UINT32, MAX_REGISTRARS),
  signedSpares: hashesUpTo(MAX_REGISTRARS),
  unusedSpares: SPARES,
  leftOut: ssz.UINT32,
  standstills: recordsUpTo<types.Standstill>(limits.MAX_STANDSTILLS, { from: ssz.UINT64, to: ssz.UINT64 }),
  unlistedStandstills: ssz.UINT32,
})

export const FLAG: ssz.SszSchema<true | undefined> = ssz.converted<true | undefined, boolean>(
  ssz.BOOLEAN,
  Boolean,
  (isSet) => isSet || undefined,
)
const TIME = ssz.optional(ssz.UINT64)
export const COURSE: ssz.SszSchema<types.Course> = ssz.container({
  awaitsOpening: FLAG,
  openedAt: TIME,
  closesAt: TIME,
  reopenUntil: TIME,
  heldUntil: TIME,
  eligible: optionalRecord({ voters: ssz.UINT32, totalWeight: ssz.BIG_UINT64 }),
  cancelledAt: TIME,
  successor: ssz.optional(ssz.textUpTo(MAX_UUID_LENGTH)),
})
