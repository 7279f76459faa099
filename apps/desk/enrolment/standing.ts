/**
 * Decides whether the files are enough to sign. The network names the registrars, but not those that run a
 * desk: only the files say how many desks there are. So the clerk confirms it, unless each registrar has a
 * current file.
 */

import type { Terms } from '../../enrolment/entries/terms.ts'
import { finalFrom } from '../../enrolment/evidence/completeness.ts'

/**
 * `differing`: no terms have a majority of the files. `few`: the files of most desks are needed. `doubtful`:
 * a missing file could change the list, so the clerk must confirm that there is none.
 */
export const STANDINGS = ['differing', 'few', 'doubtful', 'agreed'] as const
export type Standing = (typeof STANDINGS)[number]

/** The file of a registrar's desk. */
export interface Brought {
  /** The registrar's public key in hexadecimal. */
  readonly registrar: string
  /** The latest time at which it can have been exported, in milliseconds since 1970. */
  readonly at: number
  readonly head: { readonly terms: Pick<Terms, 'closesAt'> }
}

interface Files {
  readonly all: readonly Brought[]
  /** The files whose terms have the majority. */
  readonly agreeing: readonly Brought[]
  readonly terms: Terms
  /** The keys of the registrars whose desks do not count. `all` has no files of them. */
  readonly leftOut: readonly string[]
}

/**
 * Returns the standing, the time at or after which most desks exported their files, and the registrars whose
 * files are awaited.
 */
export function standingOf(
  { all, agreeing, terms, leftOut }: Files,
  registrars: readonly string[],
): { readonly standing: Standing; readonly at: number; readonly awaited: readonly string[] } {
  // Each desk has one client id at the provider.
  const desks = Math.max(all.length, Math.min(terms.audiences.length, registrars.length) - leftOut.length)
  const times = agreeing.map(({ at }) => at).sort((a, b) => b - a)
  const at = times[Math.floor(desks / 2)]
  // A file from before the end can lack entries. One with other terms can be from before the settings were
  // changed.
  const end = finalFrom(terms)
  const isOver = times[0]! >= end
  // Most files can be from before enrolment was extended. A cheating desk can claim that, too, so the clerk
  // decides.
  const lastEnd = Math.max(...all.map(({ head }) => head.terms.closesAt))
  const mayBeOutdated = ({ head }: Brought): boolean =>
    lastEnd > terms.closesAt && head.terms.closesAt < lastEnd
  const settled = all.filter((one) => (one.at >= end || !isOver) && !mayBeOutdated(one))
  const awaited = registrars.filter(
    (key) => !leftOut.includes(key) && !settled.some(({ registrar }) => registrar === key),
  )
  if (at === undefined) return { standing: 'few', at: times[0]!, awaited }
  const isSure = isOver && awaited.length === 0
  return { standing: isSure ? 'agreed' : 'doubtful', at, awaited }
}
