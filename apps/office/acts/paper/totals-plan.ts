/** The plans of paper totals, which `paper-count.ts` makes and `view.ts` shows. */

import type { Member } from '../../../../client/group/member.ts'
import type { PaperTotals } from '../../../../core/ledger/types.ts'
import type { SignatureProgress } from '../../network/queries/signatures.ts'
import type { StatedTotals } from '../../network/queries/totals-status.ts'
import type { ActPlan } from '../plan.ts'

/** `number` counts this registrar's statements. */
export interface TotalsPlan extends ActPlan<{ readonly totals: PaperTotals; readonly number: number }> {
  readonly member: Member
  /** Whether there is nothing to sign, because another signature of this registrar would change nothing. */
  readonly isStated: boolean
  /** This registrar's earlier totals, if they differ. */
  readonly replaced: PaperTotals | undefined
  /** The totals that count now, if they differ. */
  readonly agreed: PaperTotals | undefined
  readonly rivals: readonly (StatedTotals & { readonly totals: PaperTotals })[]
  /** The other seats that have signed hidden totals which the record does not show. They may equal these. */
  readonly unread: readonly number[]
  /** Whether this signature makes the act, or would do so if unread totals equal these. */
  readonly mayBeLast: boolean
  readonly signatures: SignatureProgress
}

/** The totals of several ballot papers, which a registrar approves together. */
export interface JointTotalsPlan extends ActPlan<readonly TotalsPlan['content'][]> {
  readonly parts: readonly TotalsPlan[]
}
