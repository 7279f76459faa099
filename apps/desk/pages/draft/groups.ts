/**
 * Handles the draft of a poll. In a poll, several groups of voters answer the same questions, and each group
 * has its own election, roll and result. These elections get their ids when the poll is published. From then
 * on, each group has its own folder next to the draft's folder, and `groups.json` lists the ids.
 */
import { join } from 'node:path'
import * as z from 'zod'
import { ok, type Refusal, type Result, toHex, utf8 } from '../../../../core/base/index.ts'
import { type AccompaniedDraft, isSeriesId } from '../../../../core/ledger/index.ts'
import { type DraftSurroundings, readDraft } from '../../../office/drafts/draft-file.ts'
import { withoutExchange } from '../../../office/drafts/exchange-field.ts'
import { identifiedDrafts, readPollDraft } from '../../../office/drafts/poll-file.ts'
import { orFail } from '../../../office/error.ts'
import { replaceFile } from '../../../office/files.ts'
import { readStructured } from '../../../office/reading/structured.ts'
import { type Origin, planPapers } from '../../../office/series/papers-file.ts'
import { papersAt } from '../../model/combined.ts'
import type { NetworkCache } from '../../model/network-cache.ts'
import { membersOf } from '../../model/polls.ts'
import { keepProofreader, proofreaderOf } from '../../store/checks.ts'
import type { DraftContent } from '../../store/draft.ts'
import { ElectionFolder } from '../../store/election.ts'
import type { DeskFolder } from '../../store/folder.ts'
import { JsonFile } from '../../store/json-file.ts'
import { papersFile } from '../series/draft.ts'

/** Returns the names of the groups of voters. The array is empty if there is only one list of voters. */
export function groupNames({ electorates = [] }: DraftContent): readonly string[] {
  return electorates.map((one) => (typeof one === 'string' ? one : one.name))
}

/** The content of `groups.json`. */
interface Groups {
  readonly version: 1
  /** The id of the poll; empty before it is published. */
  readonly poll: string
  readonly elections: readonly string[]
}

const GROUPS: z.ZodType<Groups> = z.looseObject({
  version: z.literal(1),
  poll: z.string().default(''),
  elections: z.array(z.string()).default([]),
})

function groupsFile({ path }: ElectionFolder): JsonFile<Groups> {
  return new JsonFile(join(path, 'groups.json'), GROUPS, { version: 1 })
}

/**
 * Returns the id of the poll that was published from a draft, or undefined if any of the poll's elections is
 * not on the network. Another administrator cannot publish a poll with this id, because the id is a hash that
 * includes the administrator's key.
 */
export async function publishedPoll(
  folder: ElectionFolder,
  network: NetworkCache,
): Promise<string | undefined> {
  const { poll } = await groupsFile(folder).read()
  if (isSeriesId(poll)) return (await papersAt(network, poll)).value?.id
  return poll !== '' && (await membersOf(network, poll)) !== undefined ? poll : undefined
}

/**
 * Returns the ids that were sent to the network: one for each group's election, then the poll's own. The
 * array is empty if nothing was sent.
 */
export async function sentGroups(folder: ElectionFolder): Promise<readonly string[]> {
  const { poll, elections } = await groupsFile(folder).read()
  return poll === '' ? elections : [...elections, poll]
}

/**
 * Returns the content for `poll.json`. The draft's id is left out, because the ids of a poll's elections are
 * computed from this content.
 */
function pollFile({ uuid: _, ...content }: DraftContent): Omit<DraftContent, 'uuid'> {
  return content
}

/**
 * Validates a draft as `psephos election draft` does, against all limits of the network. For a poll, returns
 * the first group's election, because all groups have the same questions and times.
 */
export function readFirst(
  draft: DraftContent,
  surroundings: DraftSurroundings,
): Result<AccompaniedDraft, Refusal<'draft-invalid'>> {
  const divided = withoutExchange(draft.electorates === undefined ? draft : pollFile(draft))
  if (!divided.ok) return divided
  if (draft.electorates === undefined) return readDraft(divided.value.draft, surroundings)
  const poll = readPollDraft(divided.value.draft, surroundings)
  return poll.ok ? ok(poll.value.drafts[0]!) : poll
}

/** A poll that is ready to be published. */
export interface ReadyPoll {
  /** The path of the file that `psephos election draft` takes. */
  readonly file: string
  readonly drafts: readonly AccompaniedDraft[]
  /**
   * Creates the groups' folders. Call it before sending the first election, so that the folders exist even if
   * the desk is killed while sending.
   */
  readonly keep: () => Promise<void>
}

/** Writes the file of several ballot papers and computes their ids. They share one folder. */
export async function preparePapers(
  desk: DeskFolder,
  folder: ElectionFolder,
  origin: Origin,
  surroundings: DraftSurroundings,
  draft: DraftContent,
): Promise<ReadyPoll> {
  const text = `${JSON.stringify(papersFile(draft), null, 2)}\n`
  const file = join(folder.path, 'papers.json')
  await replaceFile(file, text, 0o600)
  // The id is a hash of the content as it is read from the file, which turns most numbers into strings.
  const content = orFail(readStructured(utf8(text)))
  const { id, drafts } = orFail(planPapers(content, origin, surroundings))
  const keep = async (): Promise<void> => {
    await new ElectionFolder(desk, id).draft.change(() => ({ ...draft, uuid: id }))
    await groupsFile(folder).change((groups) => ({ ...groups, poll: id }))
  }
  return { file, drafts, keep }
}

/** Writes the file of a poll and computes its ids. */
export async function preparePoll(
  desk: DeskFolder,
  folder: ElectionFolder,
  origin: Origin,
  surroundings: DraftSurroundings,
  draft: DraftContent,
): Promise<ReadyPoll> {
  const content = pollFile(draft)
  const file = join(folder.path, 'poll.json')
  await replaceFile(file, `${JSON.stringify(content, null, 2)}\n`, 0o600)
  const poll = orFail(readPollDraft(orFail(withoutExchange(content)).draft, surroundings))
  const { id, drafts } = orFail(identifiedDrafts(poll, origin))
  const keep = async (): Promise<void> => {
    const { electorates: _, ...common } = draft
    const proofreader = await proofreaderOf(folder)
    const publisher = toHex(origin.administrator)
    for (const { uuid, name } of drafts) {
      const group = new ElectionFolder(desk, uuid)
      await group.journal.change((journal) => ({ ...journal, publisher }))
      await group.draft.change(() => ({ ...common, uuid, name }))
      await keepProofreader(group, proofreader)
    }
    const elections = drafts.map(({ uuid }) => uuid)
    await groupsFile(folder).change((groups) => ({ ...groups, poll: id, elections }))
  }
  return { file, drafts, keep }
}
