/**
 * Says whether an officer can do an act now. Each act has one *check*, which returns the act's scope or throws a
 * `Refusal`. Its plan begins with that check, so a screen offers exactly what a plan takes.
 */

import type { Member } from '../../../client/group/member.ts'
import type { CertifiedGenesis } from '../../../client/types.ts'
import { ok, type Result } from '../../../core/base/result.ts'
import type { Amended } from '../../../core/ledger/state/amendments.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'

/** The public keys of the person who asks; undefined for an office that this person lacks. */
export interface Asker {
  readonly administrator?: Uint8Array | undefined
  readonly registrar?: Uint8Array | undefined
  readonly now: number
  /** With them, a refusal can name an officer. */
  readonly genesis?: Pick<CertifiedGenesis, 'nameOf'>
  /** Only successors depend on them. */
  readonly decisions?: ValidatorDecisions | undefined
}

/** The validators' decisions. */
export interface ValidatorDecisions extends Amended {
  /** The height of the next block. Default: one at which all decisions are in force. */
  readonly height?: number
  /** Whether an ended vote still needs its officers, for its disposal. */
  readonly hasDisposals?: boolean
}

/** What an act can be about. A check can add its range and its suggested values. */
export interface Scope {
  readonly members: readonly Member[]
}

/** The scope of an act that is possible, or else the reason why it is not. */
export type Offer<S = Scope> = Result<S, Refusal>

/** Runs an act's check, and returns its refusal instead of throwing it. */
export function offerOf<S>(check: () => S): Offer<S> {
  try {
    return ok(check())
  } catch (error) {
    return refusedOffer(error)
  }
}

/** Returns a refusal as an offer, and rethrows any other error. */
export function refusedOffer(error: unknown): Offer<never> {
  if (error instanceof Refusal) return { ok: false, error }
  throw error
}
