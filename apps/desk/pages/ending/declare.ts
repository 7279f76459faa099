/** The page on which registrars declare results. The first of them records the lots for any ties. */
import { answerNames } from '../../../../client/rules/index.ts'
import { caveatLines } from '../../../../client/verdict/index.ts'
import { seatOf } from '../../../../core/ledger/index.ts'
import { isFailure } from '../../../office/error.ts'
import { html, listed, userText } from '../../../office/html.ts'
import { lineHtml } from '../../../office/output/report/custody.ts'
import { isolated } from '../../../office/output/report/words.ts'
import type { AnyPlan } from '../../../office/plans/changes/plan.ts'
import { faultOfReason } from '../../../office/plans/changes/requests.ts'
import type { Family } from '../../../office/plans/changes/scope.ts'
import { type Contest, contestsOf, planDeclaration } from '../../../office/plans/ending/declaration.ts'
import { planSignature } from '../../../office/plans/requests/cosign.ts'
import type { Problem } from '../../../office/problem.ts'
import { requestsOf } from '../../../office/reading/chain/requests.ts'
import { idOf } from '../../../office/reading/chain/standing.ts'
import { declaredAt, familyAt } from '../../model/ending.ts'
import { doubtAboutCast } from '../../model/mail.ts'
import { type DeskElection, loadElection, whyNoRecord } from '../../model/situation.ts'
import { tasksOf } from '../../model/tasks/index.ts'
import { afterwardsFile } from '../../store/afterwards.ts'
import { ElectionFolder } from '../../store/election.ts'
import { electionPage } from '../elections/election-page.ts'
import type { Form } from '../forms.ts'
import {
  actions,
  type Content,
  details,
  facts,
  heading,
  lead,
  link,
  paragraph,
  stack,
} from '../frame/components.ts'
import { button, electionForm, field, foldedFields, hidden } from '../frame/fields.ts'
import { problemHtml } from '../frame/problem.ts'
import { PLAN_FIELD, signingPage } from '../frame/signing.ts'
import { type FieldErrors, linkTo, type Page, type PageRequest, type PageResponse } from '../page.ts'
import { decisionHtml, verdictWords, viewOf } from '../results/tables.ts'
import { differenceScreen } from './difference.ts'
import { type Drawn, drawnIn, lotScreen, NONE_DRAWN, nextTie, withAnswer } from './lot.ts'
import { askedFor, signedHtml, signingAt } from './parts.ts'

/** Maximum number of verdicts that the signing page shows unfolded. */
const VERDICTS_MAX = 4

export const declarePage: Page = electionPage({
  path: 'declare',
  show: answer,
  submit: answer,
  readsAnew: true,
})

/** A plan with the results that it declares, and the fields from which the page plans it again. */
interface Declaring {
  readonly plan: AnyPlan & { readonly contests?: readonly Contest[] }
  readonly fields: Readonly<Record<string, string>>
  readonly more: Content
}

function titleOf({ texts }: PageRequest, { kind }: DeskElection): string {
  return texts.elections.tasks[kind === 'meeting' ? 'declare-all' : 'declare']
}

async function answer(request: PageRequest, election: DeskElection, form?: Form): Promise<PageResponse> {
  const { texts, query, now } = request
  const { uuid, slowest, situation } = election
  const t = texts.ending
  const title = titleOf(request, election)
  if (slowest === undefined) return { title, body: paragraph(whyNoRecord(request, election)) }
  const family = await familyAt(request, election)
  const { registrar: publicKey } = situation
  const due = requestsOf(family.all, now).filter(({ kind }) => kind === 'declare')
  if (due.length === 0 && declaredAt(family.all) > 0)
    return { goTo: linkTo('declaration', { election: uuid }) }
  const { obstacle } = tasksOf(situation).find(({ id }) => id.startsWith('declare')) ?? {}
  if (due.length === 0 || (family.isPoll && obstacle))
    return { title, body: paragraph(texts.elections.obstacles[obstacle ?? 'no-result']) }
  if (publicKey === undefined || !due.some(({ record }) => seatOf(record, publicKey) >= 0))
    return { title, body: paragraph(t.ofRegistrars) }
  for (const { record } of due) {
    const after = await afterwardsFile(new ElectionFolder(request.folder, record.draft.uuid)).read()
    const { isNotSound, isNotSoundStory } = texts.afterwards.result
    if (after.record?.problem !== undefined)
      return { title, body: [lead(isNotSound), paragraph(isNotSoundStory)] }
  }
  const asked = askedFor('declare', family.all, election)
  const isOwn = query.own !== undefined || form?.names.includes('drawn')
  const own = paragraph(link(linkTo('declare', { election: uuid, own: 'yes' }), t.other))
  if (isOwn || asked.open.length + asked.signed.length === 0)
    return ownAcceptance(request, election, family, form)
  if (asked.open.length === 0) return { title, body: await signedHtml(request, election, asked) }
  try {
    const plan = planSignature(family, idOf(asked.open[0]![0]!), { publicKey }, { now })
    return await signing(request, election, { plan, fields: {}, more: own }, form)
  } catch (error) {
    if (isFailure(error, 'lot-unfit')) return { title, body: [problemHtml(texts, error), own] }
    throw error
  }
}

/** Asks for a reason to accept uncertain ballots, if they could change a verdict, and then goes on. */
async function ownAcceptance(
  request: PageRequest,
  election: DeskElection,
  family: Family,
  form?: Form,
): Promise<PageResponse> {
  const { texts } = request
  const { acceptance: earlier = '', ...drawn } = drawnIn(form)
  const uncertain = contestsOf(family).filter(({ isUncertain }) => isUncertain)
  if (uncertain.length === 0) return ownDeclaration(request, election, family, drawn, form)
  const isAnswer = form?.names.includes('acceptance')
  const acceptance = isAnswer ? form!.text('acceptance') : earlier
  const fault = faultOfReason(acceptance)
  if (fault === undefined) return ownDeclaration(request, election, family, { ...drawn, acceptance }, form)
  const stale = form?.text(PLAN_FIELD) ? { '': texts.signing.changed } : {}
  const errors = isAnswer ? { acceptance: texts.plans[fault] } : stale
  return differenceScreen(request, election.uuid, uncertain, acceptance, errors)
}

/** Asks for the lot of each tie in turn, and then shows the plan. */
async function ownDeclaration(
  request: PageRequest,
  election: DeskElection,
  family: Family,
  answers: Drawn,
  form?: Form,
): Promise<PageResponse> {
  const { acceptance } = answers
  const acceptsDifference = acceptance !== undefined
  const { texts, now } = request
  const { uuid, situation } = election
  const t = texts.ending
  const typed = form?.text('remark') ?? ''
  const fault = typed === '' ? undefined : faultOfReason(typed)
  const reason = fault ? '' : typed
  const planWith = ({ lots }: Drawn): ReturnType<typeof planDeclaration> =>
    planDeclaration(
      family,
      { publicKey: situation.registrar! },
      { lots, leavesTies: true, acceptsDifference, reason: acceptance ?? (reason || undefined), now },
    )
  let drawn = answers
  let errors: FieldErrors = form?.text(PLAN_FIELD) ? { '': texts.signing.changed } : {}
  try {
    planWith(drawn)
  } catch (error) {
    // Corrected paper totals have changed a tie since the clerk recorded its lot.
    if (!isFailure(error, 'lot-unfit')) throw error
    drawn = { ...NONE_DRAWN, acceptance }
  }
  const answered = nextTie(planWith(drawn).contests, drawn)
  if (form && answered?.key === form.text('tie')) {
    const next = withAnswer(drawn, answered, form)
    errors = next ? {} : { 'place-1': t.lot.wrong }
    drawn = next ?? drawn
  }
  const plan = planWith(drawn)
  const tie = nextTie(plan.contests, drawn)
  if (tie !== undefined) return lotScreen(request, uuid, tie, drawn, errors)
  const fields = { drawn: JSON.stringify(drawn), remark: reason }
  const wrong = fault ? { remark: texts.plans[fault] } : {}
  const remark = electionForm('declare', uuid, [
    hidden('drawn', fields.drawn),
    field({ name: 'remark', label: t.remark, hint: texts.plans.reasonHint, value: typed }, wrong),
    actions(button(texts.save, undefined, 'secondary')),
  ])
  const hasAnswers = drawn.left.length + Object.keys(drawn.lots).length > 0
  const again = hasAnswers && paragraph(link(linkTo('declare', { election: uuid, own: 'yes' }), t.lot.again))
  const page = await signing(
    request,
    election,
    { plan, fields, more: [!acceptsDifference && foldedFields(t.addRemark, remark), again] },
    form,
  )
  return 'body' in page ? { ...page, errors: { ...page.errors, ...wrong } } : page
}

async function signing(
  request: PageRequest,
  election: DeskElection,
  { plan: declaration, fields, more }: Declaring,
  form?: Form,
): Promise<PageResponse> {
  const { texts } = request
  const t = texts.ending
  const plan = {
    ...declaration,
    problems: [...declaration.problems, ...(await castDoubts(request, election))],
  }
  const { contests = [] } = plan
  const { reason } = plan.requests[0]!.request
  const verdicts = (await Promise.all(contests.map((one) => verdictsOf(request, one)))).flat()
  const tables = contests.map(async ({ records, decision }) => [
    contests.length > 1 && lead(userText(records[0]!.draft.name)),
    await decisionHtml(texts, decision),
  ])
  const title = titleOf(request, election)
  const words = await verdictWords(texts, isolated)
  const caveats = new Set(contests.flatMap(({ decision }) => caveatLines(decision, words)))
  const summary = [
    verdicts.length > VERDICTS_MAX ? details(t.verdicts({ count: verdicts.length }), verdicts) : verdicts,
    [...caveats].map((line) => paragraph(lineHtml(line))),
    contests.map((one) => lotsHtml(request, one)),
    reason !== '' && facts([[t.remark, userText(reason)]]),
    paragraph(t.declare),
  ]
  const below = [details(t.figures, await Promise.all(tables)), more]
  const page = { ...signingAt('declare', election, plan, fields), title, summary, more: below, button: title }
  return signingPage(request, page, form)
}

/** Returns the doubt about the mailing `cast`, if there is one. A poll has a mailing for each electorate. */
async function castDoubts(request: PageRequest, election: DeskElection): Promise<readonly Problem[]> {
  const elections: DeskElection[] = []
  for (const uuid of election.situation.electorates?.map(({ draft }) => draft.uuid) ?? [election.uuid]) {
    const one = uuid === election.uuid ? election : await loadElection(request, uuid)
    if (one !== undefined) elections.push(one)
  }
  const doubt = await doubtAboutCast(request, elections)
  return doubt === undefined ? [] : [doubt]
}

async function verdictsOf({ texts }: PageRequest, { decision }: Contest): Promise<readonly Content[]> {
  const { questions } = await viewOf(texts, decision, isolated)
  return questions.map(({ question, headline }) =>
    stack([heading(userText(question)), headline.map((line) => paragraph(lineHtml(line)))]),
  )
}

/** The lots always stay in sight, because no count can check them. */
function lotsHtml({ texts }: PageRequest, { records, lots }: Contest): Content {
  const { questions } = records[0]!.draft
  return lots.map(({ question, order }) => {
    const names = order.map((answer) => answerNames(questions[question]!)[answer]!)
    return paragraph(html`<strong>${texts.ending.lot.order}</strong> ${listed(names)}`)
  })
}
