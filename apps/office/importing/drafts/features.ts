/**
 * Says what a draft can have on a network. The readers read every file as the newest protocol version takes
 * it. Only this module asks what an older version lacks.
 */
import { throwJsonError } from '../../../../core/base/json/index.ts'
import { isNumbers } from '../../../../core/election/index.ts'
import { statedMethod } from '../../../../core/election/internal.ts'
import { findNewerForms, type Provisions } from '../../../../core/election/rules/index.ts'
import { applies } from '../../../../core/ledger/index.ts'
import type { DraftField } from './draft-field.ts'
import { isYes, type WrittenProvisions } from './provisions.ts'
import type { RuledQuestions } from './rules.ts'

export interface DraftFeatures {
  readonly hasExchanges: boolean
  /** Whether one exchange holds any number of voters. */
  readonly hasLargeExchanges: boolean
  /** Whether the ledger keeps rules, provisions, translations and files beside a draft. */
  readonly hasCompanion: boolean
  /** Whether the ledger keeps the terms of the count, such as a minimum of ballots. */
  readonly hasEndings: boolean
  /** Whether a draft can have `reconcile`, and a ranking `lot`. */
  readonly hasReconciliation: boolean
  /** Whether a corrected copy can name registrars that the network has removed. */
  readonly copiesKeepVacantSeats: boolean
  readonly copiesChangeTrustees: boolean
}

/** Returns the features of drafts in a protocol version. */
export function draftFeatures(version: number): DraftFeatures {
  return {
    hasExchanges: applies('allQuestions', version),
    hasLargeExchanges: applies('largeCounts', version),
    hasCompanion: applies('longerForms', version),
    hasEndings: applies('endings', version),
    hasReconciliation: applies('reconciliation', version),
    copiesKeepVacantSeats: applies('successors', version),
    copiesChangeTrustees: applies('pollCopies', version),
  }
}

/** Notes a problem at each rule that this protocol version lacks. */
export function checkRulesFor(
  version: number,
  { questions, rules }: RuledQuestions,
  draft: DraftField,
): void {
  // Older nodes would accept the question, and then name the first answer as the winner of a tie.
  if (!draftFeatures(version).hasReconciliation)
    for (const [i, question] of questions.entries())
      if (isNumbers(question) && statedMethod(question)?.hasLot)
        draft.at('questions', i, 'lot').note('lot-needs-upgrade', { version })

  if (rules === undefined || applies('finerRules', version)) return
  if (rules.weightScale !== undefined) draft.at('weightScale').note('needs-upgrade', { version })
  for (const [i, rule] of rules.questions.entries())
    for (const path of findNewerForms(rule))
      draft.at('questions', i, ...path).note('needs-upgrade', { version })
}

/**
 * Returns the provisions as this protocol version takes them. An older one does not store `paper`, and cannot
 * keep the other promises.
 */
export function provisionsFor(
  version: number,
  provisions: Provisions,
  file: WrittenProvisions,
  draft: DraftField,
): Provisions {
  const { hasEndings, hasReconciliation } = draftFeatures(version)
  if (provisions.reconcile && !hasReconciliation)
    throwJsonError(
      '"reconcile"',
      `needs protocol version 6, but the network has version ${version}; leave it out`,
    )
  if (hasEndings) return provisions

  const { paper: _, release, releaseMs, countMs, leastBallots, maker, ...older } = provisions
  const stated = {
    release: isYes(file.release),
    releaseWithin: releaseMs,
    countWithin: countMs,
    leastBallots,
    maker,
  }
  for (const [name, value] of Object.entries(stated))
    if (value) draft.at(name).note('needs-upgrade', { version })
  return older
}
