/**
 * Decides whether the imported evidence files are sufficient for signing the rolls. The network lists the
 * registrars, but does not say which of them run an enrolment server. So unless the clerk has an up-to-date
 * file from every registrar, the clerk must confirm that no file is missing.
 */

import { maxOf } from '../../../../core/base/collections.ts'
import { sortDescending } from '../../../../core/base/lists.ts'
import type { EnrolmentTerms } from '../../../enrolment/entries/terms.ts'
import { finalFrom } from '../../../enrolment/evidence/completeness.ts'
import type { EnrolmentStatus } from '../../store/enrolment.ts'

/** The evidence file of a registrar's enrolment server. */
export interface ImportedEvidence {
  /** The registrar's public key in hexadecimal. */
  readonly registrar: string
  /** An upper bound on the time at which the file was exported, in milliseconds since 1970. */
  readonly at: number
  readonly head: { readonly terms: Pick<EnrolmentTerms, 'closesAt'> }
}

interface Files {
  readonly all: readonly ImportedEvidence[]
  /** The files that have the same enrolment settings (`terms`) as the majority. */
  readonly agreeing: readonly ImportedEvidence[]
  readonly terms: EnrolmentTerms
  /** The keys of the registrars whose enrolment servers are ignored. Their files are not in `all`. */
  readonly leftOut: readonly string[]
}

/**
 * Returns the state of the evidence (`standing`), and two more values:
 * - `at`: more than half of the enrolment servers exported their files at or after this time.
 * - `awaited`: the registrars whose files are still needed.
 */
export function evidenceStatus(
  { all, agreeing, terms, leftOut }: Files,
  registrars: readonly string[],
): { readonly standing: EnrolmentStatus; readonly at: number; readonly awaited: readonly string[] } {
  // Each enrolment server has one client id (`audiences`) at the log-in provider, so the number of ids gives
  // the number of desks.
  const desks = Math.max(all.length, Math.min(terms.audiences.length, registrars.length) - leftOut.length)
  const times = sortDescending(
    agreeing.map(({ at }) => at),
    Number,
  )
  const at = times[Math.floor(desks / 2)]

  // A file exported before enrolment ended might be incomplete. A file whose `terms` differ from the
  // majority's might have been exported before its enrolment server's settings changed.
  const end = finalFrom(terms)
  const isOver = times[0]! >= end
  // If one file gives a later closing time than most files do, enrolment might have been extended. But a
  // cheating enrolment server can also claim a later closing time, so the clerk decides.
  const lastEnd = maxOf(all, ({ head }) => head.terms.closesAt)
  const mayBeOutdated = ({ head }: ImportedEvidence): boolean =>
    lastEnd > terms.closesAt && head.terms.closesAt < lastEnd
  const settled = all.filter((file) => (file.at >= end || !isOver) && !mayBeOutdated(file))
  const awaited = registrars.filter(
    (key) => !leftOut.includes(key) && !settled.some(({ registrar }) => registrar === key),
  )

  if (at === undefined) return { standing: 'few', at: times[0]!, awaited }
  const isSure = isOver && awaited.length === 0
  return { standing: isSure ? 'agreed' : 'doubtful', at, awaited }
}
