/** Says first whether the node works. These are the node's own words, which `psephos status` shows too. */
import { element, h1, inOrder, paragraph } from '../parts/element.ts'
import { type NodeStatus, RefusalError } from './snapshot.ts'

export interface Verdict {
  readonly state: keyof typeof SIGNS
  readonly title: string
  readonly reasons: readonly string[]
}

/** Each state has a sign, so that colour alone tells nothing. */
const SIGNS = { ok: '✓', warn: '!', fail: '✕', unknown: '?' } as const

export const ASKING: Verdict = { state: 'unknown', title: 'Asking the node…', reasons: [] }

/** Shows the node's own story. */
export function verdictOf({ story }: NodeStatus): Verdict {
  return { ...story, reasons: story.reasons.map(({ text }) => text) }
}

/** `lastAt` is the time of the last answer, if there was one. */
export function judgeNoAnswer(error: unknown, lastAt: number | undefined): Verdict {
  const isRefused = error instanceof RefusalError
  const why = isRefused ? error.message : 'It has stopped, or the connection to it is cut.'
  const since = lastAt === undefined ? '' : ` Its last answer came at ${timeText(lastAt)}.`
  return {
    state: 'fail',
    title: isRefused ? 'The node refuses this page.' : 'The node does not answer.',
    reasons: [`${why}${since} This page keeps asking.`],
  }
}

export function drawVerdict({ state, title, reasons }: Verdict): HTMLElement {
  return element(
    'div',
    { class: `panel verdict ${state}` },
    h1(drawSign(state), title),
    reasons.map((reason) => paragraph(inOrder(reason))),
  )
}

export function drawSign(state: Verdict['state']): HTMLElement {
  return element('span', { class: `sign ${state}`, 'aria-hidden': 'true' }, SIGNS[state])
}

export function timeText(time: number): string {
  return new Date(time).toLocaleTimeString('en-GB')
}
