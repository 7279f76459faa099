/** Repeats a step that failed because of an outage, as soon as the network answers again. */
import { type ElementChild, element, paragraph } from '../parts/element.ts'
import { errorText, isOutage } from '../parts/errors.ts'
import type { PageScreen } from '../parts/frame.ts'
import type { VoterSession } from './session.ts'

/** How long the page waits at least between two looks at the network. It adds up to as much at random. */
export const OUTAGE_PAUSE_MS = 5000

/** Says that the page tries again, if `error` is an outage. It does so while this line is on the screen. */
export function drawResuming(session: VoterSession, error: unknown, resume: () => unknown): ElementChild {
  if (!isOutage(error)) return undefined
  const line = paragraph(session.texts().resuming)

  const watch = async (): Promise<void> => {
    await pause()
    const isBack = line.isConnected && (await isAnswering(session))
    if (!line.isConnected) return
    if (!isBack) return watch()
    session.isUnattended = true
    resume()
  }
  void watch()
  return line
}

/** Shows a form again after an error. An outage stands above it, and other errors go to `refuse`. */
export function showFormError(
  session: VoterSession,
  error: unknown,
  form: { draw(): PageScreen; refuse(say: () => string): void; submit(): unknown },
): void {
  const say = (): string => errorText(error)
  if (!isOutage(error)) return void form.refuse(say)

  // The page sends no code that the voter is changing, or has left behind.
  const { typed } = session.memory
  const resume = (): unknown =>
    session.memory.typed === typed && !session.isIdle
      ? form.submit()
      : document.getElementById('outage')?.remove()
  session.frame.show(() => {
    const { title, body } = form.draw()
    const lines = [paragraph(say()), drawResuming(session, error, resume)]
    return {
      title,
      body: [element('div', { id: 'outage', class: 'panel' }, lines), body],
      focus: 'outage',
    }
  })
}

/** Waits for a while, or until the device is connected again. */
function pause(): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      removeEventListener('online', end)
      resolve()
    }
    addEventListener('online', end)
    setTimeout(end, OUTAGE_PAUSE_MS * (1 + Math.random()))
  })
}

async function isAnswering({ voter, election }: VoterSession): Promise<boolean> {
  try {
    const client = await voter()
    await (election ? client.peek(election.uuid) : client.currentElections())
    return true
  } catch (error) {
    return !isOutage(error)
  }
}
