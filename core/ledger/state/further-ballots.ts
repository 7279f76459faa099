/**
 * Counts the *further* ballots on a board: those that follow their voter's first one. The counts follow from
 * the board, so they are not stored. A first ballot leaves them as they are.
 */

/** Number of indexes in one part of the counts. A new version copies only the parts that change. */
const PART_SLOTS = 1024
/** The largest count of an index. Higher counts make no difference to any rule. */
const MAX_COUNT = 255

export interface FurtherBallots {
  readonly total: number
  /** One byte for each index on the roll. A part is undefined if all its counts are 0. */
  readonly parts: readonly (Uint8Array | undefined)[]
}

export const NO_FURTHER_BALLOTS: FurtherBallots = { total: 0, parts: [] }

/** Counts the further ballots of the voter at this index, up to 255. */
export function countRevotesOfVoter({ parts }: FurtherBallots, rollIndex: number): number {
  return parts[Math.floor(rollIndex / PART_SLOTS)]?.[rollIndex % PART_SLOTS] ?? 0
}

/** Adds one further ballot for each entry of `rollIndexes`. */
export function withRevotesCounted(before: FurtherBallots, rollIndexes: readonly number[]): FurtherBallots {
  if (rollIndexes.length === 0) return before

  const parts = [...before.parts]
  for (const rollIndex of rollIndexes) {
    const [part, slot] = [Math.floor(rollIndex / PART_SLOTS), rollIndex % PART_SLOTS]
    if (parts[part] === before.parts[part]) parts[part] = parts[part]?.slice() ?? new Uint8Array(PART_SLOTS)
    parts[part]![slot] = Math.min(MAX_COUNT, parts[part]![slot]! + 1)
  }
  return { total: before.total + rollIndexes.length, parts }
}
