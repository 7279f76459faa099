/**
 * Sends a draft to the network, as `psephos election draft` does. The desk records the attempt in its journal
 * before it sends. After a crash, the desk therefore knows that the draft might already have been published.
 */

import { join } from 'node:path'
import { toHex, utf8 } from '../../../../core/base/index.ts'
import { loadDraftFiles } from '../../../office/appearance/load.ts'
import { draftFromFile, type Officers } from '../../../office/drafts/draft.ts'
import type { DraftSurroundings } from '../../../office/drafts/draft-file.ts'
import type { Prompter } from '../../../office/prompter.ts'
import type { DeskElection } from '../../model/situation.ts'
import { viewList } from '../../model/voters/list.ts'
import { accessOf, type DraftContent } from '../../store/draft.ts'
import type { ElectionFolder, StoredList } from '../../store/election.ts'
import { signingOptions } from '../../store/keys.ts'
import { codeOf } from '../frame/problem.ts'
import type { PageRequest } from '../page.ts'
import { preparePapers, preparePoll, type ReadyPoll } from './groups.ts'
import { lacksEligible } from './rule-mistakes.ts'
import { surroundingsOf } from './surroundings.ts'

/**
 * The error codes that mean the network has permanently refused a draft. After such a refusal, the clerk may
 * edit the draft again.
 */
const REFUSALS: readonly string[] = [
  'draft-invalid',
  'unknown-administrator',
  'unknown-registrar',
  'wrong-version',
]

/** All that the page of a publication shows, and that the administrator signs. Files are named by hashes. */
export interface Publication {
  readonly draft: DraftContent
  /** The plan of an exchange depends on the voters' weights. */
  readonly voters: StoredList | undefined
  /** A draft that names no trustees or registrars gets these. */
  readonly officers: Officers
}

/** Reads a publication. If its rules lack the eligible voters, they get those of the imported list. */
export async function readPublication(request: PageRequest, folder: ElectionFolder): Promise<Publication> {
  const { trustees, registrars } = (await surroundingsOf(request)).genesis
  const { voters, isPublishing } = await folder.journal.read()
  const draft = await folder.draft.read()
  const written = { draft, voters, officers: { trustees, registrars } }
  // An interrupted publication must go on with the same draft.
  const listed = lacksEligible(draft) && !isPublishing && (await listedWeights(folder, written))
  if (!listed) return written
  const eligible = { people: listed.length, weight: listed.reduce((sum, one) => sum + Number(one), 0) }
  return { ...written, draft: { ...draft, eligible } }
}

/**
 * Returns the weights of the voters on the imported list, to plan an exchange and to check the eligible
 * voters. Returns undefined if voters get letters, or there is no list. Also returns undefined for a poll,
 * because its groups get their lists later.
 */
export async function listedWeights(
  folder: ElectionFolder,
  { draft, voters }: Publication,
): Promise<readonly bigint[] | undefined> {
  if (accessOf(draft) === 'letters' || draft.electorates !== undefined || voters === undefined)
    return undefined
  const { list } = await viewList(folder, voters)
  return list.ok ? list.value.voters.map(({ weight }) => weight) : undefined
}

/** Returns the surroundings of a publication, with the files that its draft names. */
export async function surroundingsWithFiles(
  request: PageRequest,
  folder: ElectionFolder,
  { draft, officers }: Publication,
): Promise<DraftSurroundings> {
  const around = await surroundingsOf(request)
  const files = await loadDraftFiles(draft, folder.path)
  return { ...around, genesis: { ...around.genesis, ...officers }, files }
}

/**
 * Publishes the draft of an election, or of a poll for several groups, and waits until the draft is in a
 * final block. The clerk must be an administrator.
 */
export async function sendDraft(
  request: PageRequest,
  election: DeskElection,
  publication: Publication,
  prompter: Prompter,
): Promise<void> {
  const { network } = request
  const { uuid, folder } = election
  const { draft, voters, officers } = publication
  const publisher = toHex(election.situation.administrator!)
  const setPublishing = (isPublishing: boolean): Promise<unknown> =>
    folder.journal.change((journal) => ({ ...journal, isPublishing, publisher }))
  const poll = await pollOf(request, election, publication)
  // `confirms` is called just before the draft is sent. From then on, the draft might already be on the
  // chain.
  const confirms = async (): Promise<boolean> => {
    await poll?.keep()
    await setPublishing(true)
    // Another window could edit the draft until now. The folder must keep the draft that is published.
    await folder.draft.change(() => draft)
    return true
  }
  const { exchange } = draft
  const list =
    exchange === undefined || exchange === false || voters === undefined
      ? {}
      : { ...voters.options, isInUse: true, voters: join(folder.path, voters.file) }
  const options = { ...signingOptions(request, 'administrator'), ...list, officers }
  try {
    const bytes = poll ? undefined : utf8(JSON.stringify(draft))
    await draftFromFile(poll?.file ?? folder.draft.path, options, { ...prompter, confirms }, bytes)
  } catch (error) {
    if (codeOf(error) === 'election-exists') {
      // The uuid that is already taken might belong to one of the draft's exchanges or groups. So report
      // success only if the election itself exists.
      network!.forget(uuid)
      if ((await network!.election(uuid)).value !== undefined) return
    }
    if (REFUSALS.includes(codeOf(error) ?? '')) await setPublishing(false)
    throw error
  } finally {
    network!.forget(uuid)
    for (const group of poll?.drafts ?? []) network!.forget(group.uuid)
  }
}

async function pollOf(
  request: PageRequest,
  { folder, situation }: DeskElection,
  publication: Publication,
): Promise<ReadyPoll | undefined> {
  const { electorates, paperHeads } = publication.draft
  if (electorates === undefined && paperHeads === undefined) return undefined
  const { trust } = request.network!
  const origin = { networkId: trust.networkId, administrator: situation.administrator! }
  const prepare = paperHeads === undefined ? preparePoll : preparePapers
  const surroundings = await surroundingsWithFiles(request, folder, publication)
  return prepare(request.folder, folder, origin, surroundings, publication.draft)
}
