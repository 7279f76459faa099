/** Says first whether the node works. The reasons are the node's own words, which `psephos status` shows too. */
import { element, inOrder } from '../parts/element.ts'
import { type NodeStatus, RefusalError } from './snapshot.ts'

export interface Verdict {
  readonly state: keyof typeof SIGNS
  readonly title: string
  readonly reasons: readonly string[]
}

/** Each state has a sign, so that colour alone tells nothing. */
const SIGNS = { ok: '✓', warn: '!', fail: '✕', unknown: '?' } as const

export const ASKING: Verdict = { state: 'unknown', title: 'Asking the node…', reasons: [] }

export function judgeStatus({
  waiting,
  situations,
  checks,
  tasks,
  validators,
  isResting,
  tolerance,
}: NodeStatus): Verdict {
  const reasons = [...new Set([waiting ?? [], situations.map(({ text }) => text)].flat())].map(asSentence)
  const advice = checks.flatMap(({ ok, advice }) => (ok || advice === undefined ? [] : [asSentence(advice)]))
  // Each turn of an absent proposer is a short stall. It is a failure only if it lasts until a check fails.
  if (situations.some(({ code, isWaiting }) => isWaiting && (code !== 'stalled' || advice.length > 0)))
    return { state: 'fail', title: 'Not working: this node waits.', reasons }

  if (advice.length > 0)
    return { state: 'fail', title: 'This node is not ready.', reasons: reasons.length > 0 ? reasons : advice }

  const { text: survives = '', unknowns = [] } = tolerance ?? {}
  const isUrgent = tasks.some(({ urgency }) => urgency === 'now')
  if (reasons.length > 0 || isUrgent || validators.some(({ contradiction }) => contradiction !== undefined))
    return {
      state: 'warn',
      title: `Working, but something needs attention. ${survives}`,
      reasons: [...reasons, ...unknowns],
    }
  if (unknowns.length > 0) return { state: 'unknown', title: `Working. ${survives}`, reasons: unknowns }

  const resting = 'The network rests, because nothing is due. A ballot wakes it at once.'
  return { state: 'ok', title: `All is well. ${survives}`, reasons: isResting ? [resting] : [] }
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
    element('h1', {}, drawSign(state), title),
    ...reasons.map((reason) => element('p', {}, inOrder(reason))),
  )
}

export function drawSign(state: Verdict['state']): HTMLElement {
  return element('span', { class: `sign ${state}`, 'aria-hidden': 'true' }, SIGNS[state])
}

export function timeText(time: number): string {
  return new Date(time).toLocaleTimeString('en-GB')
}

/** Keeps the first letter, because the text may begin with a name. */
function asSentence(text: string): string {
  return text.endsWith('.') ? text : `${text}.`
}
