/**
 * Leads a voter through the questions of several ballot papers, up to one review. Each paper has its own view
 * of the visit, so the ordinary screens draw it as they draw a single election.
 */
import type { OwnPaper } from '../../../../client/pages.ts'
import { button, element, foreign } from '../../parts/element.ts'
import type { Draw, Screen } from '../../parts/frame.ts'
import { notice } from '../../parts/notices.ts'
import { prose } from '../../parts/prose.ts'
import { firstUnfinished } from '../choices.ts'
import { loadScripts } from '../reading.ts'
import { askCustody } from '../screens/custody.ts'
import { paragraph } from '../screens/parts.ts'
import { emptyMemory, type Step, type Visit } from '../visit.ts'
import { PLAIN, translateAs } from './parts.ts'
import type { PaperForm, Turn, Way } from './state.ts'

/** Shows the first question of the `wanted` papers. Asks for the voting code first if it is forgotten. */
export async function fillIn(way: Way, turn: Turn, wanted: (paper: OwnPaper) => boolean): Promise<void> {
  const { visit } = way
  const { step } = visit
  const { code, papers = [] } = turn
  if (code === undefined) {
    turn.wanted = wanted
    return visit.go({ name: 'code' })
  }
  const forms = await Promise.all(papers.filter(wanted).map((paper) => openForm(way, turn, paper, code)))
  if (visit.step !== step || turn.ending.signal.aborted) return
  Object.assign(turn, { forms, isReviewed: false, trouble: undefined })
  visit.memory = { ...emptyMemory(), typed: code, isAdmitted: true }
  visit.go(questionOf(forms[0]!))
}

async function openForm(
  way: Way,
  turn: Turn,
  { election, status }: OwnPaper,
  typed: string,
): Promise<PaperForm> {
  const { visit, voter } = way
  // These three parts draw the election of the visit for which they were loaded.
  const { rules, notices, appearance, ...shared } = visit
  // The choices stay if the voter has only gone back to an earlier screen.
  const { choices = [], orders } = formOf(turn, election.uuid)?.view.memory ?? {}
  const standing = status.tracker === undefined ? undefined : 'voted'
  const view: Visit = {
    ...shared,
    election,
    memory: {
      ...emptyMemory(),
      typed,
      isAdmitted: true,
      choices,
      orders,
      standing,
      replaces: status.tracker,
    },
    texts: () => ({ ...visit.usualTexts(), ...view.notices?.wording() }),
    frame: { ...visit.frame, show: (draw) => visit.frame.show(() => onPaper(way, turn, form, draw)) },
    go: (step) => {
      form.isSkipped = false
      visit.go(step.name === 'question' ? { ...step, paper: election.uuid } : stepAfter(turn, form))
    },
  }
  const form: PaperForm = { election, view, isSkipped: false }
  await loadScripts(view, voter, election)
  askCustody(view)
  return form
}

/** Returns the forms whose ballots have not arrived. */
export function remainingForms({ forms }: Turn): readonly PaperForm[] {
  return forms.filter(({ outcome }) => outcome?.kind !== 'arrived')
}

export function formOf(turn: Turn, uuid: string | undefined): PaperForm | undefined {
  return remainingForms(turn).find(({ election }) => election.uuid === uuid)
}

export function questionOf({ election }: PaperForm, place = 0): Step {
  return { name: 'question', place, paper: election.uuid }
}

function stepAfter({ forms, isReviewed }: Turn, form: PaperForm): Step {
  const next = isReviewed ? undefined : forms[forms.indexOf(form) + 1]
  return next === undefined ? { name: 'check' } : questionOf(next)
}

/** Returns a question or the review if the page has the data for it, or else another step. */
export function possibleStep({ visit, turn }: Way, step: Step): Step | undefined {
  if (step.name !== 'question' && step.name !== 'check') return undefined
  if (turn === undefined || !visit.memory.isAdmitted) return { name: 'done' }
  if (step.name === 'question' && formOf(turn, step.paper) !== undefined) return step
  for (const form of remainingForms(turn).filter(({ isSkipped }) => !isSkipped)) {
    const open = firstUnfinished(form.election.questions, form.view.memory.choices)
    if (open !== -1) return questionOf(form, open)
  }
  return step.name === 'check' ? step : { name: 'check' }
}

/** Draws an ordinary screen for a ballot paper. Adds the paper's name, and a way to skip it. */
export function onPaper({ visit, texts }: Way, turn: Turn, form: PaperForm, draw: Draw): Screen {
  const { step } = visit
  const { forms } = turn
  const { election, view } = form
  const { name, description } = election
  translateAs([election])
  const screen = draw()
  const isFirst = step.name === 'question' && step.place === 0
  const isNew = forms.find((one) => one.election.description === description) === form
  const again = isFirst && view.memory.standing === undefined && view.notices?.voteAgain(election)
  const number = forms.length > 1 && texts().paper({ place: forms.indexOf(form) + 1, all: forms.length })
  const skip = (): void => {
    form.isSkipped = true
    visit.go(stepAfter(turn, form))
  }
  return {
    ...screen,
    above: [
      element(
        'p',
        { class: 'paper' },
        number && element('span', { class: 'place' }, number),
        ' ',
        element('strong', {}, foreign(name)),
      ),
      again && notice('act', again),
      isFirst && isNew && description !== '' && prose(description),
    ],
    body: [
      ...screen.body,
      step.name === 'question' && paragraph(button(texts().skip, skip, { id: 'skip', ...PLAIN })),
    ],
  }
}
