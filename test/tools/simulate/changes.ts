/**
 * How the validators of a run change: who takes a seat, who gives one up, and what keeps the adversaries few
 * enough. A change is a wish of the validators' operators. What comes of it depends on the run: nobody takes
 * a seat who is not there in time. So each wish is looked at again when its turn comes.
 */
import { maxFaulty } from '../../../consensus/quorum.ts'
import type { Dice } from './types.ts'

/** Names of validators' seats. Both: one takes the other's place, as when a key is rotated. */
export interface NamedSeatChange {
  readonly leaving?: string
  readonly joining?: string
}

/**
 * A change, when it is agreed on, and how many blocks more than the notice there shall be until it is in
 * force.
 */
export interface Wish extends NamedSeatChange {
  readonly atMs: number
  readonly blocks: number
}

/** Names of who sits first, of whoever may ever sit, and of the adversaries among these. */
export interface SeatHolders {
  readonly first: readonly string[]
  readonly all: readonly string[]
  readonly adversaries: ReadonlySet<string>
}

/** With fewer there is no adversary to bear, and no fault. */
const MIN_VALIDATORS = 3
const TRIES = 20
const FIRST_MS = 200
const MAX_BLOCKS = 8

/** The validators after a change, in the order of their places; undefined where it makes no sense. */
export function afterChange(
  members: readonly string[],
  { leaving, joining }: NamedSeatChange,
): readonly string[] | undefined {
  const isSensible =
    (leaving === undefined || members.includes(leaving)) &&
    (joining === undefined || !members.includes(joining))
  if (!isSensible) return undefined
  const newcomer = joining === undefined ? [] : [joining]
  if (leaving === undefined) return [...members, ...newcomer]
  return members.flatMap((name) => (name === leaving ? newcomer : [name]))
}

/** Whether that many validators bear the adversaries among them. */
export function isBearable(members: readonly string[], adversaries: ReadonlySet<string>): boolean {
  const faulty = members.filter((name) => adversaries.has(name)).length
  return members.length >= MIN_VALIDATORS && faulty <= maxFaulty(members.length)
}

/** So many wishes up to a time, in order: each is for the set that there is if all before it come to pass. */
export function wishes(dice: Dice, count: number, people: SeatHolders, untilMs: number): readonly Wish[] {
  const changes = sensibleChanges(dice, count, people)
  const times = changes.map(() => dice.between(FIRST_MS, untilMs)).sort((a, b) => a - b)
  return changes.map((change, i) => ({ ...change, atMs: times[i]!, blocks: dice.between(1, MAX_BLOCKS) }))
}

function sensibleChanges(
  dice: Dice,
  count: number,
  { first, all, adversaries }: SeatHolders,
): readonly NamedSeatChange[] {
  const changes: NamedSeatChange[] = []
  let members = first
  for (let tries = count * TRIES; tries > 0 && changes.length < count; tries--) {
    const change = anyChange(
      dice,
      members,
      all.filter((name) => !members.includes(name)),
    )
    const next = afterChange(members, change)
    if (next === undefined || !isBearable(next, adversaries)) continue
    changes.push(change)
    members = next
  }
  return changes
}

function anyChange(dice: Dice, members: readonly string[], others: readonly string[]): NamedSeatChange {
  const leaving = dice.pick(members)
  if (others.length === 0) return { leaving }
  const joining = dice.pick(others)
  return dice.pick([{ leaving }, { joining }, { joining }, { leaving, joining }])
}
