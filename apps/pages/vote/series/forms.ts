/**
 * Leads a voter through the questions of several ballot papers, up to one review. Each paper has its own view
 * of the session, so the ordinary screens draw it as they draw a single election.
 */
import type { OwnPaper } from '../../../../client/pages.ts'
import { bold, styled, userText } from '../../parts/element.ts'
import type { DrawScreen, PageScreen } from '../../parts/frame.ts'
import { notice } from '../../parts/notices.ts'
import { prose } from '../../parts/prose.ts'
import { findUnfinished } from '../choices.ts'
import { loadScripts } from '../reading.ts'
import { admit } from '../screens/code.ts'
import { fetchCustody } from '../screens/custody.ts'
import { plainButtonLine } from '../screens/parts.ts'
import { admittedMemory, type VoterSession, type VoteStep } from '../session.ts'
import { translateAs } from './parts.ts'
import type { PaperForm, SeriesContext, VoterProgress } from './state.ts'

/** Shows the first question of the `wanted` papers. Asks for the voting code first if it is forgotten. */
export async function fillIn(
  context: SeriesContext,
  progress: VoterProgress,
  wanted: (paper: OwnPaper) => boolean,
): Promise<void> {
  const { session } = context
  const { step } = session
  const { code, papers = [] } = progress
  if (code === undefined) {
    progress.wanted = wanted
    const key = session.enrolment?.voting().code
    return key && context.voter.ownerOf(key) === session.owner
      ? admit(session, key)
      : session.go({ name: 'code' })
  }

  const forms = await Promise.all(
    papers.filter(wanted).map((paper) => openForm(context, progress, paper, code)),
  )
  if (session.step !== step || progress.ending.signal.aborted) return

  Object.assign(progress, { forms, isReviewed: false, trouble: undefined })
  session.memory = admittedMemory(code)
  session.go(questionOf(forms[0]!))
}

async function openForm(
  context: SeriesContext,
  progress: VoterProgress,
  { election, status }: OwnPaper,
  typed: string,
): Promise<PaperForm> {
  const { session, voter } = context
  // These parts draw the election of the session for which they were loaded.
  const { rules, budgets, notices, appearance, ...shared } = session
  // The choices stay if the voter has only gone back to an earlier screen.
  const { choices = [], orders } = findForm(progress, election.uuid)?.view.memory ?? {}

  const view: VoterSession = {
    ...shared,
    election,
    memory: { ...admittedMemory(typed, status.tracker), choices, orders },
    texts: () => ({ ...session.usualTexts(), ...view.notices?.wording() }),
    frame: {
      ...session.frame,
      show: (draw) => session.frame.show(() => drawOnPaper(context, progress, form, draw)),
    },
    go: (step) => {
      form.isSkipped = false
      session.go(step.name === 'question' ? { ...step, paper: election.uuid } : stepAfter(progress, form))
    },
  }

  const form: PaperForm = { election, view, isSkipped: false }
  await loadScripts(view, voter, election)
  fetchCustody(view)
  return form
}

/** Returns the forms whose ballots have not arrived. */
export function remainingForms({ forms }: VoterProgress): readonly PaperForm[] {
  return forms.filter(({ outcome }) => outcome?.kind !== 'arrived')
}

export function findForm(progress: VoterProgress, uuid: string | undefined): PaperForm | undefined {
  return remainingForms(progress).find(({ election }) => election.uuid === uuid)
}

export function questionOf({ election }: PaperForm, index = 0): VoteStep {
  return { name: 'question', place: index, paper: election.uuid }
}

function stepAfter({ forms, isReviewed }: VoterProgress, form: PaperForm): VoteStep {
  const next = isReviewed ? undefined : forms[forms.indexOf(form) + 1]
  return next === undefined ? { name: 'check' } : questionOf(next)
}

/** Returns a question or the review if the page has the data for it, or else another step. */
export function choosePossibleStep(
  { session, progress }: SeriesContext,
  step: VoteStep,
): VoteStep | undefined {
  if (step.name !== 'question' && step.name !== 'check') return undefined
  if (progress === undefined || !session.memory.isAdmitted) return { name: 'done' }
  if (step.name === 'question' && findForm(progress, step.paper) !== undefined) return step
  for (const form of remainingForms(progress).filter(({ isSkipped }) => !isSkipped)) {
    const open = findUnfinished(form.election.questions, form.view.memory.choices)
    if (open !== -1) return questionOf(form, open)
  }
  return step.name === 'check' ? step : { name: 'check' }
}

/** Draws an ordinary screen for a ballot paper. Adds the paper's name, and a way to skip it. */
export function drawOnPaper(
  { session, texts, leading }: SeriesContext,
  progress: VoterProgress,
  form: PaperForm,
  draw: DrawScreen,
): PageScreen {
  const { step } = session
  const { forms } = progress
  const { election, view } = form
  const { name, description } = election
  translateAs([election])
  const screen = draw()

  const isFirst = step.name === 'question' && step.place === 0
  // The start screen has shown the description of the leading paper.
  const isNew =
    description !== leading.description &&
    forms.find((other) => other.election.description === description) === form
  const again = isFirst && view.memory.standing === undefined && view.notices?.voteAgain(election)
  const number = forms.length > 1 && texts().paper({ place: forms.indexOf(form) + 1, all: forms.length })
  const skip = (): void => {
    form.isSkipped = true
    session.go(stepAfter(progress, form))
  }

  return {
    ...screen,
    above: [
      styled('p', 'paper', number && styled('span', 'place', number), ' ', bold(userText(name))),
      again && notice('act', again),
      isFirst && isNew && description !== '' && prose(description),
    ],
    body: [screen.body, step.name === 'question' && plainButtonLine(texts().skip, skip, 'skip')],
  }
}
