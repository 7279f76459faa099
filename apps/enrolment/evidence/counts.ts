/**
 * Counts the entries for other choices of files. The signers of an accepted roll may have had other files
 * than this registrar, because a cheating enrolment server signs several files, and a file can be missing.
 */
import { type Found, standingEntries } from './standing.ts'

/** A signed evidence file. Its number is its index among the sources. */
export interface Source {
  /** The registrar's public key in hexadecimal. */
  readonly registrar: string
  /**
   * Whether the file is used for the rolls that are still to sign. At most one file of an enrolment server is
   * used.
   */
  readonly isCounting: boolean
  /** Whether the file says that it was exported while entries could still come. */
  readonly isEarly: boolean
}

/** The entries that count for one choice of files. */
export interface Count {
  readonly entries: readonly Found[]
  /** All copies of entries in these files. */
  readonly held: () => readonly Found[]
  readonly hasEarlyFile: boolean
}

/**
 * Yields the count of the files in use. Then yields the count of each variation in which one or two enrolment
 * servers have another file or none, if at least two servers remain. `fitting` returns the entries for which
 * the rolls have room.
 */
export function* countsOf(
  valid: readonly Found[],
  sources: readonly Source[],
  fitting: (entries: readonly Found[]) => readonly Found[],
): Iterable<Count> {
  const numbers = [...sources.keys()]
  const counting = numbers.filter((file) => sources[file]!.isCounting)
  const changes = numbers.map((file) => ({ registrar: sources[file]!.registrar, file }))
  const changed = (
    files: readonly number[],
    { registrar, file }: (typeof changes)[number],
  ): readonly number[] => {
    const others = files.filter((one) => sources[one]!.registrar !== registrar)
    return counting.includes(file) ? others : [...others, file]
  }
  const once = changes.map((change) => changed(counting, change))
  const twice = changes.flatMap((first, i) =>
    changes
      .slice(i + 1)
      .filter(({ registrar }) => registrar !== first.registrar)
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
