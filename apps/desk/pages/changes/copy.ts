/** Begins a correction with a draft at this desk, and offers the ways on from a cancelled election. */

import type { Member } from '../../../../client/group/member.ts'
import { objectFrom } from '../../../../core/base/collections.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import { afterCancelling, viewWithdrawn } from '../../../office/acts/draft/correction.ts'
import { isChangeable } from '../../../office/acts/requests/subjects.ts'
import { isCorrectable } from '../../../office/acts/standing.ts'
import { type Html, userText } from '../../../office/base/format/html.ts'
import { copyOf, findCopyObstacle, originalOf } from '../../../office/importing/drafts/copy.ts'
import { keptTermsOf, withTerms } from '../../../office/importing/drafts/default-terms.ts'
import { isTooOld } from '../../../office/network/require-version.ts'
import { loadOwnCopies } from '../../model/changes/copies.ts'
import { withReachableOpening } from '../../model/changes/correction.ts'
import { folderOf } from '../../model/desk.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { isAdministratorOf } from '../../model/tasks/correction.ts'
import { hasDigits } from '../../model/tasks/return-codes.ts'
import { type ElectionSnapshot, isRegistrar } from '../../model/tasks/task.ts'
import { copyVoters } from '../../model/voters/copy-voters.ts'
import { type DraftContent, draftContent } from '../../store/draft.ts'
import { drawDraftLinks } from '../draft/links.ts'
import { type CopySource, draftOf, findPollDraft, loadCopySource } from '../draft/source.ts'
import { stepLink } from '../draft/steps.ts'
import { electionPage } from '../elections/election-page.ts'
import { newId, OFFICERS } from '../elections/new.ts'
import { actions, link, type PageContent, paragraph, stack } from '../frame/components.ts'
import { button, checkbox, electionForm, hidden, postForm } from '../frame/fields.ts'
import type { LocalTexts } from '../frame/format.ts'
import { buttonLine, goToPage, linkToPage, submitRow } from '../frame/patterns.ts'
import { showPart } from '../frame/view.ts'
import { type DeskPage, type DeskPageRequest, linkTo } from '../page.ts'
import { linkParagraph } from '../parts.ts'
import { actName } from '../phrases.ts'

const NETWORKS_TRUSTEES = { trustees: undefined, trusteeThreshold: undefined, mandatoryTrustees: undefined }
/** The fields of a draft that are outdated once the registrars have moved the closing. */
const CLOSING = ['closesAt', 'earliestClosing', 'leastVoters', 'latestClosing', 'reopenWithin'] as const

export const copyPage: DeskPage = electionPage({
  path: 'copy',
  show: (_, { uuid }) => goToPage('election', uuid),
  submit: async (request, election, form) => {
    const { single } = election
    const copies = await loadOwnCopies(request, [single ? originalOf(single) : election.uuid])
    const begun = copies.find((candidate) => candidate.member === undefined)
    const copy = folderOf(request, begun?.uuid ?? form.text('copy'))
    if (!copy.hasDraft) {
      // A copy that has lapsed still has the clerk's edit.
      const latest = hasEndedWithoutResult(single) ? (copies[0]?.member ?? single) : single
      const copyInto = await (latest
        ? prepareCorrection(request, election, latest)
        : prepareRedraft(request, election))
      if (copyInto === undefined) return goToPage('change', election.uuid, { act: 'correct' })

      const content = withReachableOpening(await copyInto(copy), request.now)
      const paper = latest?.membership
      await copyVoters(folderOf(request, paper?.id ?? latest?.uuid ?? election.uuid), copy, paper)
      const trustees = form.isYes('trustees') && NETWORKS_TRUSTEES
      await copy.draft.change(() => ({ ...content, ...trustees, uuid: copy.uuid }))
    }

    return { goTo: stepLink(copy.uuid, form.text('step') === 'ballot' ? 'ballot' : 'details') }
  },
})

/** Whether a mistake is corrected in all ballot papers at once. The copy of one would need letters of its own. */
function isRedrafted({ papers, members, snapshot }: DeskElection): boolean {
  return (
    papers !== undefined &&
    members.every(
      (member) => !member.roll && isChangeable(member, snapshot.now) && isAdministratorOf(member, snapshot),
    )
  )
}

async function prepareRedraft(
  request: DeskPageRequest,
  election: DeskElection,
): Promise<CopySource['copyInto'] | undefined> {
  const source = isRedrafted(election) ? await loadCopySource(request, election.uuid) : undefined
  if (source === undefined) return undefined

  const member = election.members[0]!
  const officers = await loadOfficers(request, member)
  return async (folder) => {
    await folder.progress.set({ replaces: election.uuid })
    return withKeptTerms({ ...(await source.copyInto(folder)), ...officers }, member)
  }
}

/** Returns what makes a copy; undefined if this clerk cannot publish one, or the form cannot show it. */
async function prepareCorrection(
  request: DeskPageRequest,
  { snapshot }: DeskElection,
  member: Member,
): Promise<CopySource['copyInto'] | undefined> {
  const { uuid, closesAt, planned } = member
  if (isTooOld(member) || !isAdministratorOf(member, snapshot) || !isCorrectable(member, request.now))
    return undefined
  if (findCopyObstacle(afterCancelling(member, request.now))) return undefined

  const officers = await loadOfficers(request, member)
  const certified = closesAt !== planned.closesAt && draftOf(member)
  const closing = certified && objectFrom(CLOSING, (key) => certified[key])

  const source = await loadCopySource(request, uuid)
  return (
    source &&
    (async (folder) =>
      withKeptTerms(
        { ...(await source.copyInto(folder)), ...officers, ...closing, corrects: originalOf(member) },
        member,
      ))
  )
}

/** Writes the terms of a published election into its draft, so that the form shows them. */
function withKeptTerms(draft: DraftContent, member: Member): DraftContent {
  const latestClosing = draft.latestClosing ?? draftOf(member)?.latestClosing ?? false
  return draftContent.parse(withTerms({ ...draft, latestClosing }, keptTermsOf(member), 0))
}

/** The desk's own draft leaves the officers to the network's defaults, which can have changed since. */
async function loadOfficers(request: DeskPageRequest, member: Member): Promise<object> {
  const copy = copyOf(member, await request.network!.knownOffices())
  // The copy's first registrar holds the maker's seat now, whichever key the desk's own draft names.
  const maker = member.terms.maker && { maker: true, printer: undefined }
  return { ...objectFrom(OFFICERS, (key) => copy[key]), ...maker }
}

/** Draws a button that opens an election's ballot for editing. */
export function editForm(uuid: string, submit: PageContent): Html {
  return electionForm('copy', uuid, [newId('copy'), hidden('step', 'ballot'), submit])
}

/** Links to an unpublished correction's draft, and to its deletion. */
export function editLinks({ correction: t }: LocalTexts, uuid: string): Html {
  return actions(link(stepLink(uuid, 'ballot'), t.edit), linkToPage('delete-draft', uuid, t.discard))
}

/** Offers to correct one of the vote's papers, or else all. A registrar alone can only name the mistake. */
export function correctButton(
  { texts, now }: DeskPageRequest,
  election: DeskElection,
  paper?: Member,
): PageContent {
  const { snapshot, group } = election
  const label = actName(texts, 'correct')
  if (isRedrafted(election))
    return paper === undefined && editForm(election.uuid, button(label, undefined, 'plain'))
  const member = paper ?? election.single
  // The copy of an electorate must keep its ballot.
  if (!member?.isVotedOn || group?.addsUp || !isChangeable(member, now)) return false

  const { uuid, title: name } = member
  const named = { 'aria-label': paper && `${label}: ${name}` }
  const text = paper ? userText(name) : label
  if (isAdministratorOf(member, snapshot)) return editForm(uuid, button(text, undefined, 'plain', named))
  return isRegistrar(snapshot) && linkParagraph(linkTo('change', uuid, { act: 'correct' }), text, named)
}

/** Offers a copy of an election or ballot paper that is cancelled, abandoned or failed. */
export async function copyOffer(
  request: DeskPageRequest,
  election: DeskElection,
  member: Member,
): Promise<PageContent> {
  const { texts } = request
  if ((await prepareCorrection(request, election, member)) === undefined) return false

  return [
    await showPart(texts, viewWithdrawn(member)),
    lettersOfCopyHtml(texts, election.snapshot, member),
    electionForm('copy', member.uuid, [
      newId('copy'),
      member.status !== 'cancelled' && trusteesField(request),
      submitRow(
        member.status === 'failed' || member.isVoided ? texts.ending.again : texts.plans.copy,
        undefined,
        election.papers && 'secondary',
      ),
    ]),
  ]
}

/** Draws the ways on from a vote that has ended without a result. */
export async function copyHtml(
  request: DeskPageRequest,
  election: DeskElection,
  member: Member,
): Promise<Html> {
  const { texts } = request
  const { plans: t, elections } = texts
  const { uuid, voteId, papers, snapshot } = election
  if (member.successor !== undefined) return buttonLine('election', voteId, t.toCopy)

  const offer = !papers && (await copyOffer(request, election, member))
  if (!snapshot.files.hasDraft) return stack([offer, drawDraftLinks(texts, uuid, member)])

  const from = (!papers && member.status === 'cancelled' && (await findPollDraft(request, uuid))) || uuid
  return stack([
    offer || (await showPart(texts, viewWithdrawn(member))),
    offer && lettersOfCopyHtml(texts, snapshot, member) && !hasDigits(snapshot) && paragraph(t.againStory),
    postForm('new', [
      newId(),
      hidden('from', from),
      hidden('voters', 'yes'),
      button(elections.again, undefined, offer ? 'secondary' : undefined),
    ]),
  ])
}

/** Says whether the letters stay valid in a copy. The desk keeps only the codes of an accepted roll. */
export function lettersOfCopyHtml(
  texts: LocalTexts,
  snapshot: ElectionSnapshot,
  { roll }: Member,
): Html | false {
  const { copyStory } = hasDigits(snapshot) ? texts.digits : texts.plans
  return !snapshot.files.logsIn && roll !== undefined && paragraph(copyStory)
}

/** Lets a copy have other trustees, because its original can have failed for lack of one. */
export function trusteesField({ texts }: DeskPageRequest): PageContent {
  return checkbox('trustees', texts.successor.otherTrustees, false)
}
