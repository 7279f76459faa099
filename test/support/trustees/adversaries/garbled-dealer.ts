/** Deals a share to one member that this member cannot decrypt. */
import { assert } from '../../../../core/base/assert.ts'
import { resigned, type TrusteeAdversary, tampering } from '../tampering.ts'

/** Creates the adversary. `victim` is the index of the cheated member, from 0. */
export function garbledDealer(victim: number): TrusteeAdversary {
  return (corrupted) =>
    tampering(corrupted, async (transaction) => {
      if (transaction.kind !== 'ceremonyDealing') return transaction
      const share = transaction.shares[victim]
      assert(share !== undefined, 'the victim is a member')
      // Do not change the points at the beginning, because everybody can check whether they are valid.
      const garbled = share.with(-1, share.at(-1)! ^ 1)
      return resigned(corrupted, { ...transaction, shares: transaction.shares.with(victim, garbled) })
    })
}
