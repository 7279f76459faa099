/** Reads polls, which span several electorates. */
import { asResult, type CertifiedPoll, type Client } from '../../../../client/index.ts'
import {
  type ElectionSummary,
  electorateUuid,
  isIdTaken,
  isPollId,
  pollIdIn,
} from '../../../../core/ledger/index.ts'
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
 * Groups elections into polls by their uuids, keeping the order of the list. This does not verify that a poll
 * is genuine; only {@link pollOf} does.
 */
export function pollsAmong(
  elections: readonly ElectionSummary[],
  administrators: readonly string[],
): readonly { readonly poll: string; readonly elections: readonly string[] }[] {
  const polls = new Map<string, string[]>()
  const owners = new Map(elections.map(({ uuid }, i) => [uuid, administrators[i]]))
  for (const [uuid, owner] of owners) {
    const id = pollIdIn(uuid)
    // Any administrator can draft an election with a uuid that looks like part of this poll. So include an
    // election only if it has the same administrator as the poll's first electorate.
    if (id === undefined || owners.get(electorateUuid(id, 0)) !== owner) continue
    polls.set(id, [...(polls.get(id) ?? []), uuid])
  }
  const indexes = new Map(elections.map(({ uuid }, index) => [uuid, index]))
  return [...polls].flatMap(([poll, uuids]) => {
    const own = uuids.map((uuid) => indexes.get(uuid)!)
    return uuids.length > 1 && !isIdTaken(indexes.get(poll), own) ? [{ poll, elections: uuids }] : []
  })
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
