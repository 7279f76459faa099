/**
 * Determines which entries would count if other evidence files were used. The registrars who signed an
 * accepted roll may have used other files than this registrar, because a cheating enrolment server can sign
 * several files, and a file can be missing.
 */
import { type Found, standingEntries } from './standing.ts'

/** A signed evidence file. Other code refers to a file by its index in the list of sources. */
export interface Source {
  /** The registrar's public key in hexadecimal. */
  readonly registrar: string
  /**
   * Whether the file is used to make the rolls that are not signed yet. At most one file per server is used.
   */
  readonly isCounting: boolean
  /** Whether the file says that it was exported while its server still accepted entries. */
  readonly isEarly: boolean
}

/** The entries that count for one selection of evidence files. */
export interface Count {
  readonly entries: readonly Found[]
  /** Returns all entries in the selected files, including the entries that do not count. */
  readonly held: () => readonly Found[]
  readonly hasEarlyFile: boolean
}

/**
 * Yields the entries that count, for several selections of evidence files. The first selection is the files
 * in use. Each further selection replaces or omits the files of one or two enrolment servers, and has at
 * least two files. `fitting` drops the entries for which the rolls have no room.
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

/** Returns the entries found in `files`, as if there were no other evidence files. */
export function heldIn(valid: readonly Found[], files: readonly number[]): readonly Found[] {
  return valid
    .map((entry) => ({ ...entry, files: new Set(files.filter((file) => entry.files.has(file))) }))
    .filter((entry) => entry.files.size > 0)
}
