/**
 * Creates an election's *safeguards*: the fields that protocol version 4 adds to its record, so
 * that a single cheating party cannot change or stop the election. The safeguards hold:
 * - Sequence numbers that prevent replays (steps.ts).
 * - Proofs of decryption factors.
 * - The agreed totals of the paper votes (paper-totals.ts).
 * - Counters for the limits on drafts and ballots (new-draft.ts, recent-ballots.ts).
 *
 * A new election gets its safeguards when it is drafted. An election that is already running gets them in the
 * first block of version 4. An election that has already ended gets them the next time paper totals are
 * submitted for it. So the record alone shows which rules apply.
 */

import { present } from '../../base/present.ts'
import { findLegacyPaperAgreement } from '../paper/paper-totals.ts'
import { applies, type VersionedBlock } from '../protocol-version.ts'
import { allTrustees } from '../record/trustees.ts'
import {
  type ElectionEntry,
  hasElectionListsLoaded,
  withElectionRecordFields,
} from '../state/election-state.ts'
import { NO_RECENT_BALLOTS } from '../state/recent-ballots.ts'
import type { ElectionDraft, ElectionRecord, Safeguards } from '../types.ts'

/**
 * Returns the safeguards for a new draft. `draftedAt` is the time of the block that contains the draft.
 * `step` is the first step number of each registrar and trustee.
 */
export function createNewDraftSafeguards(draft: ElectionDraft, draftedAt: number, step = 0): Safeguards {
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

/**
 * Gives an older election the safeguards if the block's version has them; otherwise returns the same object.
 * All steps start at 1, because the election's earlier transactions count as step 0.
 */
export function addSafeguardsIfMissing<E extends ElectionEntry>(election: E, block: VersionedBlock): E {
  const { record } = election
  if (record.safeguards !== undefined || !applies('safeguards', block)) return election

  const agreement = findLegacyPaperAgreement(record)
  const safeguards = { ...createNewDraftSafeguards(record.draft, 0, 1), ...present({ agreement }) }
  const upgraded = hasElectionListsLoaded(election) ? { ...election, recent: NO_RECENT_BALLOTS } : election
  return withElectionRecordFields(upgraded, { safeguards })
}

/** Returns the time of the block with an election's draft; undefined if that was before protocol version 4. */
export function draftTimeOf({ safeguards }: Pick<ElectionRecord, 'safeguards'>): number | undefined {
  return safeguards?.draftedAt || undefined
}
