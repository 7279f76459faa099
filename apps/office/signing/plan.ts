/**
 * Every act of an officer has three steps. The office computes a plan; a command or the desk shows it; the
 * office signs it. A function that signs takes an {@link ApprovedPlan}, and reads no input again.
 */
import { toHex } from '../../../core/base/index.ts'
import { sha256Hex } from '../../../core/crypto/index.ts'
import type { ElectionRecord, WholeAct } from '../../../core/ledger/index.ts'
import type { Problem } from '../diagnostics/problem.ts'
import { OfficeError } from '../error.ts'
import type { SigningOffice, SigningSession } from './session.ts'

/** The plan of an act. An act can add fields that only inform, which the hash does not cover. */
export interface ActPlan<Content = unknown> {
  /** Names the act, such as `strike`. */
  readonly act: string
  readonly office: SigningOffice
  /** The uuids of the affected elections. A plain election is a list of one. */
  readonly elections: readonly string[]
  /** All that the signature will mean, as plain data. It depends on neither the clock nor randomness. */
  readonly content: Content
  /** The warnings that the officer must see before signing. */
  readonly problems: readonly Problem[]
  /** Facts about this machine that the officer sees, too. They need no acceptance, and are not hashed. */
  readonly warnings?: readonly Problem[]
  /** What the signature asks of the ledger. `withConsequences` turns it into problems before the plan is shown. */
  readonly acts?: readonly PlannedAct[] | undefined
}

/** A registrar's act in one election. */
export interface PlannedAct {
  readonly record: ElectionRecord
  readonly act:
    | WholeAct
    | {
        readonly kind: 'strike'
        readonly voters: readonly { readonly name: string; readonly key: Uint8Array }[]
      }
  /** Set if a problem of the plan already names the ballot that a revocation discards. */
  readonly isBallotNamed?: boolean
  /** The voter's closed ballot papers that a revocation does not reach. Only a register shows them. */
  readonly missedPapers?: readonly ElectionRecord[]
}

declare const APPROVED: unique symbol

/** A plan that its officer has seen and agreed to. */
export type ApprovedPlan<P extends ActPlan> = P & { readonly [APPROVED]: true }

/** Hashes a plan. The hash is not shortened, because another registrar can write much of the content. */
export function hashOfPlan({ act, office, elections, content, problems }: ActPlan): string {
  const doubts = problems.map(({ code, field }) => [code, field])
  return sha256Hex(JSON.stringify([act, office, elections, content, doubts], toPlainJson))
}

/** Writes the values that JSON would drop or refuse. */
function toPlainJson(_key: string, value: unknown): unknown {
  if (value instanceof Uint8Array) return toHex(value)
  if (value instanceof Map || value instanceof Set) return [...value]
  return typeof value === 'bigint' ? `${value}` : value
}

/** Approves a plan. Fails with `plan-changed` unless `shown` is its hash. */
export function approve<P extends ActPlan>(plan: P, shown: string): ApprovedPlan<P> {
  if (hashOfPlan(plan) === shown) return plan as ApprovedPlan<P>
  throw new OfficeError('plan-changed', 'nothing was signed, because the plan changed after it was shown')
}

/**
 * Approves a plan that follows from an approved one alone, such as the roll of an approved list. Only the
 * frames that show plans call {@link approve}.
 */
export function coveredBy<P extends ActPlan>(_approved: ApprovedPlan<ActPlan>, plan: P): ApprovedPlan<P> {
  return plan as ApprovedPlan<P>
}

/** A session in which the officer signs one approved plan, and the plans that follow from it. */
export interface ApprovedSession extends SigningSession {
  readonly approved: ApprovedPlan<ActPlan>
}
