/** The page on which registrars declare results. The first of them records the lots for any ties. */

import type { Member } from '../../../../client/group/member.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import { objectFrom } from '../../../../core/base/collections.ts'
import { compact, countWhere, includesAny } from '../../../../core/base/lists.ts'
import { planSignature } from '../../../office/acts/cosign.ts'
import { contestsOf } from '../../../office/acts/declaration/contests.ts'
import { listDecisiveSealed, planDeclaration } from '../../../office/acts/declaration/declaration.ts'
import { listContests } from '../../../office/acts/declaration/view.ts'
import { offerOf } from '../../../office/acts/offer.ts'
import { findOffer } from '../../../office/acts/offers.ts'
import { requireSeat } from '../../../office/acts/requests/faults.ts'
import { narrowGroup } from '../../../office/acts/requests/subjects.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import type { Problem } from '../../../office/base/diagnostics/problem.ts'
import { uuidsOf } from '../../../office/network/queries/records.ts'
import { idOf } from '../../../office/network/queries/request-status.ts'
import { requestsOfKind } from '../../../office/network/queries/requests.ts'
import { declaredAt, folderIdsOf } from '../../model/ending.ts'
import { loadElection } from '../../model/load-election.ts'
import { castMailWarning } from '../../model/mail.ts'
import { loadRecountStanding, wholeVoteOf } from '../../model/recount.ts'
import { wordReasonError } from '../changes/parts.ts'
import { groupActPage, signRequest, type Visit } from '../changes/visit.ts'
import { lead, paragraph } from '../frame/components.ts'
import { errorHtml } from '../frame/errors.ts'
import { electionForm, field, foldedFields, hidden } from '../frame/fields.ts'
import { translate } from '../frame/message.ts'
import { goToPage, submitRow } from '../frame/patterns.ts'
import { refuseStalePlan } from '../frame/signing.ts'
import { showPart } from '../frame/view.ts'
import { type DeskPage, linkTo, type PageResponse } from '../page.ts'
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
import { pendingRequestsFor, signedHtml } from './parts.ts'

export const declarePage: DeskPage = groupActPage(
  'declare',
  ({ tag }, { kind }) => translate(say.declaration.title({ kind }), tag),
  answerDeclaration,
)

async function answerDeclaration(visit: Visit): Promise<PageResponse> {
  const { texts, election, group, form, query, title, signer, now } = visit
  const { uuid, snapshot } = election
  const { members } = group
  const due = requestsOfKind('declare', members, now)
  if (due.length === 0 && declaredAt(members) > 0) return goToPage('declaration', uuid)
  // The form for uncertain ballots leads to the sealed ones that are in the way.
  const offer = findOffer('declare', group, snapshot)
  if (!offer.ok && offer.error.code !== 'difference-open') throw offer.error
  requireSeat(members, snapshot.registrar)

  const { isNotSound, isNotSoundStory } = texts.afterwards.result
  const vote = wholeVoteOf(visit, election)
  const counted = vote.counted.filter(({ folder }) => due.some(({ member }) => member.uuid === folder.uuid))
  if ((await loadRecountStanding({ ...vote, counted })).problem !== undefined)
    return { title, body: [lead(isNotSound), paragraph(isNotSoundStory)] }

  const asked = pendingRequestsFor('declare', members, election)
  const isOwn = query.own !== undefined || form?.names.includes('drawn')
  const otherWay = linkParagraph(linkTo('declare', uuid, { own: 'yes' }), texts.ending.other)
  if (isOwn || asked.open.length + asked.signed.length === 0) return askAcceptance(visit)
  if (asked.open.length === 0) return { title, body: await signedHtml(visit, election, asked) }

  const castMail = await loadCastMail(visit)
  const plan = offerOf(() => planSignature(group, idOf(asked.open[0]![0]!), signer, { castMail, now }))
  if (plan.ok) return signRequest(visit, plan.value, {}, { more: otherWay })
  return { title, body: [errorHtml(texts, plan.error), otherWay] }
}

/** Asks for a reason to accept uncertain ballots, if they could change a verdict, and then goes on. */
async function askAcceptance(visit: Visit): Promise<PageResponse> {
  const { texts, group, form, now } = visit
  const { acceptance: earlier = '', ...drawn } = takeLotEntries(form)
  const contests = contestsOf(selectDue(group, drawn))
  const uncertain = contests.filter(({ isUncertain }) => isUncertain)
  if (uncertain.length === 0) return askLots(visit, drawn)

  const isAnswer = form?.names.includes('acceptance')
  const canWait = uncertain.length < countWhere(contests, ({ members }) => members.every(isReady))
  if (isAnswer && canWait && form!.does === 'later') {
    const later = uncertain.map((one) => one.election)
    return askLots(visit, { ...drawn, later })
  }

  const acceptance = isAnswer ? form!.text('acceptance') : earlier
  const fault = wordReasonError(texts, acceptance)
  const isSealed = uncertain.some((contest) => listDecisiveSealed(contest, now).length > 0)
  if (fault === undefined && !isSealed) return askLots(visit, { ...drawn, acceptance })

  const errors = isAnswer && fault ? { acceptance: fault } : refuseStalePlan(visit, form)
  const overview = await showPart(texts, listContests(group, contests))
  return drawAcceptance(visit, { overview, canWait, errors }, uncertain, acceptance)
}

function isReady({ status, lacksPaperTotals }: Member): boolean {
  return status === 'tallied' && !lacksPaperTotals
}

/** Leaves out the papers that the clerk has put off, unless no other one can be declared. */
function selectDue(group: GroupModel, { later }: Pick<LotEntries, 'later'>): GroupModel {
  const due = narrowGroup(
    group,
    group.contests.filter((contest) => !includesAny(later, uuidsOf(contest))).flat(),
  )
  return due.members.some(isReady) ? due : group
}

/** Asks for the lots of all ties, and then shows the plan. */
async function askLots(visit: Visit, answers: LotEntries): Promise<PageResponse> {
  const { acceptance } = answers
  const acceptsDifference = acceptance !== undefined
  const {
    texts,
    election: { uuid },
    group,
    form,
    signer,
    now,
  } = visit
  const t = texts.ending
  const typed = form?.text('remark') ?? ''
  const fault = typed === '' ? undefined : wordReasonError(texts, typed)
  const reason = fault ? '' : typed
  const castMail = await loadCastMail(visit)

  const planWith = ({ lots, later }: LotEntries): ReturnType<typeof planDeclaration> =>
    planDeclaration(selectDue(group, { later }), signer, {
      lots,
      leavesTies: true,
      acceptsDifference,
      reason: acceptance ?? (reason || undefined),
      castMail,
      whole: group,
      now,
    })

  // Corrected paper totals can have changed a tie since the clerk recorded its lot.
  let drawn = offerOf(() => planWith(answers)).ok
    ? answers
    : { ...NONE_DRAWN, later: answers.later, acceptance }
  let errors = refuseStalePlan(visit, form)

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
    return drawLotForm(visit, { overview, ties, drawn, canWait: plan.contests.length > 1, errors })
  }

  const fields = { drawn: JSON.stringify(drawn), remark: reason }
  const wrong = fault ? { remark: fault } : {}
  const remark = electionForm('declare', uuid, [
    hidden('drawn', fields.drawn),
    field({ name: 'remark', label: t.remark, hint: texts.plans.reasonHint, value: typed }, wrong),
    submitRow(texts.save, undefined, 'secondary'),
  ])
  const hasAnswers = drawn.left.length + drawn.later.length + Object.keys(drawn.lots).length > 0
  const again = hasAnswers && linkParagraph(linkTo('declare', uuid, { own: 'yes' }), t.lot.again)

  const more = [!acceptsDifference && foldedFields(t.addRemark, remark), again]
  const page = await signRequest(visit, plan, fields, { more })
  return 'body' in page ? { ...page, errors: { ...page.errors, ...wrong } } : page
}

/** Returns the warning about the mailing `cast`, if there is one. A poll has a mailing for each electorate. */
async function loadCastMail(visit: Visit): Promise<Problem | undefined> {
  const { election } = visit
  const elections = await Array.fromAsync(folderIdsOf(election), async (uuid) =>
    uuid === election.uuid ? election : loadElection(visit, uuid),
  )
  return castMailWarning(visit, compact(elections))
}
