/** The page that signs the typed paper totals, with the strikes and the release if they can join (`joined-acts.ts`). */

import {
  completesStrikes,
  PAPER_ACTS,
  type PaperActsPlan,
  planPaperActs,
} from '../../../office/acts/paper/joined.ts'
import { html, listed } from '../../../office/base/format/html.ts'
import { type DeskElection, loadElection } from '../../model/load-election.ts'
import { saveTotalsKeys, type TotalsProgress } from '../../model/paper/counting.ts'
import { totalsOf } from '../../model/paper/double-entry.ts'
import { canJoinActs, planJoinedStrikes } from '../../model/paper/joined-acts.ts'
import { jointMembers } from '../../model/tasks/task.ts'
import { planPlainRelease } from '../ending/release.ts'
import type { SubmittedForm } from '../forms.ts'
import { details, paragraph } from '../frame/components.ts'
import { goToPage } from '../frame/patterns.ts'
import { signAct } from '../frame/signing.ts'
import { type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { linkParagraph } from '../parts.ts'
import { broughtHtml, faultyHtml, restartForm } from './totals-parts.ts'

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
  const { uuid } = election
  const plan = await planSigning(request, election, papers, mayRelease)
  if (plan === undefined) return goToPage('strike', uuid)

  const { strikes, release } = plan
  // Unless its strikes are complete, this registrar must pass them on.
  const next = release ? 'release' : strikes && !completesStrikes(strikes) ? 'paper' : 'totals'
  const later = all.filter(({ step }) => step === 'first').map(({ member }) => member.title)
  const hasFiles = papers.some(({ typed }) => typed.files)
  const story = papers.every(({ isOnce }) => isOnce) ? t.compare : t.same

  const response = await signAct(
    request,
    {
      act: PAPER_ACTS,
      plan,
      input: [
        later.length > 0 && paragraph(html`${t.later} ${listed(later)}`),
        papers.map((paper) => faultyHtml(texts, paper)),
        paragraph(hasFiles ? t.sameWithFile : story),
      ],
      more: [
        papers.map((paper) => restartForm(texts, election, paper)),
        release && linkParagraph(linkTo('totals', uuid, { release: 'no' }), t.noRelease),
        hasFiles &&
          details(
            texts.details,
            papers.map((paper) => broughtHtml(texts, paper)),
          ),
      ],
      path: 'totals',
      fields: { election: uuid, does: 'sign', ...(!mayRelease && { release: 'no' }) },
      next: linkTo(next, uuid),
    },
    form,
  )
  return 'goTo' in response && next === 'paper' ? goToPage(next, uuid, { onward: 'yes' }) : response
}

/** Plans the totals of these papers, and the acts that join them. Undefined if strikes must be signed first. */
async function planSigning(
  request: DeskPageRequest,
  election: DeskElection,
  papers: readonly TotalsProgress[],
  mayRelease: boolean,
): Promise<PaperActsPlan | undefined> {
  const canJoin = canJoinActs(election)
  const strikes = canJoin ? await planJoinedStrikes(request, election) : undefined
  if (strikes === 'apart') return undefined

  const planRelease: PaperActsPlan['planRelease'] = async (expect) => {
    if (expect)
      return planPlainRelease(request, election, {
        expect,
        strikesIn: strikes && election.uuid,
      })
    request.network!.forgetAll()
    const desk = { ...request, now: Date.now() }
    return planPlainRelease(desk, (await loadElection(desk, election.uuid, true))!)
  }
  const counts = new Map(papers.map(({ member, sheet, typed }) => [member, totalsOf(sheet, typed)!]))
  return planPaperActs(counts, election.snapshot, {
    strikes,
    group: jointMembers(election.snapshot),
    hasPapers: papers[0]!.prefix !== '',
    onStated: (member, key) => saveTotalsKeys(request.folder, member, key),
    planRelease: mayRelease && canJoin ? planRelease : undefined,
  })
}
