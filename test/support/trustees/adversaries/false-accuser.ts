/** Complains about a good share, with a valid proof of the share that it really received. */
import { assert } from '../../../../core/base/assert.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { createComplaint, encodeComplaint } from '../../../../core/election/dkg/complaint.ts'
import { decodeShare } from '../../../../core/election/dkg/share.ts'
import { memberNumber, proveShare } from '../../../../core/ledger/dkg/ceremony.ts'
import { trusteePlace } from '../../../../core/ledger/record/trustees.ts'
import { seededRandom } from '../../basics/parties.ts'
import { electionSeenBy, resigned, stolenKeys, type TrusteeAdversary, tampering } from '../tampering.ts'

/** Creates the adversary. `accused` is the index of the accused member, from 0. */
export function falseAccuser(accused: number): TrusteeAdversary {
  return (corrupted) =>
    tampering(corrupted, async (transaction) => {
      if (transaction.kind !== 'ceremonyKey') return transaction
      const { uuid, trustee, attempt } = transaction
      const { record, ceremony } = await electionSeenBy(corrupted, uuid)
      const dealer = ceremony.members[accused]
      const number = memberNumber(ceremony, trusteePlace(record.draft, trustee) ?? -1)
      assert(dealer?.dealing !== undefined && number !== undefined, 'both are members')
      const dealing = await corrupted.board.transaction(dealer.dealing.transaction)
      assert(dealing?.kind === 'ceremonyDealing', 'the dealing is finalised')
      const share = dealing.shares[number]!
      const { decryption } = stolenKeys(corrupted, { record, ceremony })
      const random = seededRandom(`false complaint of ${corrupted.name}`)
      const complaint = encodeComplaint(createComplaint(decryption, unwrap(decodeShare(share)), random))
      const branch = proveShare(dealing.shares, number)
      return resigned(corrupted, {
        kind: 'ceremonyComplaint',
        uuid,
        trustee,
        attempt,
        dealer: dealer.place,
        share,
        branch,
        complaint,
      })
    })
}
