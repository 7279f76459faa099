/** The page that signs the typed paper totals, with the strikes and the release if they can join (`joined-acts.ts`). */

import type { ElectionRecord } from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import {
  type ActPlan,
  type AnyPlan,
  type ApprovedPlan,
  type ApprovedSession,
  coveredBy,
  hashOfPlan,
  type JointTotalsPlan,
  joinTotals,
  planTotals,
  requireInTime,
  signChange,
  signJointTotals,
  type TotalsPlan,
} from '../../../office/acts/index.ts'
import { html, listed, warn } from '../../../office/base/index.ts'
import { signaturesUnder } from '../../../office/network/index.ts'
import { type DeskElection, loadElection } from '../../model/load-election.ts'
import { recordsIn } from '../../model/members.ts'
import type { TotalsProgress } from '../../model/paper/counting.ts'
import { rankedOf, totalsOf } from '../../model/paper/double-entry.ts'
import {
  canJoinActs,
  completesStrikes,
  describeRelease,
  doStrikesFit,
  expectStrikes,
  expectTotals,
  planJoinedStrikes,
} from '../../model/paper/joined-acts.ts'
import { signStrikesOfTicks, type TicksPlan } from '../../model/paper/strike.ts'
import { jointRecords } from '../../model/tasks/task.ts'
import { checksHtml } from '../ending/overview.ts'
import { planPlainRelease } from '../ending/release.ts'
import type { SubmittedForm } from '../forms.ts'
import { details, heading, link, list, type PageContent, paragraph } from '../frame/components.ts'
import { goToPage } from '../frame/patterns.ts'
import { type SigningView, signingPage } from '../frame/signing.ts'
import { type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { drawCheckedName } from '../polling/search.ts'
import { broughtHtml, othersAgreedHtml, paperHeading, restartForm, rivalsHtml } from './totals-parts.ts'
import { totalsHtml } from './totals-tables.ts'

/** The acts of one click, in the order in which the desk signs them. The content has that of each act. */
interface PaperPlan extends ActPlan {
  readonly strikes: TicksPlan | undefined
  readonly totals: JointTotalsPlan
  readonly release: AnyPlan | undefined
}

/** Shows the typed totals for signing, or signs them. With `release=no`, the count is not released. */
export async function answerSigning(
  request: DeskPageRequest,
  election: DeskElection,
  all: readonly TotalsProgress[],
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts } = request
  const t = texts.paperTotals
  const papers = all.filter(({ step }) => step === 'sign')
  const mayRelease = (form?.text('release') ?? request.query.release) !== 'no'
  const fields = { election: election.uuid }
  const plan = await planPaperActs(request, election, papers, mayRelease)
  if (plan === undefined) return goToPage('strike', fields)

  const { strikes, totals, release } = plan
  const signatures = release
    ? { ...signaturesUnder(release.requests, request.now), deadline: undefined }
    : totals.parts.map((part) => part.signatures).sort((a, b) => b.missing - a.missing)[0]
  // Unless its strikes are complete, this registrar must pass them on.
  const next = release ? 'release' : strikes && !completesStrikes(strikes) ? 'paper' : 'totals'
  const page: SigningView<PaperPlan> = {
    title: texts.elections.tasks.totals,
    plan,
    summary: [
      strikes && [
        paragraph(texts.paper.strikeStory),
        list(
          strikes.ticks.map((voter) => drawCheckedName(texts, voter, false)),
          'numbers',
        ),
      ],
      drawTotals(texts, election, all, totals.parts),
      release && (await drawRelease(request, release)),
    ],
    more: [
      release && paragraph(link(linkTo('totals', { ...fields, release: 'no' }), t.noRelease)),
      papers.some(({ typed }) => typed.files) &&
        details(
          texts.details,
          papers.map((paper) => broughtHtml(texts, paper)),
        ),
      // Below the button, so that the clerk does not take these totals for the ones to sign.
      totals.parts.map(
        (part, i) => part.agreed && [paperHeading(papers[i]!), othersAgreedHtml(texts, papers[i]!, part)],
      ),
    ],
    signatures,
    canBeUndone: release === undefined,
    button: labelButton(texts, plan),
    path: 'totals',
    fields: { ...fields, does: 'sign', ...(!mayRelease && { release: 'no' }) },
    sign: (approved, session) => signPaperActs(request, election, approved, session),
    next: linkTo(next, fields),
  }
  const response = await signingPage(request, page, form)
  return 'goTo' in response && next === 'paper' ? goToPage(next, fields, { onward: 'yes' }) : response
}

/** Plans the totals of these papers, and the acts that join them. Undefined if strikes must be signed first. */
async function planPaperActs(
  request: DeskPageRequest,
  election: DeskElection,
  papers: readonly TotalsProgress[],
  mayRelease: boolean,
): Promise<PaperPlan | undefined> {
  const { snapshot } = election
  const byId = new Map(papers.map(({ record, sheet, typed }) => [record.draft.uuid, totalsOf(sheet, typed)!]))
  const canJoin = canJoinActs(election)
  const strikes = canJoin ? await planJoinedStrikes(request, election) : undefined
  if (strikes === 'apart' || (strikes && !doStrikesFit(strikes, byId))) return undefined

  const parts = papers.map(({ record, registrar }) => {
    const [expected, typed] = [expectStrikes(record, strikes), byId.get(record.draft.uuid)!]
    return planTotals(expected, registrar, typed, snapshot.now, jointRecords(snapshot))
  })
  const totals = joinTotals(parts, namesOf(papers))

  const isLast = parts.every(({ signatures, isStated }) => signatures.missing === 1 && !isStated)
  const expect = (record: ElectionRecord): ElectionRecord =>
    expectTotals(expectStrikes(record, strikes), byId.get(record.draft.uuid))
  const release =
    mayRelease && canJoin && isLast && (strikes === undefined || completesStrikes(strikes))
      ? await planPlainRelease(request, election, { expect, strikesIn: strikes && election.uuid })
      : undefined

  const content = [strikes?.content, totals.content, release && describeRelease(release)]
  return { ...totals, content, strikes, totals, release }
}

/** Signs act by act. After an interruption, each remaining act is a task of its own. */
async function signPaperActs(
  request: DeskPageRequest,
  election: DeskElection,
  plan: ApprovedPlan<PaperPlan>,
  session: ApprovedSession,
): Promise<void> {
  if (plan.strikes) await signStrikesOfTicks(election, coveredBy(plan, plan.strikes), session)
  await signJointTotals(coveredBy(plan, plan.totals), session)
  if (plan.release === undefined) return

  request.network!.forgetAll()
  const desk = { ...request, now: Date.now() }
  const release = await planPlainRelease(desk, (await loadElection(desk, election.uuid, true))!)
  const hashOf = (one: AnyPlan): string => hashOfPlan({ ...one, content: describeRelease(one) })
  if (release === undefined || hashOf(release) !== hashOf(plan.release))
    return warn(session.reporter, (t) => t.ending.notReleased)
  requireInTime(release, await signChange(coveredBy(plan, release), session))
}

function namesOf(papers: readonly TotalsProgress[]): readonly string[] {
  return papers.map(({ record }) => record.draft.name)
}

function labelButton({ paperTotals: t }: Texts, { strikes, totals, release }: PaperPlan): string {
  if (release) return t.signAndRelease({ hasStrikes: strikes !== undefined })
  if (strikes) return t.strikeAndSign
  return totals.parts.length > 1 ? t.signAll : t.sign({ ballots: totals.parts[0]!.content.totals.ballots })
}

function drawTotals(
  texts: Texts,
  election: DeskElection,
  all: readonly TotalsProgress[],
  plans: readonly TotalsPlan[],
): PageContent {
  const t = texts.paperTotals
  const papers = all.filter(({ step }) => step === 'sign')
  const later = all.filter(({ step }) => step === 'first')
  const story = papers.every(({ isOnce }) => isOnce) ? t.compare : t.same

  return [
    paragraph(papers.some(({ typed }) => typed.files) ? t.sameWithFile : story),
    papers.map((paper, i) => [
      paperHeading(paper),
      totalsHtml(texts, paper.sheet, plans[i]!.content.totals),
      rivalsHtml(texts, election, paper, plans[i]!),
      plans[i]!.replaced && paragraph(t.replaces),
      restartForm(texts, election, paper),
    ]),
    later.length > 0 && paragraph(html`${t.later} ${listed(namesOf(later))}`),
    papers.some(({ sheet }) => rankedOf(sheet).length > 0) && paragraph(t.published),
  ]
}

async function drawRelease(request: DeskPageRequest, { requests }: AnyPlan): Promise<PageContent> {
  const { texts } = request
  const records = recordsIn(requests)
  return [
    heading(texts.elections.tasks.release),
    await checksHtml(request, records, records),
    paragraph(texts.ending.compare),
  ]
}
