/**
 * Converts the messages of a ceremony between the official tool's files (specification 4.6.3 to 4.6.6) and
 * psephos.
 */
import { fromHex, toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { type Point, pointToHex } from '../../../core/crypto/group.ts'
import { pointFromHex } from '../../../core/crypto/points.ts'
import type { Random } from '../../../core/crypto/random.ts'
import { writeCertificate, writeCoefficients } from '../../../core/election/dkg/messages.ts'
import { decodeShare, encodeShare, sendMessage } from '../../../core/election/dkg/share.ts'
import type {
  CeremonyContext,
  CeremonyKeys,
  EncryptedShare,
  PublicPolynomial,
  TrusteeCertificate,
} from '../../../core/election/dkg/types.ts'
import type { Proof, TrusteePublicKey } from '../../../core/election/types.ts'

interface ProofJson {
  readonly challenge: string
  readonly response: string
}
interface SignedJson {
  readonly message: string
  readonly signature: ProofJson
}

/** The output of step 3. `polynomial` and each of the `secrets` are the JSON of an encrypted message. */
interface PolynomialJson {
  readonly polynomial: string
  readonly secrets: readonly string[]
  readonly coefexps: SignedJson
  readonly signature: ProofJson
}
/** The input of step 5. */
interface InputJson {
  readonly polynomial: string
  readonly secrets: readonly string[]
}
/** The output of step 5. */
interface OutputJson {
  readonly private_key: string
  readonly public_key: {
    readonly pok: ProofJson
    readonly public_key: string
    readonly signature: ProofJson
  }
}

const fromProof = ({ challenge, response }: Proof): ProofJson => ({
  challenge: String(challenge),
  response: String(response),
})
const toProof = ({ challenge, response }: ProofJson): Proof => ({
  challenge: BigInt(challenge),
  response: BigInt(response),
})
const toPoint = (hex: string): Point => unwrap(pointFromHex(hex))

function encryptedJson({ alpha, beta, data }: EncryptedShare): string {
  return JSON.stringify({ alpha: pointToHex(alpha), beta: pointToHex(beta), data: toHex(data) })
}

/** Parses an encrypted message of the tool. */
export function parseEncrypted(json: string): EncryptedShare {
  const { alpha, beta, data } = JSON.parse(json) as { alpha: string; beta: string; data: string }
  return { alpha: toPoint(alpha), beta: toPoint(beta), data: fromHex(data)! }
}

/** Parses a share of the tool, through psephos' compact form. */
export function parseShare(json: string): EncryptedShare {
  return unwrap(decodeShare(encodeShare(parseEncrypted(json))))
}

export function certificateJson(
  context: CeremonyContext,
  index: number,
  certificate: TrusteeCertificate,
): string {
  const message = writeCertificate(context, index, certificate)
  return JSON.stringify({ message, signature: fromProof(certificate.signature) })
}

export function parseCertificate(json: string): TrusteeCertificate {
  const { message, signature } = JSON.parse(json) as SignedJson
  const { verification, encryption } = JSON.parse(message) as Record<'verification' | 'encryption', string>
  return {
    verification: toPoint(verification),
    encryption: toPoint(encryption),
    signature: toProof(signature),
  }
}

/** Returns a member's message to itself, in which the tool stores the member's secrets. */
export function toSelf(keys: CeremonyKeys, own: TrusteeCertificate, message: string, random: Random): string {
  return encryptedJson(sendMessage(keys.signing, own.encryption, message, random))
}

/** Returns everything that a dealer sends in step 3. */
export function polynomialJson(
  published: PublicPolynomial,
  polynomial: string,
  shares: readonly EncryptedShare[],
): string {
  const json: PolynomialJson = {
    polynomial,
    secrets: shares.map(encryptedJson),
    coefexps: {
      message: writeCoefficients(published.coefficients),
      signature: fromProof(published.signature),
    },
    signature: fromProof(published.certificatesSignature),
  }
  return JSON.stringify(json)
}

export function parsePolynomial(json: string): {
  readonly published: PublicPolynomial
  readonly shares: readonly EncryptedShare[]
  readonly polynomial: EncryptedShare
} {
  const { coefexps, signature, secrets, polynomial } = JSON.parse(json) as PolynomialJson
  const { coefexps: points } = JSON.parse(coefexps.message) as { readonly coefexps: readonly string[] }
  return {
    published: {
      coefficients: points.map(toPoint),
      signature: toProof(coefexps.signature),
      certificatesSignature: toProof(signature),
    },
    shares: secrets.map(parseShare),
    polynomial: parseEncrypted(polynomial),
  }
}

/** Parses what the tool forwards to a member in step 4. */
export function parseInput(json: string): { readonly shares: readonly EncryptedShare[] } {
  return { shares: (JSON.parse(json) as InputJson).secrets.map(parseShare) }
}

export function outputJson(privateKey: string, { publicKey, proof, signature }: TrusteePublicKey): string {
  const json: OutputJson = {
    private_key: privateKey,
    public_key: {
      pok: fromProof(proof),
      public_key: pointToHex(publicKey),
      signature: fromProof(signature!),
    },
  }
  return JSON.stringify(json)
}

export function parseOutput(json: string): {
  readonly key: TrusteePublicKey
  readonly privateKey: EncryptedShare
} {
  const { private_key, public_key } = JSON.parse(json) as OutputJson
  return {
    key: {
      publicKey: toPoint(public_key.public_key),
      proof: toProof(public_key.pok),
      signature: toProof(public_key.signature),
    },
    privateKey: parseEncrypted(private_key),
  }
}
