/** Warns of a poll whose electorates differ, and refuses one whose votes cannot be added up. */

import type { Client } from '../../../../client/connection/client.ts'
import { asResult } from '../../../../client/error.ts'
import type { ElectionGroup } from '../../../../client/queries/group.ts'
import type { GroupResult } from '../../../../client/queries/group-result.ts'
import { pollDifferences } from '../../../../client/queries/results.ts'
import { withOtherQuestions } from '../../../../client/queries/same-questions.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say, type TranslatableMessage, warn } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { mayBeElectorate } from '../../base/group-rules.ts'
import { draftNames } from './records.ts'

/**
 * Returns a warning if the electorates have different questions or descriptions. That can happen because a
 * poll's id covers neither copies nor descriptions.
 */
export function descriptionMessages(group: ElectionGroup): readonly TranslatableMessage[] {
  const { otherDescriptions, otherQuestions } = pollDifferences(group)
  if (otherQuestions !== undefined) return [otherQuestionsMessage(otherQuestions)]
  if (otherDescriptions === undefined) return []
  return [say.otherDescriptions({ names: otherDescriptions.join(', ') })]
}

/** Warns a registrar if this election is part of a poll whose electorates have different descriptions. */
export async function warnOfDescriptions(client: Client, uuid: string, reporter: Reporter): Promise<void> {
  // This spares the download of a series.
  if (!mayBeElectorate(uuid)) return
  const group = await asResult(client.wholeGroup(uuid))
  if (group.ok) for (const message of descriptionMessages(group.value)) warn(reporter, message)
}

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
