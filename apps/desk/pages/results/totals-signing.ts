/** The page that signs the typed paper totals, with the strikes and the release if they can join (`joined-acts.ts`). */

import { agreedTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { viewPaperActs } from '../../../office/acts/paper/joined.ts'
import { joinTotals, planTotals, TOTALS } from '../../../office/acts/paper/paper-count.ts'
import type { JointTotalsPlan } from '../../../office/acts/paper/totals-plan.ts'
import {
  type ActPlan,
  type ApprovedPlan,
  type ApprovedSession,
  coveredBy,
  hashOfPlan,
} from '../../../office/acts/plan.ts'
import { type AnyPlan, signChange } from '../../../office/acts/requests/plan.ts'
import { warn } from '../../../office/base/diagnostics/message.ts'
import { html, listed } from '../../../office/base/format/html.ts'
import { type DeskElection, loadElection } from '../../model/load-election.ts'
import { saveTotalsKeys, type TotalsProgress } from '../../model/paper/counting.ts'
import { totalsOf } from '../../model/paper/double-entry.ts'
import {
  canJoinActs,
  completesStrikes,
  describeRelease,
  doStrikesFit,
  expectStrikes,
  expectTotals,
  planJoinedStrikes,
} from '../../model/paper/joined-acts.ts'
import { signWaitingStrikes, type WaitingStrikes } from '../../model/paper/strike.ts'
import { jointRecords } from '../../model/tasks/task.ts'
import { planPlainRelease } from '../ending/release.ts'
import type { SubmittedForm } from '../forms.ts'
import { details, paragraph } from '../frame/components.ts'
import { goToPage } from '../frame/patterns.ts'
import { signAct } from '../frame/signing.ts'
import { type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { linkParagraph } from '../parts.ts'
import { broughtHtml, faultyHtml, restartForm } from './totals-parts.ts'

/** The acts of one click, in the order in which the desk signs them. The content has that of each act. */
interface PaperPlan extends ActPlan {
  readonly strikes: WaitingStrikes | undefined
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
  // Unless its strikes are complete, this registrar must pass them on.
  const next = release ? 'release' : strikes && !completesStrikes(strikes) ? 'paper' : 'totals'
  const later = all.filter(({ step }) => step === 'first').map(({ record }) => record.draft.name)
  const hasFiles = papers.some(({ typed }) => typed.files)
  const story = papers.every(({ isOnce }) => isOnce) ? t.compare : t.same

  const response = await signAct(
    request,
    {
      act: {
        view: (_, viewer) => viewPaperActs({ strikes, totals, release }, viewer, papers[0]!.prefix !== ''),
        sign: (approved, session) => signPaperActs(request, election, approved, session),
      },
      plan,
      input: [
        later.length > 0 && paragraph(html`${t.later} ${listed(later)}`),
        papers.map((paper) => faultyHtml(texts, paper)),
        paragraph(hasFiles ? t.sameWithFile : story),
      ],
      more: [
        papers.map((paper) => restartForm(texts, election, paper)),
        release && linkParagraph(linkTo('totals', { ...fields, release: 'no' }), t.noRelease),
        hasFiles &&
          details(
            texts.details,
            papers.map((paper) => broughtHtml(texts, paper)),
          ),
      ],
      path: 'totals',
      fields: { ...fields, does: 'sign', ...(!mayRelease && { release: 'no' }) },
      next: linkTo(next, fields),
    },
    form,
  )
  return 'goTo' in response && next === 'paper' ? goToPage(next, fields, { onward: 'yes' }) : response
}

/** Plans the totals of these papers, and the acts that join them. Undefined if strikes must be signed first. */
async function planPaperActs(
  request: DeskPageRequest,
  election: DeskElection,
  papers: readonly TotalsProgress[],
  mayRelease: boolean,
): Promise<PaperPlan | undefined> {
  const byId = new Map(papers.map(({ record, sheet, typed }) => [record.draft.uuid, totalsOf(sheet, typed)!]))
  const canJoin = canJoinActs(election)
  const strikes = canJoin ? await planJoinedStrikes(request, election) : undefined
  if (strikes === 'apart' || (strikes && !doStrikesFit(strikes, byId))) return undefined

  const parts = papers.map(({ record, registrar }) => {
    const [expected, typed] = [expectStrikes(record, strikes), byId.get(record.draft.uuid)!]
    return planTotals(expected, registrar, typed, election.snapshot.now, jointRecords(election.snapshot))
  })
  const totals = joinTotals(parts)

  const isLast = parts.every(({ mayBeLast }) => mayBeLast)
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
  if (plan.strikes) await signWaitingStrikes(election, coveredBy(plan, plan.strikes), session)
  const records = await TOTALS.sign(coveredBy(plan, plan.totals), session)
  for (const record of records) await saveTotalsKeys(request.folder, record, session.key)
  if (plan.release === undefined) return
  if (records.some((record) => agreedTotals(record) === undefined))
    warn(session.reporter, (t) => t.totals.differ)

  request.network!.forgetAll()
  const desk = { ...request, now: Date.now() }
  const release = await planPlainRelease(desk, (await loadElection(desk, election.uuid, true))!)
  const hashOf = (one: AnyPlan): string => hashOfPlan({ ...one, content: describeRelease(one) })
  if (release === undefined || hashOf(release) !== hashOf(plan.release))
    return warn(session.reporter, (t) => t.ending.notReleased)
  await signChange(coveredBy(plan, release), session)
}
