/**
 * Plans and publishes the desk's drafts. The desk records the attempt in its progress file before it sends.
 * After a crash, the desk therefore knows that the draft might already have been published.
 */

import { asResult } from '../../../client/error.ts'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { itemsAt } from '../../../core/base/lists.ts'
import { CHOOSERS } from '../../../core/election/rules/choice.ts'
import { type PublicationPlan, planPublication } from '../../office/acts/draft/plan.ts'
import { signPublication, storeTranslations } from '../../office/acts/draft/publish.ts'
import type { ApprovedPlan } from '../../office/acts/plan.ts'
import { isFailure } from '../../office/base/error.ts'
import { hasUnequalWeights } from '../../office/importing/drafts/default-terms.ts'
import { eligibleOn } from '../../office/importing/drafts/eligible.ts'
import { wholeIn } from '../../office/importing/drafts/shares.ts'
import { readStructured } from '../../office/importing/tables/yaml-or-json.ts'
import { findFinerScale } from '../../office/importing/voters/scale.ts'
import type { VoterList } from '../../office/importing/voters/voter-list.ts'
import type { SigningSession } from '../../office/network/session.ts'
import { weightsOf } from '../../office/register/codes/weight-report.ts'
import { allot } from '../../office/register/rolls/series/allot.ts'
import { accessOf, type DraftContent, finishedQuestions, paperStarts, papersFile } from '../store/draft.ts'
import type { ElectionFolder } from '../store/election.ts'
import { groupsFile } from '../store/groups.ts'
import { type Desk, folderOf } from './desk.ts'
import { lacksEligible } from './draft.ts'
import { planContext } from './draft-context.ts'
import { valueIn } from './failures.ts'
import { createGroupFolders } from './groups.ts'
import type { DeskElection } from './load-election.ts'
import { deleteLists, moveVoters } from './voters/copy-voters.ts'
import { hasList, viewList } from './voters/list.ts'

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

/** Plans an election's draft. If its rules lack the eligible voters, they get those of the imported list. */
export async function planDraft(
  desk: Desk,
  { folder, progress }: DeskElection,
  unsaved?: DraftContent,
): Promise<{ readonly draft: DraftContent; readonly plan: Awaited<ReturnType<typeof planPublication>> }> {
  let draft = unsaved ?? (await folder.draft.read())
  // The groups of a poll get their lists later.
  const needsList = accessOf(draft) !== 'letters' && draft.electorates === undefined
  const { voters, isPublishing, replaces } = progress
  const list =
    voters && (needsList || hasList(folder, voters))
      ? valueIn((await viewList(folder, voters)).list)
      : undefined
  const listed = needsList && list ? weightsOf(list.voters) : undefined
  const listedScale = list?.weightScale ?? 1n

  // An interrupted publication must go on with the same draft.
  if (!isPublishing) {
    const stated = wholeIn(draft.weightScale ?? 1)
    const scale = list && stated && findFinerScale(list.voters, BigInt(stated))
    if (scale) draft = { ...draft, weightScale: Number(scale) }
    if (listed && lacksEligible(draft)) draft = { ...draft, eligible: eligibleOn(listed, listedScale) }
    if (draft.paperHeads) draft = withPaperEligible(draft, listed && list)
  }

  // A correction has the name of the elections that it replaces, and an interrupted run has published some.
  const isNew = !(draft.corrects ?? replaces) && !isPublishing
  const isListChecked = isNew || (draft.paperHeads && !isPublishing)
  const liveElections = isNew ? (await desk.network!.elections()).value : undefined
  const context = {
    ...(await planContext(desk, draft, folder.path)),
    listed,
    listedScale,
    hasUnequalWeights: list && hasUnequalWeights(list.voters),
    liveElections,
    list: isListChecked && !draft.electorates ? list : undefined,
  }

  const file = draft.paperHeads
    ? papersFile(draft)
    : { ...draft, ...(draft.electorates && { uuid: undefined }) }
  // Ids are hashes of the content as a command reads it from a file, which turns most numbers into strings.
  const json = readStructured(utf8(JSON.stringify(file)))
  return { draft, plan: json.ok ? await planPublication(json.value, context) : json }
}

/** States the eligible voters of each ballot paper that has rules. With no list, it states none. */
function withPaperEligible(draft: DraftContent, list: VoterList | undefined): DraftContent {
  const starts = paperStarts(draft)
  const paperHeads = draft.paperHeads!.map(({ eligible: _, ...head }, i) => {
    const { name, column, values } = head
    const questions = draft.questions.slice(i, starts[starts.indexOf(i) + 1])
    // The list does not say who will choose a paper.
    if (!list || !starts.includes(i) || column === CHOOSERS.column) return head
    if (finishedQuestions({ ...draft, questions }).rules === undefined) return head
    const audiences = [column ? { column, values } : null]
    const [places = []] = allot({ kind: 'papers', name, nonce: '', papers: [name], audiences }, list).places
    const weights = weightsOf(itemsAt(list.voters, places))
    return weights.length === 0 ? head : { ...head, eligible: eligibleOn(weights, list.weightScale) }
  })
  return { ...draft, paperHeads }
}

/** Publishes the plan of `draft` as a step of another act, and waits until it is final. */
export async function sendDraft(
  desk: Desk,
  folder: ElectionFolder,
  draft: DraftContent,
  plan: ApprovedPlan<PublicationPlan>,
  session: SigningSession,
): Promise<void> {
  await beginSending(desk, folder, draft, plan, session)
  await signPublication(plan, session).catch((error) => endFailedSending(desk, folder, plan, error, session))
}

/** Saves all that the desk must know if it stops while the plan of `draft` is on its way. */
export async function beginSending(
  desk: Desk,
  folder: ElectionFolder,
  draft: DraftContent,
  plan: ApprovedPlan<PublicationPlan>,
  session: SigningSession,
): Promise<void> {
  const publisher = toHex(session.key.publicKey)

  const { poll: earlier } = await groupsFile(folder).read()
  const series = plan.papers && folderOf(desk, plan.papers.id)
  // An earlier attempt with other ballot papers has left the list of voters in their folder.
  const abandoned = earlier && earlier !== series?.uuid && folderOf(desk, earlier)
  if (abandoned && abandoned.hasDraft) await deleteLists(abandoned)

  await createGroupFolders(desk.folder, folder, draft, plan, publisher)
  await folder.progress.set({ isPublishing: true, publisher })
  // Another window could edit the draft until now. The folder must keep the draft that is published.
  await folder.draft.change(() => draft)
  // A desk that stops after sending does not come back here.
  await storeTranslations(plan, desk.folder.path)
  if (series) await moveVoters(folder, series)
  if (plan.poll) await deleteLists(folder)
}

/** Lets the clerk edit a draft that the network has refused. Rethrows the error, unless the election exists. */
export async function endFailedSending(
  desk: Desk,
  folder: ElectionFolder,
  { papers }: PublicationPlan,
  error: unknown,
  { client }: SigningSession,
): Promise<void> {
  if (isFailure(error, ...REFUSALS)) {
    if (papers) await moveVoters(folderOf(desk, papers.id), folder)
    await folder.progress.set({ isPublishing: false })
  }
  // The uuid that is already taken might belong to one of the draft's exchanges or groups.
  const isThere = isFailure(error, 'election-exists') && (await asResult(client.election(folder.uuid))).ok
  if (!isThere) throw error
}
