/**
 * Simulates Pedersen ceremonies (specification 4.6). One party plays all members, knows all their secrets,
 * and uses the members' functions. {@link aCeremony} returns the outcome of one, with optional deviations.
 */
import { unwrap } from '../../../core/base/result.ts'
import { modOrder } from '../../../core/crypto/group.ts'
import { type Random, randomScalar } from '../../../core/crypto/random.ts'
import { ceremonyKeys, createCertificate, trusteeSeedOf } from '../../../core/election/dkg/certificate.ts'
import { polynomialAt } from '../../../core/election/dkg/coefficients.ts'
import { createMemberKey } from '../../../core/election/dkg/member-key.ts'
import { thresholdParameters, writeSeenCertificates } from '../../../core/election/dkg/messages.ts'
import { createPublicPolynomial } from '../../../core/election/dkg/polynomial.ts'
import { createShare, decodeShare } from '../../../core/election/dkg/share.ts'
import type {
  CeremonyContext,
  CeremonyKeys,
  EncryptedShare,
  PublicPolynomial,
  SharePlace,
  TrusteeCertificate,
} from '../../../core/election/dkg/types.ts'
import { signMessage } from '../../../core/election/proofs/schnorr.ts'
import type { SignedMessage, ThresholdParameters } from '../../../core/election/types.ts'

/** Everything that the members create before they send shares. Lists are in the order of the members. */
export interface TestCeremonyMembers {
  readonly context: CeremonyContext
  readonly keys: readonly CeremonyKeys[]
  readonly certificates: readonly TrusteeCertificate[]
  /** Secret coefficients. */
  readonly secrets: readonly (readonly bigint[])[]
  readonly polynomials: readonly PublicPolynomial[]
}

export function ceremonyMembers(size: number, threshold: number, random: Random): TestCeremonyMembers {
  const context = { size, threshold }
  const keys = Array.from({ length: size }, () => ceremonyKeys(trusteeSeedOf(random(64))))
  const certificates = keys.map((own, i) => createCertificate(context, i + 1, own, random))
  const secrets = keys.map(() => Array.from({ length: threshold }, () => randomScalar(random)))
  const polynomials = keys.map((own, i) =>
    createPublicPolynomial({ context, certificates, index: i + 1 }, own, secrets[i]!, random),
  )
  return { context, keys, certificates, secrets, polynomials }
}

/** Returns the place of the share that `dealer` deals to `recipient`, both counted from 1. */
export function shareContext(
  { certificates, polynomials }: TestCeremonyMembers,
  dealer: number,
  recipient: number,
): SharePlace {
  return {
    dealer: certificates[dealer - 1]!,
    recipient: certificates[recipient - 1]!,
    index: recipient,
    coefficients: polynomials[dealer - 1]!.coefficients,
  }
}

/** Returns the share that an honest dealer deals to a recipient, both counted from 1. */
export function honestShare(
  { keys, certificates, secrets }: TestCeremonyMembers,
  dealer: number,
  recipient: number,
  random: Random,
): EncryptedShare {
  const secret = polynomialAt(secrets[dealer - 1]!, recipient)
  const bytes = createShare(keys[dealer - 1]!, certificates[recipient - 1]!.encryption, secret, random)
  return unwrap(decodeShare(bytes))
}

/** Deviations from an honest ceremony. */
export interface CeremonyOptions {
  /** Omits the signatures over certificates and coefficients, like Belenios releases before 2.5.1. */
  readonly withoutSignatures?: boolean
  /** Another context in the certificates. */
  readonly context?: Readonly<Record<string, unknown>>
  /** Added to the first member's share, so that its key does not follow from the coefficients. */
  readonly wrongShare?: bigint
}

export interface TestCeremony {
  readonly parameters: ThresholdParameters
  /** The decryption key S_j of each member. */
  readonly shares: readonly bigint[]
}

export function aCeremony(
  size: number,
  threshold: number,
  random: Random,
  options: CeremonyOptions = {},
): TestCeremony {
  const members = ceremonyMembers(size, threshold, random)
  const { context, keys, certificates, secrets, polynomials } = members
  const shares = keys.map((_, i) => {
    const wrong = i === 0 ? (options.wrongShare ?? 0n) : 0n
    return modOrder(secrets.reduce((sum, secret) => sum + polynomialAt(secret, i + 1), wrong))
  })
  const honest = thresholdParameters(
    context,
    keys.map(({ signing }, i) => ({
      certificate: certificates[i]!,
      polynomial: polynomials[i]!,
      key: createMemberKey(signing, shares[i]!, random),
    })),
  )
  const parameters = options.context === undefined ? honest : recertified(members, honest, options, random)
  if (options.withoutSignatures !== true) return { parameters, shares }
  const { signatures: _, ...unsigned } = parameters
  return { parameters: unsigned, shares }
}

/**
 * Returns the parameters with another context in every certificate, and recomputes all signatures over
 * certificates.
 */
function recertified(
  { keys, polynomials }: TestCeremonyMembers,
  parameters: ThresholdParameters,
  options: CeremonyOptions,
  random: Random,
): ThresholdParameters {
  const certificates = parameters.certificates.map(({ message }, i): SignedMessage => {
    const json = JSON.parse(message) as { readonly context: Readonly<Record<string, unknown>> }
    const changed = JSON.stringify({ ...json, context: { ...json.context, ...options.context } })
    return { message: changed, signature: signMessage(keys[i]!.signing, changed, random) }
  })
  const signatures = keys.map(({ signing }, i) =>
    signMessage(signing, writeSeenCertificates(certificates, polynomials[i]!.coefficients), random),
  )
  return { ...parameters, certificates, signatures }
}
