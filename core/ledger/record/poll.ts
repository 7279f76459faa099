/**
 * Defines polls and their ids. A poll asks the same questions in several electorates, and its result is the
 * sum of their results.
 *
 * Each electorate is an ordinary election with its own roll, key and result. That election's uuid begins with
 * the poll's id and ends with the electorate's number. The poll's id is a hash of all the electorates' names
 * and of everything that they have in common (network, administrator, questions, times, companion). So anyone
 * with a poll's certified records, or its archives, can verify that the electorates belong together and that
 * no electorate is missing.
 */
import { bigEndian, concat, equalBytes, toHex, utf8 } from '../../base/bytes.ts'
import { sha256 } from '../../crypto/hash.ts'
import { anyQuestionsJson } from '../../election/formats/questions-json.ts'
import { splitDescription } from '../../election/rules/companion.ts'
import { isUuid } from '../../election/setup/election.ts'
import { base58Digits } from '../../election/voters/base58.ts'
import { MAX_ELECTORATES } from '../limits.ts'
import type { ElectionDraft, ElectionRecord } from '../types.ts'
import type { AccompaniedDraft } from './companion.ts'
import { ELECTORATE_NUMBER_LENGTH, POLL_ID_LENGTH } from './poll-id.ts'

export interface PollNames {
  readonly poll: string
  /** The electorates' names, ordered by electorate number. */
  readonly electorates: readonly string[]
}

type Common = Pick<ElectionDraft, 'description' | 'questions' | 'opensAt' | 'closesAt'>

export interface IdentifiedPoll {
  readonly id: string
  readonly drafts: readonly AccompaniedDraft[]
}

export function electorateUuid(id: string, number: number): string {
  return id + base58Digits(BigInt(number), ELECTORATE_NUMBER_LENGTH)
}

/** Whether the text has the form of a poll's id. The uuid of an ordinary election may have that form too. */
export function isPollId(text: string): boolean {
  return text.length === POLL_ID_LENGTH && isUuid(text)
}

/**
 * Whether an id refers to an ordinary election instead of a poll. If an election and a poll have the same id,
 * the election wins if it was drafted before the poll's last electorate. So a later draft never changes what
 * an id means. Both arguments hold indices into the network's list of elections. `election` is undefined if
 * no election has the id as its uuid.
 */
export function isIdTaken(election: number | undefined, electorates: readonly number[]): boolean {
  return election !== undefined && electorates.some((electorate) => election < electorate)
}

/**
 * Whether these records, ordered by electorate number, hash to the poll's id. If so, no electorate is
 * missing.
 */
export function givesPollId(networkId: Uint8Array, id: string, records: readonly ElectionRecord[]): boolean {
  const [first] = records
  const names = records.map(({ draft }) => draft.name)
  return first !== undefined && computePollId(networkId, first.administrator, first.draft, names) === id
}

/**
 * Whether two elections have the same administrator, questions, times and companion, as those of a poll must.
 */
export function canSharePoll(record: ElectionRecord, other: ElectionRecord): boolean {
  return (
    equalBytes(record.administrator, other.administrator) &&
    record.companion === other.companion &&
    haveSamePollFields(record.draft, other.draft)
  )
}

export function haveSamePollFields(draft: Common, other: Common): boolean {
  return (
    draft.opensAt === other.opensAt &&
    draft.closesAt === other.closesAt &&
    splitDescription(draft.description).hash === splitDescription(other.description).hash &&
    anyQuestionsJson(draft.questions) === anyQuestionsJson(other.questions)
  )
}

/** The names are encoded as JSON before hashing, so that two different lists never give the same input. */
export function computePollId(
  networkId: Uint8Array,
  administrator: Uint8Array,
  { description, questions, opensAt, closesAt }: Common,
  names: readonly string[],
): string {
  const facts = JSON.stringify([toHex(administrator), opensAt, closesAt, names])
  const companion = splitDescription(description).hash ?? ''
  const hash = sha256(
    concat(utf8('psephos/poll/1'), networkId, utf8(`${facts}${anyQuestionsJson(questions)}${companion}`)),
  )
  return base58Digits(bigEndian(hash), POLL_ID_LENGTH)
}

/** Lists the uuids of a poll's electorates, up to the first one that is missing. */
export function listElectorateUuids(
  id: string,
  find: (uuid: string) => object | undefined,
): readonly string[] {
  const uuids: string[] = []
  while (uuids.length < MAX_ELECTORATES) {
    const uuid = electorateUuid(id, uuids.length)
    if (find(uuid) === undefined) break
    uuids.push(uuid)
  }
  return uuids
}
