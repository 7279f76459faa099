/**
 * Counts other choices of files. The signers of an accepted roll can have had other files than this
 * registrar: a cheating desk signs several, and a file can be missing.
 */
import { type Found, standingEntries } from './standing.ts'

/** A signed file of a desk. Its number is its place among the sources. */
export interface Source {
  /** The registrar's public key in hexadecimal. */
  readonly registrar: string
  /** Whether the rolls to sign are made with it. At most one file of a desk counts. */
  readonly isCounting: boolean
  /** Whether the desk says that more entries could come. */
  readonly isEarly: boolean
}

/** The standing entries of one choice of files. */
export interface Count {
  readonly entries: readonly Found[]
  /** All copies of entries in these files. */
  readonly held: () => readonly Found[]
  readonly hasEarlyFile: boolean
}

/**
 * Yields the count of the counting files, and then the counts of at least two desks in which one or two desks
 * have another file or none. `fitting` returns the entries that have room on the rolls.
 */
export function* countsOf(
  valid: readonly Found[],
  sources: readonly Source[],
  fitting: (entries: readonly Found[]) => readonly Found[],
): Iterable<Count> {
  const numbers = [...sources.keys()]
  const counting = numbers.filter((file) => sources[file]!.isCounting)
  const changes = numbers.map((file) => ({ desk: sources[file]!.registrar, file }))
  const changed = (files: readonly number[], { desk, file }: (typeof changes)[number]): readonly number[] => {
    const others = files.filter((one) => sources[one]!.registrar !== desk)
    return counting.includes(file) ? others : [...others, file]
  }
  const once = changes.map((change) => changed(counting, change))
  const twice = changes.flatMap((first, i) =>
    changes
      .slice(i + 1)
      .filter(({ desk }) => desk !== first.desk)
      .map((second) => changed(once[i]!, second)),
  )
  for (const files of [counting, ...once, ...twice]) {
    if (files !== counting && files.length < 2) continue
    const { standing } = standingEntries(heldIn(valid, files), files.length)
    const hasEarlyFile = files.some((file) => sources[file]!.isEarly && !counting.includes(file))
    yield { entries: fitting(standing), held: () => heldIn(valid, files), hasEarlyFile }
  }
}

/** Returns the entries of some files, as if there were no other files. */
export function heldIn(valid: readonly Found[], files: readonly number[]): readonly Found[] {
  return valid
    .map((entry) => ({ ...entry, files: new Set(files.filter((file) => entry.files.has(file))) }))
    .filter((entry) => entry.files.size > 0)
}
