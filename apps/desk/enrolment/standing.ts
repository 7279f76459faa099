/**
 * Decides whether the imported evidence files suffice to sign the rolls. The network names the registrars,
 * but does not say which of them run an enrolment desk. So unless every registrar has a current file, the
 * clerk must state that no file is missing.
 */

import type { Terms } from '../../enrolment/entries/terms.ts'
import { finalFrom } from '../../enrolment/evidence/completeness.ts'

/**
 * The states of the evidence.
 *
 * - `differing`: no majority of the files states the same settings of enrolment, such as its dates.
 * - `few`: the files with the same settings come from at most half of the enrolment desks.
 * - `doubtful`: a missing file could change the roll, so the clerk must state that no file is missing.
 * - `agreed`: the rolls can be signed.
 */
export const STANDINGS = ['differing', 'few', 'doubtful', 'agreed'] as const
export type Standing = (typeof STANDINGS)[number]

/** The evidence file of a registrar's enrolment desk. */
export interface Brought {
  /** The registrar's public key in hexadecimal. */
  readonly registrar: string
  /** The latest time at which the file can have been exported, in milliseconds since 1970. */
  readonly at: number
  readonly head: { readonly terms: Pick<Terms, 'closesAt'> }
}

interface Files {
  readonly all: readonly Brought[]
  /** The files that state the same terms of enrolment as the majority. */
  readonly agreeing: readonly Brought[]
  readonly terms: Terms
  /** The keys of the registrars whose enrolment desks are ignored. Their files are not in `all`. */
  readonly leftOut: readonly string[]
}

/**
 * Returns the state of the evidence. Most enrolment desks exported their files at or after the time `at`.
 * `awaited` are the registrars whose files are still needed.
 */
export function standingOf(
  { all, agreeing, terms, leftOut }: Files,
  registrars: readonly string[],
): { readonly standing: Standing; readonly at: number; readonly awaited: readonly string[] } {
  // Each enrolment desk has one client id at the log-in provider, so the ids tell how many desks there are.
  const desks = Math.max(all.length, Math.min(terms.audiences.length, registrars.length) - leftOut.length)
  const times = agreeing.map(({ at }) => at).sort((a, b) => b - a)
  const at = times[Math.floor(desks / 2)]
  // A file exported before enrolment ended can lack entries. A file with different terms may have been
  // exported before the enrolment desk's settings changed.
  const end = finalFrom(terms)
  const isOver = times[0]! >= end
  // If one file states a later end of enrolment than most files do, it may be that enrolment was extended. A
  // cheating enrolment desk can also claim a later end, so the clerk decides.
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
