/** The requests that lack signatures, and the page on which a registrar signs one or retracts. */

import type { ChangeLocale } from '../../../../client/changes/texts.ts'
import type { Member } from '../../../../client/group/member.ts'
import { equalBytes } from '../../../../core/base/bytes.ts'
import { groupBy } from '../../../../core/base/collections.ts'
import { planAnswer } from '../../../office/acts/cosign.ts'
import { offerOf } from '../../../office/acts/offer.ts'
import { actOf, REQUEST_ACT } from '../../../office/acts/requests/act.ts'
import { wordAct } from '../../../office/acts/requests/overview.ts'
import type { AnyPlan } from '../../../office/acts/requests/plan.ts'
import { canAnswer } from '../../../office/acts/requests/requests.ts'
import { hasPapers } from '../../../office/acts/requests/subjects.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { type Html, html, listed } from '../../../office/base/format/html.ts'
import { lineHtml } from '../../../office/documents/report/custody.ts'
import { describeDecisions } from '../../../office/network/queries/later-decisions.ts'
import {
  type AnyStatus,
  awaitedBy,
  dormantRequests,
  idOf,
  lapsesAt,
  waitingActs,
} from '../../../office/network/queries/request-status.ts'
import { type DeskElection, loadElection } from '../../model/load-election.ts'
import { seatIn } from '../../model/meeting.ts'
import { findMissedRevocations } from '../../model/paper/carried.ts'
import { fetchVotersHome } from '../../model/spares.ts'
import type { SubmittedForm } from '../forms.ts'
import { list, paragraph, remark, sheet, subheading } from '../frame/components.ts'
import { errorHtml } from '../frame/errors.ts'
import { translate } from '../frame/message.ts'
import { goToPage, messageScreen } from '../frame/patterns.ts'
import { type ActSigning, signAct } from '../frame/signing.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { buttonParagraph, foldedText } from '../parts.ts'
import { timeText } from '../phrases.ts'
import { groupActPage, type Visit } from './visit.ts'

/** The acts that only a page of their own can show: with their figures, or with the person whom they are about. */
const PAGE_OF_ACT: Readonly<Record<string, string>> = {
  totals: 'totals',
  release: 'release',
  declare: 'declare',
  succeed: 'successor',
  dispose: 'disposal',
  unstrike: 'unstrike',
  replace: 'spares',
  proxy: 'spares',
  add: 'spares',
  remove: 'spares',
}

export const requestPage: DeskPage = groupActPage('request', (texts) => texts.plans.title, answerRequest, [
  'changes',
])

/** Returns each signed request by its id, with its state in every election that has it. */
export function requestsIn(
  members: readonly Member[],
  now: number,
): ReadonlyMap<string, readonly AnyStatus[]> {
  return groupBy([...waitingActs(members, now), ...dormantRequests(members, now)], idOf)
}

/** Draws a request with its signers, and with what this clerk can do about it. */
export function requestHtml(
  { texts }: DeskPageRequest,
  { uuid, name, snapshot }: DeskElection,
  words: ChangeLocale,
  outcomes: readonly AnyStatus[],
): Html {
  const t = texts.plans
  const { askThem, awaits } = texts.elections
  const first = outcomes[0]!
  const { member, request: asked, signers, missing, outdatedBy } = first
  const id = idOf(first)
  const namesOf = (some: readonly number[]): string =>
    words.format.names(some.map((i) => snapshot.nameOf(member.registrars[i]!)))
  const awaited = awaitedBy(first)
  const until = timeText(texts, lapsesAt(first))
  const waiting = { names: namesOf(awaited), needed: missing, isSome: missing < awaited.length, until }
  const can = (does: 'sign' | 'retract'): boolean =>
    outcomes.some((one) => canAnswer(one, does, snapshot.registrar))
  const to = (does: string): string => linkTo('request', uuid, { request: id, does })

  return sheet([
    subheading(lineHtml(wordAct(member, asked.change, words))),
    asked.reason !== '' && paragraph(lineHtml(words.changes.reason({ reason: words.name(asked.reason) }))),
    paragraph(html`${t.appliesTo}: ${listed(outcomes.map((outcome) => outcome.member.title))}`),
    paragraph(html`${translate(say.signing.signed, texts.tag)}: ${namesOf(signers)}`),
    outdatedBy
      ? [paragraph(words.changes.outdated), list(describeDecisions(outdatedBy, words).map(lineHtml))]
      : remark(awaited.length < missing ? t.refused : awaits({ ...waiting, hasUntil: true })),
    can('sign') && buttonParagraph(to('sign'), t.check),
    can('retract') && [
      // The message leads to the page of changes, which an ended election lacks.
      !outdatedBy &&
        asked.change.kind !== 'dispose' &&
        foldedText(texts, `text-${id}`, askThem, t.message({ election: name, until })),
      buttonParagraph(to('retract'), t.retract, 'secondary'),
    ],
  ])
}

async function answerRequest(visit: Visit): Promise<PageResponse> {
  const { texts, election, group, form, query, signer, now } = visit
  const { uuid, snapshot } = election
  const t = texts.plans
  const id = form?.text('request') ?? query.request ?? ''
  const does = (form?.does ?? query.does) === 'sign' ? 'sign' : 'retract'
  const outcomes = requestsIn(group.members, now).get(id) ?? []
  const open = outcomes.find((one) => canAnswer(one, does, snapshot.registrar))
  const common = { title: t[does], back: [linkTo('changes', uuid), t.title] as const }
  // The list of requests says what has outdated this one.
  if (!open && outcomes[0]?.outdatedBy) return goToPage('changes', uuid)
  if (!open) return messageScreen(common, t.gone)

  const elsewhere = does === 'sign' && (await findSigningPage(visit, open))
  if (elsewhere) return elsewhere

  const plan = offerOf(() => planAnswer(group, id, does, signer))
  if (!plan.ok) return { ...common, body: errorHtml(texts, plan.error) }
  return changeSigningPage(
    visit,
    election,
    { plan: plan.value, path: 'request', fields: { request: id, does } },
    form,
  )
}

/** Leads to the page that signs a request, if that is another one. */
async function findSigningPage(visit: Visit, status: AnyStatus): Promise<PageResponse | undefined> {
  const { roster } = visit.group
  const { change } = status.request
  // Only the meeting's page checks that a motion's codes are still valid.
  if (change.kind === 'open') return roster && goToPage('meeting', roster.uuid)
  const page = PAGE_OF_ACT[change.kind]
  if (page === undefined) return undefined
  if (page !== 'spares' && page !== 'unstrike')
    return goToPage(page, page === 'totals' ? status.member.uuid : visit.election.uuid)

  const home = await fetchVotersHome(visit, status.member)
  if (change.kind === 'remove') {
    // The page for spare codes would remove the voter from all ballot papers.
    const missed = await findMissedRevocations(visit, (await loadElection(visit, home))!)
    if (missed.some((one) => equalBytes(one.change.credential, change.credential)))
      return goToPage('release', home)
  }
  return goToPage(page, home, { request: idOf(status) })
}

/** Leads any change, or the retraction from any request, to the signing page. */
export async function changeSigningPage(
  request: DeskPageRequest,
  election: DeskElection,
  signing: Pick<ActSigning<AnyPlan>, 'plan' | 'path' | 'fields' | 'more'>,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { plan, path, fields } = signing
  const isDisposal = plan.requests[0]?.request.change.kind === 'dispose'
  const page = path === 'spares' ? path : isDisposal ? 'disposal' : 'changes'
  const { spares, plans, elections } = request.texts
  const back = [
    linkTo(page, election.uuid),
    { spares: spares.title, changes: plans.title, disposal: elections.tasks.disposal }[page],
  ] as const

  // The task list has the next step of a correction, and the ways on from a cancelled ballot paper.
  const isOfPaper = hasPapers(election.group) && election.papers === undefined
  const isCorrection = plan.act === 'change' && actOf(plan.requests[0]!) === 'correct'
  const next = isCorrection || isOfPaper ? linkTo('election', election.voteId) : back[0]

  // A key that is unlocked for a meeting also signs its end. Changes of voters need the codes, which it does not open.
  const seat = election.group?.roster && page === 'changes' && seatIn(request, election.group)
  const keyring = seat && (await seat.keyring.key(plan.office)) ? seat.keyring : request.keyring
  return signAct(
    { ...request, keyring },
    { ...signing, act: REQUEST_ACT, fields: { ...fields, election: election.uuid }, back, next },
    form,
  )
}
