/**
 * The one page on which the desk signs. Its form carries the hash of the plan that it shows. When the form comes
 * back, the caller plans again, and the desk signs only if the hash is still the same.
 */

import { withConsequences } from '../../../office/acts/consequences/consequences.ts'
import {
  type ActPlan,
  type ApprovedPlan,
  type ApprovedSession,
  approve,
  hashOfPlan,
} from '../../../office/acts/plan.ts'
import { acceptDisclosure } from '../../../office/acts/requests/disclosure.ts'
import { type Act, type WordedView, wordView } from '../../../office/acts/view.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { mergeProblems } from '../../../office/base/diagnostics/problem.ts'
import { Refusal } from '../../../office/base/diagnostics/refusal.ts'
import { openSession } from '../../../office/network/session.ts'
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
import { translate } from './message.ts'
import { messageScreen, submitRow } from './patterns.ts'
import { unlocked, unlockField } from './unlock.ts'
import { drawParts, loadViewLocale } from './view.ts'

/** The name of the field with the plan's hash. */
export const PLAN_FIELD = 'plan'

/** An act, its plan, and its place among the desk's pages. */
export interface ActSigning<P extends ActPlan, Outcome = unknown>
  extends Pick<DeskScreen, 'back' | 'statesDeadline'> {
  readonly act: Pick<Act<P, unknown>, 'view'> & {
    readonly sign: (plan: ApprovedPlan<P>, session: ApprovedSession) => Promise<Outcome>
  }
  readonly plan: P
  /** Saves what the desk must know if it stops while the act is on its way. */
  readonly onApproved?: (plan: ApprovedPlan<P>, session: ApprovedSession) => Promise<unknown>
  /** Notes the outcome in the desk's files. It must not refuse, because the act is signed. */
  readonly onSigned?: (outcome: Outcome, session: ApprovedSession) => Promise<unknown>
  /** Signs further acts that the approval covers. The clerk sees its errors as they are, and can try again. */
  readonly signNext?: (session: ApprovedSession) => Promise<unknown>
  /** Takes back what `onApproved` has saved. It rethrows the error, unless the act has taken effect anyway. */
  readonly onFailed?: (error: unknown, session: ApprovedSession) => Promise<void>
  /** The page that takes the form, and the fields from which it plans again. */
  readonly path: string
  readonly fields: Readonly<Record<string, string>>
  /** The address of the page that shows the progress and the outcome. Default: that of `path`. */
  readonly next?: string
  /** Says how the desk has got the act's input. */
  readonly input?: PageContent
  /** The desk's own forms and links, below the button. */
  readonly more?: PageContent
}

/** Shows an act's view. If `form` comes from the page of this very plan, signs it in the background instead. */
export async function signAct<P extends ActPlan, Outcome>(
  request: DeskPageRequest,
  signing: ActSigning<P, Outcome>,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts, folder, network, work, now } = request
  const { act, next = linkTo(signing.path, signing.fields.election) } = signing
  const plan = await addConsequences(request, signing.plan)
  const genesis = await network!.knownOffices()
  const publicKey = await heldKey(folder, plan.office)
  const viewer = { genesis, publicKey, now }
  const unworded = act.view(plan, viewer)
  const view = wordView(unworded, viewer, await loadViewLocale(texts))

  if (await network!.isTooOld()) return messageScreen(view.title, texts.errors['wrong-version'])
  if (publicKey && isRemoved(genesis, plan.office, publicKey))
    return messageScreen(view.title, texts.successor.removed)

  const { statesDeadline = unworded.signatures?.deadline !== undefined } = signing
  const draw = (errors: FieldErrors, sent?: SubmittedForm): Promise<DeskScreen> =>
    drawPlan(request, { ...signing, plan, statesDeadline }, view, errors, sent)
  const shown = form?.text(PLAN_FIELD)
  if (!form || !shown) return draw({})

  // A double click sends the form twice. The second request then leads to the outcome of the first.
  const isRepeated = (): boolean => {
    const last = work.at(next)
    return last?.plan === shown && (last.state === 'running' || last.since > now)
  }
  if (isRepeated()) return { goTo: next }
  if (shown !== hashOfPlan(plan)) return draw(refuseStalePlan(request, form))

  const accepting = takeDisclosure(request, plan, form)
  if ('errors' in accepting) return draw(accepting.errors, form)

  const opened = await unlocked(request, plan.office, form)
  if ('errors' in opened) return draw(opened.errors, form)
  if (isRepeated()) return { goTo: next }
  if (work.isRunningAt(next)) return draw({ '': texts.signing.busy })

  const key = { ...opened.key, office: plan.office, path: keyPath(folder, plan.office) }
  await work.begin(
    next,
    (reporter) =>
      network!.whileSending(reporter, async (connection) => {
        const session = await openSession(connection, key, { timeoutS: FINALITY_TIMEOUT_S, reporter })
        const approved = approve(acceptDisclosure(plan, accepting, session.key), shown)
        const approving = { ...session, approved }
        await signing.onApproved?.(approved, approving)
        let outcome: Outcome
        try {
          outcome = await act.sign(approved, approving)
        } catch (error) {
          if (!signing.onFailed) throw error
          return signing.onFailed(error, approving)
        }
        await signing.onSigned?.(outcome, approving).catch((error: unknown) => {
          throw new Refusal('not-noted', say.signing.notNoted).causedBy(error)
        })
        await signing.signNext?.(approving)
      }),
    shown,
  )
  return { goTo: next }
}

/** Returns a plan with its consequences. Only a plan with acts needs the network. */
export async function addConsequences<P extends ActPlan>({ network }: DeskPageRequest, plan: P): Promise<P> {
  return network && plan.acts?.length ? withConsequences(await network.client(), plan) : plan
}

/** Draws the problems and warnings of a plan. */
export function drawProblems({ texts }: DeskPageRequest, plan: ActPlan): readonly PageContent[] {
  return [
    ...mergeProblems(plan.problems).map(({ code, message }) => drawMessage(texts, message, code)),
    ...(plan.warnings ?? []).map(({ message }) => drawMessage(texts, message)),
  ]
}

async function drawPlan<P extends ActPlan, Outcome>(
  request: DeskPageRequest,
  { plan, path, fields, input, more, back, statesDeadline = false }: ActSigning<P, Outcome>,
  { title, button, parts, details, signing, finality, ways }: WordedView,
  errors: FieldErrors,
  sent?: SubmittedForm,
): Promise<DeskScreen> {
  const { texts, now } = request
  const doubts = drawProblems(request, plan)
  const safer = drawRemedies(
    texts,
    plan.problems.map(({ remedy }) => remedy),
    fields.election,
  )

  const form = postForm(path, [
    hiddenFields({ ...fields, [PLAN_FIELD]: hashOfPlan(plan) }),
    drawDisclosure(request, plan, errors, sent),
    signing.length > 0 && drawParts([{ facts: signing }]),
    finality && paragraph(finality, { class: 'effect' }),
    await unlockField(request, plan.office, errors),
    submitRow(button),
  ])

  return {
    title,
    errors,
    ...(back && { back }),
    statesDeadline,
    notices: [{ rank: 'act', when: doubts.length > 0, deadline: now, content: [doubts, safer] }],
    body: [
      input,
      drawParts(parts),
      form,
      more,
      drawRemedies(texts, ways, fields.election),
      drawParts(details),
    ],
  }
}

/** Returns the error for a form that signs a plan, on a page that has no plan to sign any more. */
export function refuseStalePlan({ texts }: DeskPageRequest, form?: SubmittedForm): FieldErrors {
  return form?.text(PLAN_FIELD) ? { '': translate(say.signing.changed, texts.tag) } : {}
}
