/** Chooses the test files of a run, and their order. */
import { sliceOf } from '../../support/basics/depth.ts'

/** The seconds that each slow file took in a whole run. Other files take less than all of them. */
export type FileSeconds = Readonly<Record<string, number>>

/**
 * Maximum usual time of a property test that a slice runs at full depth. Depth gives a search up to a hundred
 * times the seeds, so one longer search, or one on whole networks, would outlast the run.
 */
export const MAX_SLICED_SEARCH_S = 15

export interface Queues {
  readonly usual: readonly string[]
  /** The files that run at full depth. */
  readonly deep: readonly string[]
}

export interface Tiers {
  /** The files that the usual run leaves out. */
  readonly deepOnly: ReadonlySet<string>
  /** The files that do more at full depth. */
  readonly deeper: ReadonlySet<string>
}

/** Puts the longest file first, so that no core waits for one file at the end. */
export function sortLongestFirst(files: readonly string[], seconds: FileSeconds): readonly string[] {
  return files.toSorted().sort((a, b) => (seconds[b] ?? 0) - (seconds[a] ?? 0))
}

/** Returns one slice of the deep tier. No slice has two of the longest files. */
export function selectSlice(
  { deepOnly, deeper }: Tiers,
  seconds: FileSeconds,
  hex: string,
): readonly string[] {
  const isLongSearch = (file: string): boolean =>
    file.startsWith('test/simulation/') &&
    (!file.includes('/property/') || (seconds[file] ?? 0) > MAX_SLICED_SEARCH_S)
  const files = deepOnly.union(new Set(deeper.values().filter((file) => !isLongSearch(file))))
  return sliceOf(sortLongestFirst([...files], seconds), hex)
}

/** Divides the files between the two depths. A file runs at most once. */
export function planQueues(
  files: readonly string[],
  atFullDepth: ReadonlySet<string>,
  leftOut: ReadonlySet<string>,
  seconds: FileSeconds,
): Queues {
  const sorted = sortLongestFirst(files, seconds)
  return {
    usual: sorted.filter((file) => !atFullDepth.has(file) && !leftOut.has(file)),
    deep: sorted.filter((file) => atFullDepth.has(file)),
  }
}
