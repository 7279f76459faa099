/**
 * Deals a wrong share to one member. The share is correctly encrypted, but not on the polynomial that the
 * dealer revealed.
 */
import { assert } from '../../../../core/base/assert.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { modOrder } from '../../../../core/crypto/group.ts'
import { decodeTrusteeCertificate } from '../../../../core/election/dkg/certificate.ts'
import { polynomialAt } from '../../../../core/election/dkg/coefficients.ts'
import { createShare } from '../../../../core/election/dkg/share.ts'
import { buildDealingKeyContext } from '../../../../node/keys/trustee/dkg-secrets.ts'
import { derivePolynomial } from '../../../../node/keys/trustee-secrets.ts'
import { seededRandom } from '../../basics/parties.ts'
import { seedOf } from '../material.ts'
import { electionSeenBy, resigned, stolenKeys, type TrusteeAdversary, tampering } from '../tampering.ts'

/** Creates the adversary. `victim` is the index of the cheated member, from 0. */
export function badDealer(victim: number): TrusteeAdversary {
  return (corrupted) =>
    tampering(corrupted, async (transaction) => {
      if (transaction.kind !== 'ceremonyDealing') return transaction
      const { uuid, attempt } = transaction
      const { record, ceremony } = await electionSeenBy(corrupted, uuid)
      const certificate = ceremony.members[victim]?.certificate
      assert(certificate !== undefined, 'the victim is a member')
      const { encryption } = unwrap(decodeTrusteeCertificate(certificate))
      const { networkId, name } = corrupted
      const polynomial = derivePolynomial(
        seedOf(name),
        buildDealingKeyContext(networkId, { record, ceremony }),
        attempt,
        record.draft.trusteeThreshold,
      )
      const wrong = modOrder(polynomialAt(polynomial, victim + 1) + 1n)
      const keys = stolenKeys(corrupted, { record, ceremony })
      const share = createShare(keys, encryption, wrong, seededRandom(`bad share of ${name}`))
      return resigned(corrupted, { ...transaction, shares: transaction.shares.with(victim, share) })
    })
}
