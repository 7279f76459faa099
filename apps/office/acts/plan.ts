/**
 * Every act of an officer has three steps. The office computes a plan; a command or the desk shows it; the
 * office signs it. A function that signs takes an {@link ApprovedPlan}, and reads no input again.
 */

import { assert } from '../../../core/base/assert.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { isObject } from '../../../core/base/unknown.ts'
import { sha256Hex } from '../../../core/crypto/hash.ts'
import type { ElectionRecord, HiddenTotalsAct, PaperTotals, WholeAct } from '../../../core/ledger/types.ts'
import { say, type TranslatableMessage } from '../base/diagnostics/message.ts'
import type { Problem } from '../base/diagnostics/problem.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import type { SigningOffice, SigningSession } from '../network/session.ts'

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
  /** Set by `withConsequences` if the act is a disclosure. {@link approve} then needs its acceptance. */
  readonly disclosure?: Disclosure | undefined
}

/** The subtotals of too few voters that a plan would publish. */
export interface Disclosure {
  readonly act: WholeAct['kind'] | 'roll'
  readonly elections: readonly string[]
  /** The codes of the plan's problems that describe it. */
  readonly codes: readonly string[]
  /** Whether the plan can be signed without the acceptance. The subtotals then stay sealed. */
  readonly isOptional?: boolean
  /** The totals that are then signed in place of the plan's, by election. */
  readonly sealing?: Readonly<Record<string, PaperTotals>>
  /** The reason of a waiting request in which other registrars accept it. */
  readonly asked?: string | undefined
  /** The public reason with which this registrar accepts it; empty for a roll. Only `acceptDisclosure` sets it. */
  readonly reason?: string | undefined
}

/** A registrar's act in one election. */
export interface PlannedAct {
  readonly record: ElectionRecord
  readonly act:
    | Exclude<WholeAct, HiddenTotalsAct>
    | {
        readonly kind: 'strike'
        readonly voters: readonly { readonly name: string; readonly key: Uint8Array }[]
      }
  /** The reason of the request that gets the signature. */
  readonly reason?: string
  /** Set if the signature goes under exactly this act, so that no sealed totals can take its place. */
  readonly isFixed?: boolean
  /** Set if a problem of the plan already names the ballot that a revocation discards. */
  readonly isBallotNamed?: boolean
  /** The voter's closed ballot papers that a revocation does not reach. Only a register shows them. */
  readonly missedPapers?: readonly ElectionRecord[]
}

declare const APPROVED: unique symbol

/** A plan that its officer has seen and agreed to. */
export type ApprovedPlan<P extends ActPlan> = P & { readonly [APPROVED]: true }

/** Hashes a plan. The hash is not shortened, because another registrar can write much of the content. */
export function hashOfPlan({ act, office, elections, content, problems, disclosure }: ActPlan): string {
  const doubts = problems.map(({ code, field }) => [code, field])
  const refusal = disclosure && [disclosure.elections, disclosure.asked, disclosure.sealing]
  return sha256Hex(JSON.stringify([act, office, elections, content, doubts, refusal], toPlainJson))
}

/** Writes the values that JSON would drop or refuse. */
function toPlainJson(key: string, value: unknown): unknown {
  assert(
    !(isObject(value) && 'record' in value && 'status' in value),
    `"${key}" of a plan is a member, which changes with each ballot`,
  )
  if (value instanceof Uint8Array) return toHex(value)
  if (value instanceof Map || value instanceof Set) return [...value]
  return typeof value === 'bigint' ? `${value}` : value
}

/** Approves a plan. Fails with `plan-changed` unless `shown` is its hash, and like {@link requireSignable}. */
export function approve<P extends ActPlan>(plan: P, shown: string): ApprovedPlan<P> {
  if (hashOfPlan(plan) !== shown) throw new Refusal('plan-changed', say.signing.changed)
  requireSignable(plan)
  return plan as ApprovedPlan<P>
}

/**
 * Fails with `change-invalid` if a problem bars a plan. Fails with `reveals-votes` if the plan would reveal a vote,
 * and its registrar has not accepted that by name.
 */
export function requireSignable({ disclosure, problems }: ActPlan): void {
  const bar = problems.find(({ isBarring }) => isBarring)
  if (bar) throw new Refusal('change-invalid', bar.message, bar.remedy, bar.values)
  if (disclosure === undefined || disclosure.isOptional || disclosure.reason !== undefined) return

  const exposing = problems.filter(({ code }) => disclosure.codes.includes(code))
  const reasons: TranslatableMessage = (t) => exposing.map(({ message }) => message(t)).join(' ')
  const { asked } = disclosure
  const remedy = asked === undefined && disclosure.act !== 'roll' ? 'accept-disclosure' : 'join-disclosure'
  const message = say.signing.reveals({ reasons, isAsked: asked !== undefined, asked: asked ?? '' })
  throw new Refusal('reveals-votes', message, remedy)
}

/**
 * Approves a plan that follows from an approved one alone, such as the roll of an approved list. Only the
 * frames that show plans call {@link approve}.
 */
export function coveredBy<P extends ActPlan>(
  { disclosure }: ApprovedPlan<ActPlan>,
  plan: P,
): ApprovedPlan<P> {
  return (disclosure ? { ...plan, disclosure } : plan) as ApprovedPlan<P>
}

/** A session in which the officer signs one approved plan, and the plans that follow from it. */
export interface ApprovedSession extends SigningSession {
  readonly approved: ApprovedPlan<ActPlan>
}

/** Returns a problem with this code for each message. */
export function toProblems(code: string, messages: readonly TranslatableMessage[]): Problem[] {
  return messages.map((message) => ({ code, message }))
}
