/**
 * Shares a trustee's time between administrators, so that one administrator's many drafts do not delay the
 * drafts of another.
 */

/** Interleaves the items round-robin by group. The items within a group keep their order. */
export function interleaveByGroup<T>(items: readonly T[], groupOf: (item: T) => string): readonly T[] {
  const counts = new Map<string, number>()
  const numbered = items.map((item) => {
    const group = groupOf(item)
    const turn = counts.get(group) ?? 0
    counts.set(group, turn + 1)
    return { item, turn }
  })
  return numbered.sort((a, b) => a.turn - b.turn).map(({ item }) => item)
}
