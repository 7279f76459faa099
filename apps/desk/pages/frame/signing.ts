/**
 * The one page on which the desk signs. Its form carries the hash of the plan that it shows. When the form comes
 * back, the caller plans again, and the desk signs only if the hash is still the same.
 */

import {
  type Act,
  type ActPlan,
  type ApprovedPlan,
  type ApprovedSession,
  acceptDisclosure,
  approve,
  hashOfPlan,
  type Viewer,
  withConsequences,
  wordSigning,
  wordView,
} from '../../../office/acts/index.ts'
import { type HtmlPart, mergeProblems } from '../../../office/base/index.ts'
import { openSession, type SignatureProgress } from '../../../office/network/index.ts'
import { FINALITY_TIMEOUT_S } from '../../limits.ts'
import { heldKey, isRemoved, keyPath } from '../../store/keys.ts'
import type { SubmittedForm } from '../forms.ts'
import {
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { type PageContent, paragraph } from './components.ts'
import { drawDisclosure, takeDisclosure } from './disclosure.ts'
import { drawMessage, drawRemedies } from './errors.ts'
import { hiddenFields, postForm } from './fields.ts'
import { messageScreen, submitRow } from './patterns.ts'
import { unlocked, unlockField } from './unlock.ts'
import { drawParts, loadViewLocale } from './view.ts'

/** The name of the field with the plan's hash. */
export const PLAN_FIELD = 'plan'

interface SigningView<P extends ActPlan> extends Pick<DeskScreen, 'title' | 'back' | 'statesDeadline'> {
  readonly plan: P
  /** The plan's content, for the clerk. */
  readonly summary: PageContent
  /** Stands below the button: folded details, and links to other ways. */
  readonly more?: PageContent
  /** The signatures before this one. Undefined if the act needs only one. */
  readonly signatures?: SignatureProgress | undefined
  /** Whether the act can be taken back or corrected after its last signature. */
  readonly canBeUndone?: boolean
  readonly button: HtmlPart
  /** The page that takes the form, and the fields from which it plans again. */
  readonly path: string
  readonly fields: Readonly<Record<string, string>>
  readonly sign: (plan: ApprovedPlan<P>, session: ApprovedSession) => Promise<unknown>
  /** The address of the page that shows the progress and the outcome. Default: that of `path`. */
  readonly next?: string
}

/** An act, its plan, and its place among the desk's pages. */
export interface ActSigning<P extends ActPlan>
  extends Pick<SigningView<P>, 'plan' | 'path' | 'fields' | 'next' | 'back' | 'statesDeadline'> {
  readonly act: Pick<Act<P, unknown>, 'view'> & Pick<SigningView<P>, 'sign'>
  /** Says how the desk has got the act's input. */
  readonly input?: PageContent
  /** The desk's own forms and links, below the button. */
  readonly more?: PageContent
}

/** Shows an act's view. If `form` comes from the page of this very plan, signs it in the background instead. */
export async function signAct<P extends ActPlan>(
  request: DeskPageRequest,
  { act, input, more, ...place }: ActSigning<P>,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const plan = await addConsequences(request, place.plan)
  const viewer = await loadViewer(request, plan)
  const view = act.view(plan, viewer)
  const { title, button, parts, details, ways } = wordView(view, viewer, await loadViewLocale(request.texts))
  const summary = [input, drawParts(parts)]
  const below = [more, drawRemedies(request.texts, ways, place.fields.election), drawParts(details)]
  return signingPage(
    request,
    { ...view, ...place, plan, title, button, summary, more: below, sign: act.sign },
    form,
  )
}

async function loadViewer({ network, folder, now }: DeskPageRequest, { office }: ActPlan): Promise<Viewer> {
  return { genesis: await network!.knownOffices(), publicKey: await heldKey(folder, office), now }
}

/** Shows a plan. If `form` comes from the page of this very plan, signs it in the background instead. */
async function signingPage<P extends ActPlan>(
  request: DeskPageRequest,
  view: SigningView<P>,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts, folder, network, work } = request
  if (await network!.isTooOld()) return messageScreen(view.title, texts.errors['wrong-version'])

  const plan = await addConsequences(request, view.plan)
  const signing = { ...view, plan }
  const { next = linkTo(view.path, view.fields.election) } = view

  const ownKey = await heldKey(folder, plan.office)
  if (ownKey && isRemoved(await network!.knownOffices(), plan.office, ownKey))
    return messageScreen(signing.title, texts.successor.removed)

  const shown = form?.text(PLAN_FIELD)
  if (!form || !shown) return drawPlan(request, signing, {})

  // A double click sends the form twice. The second request then leads to the outcome of the first.
  const isRepeated = (): boolean => {
    const last = work.at(next)
    return last?.plan === shown && (last.state === 'running' || last.since > request.now)
  }
  if (isRepeated()) return { goTo: next }
  if (shown !== hashOfPlan(plan)) return drawPlan(request, signing, { '': texts.signing.changed })

  const accepting = takeDisclosure(request, plan, form)
  if ('errors' in accepting) return drawPlan(request, signing, accepting.errors, form)

  const opened = await unlocked(request, plan.office, form)
  if ('errors' in opened) return drawPlan(request, signing, opened.errors, form)
  if (isRepeated()) return { goTo: next }
  if (work.isRunningAt(next)) return drawPlan(request, signing, { '': texts.signing.busy })

  const key = { ...opened.key, office: plan.office, path: keyPath(folder, plan.office) }
  await work.begin(
    next,
    (reporter) =>
      network!.whileSending(reporter, async (connection) => {
        const session = await openSession(connection, key, { timeoutS: FINALITY_TIMEOUT_S, reporter })
        const approved = approve(acceptDisclosure(plan, accepting, session.key), shown)
        await signing.sign(approved, { ...session, approved })
      }),
    shown,
  )
  return { goTo: next }
}

/** Returns a plan with its consequences. Only a plan with acts needs the network. */
export async function addConsequences<P extends ActPlan>({ network }: DeskPageRequest, plan: P): Promise<P> {
  if (network === undefined || !plan.acts?.length) return plan
  return withConsequences(await network.client(), plan)
}

/** Draws the problems and warnings of a plan. */
export function drawProblems({ texts }: DeskPageRequest, plan: ActPlan): readonly PageContent[] {
  return [
    ...mergeProblems(plan.problems).map(({ code, message }) => drawMessage(texts, message, code)),
    ...(plan.warnings ?? []).map(({ message }) => drawMessage(texts, message)),
  ]
}

async function drawPlan<P extends ActPlan>(
  request: DeskPageRequest,
  signing: SigningView<P>,
  errors: FieldErrors,
  sent?: SubmittedForm,
): Promise<DeskScreen> {
  const { now } = request
  const { title, back, plan, summary, fields } = signing
  const doubts = drawProblems(request, plan)
  const safer = drawRemedies(
    request.texts,
    plan.problems.map(({ remedy }) => remedy),
    fields.election,
  )

  const form = postForm(signing.path, [
    hiddenFields({ ...fields, [PLAN_FIELD]: hashOfPlan(plan) }),
    drawDisclosure(request, plan, errors, sent),
    await drawEffect(request, signing),
    await unlockField(request, plan.office, errors),
    submitRow(signing.button),
  ])

  return {
    title,
    errors,
    ...(back && { back }),
    statesDeadline: signing.statesDeadline ?? signing.signatures?.deadline !== undefined,
    notices: [{ rank: 'act', when: doubts.length > 0, deadline: now, content: [doubts, safer] }],
    body: [summary, form, signing.more],
  }
}

/** Says who has signed, who must sign after this clerk, by when, and whether the act is final. */
async function drawEffect<P extends ActPlan>(
  request: DeskPageRequest,
  view: SigningView<P>,
): Promise<PageContent> {
  const { signing, finality } = wordSigning(
    view,
    await loadViewer(request, view.plan),
    await loadViewLocale(request.texts),
  )
  return [
    signing.length > 0 && drawParts([{ facts: signing }]),
    finality && paragraph(finality, { class: 'effect' }),
  ]
}

/** Returns the error for a form that signs a plan, on a page that has no plan to sign any more. */
export function refuseStalePlan({ texts }: DeskPageRequest, form?: SubmittedForm): FieldErrors {
  return form?.text(PLAN_FIELD) ? { '': texts.signing.changed } : {}
}
