/** The page on which a clerk reviews an edit, and signs all steps of the correction that this desk can take. */

import type { Member } from '../../../../client/group/member.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import type { CorrectionPlan } from '../../../office/acts/draft/correction.ts'
import { type DifferenceRow, listDifferences } from '../../../office/acts/draft/differences.ts'
import { plannedRecords } from '../../../office/acts/draft/view.ts'
import { earlierPaperVoters } from '../../../office/acts/release/release.ts'
import { correctionReason } from '../../../office/acts/requests/announcement.ts'
import { allot } from '../../../office/register/rolls/series/allot.ts'
import { correctedBy } from '../../model/changes/copies.ts'
import { correctionAct, planCorrection, withReachableOpening } from '../../model/changes/correction.ts'
import { folderOf } from '../../model/desk.ts'
import { fetchDraftProblems } from '../../model/draft-context.ts'
import { isSent } from '../../model/draft-editing.ts'
import { type DeskElection, loadElection } from '../../model/load-election.ts'
import { resolveElection } from '../../model/members.ts'
import { planDraft } from '../../model/publication.ts'
import { lacksFiles } from '../../model/tasks/before.ts'
import { isToDo } from '../../model/tasks/index.ts'
import { loadAcceptedList } from '../../model/voters/list.ts'
import { drawRejection, withDeskFacts } from '../draft/publish.ts'
import { actPage } from '../elections/election-page.ts'
import { rulesLink } from '../elections/rules.ts'
import type { SubmittedForm } from '../forms.ts'
import { linkButton, type PageContent, paragraph } from '../frame/components.ts'
import type { LocalTexts } from '../frame/format.ts'
import { goToPage, messageScreen } from '../frame/patterns.ts'
import { signAct } from '../frame/signing.ts'
import { loadViewLocale } from '../frame/view.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { actName } from '../phrases.ts'
import { allotmentHtml } from '../series/parts.ts'
import { askAboutEarlierPaper } from '../voters/earlier-paper.ts'
import { editLinks } from './copy.ts'

const PATH = 'correction'

export const correctionPage: DeskPage = actPage(PATH, reviewCorrection)

async function reviewCorrection(
  request: DeskPageRequest,
  edit: DeskElection,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts, now, network } = request
  const { uuid, folder, snapshot } = edit
  const corrects = await correctedBy(folder)
  if (corrects === undefined || edit.members.length > 0 || edit.poll) return leadOnward(request, edit)

  const title = actName(texts, 'correct')
  const refusal = (content: PageContent): PageResponse => ({ title, body: [content, editLinks(texts, uuid)] })
  const corrected = await resolveElection(network!, folderOf(request, corrects))
  const originals = corrected.members
  if (originals.length === 0) return refusal(paragraph(texts.errors['no-peer']))
  if (!snapshot.administrator) return refusal(paragraph(texts.elections.obstacles['not-administrator']))
  if (originals.length > 1 && originals.some(({ roll }) => roll))
    return refusal(paragraph(texts.correction.overtaken))

  const stored = await folder.draft.read()
  const timely = isSent(edit, stored, now) ? stored : withReachableOpening(stored, now, form?.text('opening'))
  const { draft, plan: publication } = await planDraft(request, edit, timely)
  if ((await fetchDraftProblems(request, draft)).length > 0) return goToPage('draft', uuid, { check: 'yes' })
  if (!publication.ok) return refusal(drawRejection(texts, publication.error))

  const series = publication.value.papers?.series
  const voters = series && (await loadAcceptedList(folder, edit.progress))
  const allotment = series && voters && allot(series, voters)
  if (allotment?.faults.length) return refusal(allotmentHtml(texts, series!, allotment))

  const copies = plannedRecords(publication.value)
  const rows = listDifferences(originals, copies, await loadViewLocale(texts))
  const reason = writeReason(texts, originals[0]!, rows)
  const plan = await planCorrection(request, edit, {
    draft,
    publication: withDeskFacts(publication.value, uuid, draft),
    originals,
    reason,
  })
  if (plan === undefined) return leadOnward(request, edit)

  const frame = { title, path: PATH, fields: { election: uuid, opening: draft.opensAt } }
  // The earlier paper voters matter only if this signature covers the copy's roll.
  const onPaper = plan.content.list === undefined ? 0 : earlierPaperVoters(copies[0]!, corrected.versions)
  const carry = form?.text('carry') ?? ''
  if (onPaper > 0 && carry !== 'yes' && carry !== 'no') return askAboutEarlierPaper(request, frame, onPaper)

  return signAct(
    request,
    {
      act: correctionAct(request, edit, draft),
      plan: { ...plan, isCarried: onPaper > 0 ? carry === 'yes' : undefined } as CorrectionPlan,
      path: PATH,
      fields: { ...frame.fields, carry },
      more: [editLinks(texts, uuid), rulesLink(texts, uuid)],
    },
    form,
  )
}

/** Leads to this clerk's next step. After a failure the page stays, because its frame shows the error. */
async function leadOnward(request: DeskPageRequest, edit: DeskElection): Promise<PageResponse> {
  const { texts, work } = request
  const { uuid, snapshot, acceptedRoll, slowest } =
    (edit.poll && (await loadElection(request, edit.poll))) || edit
  const hasFile = snapshot.files.roll !== undefined && (!acceptedRoll || slowest!.registrars.length > 1)
  const hasCodes = !hasEndedWithoutResult(slowest) && (hasFile || isToDo(snapshot, 'codes'))
  const goTo = linkTo(lacksFiles(snapshot) ? 'publish-files' : hasCodes ? 'codes' : 'election', uuid)
  if (work.at(linkTo(PATH, edit.uuid))?.state !== 'failed') return { goTo }
  return messageScreen(actName(texts, 'correct'), linkButton(goTo, texts.continue))
}

/** The opening is left out, because it can still move before the copy is published. */
function writeReason(texts: LocalTexts, { title }: Member, rows: readonly DifferenceRow[]): string {
  const t = texts.correction
  const pairs = rows
    .filter(({ label }) => label !== texts.draft.opens)
    .map(({ label, before, after, brief }): readonly [string, string] =>
      before + after === '' ? [label, t.outcome] : [brief?.[0] ?? before, brief?.[1] ?? after],
    )
  return correctionReason(t.title, pairs.length > 0 ? pairs : [[title, t.outcome]])
}
