/**
 * Creates and verifies polls. A poll asks the same questions in several electorates, and its result is the
 * sum of their results.
 *
 * Each electorate is an ordinary election with its own roll, key and result. That election's uuid begins with
 * the poll's id and ends with the electorate's number. The poll's id is a hash of all the electorates' names
 * and of everything that they have in common (network, administrator, questions, times, companion). So anyone
 * with a poll's certified records, or its archives, can verify that the electorates belong together and that
 * no electorate is missing.
 */

import {
  assert,
  bigEndian,
  type CodedError,
  concat,
  equalBytes,
  ok,
  type Result,
  refuse,
  toHex,
  utf8,
} from '../../base/index.ts'
import { sha256 } from '../../crypto/index.ts'
import { anyQuestionsJson, base58Digits, isUuid } from '../../election/index.ts'
import { splitDescription } from '../../election/rules/index.ts'
import { MAX_ELECTORATES } from '../limits.ts'
import type { ElectionDraft, ElectionRecord } from '../types.ts'
import type { AccompaniedDraft } from './companion.ts'
import { ELECTORATE_NUMBER_LENGTH, POLL_ID_LENGTH, SEPARATOR } from './poll-id.ts'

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

/**
 * Sets the uuids and names that link these drafts to one poll. All drafts must have the same questions,
 * times and companion, and all `names` must be different.
 */
export function pollDrafts(
  networkId: Uint8Array,
  administrator: Uint8Array,
  names: PollNames,
  drafts: readonly AccompaniedDraft[],
): IdentifiedPoll {
  const [first] = drafts
  assert(first !== undefined && drafts.length === names.electorates.length, 'each electorate has a draft')
  assert(
    drafts.every((draft) => haveSamePollFields(draft, first)),
    'the elections of a poll have the same questions, times and companion',
  )

  const fullNames = names.electorates.map((name) => names.poll + SEPARATOR + name)
  const id = computePollId(networkId, administrator, first, fullNames)
  return {
    id,
    drafts: drafts.map((draft, number) => ({
      ...draft,
      uuid: electorateUuid(id, number),
      name: fullNames[number]!,
    })),
  }
}

/** Describes what is wrong with the number or the names of a poll's electorates; undefined if nothing is. */
export function pollFault({ electorates }: PollNames): string | undefined {
  if (electorates.length < 2 || electorates.length > MAX_ELECTORATES)
    return `${electorates.length} electorates, a poll has from 2 to ${MAX_ELECTORATES}`

  const invalid = electorates.find((name) => name === '' || name.includes(SEPARATOR))
  if (invalid !== undefined)
    return `"${invalid}" is no name for an electorate: it is empty, or has a colon and a blank`

  const repeated = electorates.find((name, number) => electorates.indexOf(name) !== number)
  return repeated === undefined ? undefined : `two electorates are called "${repeated}"`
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
 * Verifies that these records, ordered by electorate number, form a complete poll. Ignores extra records at
 * the end, because anyone can draft an election whose uuid looks like that of one more electorate.
 */
export function verifyPoll(
  networkId: Uint8Array,
  id: string,
  records: readonly ElectionRecord[],
): Result<PollNames, CodedError<'no-poll'>> {
  const [first] = records
  if (first === undefined) return refuse('no-poll', `no poll has the id ${id}`)

  const names: string[] = []
  let fullNames: readonly string[] | undefined
  for (const record of records.slice(0, MAX_ELECTORATES)) {
    if (!canSharePoll(record, first)) break
    const { draft, administrator } = record
    names.push(draft.name)
    if (names.length > 1 && computePollId(networkId, administrator, draft, names) === id)
      fullNames = [...names]
  }

  const poll = fullNames?.[0]?.split(SEPARATOR).slice(0, -1).join(SEPARATOR)
  if (fullNames === undefined || poll === undefined)
    return refuse(
      'no-poll',
      `the elections whose uuids begin with ${id} are not all of a poll: one was never drafted, or ` +
        'not by its administrator',
    )

  const electorates = fullNames.map((name) => name.slice(poll.length + SEPARATOR.length))
  const error = fullNames.every((name) => name.startsWith(poll + SEPARATOR))
    ? pollFault({ poll, electorates })
    : 'the names of its elections begin differently'
  return error === undefined ? ok({ poll, electorates }) : refuse('no-poll', `${id} is no poll: ${error}`)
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

function haveSamePollFields(draft: Common, other: Common): boolean {
  return (
    draft.opensAt === other.opensAt &&
    draft.closesAt === other.closesAt &&
    splitDescription(draft.description).hash === splitDescription(other.description).hash &&
    anyQuestionsJson(draft.questions) === anyQuestionsJson(other.questions)
  )
}

/** The names are encoded as JSON before hashing, so that two different lists never give the same input. */
function computePollId(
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
