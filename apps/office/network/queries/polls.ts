/** Warns of a poll whose electorates differ. */

import type { Client } from '../../../../client/connection/client.ts'
import { asResult } from '../../../../client/error.ts'
import type { ElectionGroup } from '../../../../client/queries/group.ts'
import { pollDifferences } from '../../../../client/queries/results.ts'
import { say, type TranslatableMessage, warn } from '../../base/diagnostics/message.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { otherQuestionsMessage } from './other-questions.ts'
import { mayNameElectorate } from './papers.ts'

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
  if (!mayNameElectorate(uuid)) return
  const group = await asResult(client.wholeGroup(uuid))
  if (group.ok) for (const message of descriptionMessages(group.value)) warn(reporter, message)
}
