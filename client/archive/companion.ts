/**
 * Writes and checks the file that carries an election's companion beside its archive. The archive's
 * description names the file's hash, so the file needs no signature and may come from anyone.
 */
import { fromUtf8, utf8 } from '../../core/base/bytes.ts'
import { type Companion, decodeCompanion, splitDescription } from '../../core/election/rules/companion.ts'
import type { ElectionDraft, ElectionRecord } from '../../core/ledger/types.ts'

export interface CheckedCompanion {
  /** `none` if the election names no companion. A file is ignored then. */
  readonly status: 'none' | 'found' | 'missing' | 'wrong'
  /** Present if the status is `found`. */
  readonly companion?: Companion
}

/** Returns the content of the companion's file; undefined if the election has no companion. */
export function companionFileOf({ companion }: ElectionRecord): Uint8Array | undefined {
  return companion === undefined ? undefined : utf8(companion)
}

/** Checks whether `file` is the companion that an election's description names. */
export function checkCompanion(
  election: Pick<ElectionDraft, 'description' | 'questions'>,
  file: Uint8Array | undefined,
): CheckedCompanion {
  if (splitDescription(election.description).hash === undefined) return { status: 'none' }
  if (file === undefined) return { status: 'missing' }
  const decoded = decodeCompanion(fromUtf8(file) ?? '', election)
  return decoded.ok ? { status: 'found', companion: decoded.value } : { status: 'wrong' }
}
