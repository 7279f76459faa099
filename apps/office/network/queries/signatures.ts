/** Says who has signed an act of several registrars, and who must still sign it. */

import { toHex } from '../../../../core/base/bytes.ts'
import { maxOf, minOf } from '../../../../core/base/collections.ts'
import { registrarsOf } from '../../../../core/ledger/record/registrars.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { uniqueBytes } from '../../base/lists.ts'
import { type AnyRequested, lapsesAt, outcomeOf, retractorsOf } from './request-status.ts'

export interface SignatureProgress {
  /** The public keys of the registrars that are known to have signed. */
  readonly signed: readonly Uint8Array[]
  /** The public keys of the registrars that can still sign. */
  readonly awaited: readonly Uint8Array[]
  /** Number of signatures that the act lacks. */
  readonly missing: number
  /** The time from which the act can no longer be signed, in milliseconds since 1970. */
  readonly deadline: number | undefined
}

/** Returns the signatures of an act. `signers` are seats. */
export function signaturesOf(
  record: Pick<ElectionRecord, 'draft' | 'requests'>,
  signers: readonly number[],
  deadline?: number,
): SignatureProgress {
  const registrars = registrarsOf(record)
  return {
    signed: registrars.filter((_, i) => signers.includes(i)),
    awaited: registrars.filter((_, i) => !signers.includes(i)),
    missing: Math.max(0, record.draft.registrarThreshold - signers.length),
    deadline,
  }
}

/** Returns the signatures under the parts of one request, which need not have a signature yet. */
export function signaturesUnder(parts: readonly AnyRequested[], now: number): SignatureProgress {
  const progresses = parts.map((part) => {
    const { record, request, signers, missing } = outcomeOf(part, now)
    const leaving = request.change.kind === 'succeed' ? toHex(request.change.leaving) : undefined
    const { awaited } = signaturesOf(record, [...signers, ...retractorsOf(part), ...(part.vacant ?? [])])
    return {
      ...signaturesOf(record, signers),
      missing,
      awaited: awaited.filter((key) => missing > 0 && toHex(key) !== leaving),
    }
  })

  return {
    signed: uniqueBytes(progresses.flatMap(({ signed }) => signed)),
    awaited: uniqueBytes(progresses.flatMap(({ awaited }) => awaited)),
    missing: maxOf(progresses, ({ missing }) => missing, 0),
    deadline: minOf(parts, lapsesAt),
  }
}
