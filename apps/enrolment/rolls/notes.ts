/** Shortens the report on merging the evidence files, so that it can be stored and shown. */

import type { MergeFault } from '../evidence/merge.ts'
import { KEY_NOTES_MAX } from '../limits.ts'

/**
 * Keeps the first `KEY_NOTES_MAX` notes that say that two people have the same key. Combines the remaining
 * ones into a single note that lists each pair of people.
 */
export function withFewKeyNotes(faults: readonly MergeFault[]): readonly MergeFault[] {
  const further = new Set(faults.filter(({ code }) => code === 'key-shared').slice(KEY_NOTES_MAX))
  const [first] = further
  if (first === undefined) return faults
  const detail = `${first.detail}. This holds for each of these pairs`
  const people = [...further].map((fault) => fault.people.join(' / '))
  return [...faults.filter((fault) => !further.has(fault)), { ...first, detail, people }]
}
