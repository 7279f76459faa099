/** The tracker on a receipt, with a button that copies it. */
import { button, type ElementAttributes, element } from '../../parts/element.ts'
import type { VoterSession } from '../session.ts'

/** Draws a tracker and its button. `attributes` tell the buttons of several ballot papers apart. */
export function drawTracker(
  { texts, frame }: VoterSession,
  tracker: string,
  attributes: ElementAttributes = { id: 'copy', class: 'plain' },
): readonly HTMLElement[] {
  const number = element('span', { class: 'exact tracker', dir: 'ltr', translate: 'no' }, tracker)
  const copy = async (): Promise<void> => {
    const outcome = (await copyText(number, tracker)) ? texts().copied : texts().copyByHand

    // The clipboard has only one number, so only one button says so.
    document.getElementById('copied')?.remove()
    const note = element('span', { id: 'copied', class: 'place unprinted' }, outcome)
    control.after(note)
    note.scrollIntoView({ block: 'nearest' })
    frame.say(outcome)
  }
  const control = button(texts().copy, copy, attributes)
  return [number, control]
}

/** Copies the text of an element. Returns false if the browser refuses, and then leaves the text selected. */
async function copyText(shown: HTMLElement, text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    // A page without TLS has no `navigator.clipboard`, but may use the older command.
    getSelection()?.selectAllChildren(shown)
    return document.execCommand('copy')
  }
}
