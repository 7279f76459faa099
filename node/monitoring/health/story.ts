/**
 * Tells how a node is. The dashboard, `psephos status` and `psephos top` show this story, and conclude nothing
 * themselves. It is a pure function of one report, and has three parts that exclude each other:
 *
 * 1. The node waits or is not ready. The story gives the reason, and promises nothing about the network.
 * 2. Too few validators are known to be up, but nothing is overdue yet. The story says that it cannot tell.
 * 3. The node works. Only then does the story say how many failures the network survives, and that it rests.
 */
import { formatNames } from '../tolerance/words.ts'
import { toSentence } from './checks.ts'
import type { NodeConditionCode } from './conditions.ts'
import type { Diagnostics } from './diagnostics.ts'
import type { OperatorTask } from './operator-tasks.ts'

export interface Story {
  /** `fail` if the node waits or is not ready, `warn` if it works but needs attention. */
  readonly state: 'ok' | 'warn' | 'fail' | 'unknown'
  /** The verdict, in one or two sentences. */
  readonly title: string
  /** The reasons, in whole sentences. `isWaiting` marks the one for which the node or an election waits. */
  readonly reasons: readonly { readonly text: string; readonly isWaiting: boolean }[]
}

const CATCHING_UP = 'This node is catching up.'
const SIGNS_NOTHING = 'This node signs nothing for now.'
const OVERDUE = 'Not working: the next block is overdue.'

/** The title for each condition that makes a node wait. */
const WAITING_TITLES: Partial<Readonly<Record<NodeConditionCode, string>>> = {
  'cut-off': 'Not working: this node is cut off.',
  'catching-up': CATCHING_UP,
  'behind-journal': CATCHING_UP,
  restored: SIGNS_NOTHING,
  'doubtful-clock': SIGNS_NOTHING,
  'no-quorum': 'Not working: too few validators vote.',
}

/** The conditions that say something about a network that works. */
const OF_WORKING_NETWORK: readonly NodeConditionCode[] = ['low-tolerance', 'late-validators']

export function tellStory(report: Diagnostics, tasks: readonly OperatorTask[]): Story {
  const { situations, checks, validators, quorum } = report
  const wait = situations.find(({ isWaiting }) => isWaiting)
  const failing = checks.filter(({ ok }) => !ok)
  const reasons = situations
    .filter(({ code }) => !OF_WORKING_NETWORK.includes(code))
    .map(({ text, isWaiting }) => ({ text, isWaiting }))

  if (wait !== undefined) {
    const title = WAITING_TITLES[wait.code] ?? OVERDUE
    // A ready node sometimes fetches a single block, which gossip has lost.
    return { state: title === CATCHING_UP && failing.length === 0 ? 'unknown' : 'fail', title, reasons }
  }

  if (failing.length > 0) {
    const advice = failing.map(({ advice = '' }) => toSentence(advice))
    const unsaid = advice.filter((text) => !reasons.some((reason) => reason.text.includes(text)))
    return { state: 'fail', title: 'This node is not ready.', reasons: [...unsaid.map(toNote), ...reasons] }
  }

  if (validators.filter(({ state }) => state === 'up').length < quorum) {
    // A condition names the silent validators that are down or do not vote.
    const awaited = validators
      .filter(({ state, isSilent }) => state === 'unknown' || (state === 'not-voting' && !isSilent))
      .map(({ name }) => name)
    const doubts = awaited.length === 0 ? [] : [`This node waits for a vote of ${formatNames(awaited)}.`]
    const title = 'It is not clear yet whether enough validators vote.'
    return { state: 'unknown', title, reasons: [...doubts.map(toNote), ...reasons] }
  }

  return tellOfWorkingNode(report, tasks)
}

function tellOfWorkingNode(
  { situations, waiting, validators, tolerance, isResting }: Diagnostics,
  tasks: readonly OperatorTask[],
): Story {
  const { text: survives, unknowns } = tolerance
  const problems = [
    ...(waiting === undefined ? [] : [{ text: toSentence(waiting), isWaiting: true }]),
    ...situations.map(({ text }) => toNote(text)),
  ]
  const resting = isResting ? ['The network rests, because nothing is due. A ballot wakes it at once.'] : []
  const reasons = [...problems, ...[...unknowns, ...resting].map(toNote)]

  const needsAttention =
    problems.length > 0 ||
    tasks.some(({ urgency }) => urgency === 'now') ||
    validators.some(({ contradiction }) => contradiction !== undefined)
  if (needsAttention)
    return { state: 'warn', title: `Working, but something needs attention. ${survives}`, reasons }
  if (unknowns.length > 0 || validators.some(({ state }) => state !== 'up'))
    return { state: 'unknown', title: `Working. ${survives}`, reasons }
  return { state: 'ok', title: `All is well. ${survives}`, reasons }
}

function toNote(text: string): Story['reasons'][number] {
  return { text, isWaiting: false }
}
