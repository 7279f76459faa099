/**
 * Two screens: one asks for the voting code, and the other tells the voter that the code has already been
 * used to vote.
 */

import { ignoreError } from '../../../../core/base/unknown.ts'
import { hasEndedWithoutResult, takesBallots } from '../../../../core/ledger/record/status.ts'
import {
  type ElementAttributes,
  type ElementChild,
  element,
  form,
  h1,
  lead,
  mistakeLine,
  paragraph,
} from '../../parts/element.ts'
import { codeOf, ERROR_SUMMARY_ID } from '../../parts/errors.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { showFormError } from '../outage.ts'
import { electionOf, emptyMemory, forgetBallot, isOneBallot, type VoterSession } from '../session.ts'
import { describeTypo, findTypo } from '../typing.ts'
import { fetchCustody } from './custody.ts'
import { drawFormActions, drawFormScreen, folded, secondaryAction } from './parts.ts'

const FIELD = 'code'

/** Matches the sample of a voting code in a hint's text. */
const CODE_FORM = /(X{5}-X{6}-X{5}-X{6})/

/**
 * Returns the label, hint and field for a voting code. The field turns off automatic capitals, spell checking
 * and autocorrection. If the label is the screen's heading, only the summary above it shows the mistake.
 */
export function drawCodeField(
  session: VoterSession,
  label: HTMLElement,
  hint: string,
  mistake?: string,
): ElementChild[] {
  const { memory } = session
  const isRepeated = mistake !== undefined && label.tagName !== 'H1'
  const field = element('input', {
    id: FIELD,
    name: FIELD,
    type: 'text',
    class: 'code',
    dir: 'ltr',
    translate: 'no',
    autocapitalize: 'none',
    autocomplete: 'off',
    autocorrect: 'off',
    spellcheck: 'false',
    'aria-describedby': mistake === undefined ? 'code-hint' : `code-hint ${ERROR_SUMMARY_ID}`,
    'aria-invalid': mistake !== undefined && 'true',
    oninput: () => {
      memory.typed = field.value
      memory.isFromLink = false
      memory.isAdmitted = false
      // The voter has changed the code, so hide the progress message for the previous code's look-up.
      document.getElementById('progress')?.setAttribute('hidden', '')
      forgetBallot(memory)
    },
  })
  field.value = memory.typed
  // The sample of a voting code stays on one line, and reads from left to right.
  const parts = hint
    .split(CODE_FORM)
    .map((part) => (CODE_FORM.test(part) ? element('span', { class: 'form', dir: 'ltr' }, part) : part))

  return [
    label,
    element('p', { id: 'code-hint', class: 'hint' }, parts),
    isRepeated && mistakeLine(mistake),
    field,
  ]
}

/** Returns the label of the field for the voting code. */
export function drawCodeLabel({ texts }: VoterSession, attributes: ElementAttributes = {}): HTMLElement {
  return element('label', { for: FIELD, ...attributes }, texts().code)
}

/** Draws the line that appears while {@link admit} looks a voting code up. */
export function drawCheckingCode({ texts }: VoterSession): HTMLElement {
  return element('p', { id: 'progress', class: 'waiting', hidden: true }, texts().checkingCode)
}

/** Asks for the voting code, and looks it up before the first question. */
export function drawCodeForm(session: VoterSession, mistake?: () => string): PageScreen {
  const { texts, memory } = session
  const { code, codeHint, codeFromLink } = texts()
  const hint = memory.isFromLink && mistake === undefined ? codeFromLink : codeHint
  const fields = form(
    () => admit(session, session.memory.typed),
    drawCodeField(session, h1(drawCodeLabel(session)), hint, mistake?.()),
    drawCheckingCode(session),
    drawFormActions(session),
    memory.isFromLink && folded(texts().shared, paragraph(texts().linkStays)),
  )

  // Offer the field for a key file, if voters may have keys and this device has none.
  const voting = mistake && session.enrolment?.voting()
  const offer = voting?.code === undefined && voting?.more
  return drawFormScreen(session, code, mistake && { text: mistake(), field: FIELD }, [fields, offer])
}

/** Looks up a voting code and goes to the first question. If the code is refused, shows the reason. */
export async function admit(session: VoterSession, typed: string): Promise<void> {
  // Reset `session.memory` if the voting code has changed, so that the new code does not inherit the previous
  // code's choices and ballot.
  if (typed !== session.memory.typed) session.memory = { ...emptyMemory(), typed }
  const { memory, texts, frame } = session
  const refuse = (mistake: () => string): void => frame.show(() => drawCodeForm(session, mistake))
  const typo = findTypo(typed)
  if (typo !== undefined) return refuse(() => describeTypo(texts(), typo))

  document.getElementById('progress')?.removeAttribute('hidden')
  frame.say(texts().checkingCode)
  const { step } = session
  const isGone = (): boolean => session.step !== step || memory.typed !== typed
  try {
    if (session.guide !== undefined) {
      const refusal = await session.guide.admit(typed, isGone)
      if (refusal !== undefined && !isGone()) refuse(() => refusal(texts()))
      return
    }

    const { uuid: election, provisions, questions, description } = electionOf(session)
    const voter = await session.voter()
    const { status, election: current } = await voter.lookUp({ election, credential: typed })
    if (isGone()) return

    const { isOnRoll, isStruckOff, tracker, whyInvalid } = status
    if (hasEndedWithoutResult(status) || (provisions && !takesBallots(current)))
      return await session.restart()
    if (provisions) session.election = Object.assign(current, { questions, description })
    if (whyInvalid !== undefined) return refuse(() => texts().invalid[whyInvalid])
    if (!isOnRoll) return await refuseUnknown(session, isGone)

    const owner = voter.ownerOf(typed)
    if (owner !== session.owner) memory.choices = []
    session.owner = owner
    if (session.digits?.claim(status, owner) !== undefined) {
      session.memory = emptyMemory()
      return session.go({ name: 'done' })
    }

    fetchCustody(session)
    memory.isAdmitted = !isStruckOff && (tracker === undefined || !isOneBallot(session))
    memory.isInterrupted = false
    memory.standing = isStruckOff ? 'struck-off' : tracker === undefined ? undefined : 'voted'
    memory.replaces = tracker
    if (!memory.isAdmitted) Object.assign(memory, { typed: '', isFromLink: false })
    session.go(memory.standing === undefined ? { name: 'question', place: 0 } : { name: 'standing' })
  } catch (error) {
    if (isGone()) return
    if (codeOf(error) === 'unknown-credential') return refuse(() => texts().notOnRoll)
    showFormError(session, error, {
      draw: () => drawCodeForm(session),
      refuse,
      submit: () => admit(session, typed),
    })
  }
}

/** Refuses a code that is not on the roll. Looks for an exchange first, which would explain the refusal. */
async function refuseUnknown(session: VoterSession, isGone: () => boolean): Promise<void> {
  const election = electionOf(session)
  session.exchangeHints = [election.uuid]
  const enrolment = session.enrolment ?? (await session.enrolments?.open(election).catch(ignoreError))
  if (isGone()) return
  session.enrolment = enrolment
  session.frame.show(() => drawCodeForm(session, () => session.texts().notOnRoll))
}

/** Says that somebody has already voted with this code, on paper or online. */
export function drawAlreadyVoted(session: VoterSession): PageScreen {
  const words = session.texts()
  if (session.memory.standing === 'struck-off')
    return {
      title: words.struckOff,
      body: [lead(words.struckOffHelp), paragraph(words.struckOffWrong)],
    }
  return {
    title: words.alreadyVoted,
    body: [
      lead(words.alreadyVotedHelp),
      !electionOf(session).provisions?.returnCodes && paragraph(words.againUntilEnd),
      !isOneBallot(session) &&
        secondaryAction(words.change, () => session.go({ name: 'question', place: 0 })),
      paragraph(words.alreadyVotedOther),
      session.digits?.reminder(),
    ],
  }
}
