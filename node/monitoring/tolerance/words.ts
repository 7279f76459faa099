/** Puts a tolerance into the sentences that the dashboard, `status`, `top` and `governance` show. */
import { listText } from '../../../core/base/text.ts'
import { MAX_DESCRIBED_ELECTIONS, MAX_NAMES } from './limits.ts'
import type { GoalTolerance, Tolerance } from './tolerance.ts'

/** Says in one sentence how many failures the network survives. */
export function summariseTolerance({ atLeast, atMost, full, blocks, counts }: Tolerance): string {
  if (blocks.atMost < 0) return 'The network has too few validators for a block.'
  if (atMost < 0) return 'An election has too few trustees for its count.'
  if (atLeast < atMost && atMost > 0)
    return `The network survives ${atLeast > 0 ? `${atLeast} to` : 'at most'} ${formatFailures(atMost)}.`

  if (atMost > 0 || full > 0) return `The network survives ${formatFailures(atMost)}.`
  if (blocks.full === 0) return 'A network of this size survives no failure.'
  const needsAll = counts.find((count) => count.full === 0)
  return `The network survives no failure, because "${needsAll?.name}" has a trustee that it cannot do without.`
}

/** Says why the tolerance is lower than the network's size allows. Returns no sentence if it is not. */
export function describeWeakPoints({ blocks, counts }: Tolerance): readonly string[] {
  const low = counts.filter(({ isLow }) => isLow)
  const goals = [
    ...(blocks.isLow ? [{ ...blocks, subject: 'the blocks' }] : []),
    ...low
      .slice(0, MAX_DESCRIBED_ELECTIONS)
      .map((count) => ({ ...count, subject: `the count of "${count.name}" (${count.uuid})` })),
  ]

  // Counts often have the same margin and the same weak point as the blocks.
  const sentences = goals.flatMap((goal) => {
    const alike = goals.filter((other) => describeMargin(other, '') === describeMargin(goal, ''))
    return [describeMargin(goal, listText(alike.map(({ subject }) => subject))), ...describeOnlyLinks(goal)]
  })
  if (low.length > MAX_DESCRIBED_ELECTIONS)
    sentences.push(`Further elections with too little reserve: ${low.length - MAX_DESCRIBED_ELECTIONS}.`)
  return [...new Set(sentences)]
}

function describeMargin({ atMost, absent }: GoalTolerance, subject: string): string {
  const harm =
    atMost < 0 ? `${subject} cannot go ahead.` : `${formatFailures(atMost + 1)} can stop ${subject}.`
  return absent.length === 0 ? harm.replace(/^t/, 'T') : `Without ${formatNames(absent)}, ${harm}`
}

function describeOnlyLinks({ weakPoint }: GoalTolerance): readonly string[] {
  if (weakPoint === undefined) return []

  const { servers, cutOff, rest } = weakPoint
  const isOne = servers.length === 1
  return [
    `${formatNames(servers)} ${isOne ? 'is the only link' : 'are the only links'} from ${formatNames(cutOff)} ` +
      `to ${formatNames(rest)}. Let these nodes connect directly.`,
  ]
}

/**
 * Says what this node does not know. Of the validators that are `up`, it can only miss the links.
 * Returns no sentence if the tolerance is known.
 */
export function describeUnknowns(
  { atLeast, atMost, blocks, counts }: Tolerance,
  up: readonly string[] = [],
): readonly string[] {
  if (atLeast === atMost) return []
  const goals = [blocks, ...counts].filter((goal) => goal.atLeast < atMost)
  const names = [...new Set(goals.flatMap(({ unknown }) => unknown))].filter((name) => !up.includes(name))
  return names.length > 0
    ? [`This node cannot see whether ${formatNames(names)} ${names.length === 1 ? 'takes' : 'take'} part.`]
    : ['This node cannot see all links between the others.']
}

function formatFailures(count: number): string {
  return count === 0 ? 'no further failure' : `${count} more ${count === 1 ? 'failure' : 'failures'}`
}

/** Lists the first few names, and counts the others. */
export function formatNames(names: readonly string[]): string {
  const more = names.length - MAX_NAMES
  return listText(more > 1 ? [...names.slice(0, MAX_NAMES), `${more} more`] : names)
}
