/**
 * Takes the limit proofs out of an archive's download, and verifies them. No certified hash covers these proofs, so
 * without this check one peer could make an audit blame the validators.
 */
import { concatAll } from '../../core/base/bytes.ts'
import { loadArithmetic } from '../../core/crypto/points.ts'
import type { ArchivePart } from '../../core/election/archive/read-archive.ts'
import { encodeLimitLine } from '../../core/election/audit/proofs-file.ts'
import { MAX_LIMIT_PROOF_BYTES } from '../../core/election/budgets/limit-statement.ts'
import {
  type LimitClaim,
  toArchivedClaim,
  verifyLimitProofs,
} from '../../core/election/budgets/verify-limits.ts'
import { provedLimitsOf } from '../../core/ledger/record/ballot-limits.ts'
import { electionOf } from '../../core/ledger/record/belenios-election.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import { ARCHIVE_TAGS } from '../../network/messages/queries.ts'
import { LIMIT_PROOFS_AT_ONCE, WAITING_LIMIT_PROOFS_MAX } from '../limits.ts'

/** The peer is not banned for this, because the validators may have accepted the false proof. */
export const FALSE_LIMIT_PROOF = 'sends a missing or false limit proof'

export interface LimitProofCheck {
  /** The download without the proofs. */
  readonly chunks: AsyncIterator<Uint8Array>
  /** Takes the archive's next file, after the board's check has accepted it. */
  take(part: ArchivePart): void
  /** Returns the proofs as lines of the file of proofs. */
  end(): Uint8Array
}

const BALLOT_START = '{"election_uuid":'

/** Begins the check of a download in which each ballot's proof comes before the ballot. It throws unless it `keepsFalse` proofs. */
export async function startLimitProofCheck(
  record: ElectionRecord,
  tagged: AsyncIterator<Uint8Array>,
  keepsFalse: boolean,
): Promise<LimitProofCheck> {
  await loadArithmetic()
  const waiting: Uint8Array[] = []
  const unverified: LimitClaim[] = []
  const lines: Uint8Array[] = []

  const next = async (): Promise<IteratorResult<Uint8Array>> => {
    for (;;) {
      const read = await tagged.next()
      if (read.done) return read
      const [tag, value] = [read.value[0], read.value.subarray(1)]
      if (tag === ARCHIVE_TAGS.piece) return { value }
      if (tag !== ARCHIVE_TAGS.limitProof || value.length > MAX_LIMIT_PROOF_BYTES)
        throw new Error('a peer sends a malformed part of an archive')
      if (waiting.push(value) > WAITING_LIMIT_PROOFS_MAX)
        throw new Error('a peer sends limit proofs without ballots')
    }
  }

  const verify = (): void => {
    const claims = unverified.splice(0)
    if (
      !keepsFalse &&
      !verifyLimitProofs(electionOf(record)!, provedLimitsOf(record), claims).every(({ ok }) => ok)
    )
      throw new Error(FALSE_LIMIT_PROOF)
    lines.push(...claims.map(({ id, proof }) => encodeLimitLine(id, proof)))
  }

  return {
    chunks: { next },
    take: (part) => {
      if (
        part.kind !== 'data' ||
        String.fromCharCode(...part.content.subarray(0, BALLOT_START.length)) !== BALLOT_START
      )
        return
      unverified.push(toArchivedClaim(part.content, waiting.shift() ?? new Uint8Array()))
      if (unverified.length >= LIMIT_PROOFS_AT_ONCE) verify()
    },
    end: () => {
      verify()
      return concatAll(lines)
    },
  }
}
