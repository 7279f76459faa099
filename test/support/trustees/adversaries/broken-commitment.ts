/** Reveals other coefficients than those it committed to, with matching shares and signatures. */

import { unwrap } from '../../../../core/base/result.ts'
import { deriveScalar } from '../../../../core/crypto/hash.ts'
import { decodeTrusteeCertificate } from '../../../../core/election/dkg/certificate.ts'
import { polynomialAt } from '../../../../core/election/dkg/coefficients.ts'
import { createPublicPolynomial, encodePublicPolynomial } from '../../../../core/election/dkg/polynomial.ts'
import { createShare } from '../../../../core/election/dkg/share.ts'
import type { CeremonyKeys } from '../../../../core/election/dkg/types.ts'
import { contextOf, memberNumber } from '../../../../core/ledger/dkg/ceremony.ts'
import { trusteePlace } from '../../../../core/ledger/record/trustees.ts'
import type { Transaction, TransactionOf } from '../../../../core/ledger/transactions/transaction.ts'
import type { ElectionWithCeremony } from '../../../../core/ledger/types.ts'
import { seededRandom } from '../../basics/parties.ts'
import { seedOf } from '../material.ts'
import {
  type CorruptedTrustee,
  electionSeenBy,
  resigned,
  stolenKeys,
  type TrusteeAdversary,
  tampering,
} from '../tampering.ts'

export const brokenCommitment: TrusteeAdversary = (corrupted) =>
  tampering(corrupted, async (transaction) =>
    transaction.kind === 'ceremonyDealing'
      ? otherDealing(corrupted, transaction, await electionSeenBy(corrupted, transaction.uuid))
      : transaction,
  )

/**
 * Creates a dealing of other coefficients. Everything in it is correct, except that the dealer did not commit
 * to it.
 */
export function otherDealing(
  corrupted: CorruptedTrustee,
  dealing: TransactionOf<'ceremonyDealing'>,
  { record, ceremony }: ElectionWithCeremony,
): Transaction {
  const { name } = corrupted
  const keys: CeremonyKeys = stolenKeys(corrupted, { record, ceremony })
  const context = contextOf(record.draft, ceremony)
  const secret = Array.from({ length: context.threshold }, (_, k) =>
    deriveScalar(seedOf(name), `another polynomial/${dealing.attempt}/${k}`),
  )
  const certificates = ceremony.members.map(({ certificate }) =>
    unwrap(decodeTrusteeCertificate(certificate!)),
  )
  const place = trusteePlace(record.draft, dealing.trustee)!
  const index = memberNumber(ceremony, place)! + 1
  const random = seededRandom(`another dealing of ${name}`)
  const polynomial = createPublicPolynomial({ context, certificates, index }, keys, secret, random)
  return resigned(corrupted, {
    ...dealing,
    polynomial: encodePublicPolynomial(polynomial),
    shares: certificates.map(({ encryption }, i) =>
      createShare(keys, encryption, polynomialAt(secret, i + 1), random),
    ),
  })
}
