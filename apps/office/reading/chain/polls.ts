/** Reads polls, which span several electorates. */
import { asResult, type CertifiedPoll, type Client } from '../../../../client/index.ts'
import { isPollId, pollIdIn } from '../../../../core/ledger/index.ts'
import { type TranslatableMessage, warn } from '../../diagnostics/message.ts'
import type { Reporter } from '../../diagnostics/reporter.ts'
import { orFail } from '../../error.ts'
import { oneLine } from '../../format/text.ts'
import { otherQuestionsMessage } from './other-questions.ts'

/**
 * Reads the poll with this id. Returns undefined if the id belongs to an election instead. An election's uuid
 * can look like a poll's id.
 */
export async function pollOf(client: Client, id: string): Promise<CertifiedPoll | undefined> {
  if (!isPollId(id)) return undefined
  const poll = await asResult(client.poll(id))
  if (!poll.ok && poll.error.code === 'unknown-election' && (await asResult(client.election(id))).ok)
    return undefined
  return orFail(poll)
}

/**
 * Returns a warning if the electorates have different questions or descriptions. That can happen because a
 * poll's id covers neither copies nor descriptions.
 */
export function descriptionMessages({
  otherDescriptions,
  otherQuestions,
}: CertifiedPoll): readonly TranslatableMessage[] {
  if (otherQuestions !== undefined) return [otherQuestionsMessage(otherQuestions)]
  if (otherDescriptions === undefined) return []
  return [(t) => t.otherDescriptions({ names: oneLine(otherDescriptions.join(', ')) })]
}

/** Warns a registrar if this election is part of a poll whose electorates have different descriptions. */
export async function warnOfDescriptions(client: Client, uuid: string, reporter: Reporter): Promise<void> {
  const id = pollIdIn(uuid)
  const poll = id === undefined ? undefined : await asResult(client.poll(id))
  if (poll?.ok && poll.value.electorates.some(({ read }) => read.record.draft.uuid === uuid))
    for (const message of descriptionMessages(poll.value)) warn(reporter, message)
}
