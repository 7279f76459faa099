/** Refuses a poll whose electorates got different questions, because its votes cannot be added up. */

import type { GroupResult } from '../../../../client/queries/group-result.ts'
import { withOtherQuestions } from '../../../../client/queries/same-questions.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { draftNames } from './records.ts'

/** Says that the poll has no sum because of these electorates. */
export function otherQuestionsMessage(names: readonly string[]): TranslatableMessage {
  return say.otherQuestions({ names: names.join(', ') })
}

/** Fails with `questions-differ` if the votes of a poll cannot be added up. */
export function requireAddable({ otherQuestions }: Pick<GroupResult, 'otherQuestions'>): void {
  if (otherQuestions?.length) throw new Refusal('questions-differ', otherQuestionsMessage(otherQuestions))
}

/** Like {@link requireAddable}, for the records of a poll's electorates as last corrected. */
export function requireSameQuestions(records: readonly ElectionRecord[]): void {
  requireAddable({ otherQuestions: draftNames(withOtherQuestions(records)) })
}
