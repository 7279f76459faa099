/** Casts the ballots of several papers at once. If only some arrive, says which, and sends the rest again. */
import { button, type ElementChild, element, PLAIN, paragraph } from '../../parts/element.ts'
import { codeOf, errorDetails } from '../../parts/errors.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { castTogether } from '../casting.ts'
import { drawResuming } from '../outage.ts'
import { drawCasting, drawRefusal, isFinal } from '../screens/casting.ts'
import { actions, strong } from '../screens/parts.ts'
import { emptyMemory } from '../session.ts'
import { drawPaperSection, ofPaper } from './parts.ts'
import { electionsOf, type PaperForm, type SeriesContext, type VoterProgress } from './state.ts'
import { forgetCode, leave, markArrived } from './steps.ts'

/** Casts the ballots of `forms`. Goes to the overview once all of the voter's ballots have arrived. */
export async function castForms(
  context: SeriesContext,
  progress: VoterProgress,
  forms: readonly PaperForm[],
): Promise<void> {
  const { session } = context
  const { memory, owner } = session
  if (memory.casting?.kind === 'under-way' || forms.length === 0) return

  const papers = progress.papers?.map(({ election }) => election.uuid) ?? []
  session.ownBallots.keep({ election: context.id, owner, papers, unready: progress.unready })
  for (const form of forms) form.outcome = undefined

  const views = forms.map(({ view }) => view)
  await castTogether(session, views, (outcome, index) => {
    const form = forms[index]!
    form.outcome = outcome
    if (outcome.kind === 'arrived') {
      form.view.memory = emptyMemory()
      if (outcome.counts) markArrived(progress, form.election.uuid, outcome.arrival)
    }
    if (session.memory === memory)
      document.getElementById('outcomes')?.replaceWith(drawOutcomes(context, progress))
  })
  if (session.memory !== memory) return

  const outcomes = filledForms(progress).flatMap(({ outcome }) => outcome ?? [])
  const failures = outcomes.filter((outcome) => outcome.kind !== 'arrived')
  memory.casting = failures.find(({ kind }) => kind === 'unknown') ?? failures[0]
  if (memory.casting !== undefined) return session.replace({ name: 'casting' })
  if (outcomes.some((outcome) => outcome.kind === 'arrived' && !outcome.counts)) return session.restart()
  forgetCode(context, progress)
  leave(context, progress)
}

/** Sends the ballots again for which another attempt can succeed. */
function castRest(context: SeriesContext, progress: VoterProgress): Promise<void> {
  return castForms(context, progress, filledForms(progress).filter(canRetry))
}

function filledForms({ forms }: VoterProgress): readonly PaperForm[] {
  return forms.filter(({ isSkipped }) => !isSkipped)
}

/** Whether a ballot can be sent again without asking. Replacing another ballot needs the voter's decision. */
function canRetry({ outcome }: PaperForm): boolean {
  if (outcome?.kind !== 'refused') return outcome?.kind === 'unknown'
  return !isFinal(outcome.error) && codeOf(outcome.error) !== 'other-ballot'
}

/** Shows the progress of the ballots, or which of them have not arrived. */
export function drawSending(context: SeriesContext, progress: VoterProgress): PageScreen {
  const { session } = context
  const common = session.texts()
  const texts = context.texts()
  const { casting } = session.memory
  const forms = filledForms(progress)
  if (casting === undefined || casting.kind === 'under-way') {
    const screen = drawCasting(session)
    return forms.length === 1
      ? screen
      : { title: texts.casting, body: [screen.body, drawOutcomes(context, progress)] }
  }

  const has = (kind: string): boolean => forms.some(({ outcome }) => outcome?.kind === kind)
  const hasRest = forms.some(canRetry)
  // A refusal means that a paper has changed, so the overview must read the papers again.
  const toOverview = (): unknown => (has('refused') ? session.restart() : leave(context, progress))
  const hasDigits = has('arrived') && session.digits !== undefined
  return {
    title: has('arrived') ? texts.partly : common[casting.kind],
    body: [
      drawOutcomes(context, progress),
      hasRest &&
        forms.filter(canRetry).every(({ view }) => view.memory.mayResend) &&
        drawResuming(session, casting.error, () => castRest(context, progress)),
      actions(
        hasRest && button(texts.sendRest, () => castRest(context, progress), { id: 'send-rest' }),
        button(hasDigits ? texts.toDigits : texts.overview, toOverview, hasRest ? PLAIN : {}),
      ),
      has('unknown') && (session.digits?.reminder(electionsOf(forms)) || paragraph(common.unknownHelp)),
      errorDetails(casting.error),
    ],
  }
}

function drawOutcomes(context: SeriesContext, progress: VoterProgress): HTMLElement {
  const sections = filledForms(progress).map((form) =>
    drawPaperSection(form.election, drawOutcome(context, progress, form)),
  )
  return element('div', { id: 'outcomes', class: 'papers' }, sections)
}

function drawOutcome(
  context: SeriesContext,
  progress: VoterProgress,
  form: PaperForm,
): readonly ElementChild[] {
  const { outcome, view, election } = form
  const texts = view.texts()
  if (outcome === undefined) return [paragraph(context.texts().onItsWay)]
  if (outcome.kind === 'arrived') return [paragraph(outcome.counts ? texts.doneHelp : texts.replaced)]
  if (outcome.kind === 'unknown') return [strong(context.texts().unconfirmed)]
  const canReplace =
    codeOf(outcome.error) === 'other-ballot' && context.session.memory.casting?.kind !== 'under-way'
  return [
    strong(texts.refused),
    drawRefusal(view, outcome.error, outcome.instead),
    canReplace &&
      paragraph(
        button(texts.replaceOther, () => castForms(context, progress, [form]), ofPaper('replace', election)),
      ),
  ]
}
