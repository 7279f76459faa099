/**
 * Works out which entries would count under different selections of evidence files. This is needed because
 * the registrars who signed an accepted roll may not have used the same files as this registrar. A cheating
 * enrolment server can sign several different files, and a file can be missing.
 */

import { intersect } from '../../../core/base/lists.ts'
import { resolveConflicts, type VerifiedEntry } from './conflicts.ts'

/** A signed evidence file. Other code refers to a file by its index in the list of sources. */
export interface EvidenceSource {
  /** The registrar's public key in hexadecimal. */
  readonly registrar: string
  /**
   * Whether the file is used to make the rolls that have not been signed yet. This is true for at most one
   * file per server.
   */
  readonly isCounting: boolean
  /** Whether the file says that it was exported while its server still accepted entries. */
  readonly isEarly: boolean
}

/** The entries that count for one selection of evidence files. */
export interface SelectionCount {
  readonly entries: readonly VerifiedEntry[]
  /** Returns all entries in the selected files, including the entries that do not count. */
  readonly held: () => readonly VerifiedEntry[]
  readonly hasEarlyFile: boolean
}

/**
 * Yields the entries that count under each of several selections of evidence files. The first selection
 * consists of the files in use. Each later selection swaps or omits the file of one or two enrolment servers,
 * but keeps at least two files. The `fitting` callback drops the entries that do not fit on the rolls.
 */
export function* countSelections(
  valid: readonly VerifiedEntry[],
  sources: readonly EvidenceSource[],
  fitting: (entries: readonly VerifiedEntry[]) => readonly VerifiedEntry[],
): Iterable<SelectionCount> {
  const numbers = [...sources.keys()]
  const counting = numbers.filter((file) => sources[file]!.isCounting)
  const isOfOtherServer = (file: number, other: number): boolean =>
    sources[file]!.registrar !== sources[other]!.registrar
  /** Omits a file that is in use, or else swaps it in. */
  const toggle = (files: readonly number[], file: number): readonly number[] => {
    const others = files.filter((other) => isOfOtherServer(file, other))
    return counting.includes(file) ? others : [...others, file]
  }
  const once = numbers.map((file) => toggle(counting, file))
  const twice = once.flatMap((files, first) =>
    numbers
      .filter((second) => second > first && isOfOtherServer(first, second))
      .map((second) => toggle(files, second)),
  )

  for (const files of [counting, ...once, ...twice]) {
    if (files !== counting && files.length < 2) continue

    const { standing } = resolveConflicts(selectHeld(valid, files), files.length)
    const hasEarlyFile = files.some((file) => sources[file]!.isEarly && !counting.includes(file))
    yield { entries: fitting(standing), held: () => selectHeld(valid, files), hasEarlyFile }
  }
}

/** Returns the entries found in `files`, as if there were no other evidence files. */
export function selectHeld(
  valid: readonly VerifiedEntry[],
  files: readonly number[],
): readonly VerifiedEntry[] {
  // Entries in the same files share one set, because a set takes more memory than the rest of the copy.
  const sets = new Map<string, Set<number>>()
  return valid.flatMap((entry) => {
    const holders = intersect(files, entry.files)
    if (holders.length === 0) return []
    return { ...entry, files: sets.getOrInsertComputed(holders.join(), () => new Set(holders)) }
  })
}
