/** The page on which registrars declare results. The first of them records the lots for any ties. */

import { isRegistrarOf, type Member } from '../../../../client/group/member.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import { objectFrom } from '../../../../core/base/collections.ts'
import { compact, countWhere, includesAny } from '../../../../core/base/lists.ts'
import { planSignature } from '../../../office/acts/cosign.ts'
import { contestsOf, narrowToContests } from '../../../office/acts/declaration/contests.ts'
import { listDecisiveSealed, planDeclaration } from '../../../office/acts/declaration/declaration.ts'
import { listContests } from '../../../office/acts/declaration/view.ts'
import { findOffer } from '../../../office/acts/offers.ts'
import { reasonError } from '../../../office/acts/requests/requests.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import type { Problem } from '../../../office/base/diagnostics/problem.ts'
import { isFailure } from '../../../office/base/error.ts'
import { uuidsOf } from '../../../office/network/queries/records.ts'
import { idOf } from '../../../office/network/queries/request-status.ts'
import { requestsOf } from '../../../office/network/queries/requests.ts'
import { declaredAt, folderIdsOf, readGroupAt } from '../../model/ending.ts'
import { type DeskElection, loadElection, whyNoRecord } from '../../model/load-election.ts'
import { castMailWarning } from '../../model/mail.ts'
import { loadRecountStanding, wholeVoteOf } from '../../model/recount.ts'
import { actPage } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import { lead, paragraph } from '../frame/components.ts'
import { errorHtml } from '../frame/errors.ts'
import { electionForm, field, foldedFields, hidden } from '../frame/fields.ts'
import { translate } from '../frame/message.ts'
import { goToPage, messageScreen, submitRow } from '../frame/patterns.ts'
import { refuseStalePlan, signAct } from '../frame/signing.ts'
import { showPart } from '../frame/view.ts'
import { type DeskPage, type DeskPageRequest, type FieldErrors, linkTo, type PageResponse } from '../page.ts'
import { linkParagraph } from '../parts.ts'
import { drawAcceptance } from './difference.ts'
import {
  drawLotForm,
  isAbout,
  type LotEntries,
  NONE_DRAWN,
  takeLotEntries,
  unansweredTies,
  withLotEntries,
} from './lot.ts'
import { pendingRequestsFor, signedHtml, signingAt } from './parts.ts'

export const declarePage: DeskPage = actPage('declare', answerDeclaration)

async function answerDeclaration(
  request: DeskPageRequest,
  election: DeskElection,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts, query, now } = request
  const { uuid, slowest, snapshot } = election
  const t = texts.ending
  const title = translate(say.declaration.title({ kind: election.kind }), texts.tag)
  if (slowest === undefined) return messageScreen(title, whyNoRecord(request, election))

  const group = await readGroupAt(request, election)
  const { members } = group
  const publicKey = snapshot.registrar!
  const due = requestsOf(members, now).filter(({ kind }) => kind === 'declare')
  if (due.length === 0 && declaredAt(members) > 0) return goToPage('declaration', uuid)
  // The form for uncertain ballots leads to the sealed ones that are in the way.
  const offer = findOffer('declare', group, snapshot)
  if (
    !offer.ok &&
    (offer.error.code !== 'difference-open' || !members.some((one) => isRegistrarOf(one, snapshot.registrar)))
  )
    return { title, body: errorHtml(texts, offer.error) }

  const { isNotSound, isNotSoundStory } = texts.afterwards.result
  const vote = wholeVoteOf(request, election)
  const counted = vote.counted.filter(({ folder }) => due.some(({ member }) => member.uuid === folder.uuid))
  if ((await loadRecountStanding({ ...vote, counted })).problem !== undefined)
    return { title, body: [lead(isNotSound), paragraph(isNotSoundStory)] }

  const asked = pendingRequestsFor('declare', members, election)
  const isOwn = query.own !== undefined || form?.names.includes('drawn')
  const otherWay = linkParagraph(linkTo('declare', uuid, { own: 'yes' }), t.other)
  if (isOwn || asked.open.length + asked.signed.length === 0)
    return askAcceptance(request, election, group, form)
  if (asked.open.length === 0) return { title, body: await signedHtml(request, election, asked) }

  try {
    const plan = planSignature(
      group,
      idOf(asked.open[0]![0]!),
      { publicKey },
      { castMail: await loadCastMail(request, election), now },
    )
    return await signAct(request, { ...signingAt('declare', election, plan), more: otherWay }, form)
  } catch (error) {
    if (isFailure(error, 'lot-unfit', 'difference-open'))
      return { title, body: [errorHtml(texts, error), otherWay] }
    throw error
  }
}

/** Asks for a reason to accept uncertain ballots, if they could change a verdict, and then goes on. */
async function askAcceptance(
  request: DeskPageRequest,
  election: DeskElection,
  group: GroupModel,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { acceptance: earlier = '', ...drawn } = takeLotEntries(form)
  const contests = contestsOf(selectDue(group, drawn))
  const uncertain = contests.filter(({ isUncertain }) => isUncertain)
  if (uncertain.length === 0) return askLots(request, election, group, drawn, form)

  const isAnswer = form?.names.includes('acceptance')
  const canWait = uncertain.length < countWhere(contests, ({ members }) => members.every(isReady))
  if (isAnswer && canWait && form!.does === 'later') {
    const later = uncertain.map((one) => one.election)
    return askLots(request, election, group, { ...drawn, later }, form)
  }

  const acceptance = isAnswer ? form!.text('acceptance') : earlier
  const fault = reasonError(acceptance)
  const isSealed = uncertain.some((contest) => listDecisiveSealed(contest, request.now).length > 0)
  if (fault === undefined && !isSealed)
    return askLots(request, election, group, { ...drawn, acceptance }, form)

  const errors =
    isAnswer && fault ? { acceptance: request.texts.plans[fault] } : refuseStalePlan(request, form)
  const overview = await showPart(request.texts, listContests(group, contests))
  return drawAcceptance(request, { uuid: election.uuid, overview, canWait, errors }, uncertain, acceptance)
}

function isReady({ status, lacksPaperTotals }: Member): boolean {
  return status === 'tallied' && !lacksPaperTotals
}

/** Leaves out the papers that the clerk has put off, unless no other one can be declared. */
function selectDue(group: GroupModel, { later }: Pick<LotEntries, 'later'>): GroupModel {
  const due = narrowToContests(group, (contest) => !includesAny(later, uuidsOf(contest)))
  return due.members.some(isReady) ? due : group
}

/** Asks for the lots of all ties, and then shows the plan. */
async function askLots(
  request: DeskPageRequest,
  election: DeskElection,
  group: GroupModel,
  answers: LotEntries,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { acceptance } = answers
  const acceptsDifference = acceptance !== undefined
  const { texts, now } = request
  const { uuid, snapshot } = election
  const t = texts.ending
  const typed = form?.text('remark') ?? ''
  const fault = typed === '' ? undefined : reasonError(typed)
  const reason = fault ? '' : typed
  const castMail = await loadCastMail(request, election)

  const planWith = ({ lots, later }: LotEntries): ReturnType<typeof planDeclaration> =>
    planDeclaration(
      selectDue(group, { later }),
      { publicKey: snapshot.registrar! },
      {
        lots,
        leavesTies: true,
        acceptsDifference,
        reason: acceptance ?? (reason || undefined),
        castMail,
        whole: group,
        now,
      },
    )

  let drawn = answers
  let errors: FieldErrors = refuseStalePlan(request, form)
  try {
    planWith(drawn)
  } catch (error) {
    // Corrected paper totals have changed a tie since the clerk recorded its lot.
    if (!isFailure(error, 'lot-unfit')) throw error
    drawn = { ...NONE_DRAWN, later: drawn.later, acceptance }
  }

  const answered = unansweredTies(planWith(drawn).contests, drawn)
  if (isAbout(answered, form)) {
    const next = withLotEntries(drawn, answered, form)
    errors = objectFrom(next.wrong, (name) => (form.text(name) === '' ? t.lot.empty : t.lot.wrong))
    if (selectDue(group, next.drawn) === group && next.drawn.later.length > 0)
      errors = { 'place-1': t.lot.empty }
    else drawn = next.drawn
  }

  const plan = planWith(drawn)
  const ties = unansweredTies(plan.contests, drawn)
  if (ties.length > 0) {
    const overview = await showPart(texts, listContests(group, plan.contests))
    return drawLotForm(
      request,
      { uuid, overview, ties, drawn, canWait: plan.contests.length > 1, errors },
      form,
    )
  }

  const fields = { drawn: JSON.stringify(drawn), remark: reason }
  const wrong = fault ? { remark: texts.plans[fault] } : {}
  const remark = electionForm('declare', uuid, [
    hidden('drawn', fields.drawn),
    field({ name: 'remark', label: t.remark, hint: texts.plans.reasonHint, value: typed }, wrong),
    submitRow(texts.save, undefined, 'secondary'),
  ])
  const hasAnswers = drawn.left.length + drawn.later.length + Object.keys(drawn.lots).length > 0
  const again = hasAnswers && linkParagraph(linkTo('declare', uuid, { own: 'yes' }), t.lot.again)

  const more = [!acceptsDifference && foldedFields(t.addRemark, remark), again]
  const page = await signAct(request, { ...signingAt('declare', election, plan, fields), more }, form)
  return 'body' in page ? { ...page, errors: { ...page.errors, ...wrong } } : page
}

/**
 * Returns the warning about the mailing `cast`, if there is one. A poll has a mailing for each electorate.
 */
async function loadCastMail(request: DeskPageRequest, election: DeskElection): Promise<Problem | undefined> {
  const elections = await Array.fromAsync(folderIdsOf(election), async (uuid) =>
    uuid === election.uuid ? election : loadElection(request, uuid),
  )
  return castMailWarning(request, compact(elections))
}
