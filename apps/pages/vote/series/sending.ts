/** Casts the ballots of several papers at once. If only some arrive, says which, and sends the rest again. */
import { button, type ElementChild, element } from '../../parts/element.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { codeOf, errorDetails } from '../../parts/errors.ts'
import { castTogether } from '../casting.ts'
import { castingScreen, isFinal, whyRefused } from '../screens/casting.ts'
import { actions, paragraph, strong } from '../screens/parts.ts'
import { emptyMemory } from '../session.ts'
import { ofPaper, PLAIN, paperSection } from './parts.ts'
import type { PaperForm, VoterProgress, SeriesContext } from './state.ts'
import { forgetCode, leave, markArrived } from './steps.ts'

/** Casts the ballots of `forms`. Goes to the overview once all of the voter's ballots have arrived. */
export async function castForms(way: SeriesContext, turn: VoterProgress, forms: readonly PaperForm[]): Promise<void> {
  const { visit } = way
  const { memory, owner } = visit
  if (memory.casting?.kind === 'under-way' || forms.length === 0) return
  const papers = turn.papers?.map(({ election }) => election.uuid) ?? []
  visit.ownBallots.keep({ election: way.id, owner, papers, unready: turn.unready })
  for (const form of forms) form.outcome = undefined
  const views = forms.map(({ view }) => view)
  await castTogether(visit, views, (outcome, index) => {
    const form = forms[index]!
    form.outcome = outcome
    if (outcome.kind === 'arrived') {
      form.view.memory = emptyMemory()
      if (outcome.counts) markArrived(turn, form.election.uuid, outcome.arrival)
    }
    if (visit.memory === memory) document.getElementById('outcomes')?.replaceWith(outcomeList(way, turn))
  })
  if (visit.memory !== memory) return
  const outcomes = filledForms(turn).flatMap(({ outcome }) => outcome ?? [])
  const failures = outcomes.filter((outcome) => outcome.kind !== 'arrived')
  memory.casting = failures.find(({ kind }) => kind === 'unknown') ?? failures[0]
  if (memory.casting !== undefined) return visit.replace({ name: 'casting' })
  if (outcomes.some((outcome) => outcome.kind === 'arrived' && !outcome.counts)) return visit.restart()
  forgetCode(way, turn)
  leave(way, turn)
}

/** Sends the ballots again for which another attempt can succeed. */
export function castRest(way: SeriesContext, turn: VoterProgress): Promise<void> {
  return castForms(way, turn, filledForms(turn).filter(canRetry))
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
export function sendingScreen(way: SeriesContext, turn: VoterProgress): PageScreen {
  const { visit } = way
  const [common, texts] = [visit.texts(), way.texts()]
  const { casting } = visit.memory
  const forms = filledForms(turn)
  if (casting === undefined || casting.kind === 'under-way') {
    const screen = castingScreen(visit)
    return forms.length === 1
      ? screen
      : { title: texts.casting, body: [...screen.body, outcomeList(way, turn)] }
  }
  const has = (kind: string): boolean => forms.some(({ outcome }) => outcome?.kind === kind)
  const hasRest = forms.some(canRetry)
  // A refusal means that a paper has changed, so the overview must read the papers again.
  const toOverview = (): unknown => (has('refused') ? visit.restart() : leave(way, turn))
  const hasDigits = has('arrived') && visit.digits !== undefined
  return {
    title: has('arrived') ? texts.partly : common[casting.kind],
    body: [
      outcomeList(way, turn),
      actions(
        hasRest && button(texts.sendRest, () => castRest(way, turn), { id: 'send-rest' }),
        button(hasDigits ? texts.toDigits : texts.overview, toOverview, hasRest ? PLAIN : {}),
      ),
      has('unknown') &&
        (visit.digits?.reminder(forms.map(({ election }) => election)) || paragraph(common.unknownHelp)),
      errorDetails(casting.error, visit.common()),
    ],
  }
}

function outcomeList(way: SeriesContext, turn: VoterProgress): HTMLElement {
  const sections = filledForms(turn).map((form) =>
    paperSection(form.election, ...outcomeLines(way, turn, form)),
  )
  return element('div', { id: 'outcomes', class: 'papers' }, ...sections)
}

function outcomeLines(way: SeriesContext, turn: VoterProgress, form: PaperForm): readonly ElementChild[] {
  const { outcome, view, election } = form
  const texts = view.texts()
  if (outcome === undefined) return [paragraph(way.texts().onItsWay)]
  if (outcome.kind === 'arrived') return [paragraph(outcome.counts ? texts.doneHelp : texts.replaced)]
  if (outcome.kind === 'unknown') return [strong(way.texts().unconfirmed)]
  const canReplace =
    codeOf(outcome.error) === 'other-ballot' && way.visit.memory.casting?.kind !== 'under-way'
  return [
    strong(texts.refused),
    ...whyRefused(view, outcome.error, outcome.ended),
    canReplace &&
      paragraph(button(texts.replaceOther, () => castForms(way, turn, [form]), ofPaper('replace', election))),
  ]
}
