/**
 * Reads the draft file of a poll. It looks like an election's draft file, with an added `electorates` list.
 * Each item in the list is either a name, or an object with a name and the electorate's own registrars,
 * maker, printer, trustees and thresholds. Questions, rules, texts and times are the same for all of them.
 */

import * as z from 'zod'
import { objectFrom } from '../../../../core/base/collections.ts'
import { countDistinct } from '../../../../core/base/lists.ts'
import type { CodedError, Result } from '../../../../core/base/result.ts'
import { isObject } from '../../../../core/base/unknown.ts'
import { checkDraft } from '../../../../core/ledger/drafts/draft.ts'
import { MAX_ELECTORATES } from '../../../../core/ledger/limits.ts'
import type { AccompaniedDraft } from '../../../../core/ledger/record/companion.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import type { IdentifiedPoll, PollNames } from '../../../../core/ledger/record/poll.ts'
import { pollDrafts, pollFault } from '../../../../core/ledger/record/verify-poll.ts'
import { catchRejection } from '../../base/diagnostics/rejection.ts'
import { type DraftField, rejectDraft, requireDraftFile, requirePart } from './draft-field.ts'
import { type DraftFileContext, readDraft } from './draft-file.ts'
import { findLookalike } from './labels.ts'
import { OFFICES } from './schema.ts'

/** `readDraft` checks an electorate's own fields, so that an error can name the electorate. */
const ELECTORATE = z.strictObject({
  name: z.string(),
  ...objectFrom(OFFICES, () => z.unknown().optional()),
})
const POLL = z.looseObject({
  name: z.string(),
  uuid: z
    .undefined({ error: 'leave it out: psephos computes the uuids of a poll from its contents' })
    .optional(),
  corrects: z.undefined({ error: 'leave it out: a poll cannot take the place of one election' }).optional(),
  electorates: z.array(
    z.union([z.string(), ELECTORATE], {
      error: `an electorate is a name, or an object with a name and any of ${OFFICES.join(', ')}`,
    }),
  ),
})

/**
 * A poll whose elections have no uuids yet. The uuids are computed later, because they depend on the
 * administrator and the network as well as on the file.
 */
export interface PollDraft {
  readonly names: PollNames
  readonly drafts: readonly AccompaniedDraft[]
}

/** Whether a draft file describes a poll. */
export function isPollFile(json: unknown): boolean {
  return isObject(json) && 'electorates' in json
}

/**
 * Parses the JSON value of a poll's draft file. An error about an electorate includes that electorate's name.
 */
export function readPollDraft(
  json: unknown,
  context: DraftFileContext,
): Result<PollDraft, CodedError<'draft-invalid'>> {
  return catchRejection(() => {
    const { electorates, uuid: _, ...common } = requireDraftFile(POLL, json)
    const stated = electorates.map((electorate) =>
      typeof electorate === 'string' ? { name: electorate } : electorate,
    )
    const names: PollNames = { poll: common.name, electorates: stated.map(({ name }) => name) }
    const fault = pollFault(names)
    if (fault) rejectDraft(`"electorates": ${fault}`)

    const drafts = stated.map(({ name, ...fields }) =>
      requirePart(`electorate "${name}"`, readDraft({ ...common, ...fields }, context)),
    )

    // The poll's id covers the provisions, so they cannot differ.
    if (countDistinct(drafts, (draft) => provisionsOf({ ...draft, draft }).maker) > 1)
      rejectDraft('"maker": name one for each electorate, or for none')
    return { names, drafts }
  })
}

/** Gives the drafts their uuids and checks them again. Also returns the id of the poll. */
export function identifyDrafts(
  { names, drafts }: PollDraft,
  { networkId, administrator }: { readonly networkId: Uint8Array; readonly administrator: Uint8Array },
): Result<IdentifiedPoll, CodedError<'draft-invalid'>> {
  const identified = pollDrafts(networkId, administrator, names, drafts)
  return catchRejection(() => {
    for (const draft of identified.drafts) requirePart(`"${draft.name}"`, checkDraft(draft))
    return identified
  })
}

/** Notes the problems of the names of a poll's electorates. */
export function checkElectorates(electorates: readonly string[], field: DraftField): void {
  const name = findLookalike(electorates)
  if (name !== undefined) field.note('groups-same', { name })
  else if (pollFault({ poll: '', electorates })) field.note('groups-invalid', { max: MAX_ELECTORATES })
}
