/**
 * Hashes the figures that registrars see before they release a count, declare a result or dispose of it.
 * Their signatures name the hash, so they are void once a figure changes. From protocol version 6 on, only acts of enough
 * registrars change them.
 */
import { concat, toBigEndian, utf8 } from '../../base/bytes.ts'
import { sha256 } from '../../crypto/hash.ts'
import { agreedTotals } from '../paper/paper-totals.ts'
import { applies } from '../protocol-version.ts'
import { encodeRegistrarAct, TOTALS_CODEC } from '../record/requests-ssz.ts'
import { statusOf } from '../record/status.ts'
import { ZERO_ROOT } from '../trees/merkle.ts'
import type { ElectionRecord } from '../types.ts'

/** Covers the board with all its ballots, and the number of acts that void a release. */
export function releaseFigures({ board, ending }: ElectionRecord): Uint8Array {
  const revision = toBigEndian(BigInt(ending?.revision ?? 0), 4)
  return sha256(concat(utf8('psephos/release/1'), board?.hash ?? ZERO_ROOT, revision))
}

/** Also covers the agreed paper totals. By then the board ends with the result. */
export function resultFigures(record: ElectionRecord): Uint8Array {
  const totals = agreedTotals(record)
  const isPlain = !applies('secrecy', record)
  const paper =
    totals === undefined
      ? []
      : [isPlain ? encodeRegistrarAct({ kind: 'totals', totals }) : TOTALS_CODEC.encode(totals)]
  return sha256(concat(utf8('psephos/declaration/1'), releaseFigures(record), ...paper))
}

/** Also covers the election's status and its number of holds. */
export function disposalFigures(record: ElectionRecord): Uint8Array {
  const holds = toBigEndian(BigInt(record.disposal?.holds.length ?? 0), 4)
  return sha256(concat(utf8('psephos/disposal/1'), resultFigures(record), holds, utf8(statusOf(record))))
}
