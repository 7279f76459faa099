/** Says who has signed an act of several registrars, and who must still sign it. */
import type { ElectionRecord } from '../../../core/ledger/index.ts'

export interface Signatures {
  /** The public keys of the registrars that are known to have signed. */
  readonly signed: readonly Uint8Array[]
  /** The public keys of the registrars that can still sign. */
  readonly awaited: readonly Uint8Array[]
  /** Number of signatures that the act lacks. */
  readonly missing: number
  /** The time from which the act can no longer be signed, in milliseconds since 1970. */
  readonly deadline: number | undefined
}

/** Returns the signatures of an act. `signers` are indexes of the draft's registrars. */
export function signaturesOf(
  { draft }: Pick<ElectionRecord, 'draft'>,
  signers: readonly number[],
  deadline?: number,
): Signatures {
  return {
    signed: draft.registrars.filter((_, i) => signers.includes(i)),
    awaited: draft.registrars.filter((_, i) => !signers.includes(i)),
    missing: Math.max(0, draft.registrarThreshold - signers.length),
    deadline,
  }
}
