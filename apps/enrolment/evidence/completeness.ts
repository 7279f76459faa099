/**
 * Warns if the evidence files may lack entries. Every file matters, because an entry counts even if only one
 * file has it.
 */

import { isoTime } from '../../../core/base/iso-time.ts'
import { countWhere, sortDescending } from '../../../core/base/lists.ts'
import { listText } from '../../../core/base/text.ts'
import type { EnrolmentTerms } from '../entries/terms.ts'
import { LATE_ENTRY_MS } from '../limits.ts'
import type { EvidenceHead } from './file.ts'
import { quoted } from './names.ts'

/** Returns the time from which enrolment servers no longer accept entries, in milliseconds since 1970. */
export function finalFrom({ closesAt }: Pick<EnrolmentTerms, 'closesAt'>): number {
  return closesAt + LATE_ENTRY_MS + 1
}

/**
 * Returns the latest time at which a file could have been exported, given that it arrived at `receivedAt`.
 */
export function exportTime({ exportedAt }: EvidenceHead, receivedAt: number): number {
  return Math.min(exportedAt, receivedAt)
}

/**
 * Returns warnings about evidence files that are missing, or were exported too early.
 * `heads` covers all files, including those whose terms differ from `terms`.
 */
export function checkCompleteness(
  heads: readonly EvidenceHead[],
  terms: EnrolmentTerms,
  now: number,
): readonly string[] {
  const warnings: string[] = []

  const absent = findAbsentRegistrars(heads)
  const advice =
    'An entry that only one server has would count: get all files before you publish or sign the roll.'
  if (absent.length > 0)
    warnings.push(
      `There is no file from ${listText(absent)}. Ask whether they run an enrolment server. ${advice}`,
    )
  else if (heads.length < terms.audiences.length)
    warnings.push(
      `The election has ${terms.audiences.length} enrolment servers, but a file is missing. ${advice}`,
    )

  const end = finalFrom(terms)
  const early = heads.filter((head) => exportTime(head, now) < end).map(({ registrar }) => registrar)
  if (early.length > 0)
    warnings.push(
      `The files of these servers were exported while entries could still come: ${listText(early)}. ` +
        'The roll can lack voters, or have keys that they have replaced. ' +
        'Before you publish or sign it, get files ' +
        `that were exported after ${isoTime(Math.max(0, end - 1))}.`,
    )

  return warnings
}

/**
 * Returns the names of the registrars whose evidence file is missing. A file is expected from every registrar
 * whose key is listed in any file, so one enrolment server cannot hide the existence of another.
 */
function findAbsentRegistrars(heads: readonly EvidenceHead[]): readonly string[] {
  const keys = new Set(heads.flatMap(({ registrars }) => registrars))
  for (const { key } of heads) keys.delete(key.registrar)

  // The warning names only the first few registrars. Sort by how many files list each key, so that keys
  // invented by one server come last.
  const lists = heads.map(({ registrars }) => new Set(registrars))
  const countMentions = (key: string): number => countWhere(lists, (list) => list.has(key))
  return sortDescending(keys, countMentions).map((key) => {
    const statedNames = new Set(
      heads.map(({ names }) => names[key]).filter((name) => typeof name === 'string'),
    )
    return quoted(statedNames.size === 1 ? [...statedNames][0]! : `the registrar with the key ${key}`)
  })
}
