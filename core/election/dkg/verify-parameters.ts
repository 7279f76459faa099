/**
 * Verifies the parameters that a Pedersen key ceremony produces (specification 4.6), as far as that is
 * possible without knowing any secret. Each reported problem names the member at fault, numbered from 1. The
 * checks are stricter than those of the official Belenios tool: no key may be the neutral element, and
 * messages must be canonical JSON.
 *
 * Belenios releases before 2.5.1 wrote neither signatures over the certificates nor the certificates'
 * `context` field. Such parameters can be parsed, but they fail verification, as they do in the official tool
 * (3.0). Without these signatures, members cannot know that they all saw the same certificates. The
 * signatures cannot be optional, because an attacker could then remove them unnoticed.
 */
import { type Point, pointToHex } from '../../crypto/group.ts'
import { decodeJson } from '../formats/json.ts'
import { MAX_THRESHOLD_COEFFICIENTS, MAX_TRUSTEES_JSON } from '../limits.ts'
import { pokPrefix, verifyKnowledge, verifyMessage } from '../proofs/schnorr.ts'
import type { ThresholdParameters } from '../types.ts'
import { combinedCoefficients, evaluateCommitments } from './coefficients.ts'
import { certificateShape, coefficientsShape, writeSeenCertificates } from './messages.ts'

export function listThresholdErrors(parameters: ThresholdParameters): readonly string[] {
  const { threshold, certificates, coefficients, signatures, verificationKeys } = parameters
  const size = certificates.length
  if (signatures === undefined)
    return ['no signatures over the certificates: made by a release before 2.5.1, or taken out']
  if (coefficients.length !== size || signatures.length !== size || verificationKeys.length !== size)
    return [
      `${size} certificates, ${coefficients.length} coefficient lists, ` +
        `${signatures.length} signatures and ${verificationKeys.length} verification keys`,
    ]
  if (threshold < 1 || threshold > size) return [`threshold ${threshold} of ${size} members`]
  if (threshold * size > MAX_THRESHOLD_COEFFICIENTS)
    return [`${threshold * size} coefficients, at most ${MAX_THRESHOLD_COEFFICIENTS}`]

  const problems: string[] = []
  const commitments: (readonly Point[])[] = []
  for (let index = 1; index <= size; index++)
    commitments.push(
      verifyMember(parameters, index, (problem) => problems.push(`member ${index}: ${problem}`)),
    )
  if (commitments.every((list) => list.length === threshold))
    problems.push(...checkVerificationKeys(parameters, commitments))
  return problems
}

/**
 * Checks a member's certificate, coefficients and signatures. Returns the commitments to the member's
 * coefficients, or an empty list if the commitments cannot be parsed.
 */
function verifyMember(
  parameters: ThresholdParameters,
  index: number,
  report: (problem: string) => void,
): readonly Point[] {
  const certificate = parameters.certificates[index - 1]!
  const signed = parameters.coefficients[index - 1]!
  const keys = decodeJson(certificateShape, certificate.message, MAX_TRUSTEES_JSON)
  const decoded = decodeJson(coefficientsShape, signed.message, MAX_TRUSTEES_JSON)

  const coefficients = decoded.ok ? decoded.value.coefexps : []
  if (!decoded.ok) report(`coefficients: ${decoded.error.detail}`)
  else if (coefficients.length !== parameters.threshold)
    report(`${coefficients.length} coefficients for threshold ${parameters.threshold}`)
  if (!keys.ok) {
    report(`certificate: ${keys.error.detail}`)
    return coefficients
  }

  const { context, verification, encryption } = keys.value
  const { certificates, threshold, signatures, verificationKeys } = parameters
  if (context.size !== certificates.length) report(`certificate for ${context.size} members`)
  if (context.threshold !== threshold) report(`certificate for threshold ${context.threshold}`)
  if (context.index !== index) report(`certificate of member ${context.index}`)
  if (verification.is0() || encryption.is0()) report('certificate with a neutral key')

  const key = verificationKeys[index - 1]!
  if (key.signature === undefined) report("the verification key's signature is missing")

  for (const [message, signature, subject] of [
    [certificate.message, certificate.signature, "the certificate's signature"],
    [signed.message, signed.signature, "the coefficients' signature"],
    [
      writeSeenCertificates(certificates, coefficients),
      signatures?.[index - 1],
      'the signature over certificates and coefficients',
    ],
    [pointToHex(key.publicKey), key.signature, "the verification key's signature"],
  ] as const)
    if (signature !== undefined && !verifyMessage(verification, message, signature))
      report(`${subject} does not verify`)
  return coefficients
}

/**
 * Checks the members' verification keys (4.6.6). The key of member j must be the product of A_ik^(j^k) over
 * all i and k, where A_ik is member i's commitment to its coefficient k.
 */
function checkVerificationKeys(
  { verificationKeys }: ThresholdParameters,
  commitments: readonly (readonly Point[])[],
): readonly string[] {
  const combined = combinedCoefficients(commitments)
  const problems: string[] = []
  for (const [index, { publicKey, proof }] of verificationKeys.entries()) {
    const member = `member ${index + 1}`
    if (!evaluateCommitments(combined, index + 1).equals(publicKey))
      problems.push(`${member}: the verification key does not follow from the coefficients`)
    if (publicKey.is0()) problems.push(`${member}: the verification key is neutral`)
    if (!verifyKnowledge(publicKey, proof, pokPrefix(publicKey)))
      problems.push(`${member}: the verification key's proof of knowledge does not verify`)
  }
  return problems
}
