/**
 * Says whether a draft can have return codes (docs/specification/return-codes.md). The administrator's tools
 * ask before they draft it. Registrars ask again before they sign, because the ledger enforces only a part.
 */

import { equalBytes } from '../../../../core/base/bytes.ts'
import { MAX_RETURN_LINES } from '../../../../core/election/limits.ts'
import type { AnyQuestion } from '../../../../core/election/question-types.ts'
import { returnLinesError } from '../../../../core/election/return-codes/lines.ts'
import type { ElectionDraft, Party } from '../../../../core/ledger/types.ts'
import { MAX_HOSTS } from '../../../../node/home/limits.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { oneLine, printable } from '../../base/format/text.ts'
import { findLookalike, visibleKey } from './labels.ts'

/** How long before the opening to draft: up to four days for the key ceremony, the rest for the printer. */
const RETURN_KEY_LEAD_MS = 7 * 86_400_000

type Trustees = Pick<ElectionDraft, 'trustees' | 'trusteeThreshold'>

/** Returns why a draft cannot have return codes, with the remedy. `ofNetwork` has one key of each institution. */
export function returnCodesError(
  draft: Trustees & Pick<ElectionDraft, 'name' | 'questions'>,
  ofNetwork: readonly Party[],
): TranslatableMessage | undefined {
  if (visibleKey(printable(draft.name)) === '') return say.returnCodes.nameless
  return questionsError(draft.questions)?.words ?? trusteesError(draft, ofNetwork)
}

/** Finds the first question, counted from 0, with which the letters cannot have clear check numbers. */
export function questionsError(
  questions: readonly AnyQuestion[],
): { readonly question: number; readonly words: TranslatableMessage } | undefined {
  for (const [question, { answers }] of questions.entries()) {
    const soFar = questions.slice(0, question + 1)
    if (returnLinesError(soFar))
      return { question, words: say.returnCodes.questions({ most: MAX_RETURN_LINES }) }
    const twin = findLookalike(soFar.map((earlier) => earlier.question)) ?? findLookalike(answers.flat())
    if (twin !== undefined) return { question, words: say.returnCodes.equal({ text: twin }) }
  }
  return undefined
}

/** Returns why too few institutions could make all check numbers, or why voters could not ask the trustees. */
export function trusteesError(
  { trustees, trusteeThreshold }: Trustees,
  ofNetwork: readonly Party[],
): TranslatableMessage | undefined {
  if (trusteeThreshold < 2) return say.returnCodes.threshold
  if (trustees.length > MAX_HOSTS) return say.returnCodes.many({ most: MAX_HOSTS })
  const outside = trustees.filter(
    (trustee) => !ofNetwork.some((known) => equalBytes(known.publicKey, trustee.publicKey)),
  )
  const names = oneLine(outside.map(({ name }) => name).join(', '))
  return outside.length === 0 ? undefined : say.returnCodes.outside({ names })
}

/** Whether one late trustee could leave the printer too little time to send the key before the opening. */
export function isSoonForReturnKey(now: number, opensAt: number): boolean {
  return opensAt - now < RETURN_KEY_LEAD_MS
}
