/**
 * The parts of a ceremony as releases 0.4 and 0.5 made them, with secrets that cover only network, uuid and
 * attempt.
 */
import {
  ceremonyKeys,
  createCertificate,
  encodeTrusteeCertificate,
} from '../../../core/election/dkg/certificate.ts'
import { coefficientBytes, coefficientPoints, polynomialAt } from '../../../core/election/dkg/coefficients.ts'
import { createPublicPolynomial, encodePublicPolynomial } from '../../../core/election/dkg/polynomial.ts'
import { createShare } from '../../../core/election/dkg/share.ts'
import { createTrusteeKey, encodeTrusteeKey } from '../../../core/election/dkg/trustee-keys.ts'
import { commitmentTo, contextOf, memberNumber } from '../../../core/ledger/dkg/ceremony.ts'
import { certificateOf } from '../../../core/ledger/record/trustees.ts'
import { signTransaction } from '../../../core/ledger/transactions/sign.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { Unsigned } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { findDueTrusteeDuty } from '../../../node/keys/trustee/duty.ts'
import {
  deriveCeremonySeed,
  deriveMandatoryTrusteeKey,
  derivePolynomial,
  deriveTrusteeSigningKey,
} from '../../../node/keys/trustee-secrets.ts'
import { seededRandom } from '../basics/parties.ts'
import type { NodeChain } from '../node/node-chain.ts'
import { seedOf, trusteeNamed } from './material.ts'
import { electionWithCeremonyOn } from './on-chain.ts'

/** Returns a trustee's part in one of the first three steps. Empty if it has no duty. */
export function earlierPart(on: NodeChain, uuid: string, name: string): readonly Transaction[] {
  const { networkId } = on
  const { record, ceremony } = electionWithCeremonyOn(on, uuid)
  const { attempt } = ceremony
  const [seed, random, at] = [seedOf(name), seededRandom(name), { networkId, uuid }]
  const step = { uuid, trustee: trusteeNamed(name).publicKey, attempt }
  const duty = findDueTrusteeDuty({ record, ceremony }, step.trustee)
  if (duty === undefined) return []
  const sign = (body: Unsigned<Transaction>) => [
    signTransaction(networkId, body, deriveTrusteeSigningKey(seed)),
  ]
  const context = contextOf(record.draft, ceremony)
  const index = (memberNumber(ceremony, duty.index) ?? -1) + 1
  const keys = ceremonyKeys(deriveCeremonySeed(seed, at, attempt))
  const secret =
    index === 0
      ? [deriveMandatoryTrusteeKey(seed, at, attempt)]
      : derivePolynomial(seed, at, attempt, context.threshold)
  if (duty.kind === 'certificate') {
    const certificate = encodeTrusteeCertificate(createCertificate(context, index, keys, random))
    return sign({ kind: 'ceremonyCertificate', ...step, certificate })
  }
  if (duty.kind === 'commitment') {
    const commitment = commitmentTo({ networkId, ...step }, coefficientBytes(coefficientPoints(secret)))
    return sign({ kind: 'ceremonyCommitment', ...step, commitment })
  }
  if (duty.kind === 'key')
    return sign({ kind: 'trusteeKey', ...step, key: encodeTrusteeKey(createTrusteeKey(secret[0]!, random)) })
  const certificates = ceremony.members.map(certificateOf)
  const polynomial = createPublicPolynomial({ context, certificates, index }, keys, secret, random)
  const shares = certificates.map(({ encryption }, i) =>
    createShare(keys, encryption, polynomialAt(secret, i + 1), random),
  )
  return sign({ kind: 'ceremonyDealing', ...step, polynomial: encodePublicPolynomial(polynomial), shares })
}
