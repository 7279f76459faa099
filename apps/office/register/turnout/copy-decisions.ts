/** Says for which corrected ballot papers a paper ballot counts, as the files of desks state it. */

/**
 * Whether a paper ballot is for each corrected ballot paper, by uuid. Only `yes` strikes the voter off. The clerk
 * must decide on a missing uuid. `unsure` is the answer "No" for a tick that may be newer than the copy.
 */
export type CopyDecisions = Readonly<Record<string, 'no' | 'unsure' | 'yes'>>

/** Reads a cell of the column `copies` in a desk's file. */
export function copiesIn(cell = ''): CopyDecisions {
  return Object.fromEntries([...cell.matchAll(/\b(\w+)=(no|unsure|yes)\b/g)].map((match) => match.slice(1)))
}

/** Ends a desk's file that leaves out a copy, so that a reader that ignores `copies` refuses the file. */
export const COPIES_MARK = '[needs a newer psephos]'
