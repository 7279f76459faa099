/**
 * Chooses among several evidence files from one enrolment server. Normally the newest file counts.
 *
 * A server accepts no entries after enrolment has ended, so a file exported after that is final. If two final
 * files have different entries, the server is giving registrars conflicting information, and all its files
 * are left out. A cheating server gains nothing from being left out, because it could just as well export an
 * empty file.
 */

import { groupBy, maxOf } from '../../../core/base/collections.ts'
import { mapAsync, sortByText } from '../../../core/base/lists.ts'
import { sha256Hex } from '../../../core/base/sha256.ts'
import { readEntry } from '../entries/entry.ts'
import { encodeTerms } from '../entries/terms.ts'
import { finalFrom } from './completeness.ts'
import { hashEntry } from './entry-verifier.ts'
import { computeFingerprint, type EvidenceHead, readEntries } from './file.ts'

export interface EvidenceFile {
  readonly path: string
  readonly head: EvidenceHead
}

/** The newest file of each enrolment server, in the order of the registrars' keys. */
export interface ChosenEvidence<T> {
  readonly counting: readonly T[]
  /** The newest file of each server that has signed final files with different entries. */
  readonly leftOut: readonly T[]
}

/** Whether the file says that it was exported after its server had stopped accepting entries. */
export function isFinal({ exportedAt, terms }: EvidenceHead): boolean {
  return exportedAt >= finalFrom(terms)
}

/** Chooses one file for each enrolment server. */
export async function chooseFiles<T extends EvidenceFile>(files: readonly T[]): Promise<ChosenEvidence<T>> {
  const counting: T[] = []
  const leftOut: T[] = []
  for (const [, versions] of sortByText(
    groupBy(files, ({ head }) => head.key.registrar),
    ([key]) => key,
  )) {
    if (versions.length === 1) counting.push(versions[0]!)
    else ((await areContradictory(versions)) ? leftOut : counting).push(await chooseNewest(versions))
  }
  return { counting, leftOut }
}

async function chooseNewest<T extends EvidenceFile>(files: readonly T[]): Promise<T> {
  const time = maxOf(files, ({ head }) => head.exportedAt)
  const tied = files.filter(({ head }) => head.exportedAt === time)
  const final = tied.filter(({ head }) => isFinal(head))
  const latest = final.length > 0 ? final : tied
  const fingerprints = await mapAsync(latest, ({ path }) => computeFingerprint(path))
  return latest[fingerprints.indexOf(fingerprints.toSorted()[0]!)]!
}

/**
 * Whether two final files with the same terms have different entries. Other differences are no proof of
 * cheating, because an honest server can export again after its settings are corrected or the identity
 * provider adds keys.
 */
async function areContradictory(files: readonly EvidenceFile[]): Promise<boolean> {
  const byTerms = new Map<string, Set<string>>()
  for (const { path, head } of files) {
    // Reading also verifies the file's signature, so a forged file cannot exclude or replace an honest one.
    const hashes = new Set<string>()
    for await (const stored of readEntries(path)) {
      const entry = readEntry(stored.entry)
      if (entry.ok) hashes.add(hashEntry(entry.value))
    }
    // The hash leaves out the entries' metadata, such as the arrival time.
    const entries = sha256Hex([...hashes].sort().join(''))
    if (isFinal(head)) byTerms.getOrInsert(encodeTerms(head.terms), new Set()).add(entries)
  }
  return byTerms.values().some(({ size }) => size > 1)
}
