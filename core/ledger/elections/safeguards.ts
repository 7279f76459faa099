/**
 * Creates and updates an election's *safeguards*: the fields that protocol version 4 adds to its record, so
 * that a single cheating party cannot change or stop the election. The safeguards hold:
 * - Sequence numbers that prevent replays (steps.ts).
 * - Proofs of decryption factors.
 * - The agreed totals of the paper votes (paper-totals.ts).
 * - Counters for the limits on drafts and ballots (new-draft.ts, ballot-rate.ts).
 *
 * A new election gets its safeguards when it is drafted. An election that is already running gets them in the
 * first block of version 4. An election that has already ended gets them the next time paper totals are
 * submitted for it. So the record alone shows which rules apply.
 */

import { agreementOf } from '../paper/paper-totals.ts'
import { type ElectionState, withRecord } from '../state/election-state.ts'
import { NO_RECENT_BALLOTS } from '../transactions/ballot-rate.ts'
import type { ElectionDraft, Safeguards } from '../types.ts'
import { allTrustees } from './trustees.ts'

/** Returns the safeguards for a new draft. `draftedAt` is the time of the block that contains the draft. */
export function newSafeguards(draft: ElectionDraft, draftedAt: number): Safeguards {
  return beginningAt(draft, draftedAt, 0)
}

/**
 * Adds safeguards to an election that was drafted before protocol version 4; returns the same object if it
 * already has them. All sequence numbers (steps) start at 1, because the election's earlier transactions
 * count as step 0.
 */
export function safeguarded(election: ElectionState): ElectionState {
  const { record } = election
  if (record.safeguards !== undefined) return election
  const agreement = agreementOf(record)
  const safeguards = { ...beginningAt(record.draft, 0, 1), ...(agreement && { agreement }) }
  return withRecord({ ...election, recent: NO_RECENT_BALLOTS }, { safeguards })
}

/** Changes an election's safeguards. Returns the same object if the election has none. */
export function withSafeguards(
  election: ElectionState,
  change: (before: Safeguards) => Partial<Safeguards>,
): ElectionState {
  const before = election.record.safeguards
  return before === undefined
    ? election
    : withRecord(election, { safeguards: { ...before, ...change(before) } })
}

/**
 * Stores the proof of a trustee's decryption factors in the election's record, so that clients and auditors
 * can verify the proof.
 */
export function withFactorProof(
  election: ElectionState,
  owner: number,
  proof: Uint8Array | undefined,
): ElectionState {
  if (proof === undefined) return election
  return withSafeguards(election, ({ factorProofs }) => ({
    factorProofs: [...factorProofs, { owner, proof }],
  }))
}

function beginningAt(draft: ElectionDraft, draftedAt: number, step: number): Safeguards {
  return {
    draftedAt,
    rollSteps: draft.registrars.map(() => step),
    signatureSteps: draft.registrars.map(() => step),
    mixingSteps: allTrustees(draft).map(() => step),
    shuffleSteps: [],
    factorProofs: [],
    minute: 0,
    minuteFrom: 0,
  }
}
