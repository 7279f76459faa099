/** Makes the drafts of a poll (`poll.ts`), and verifies that certified records are one poll. No block depends on it. */
import { assert } from '../../base/assert.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { MAX_ELECTORATES } from '../limits.ts'
import type { ElectionRecord } from '../types.ts'
import type { AccompaniedDraft } from './companion.ts'
import {
  canSharePoll,
  computePollId,
  electorateUuid,
  haveSamePollFields,
  type IdentifiedPoll,
  type PollNames,
} from './poll.ts'
import { SEPARATOR } from './poll-id.ts'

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
