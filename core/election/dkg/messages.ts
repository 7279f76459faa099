/**
 * Builds the JSON texts that the members of a key ceremony sign (Belenios specification 4.6.1, 4.6.2, 4.6.4).
 */
import { assert } from '../../base/assert.ts'
import type { Point } from '../../crypto/group.ts'
import {
  arrayShape,
  integerShape,
  literalShape,
  objectShape,
  type Shape,
  textShape,
} from '../formats/json.ts'
import { pointShape, proofShape } from '../formats/json-values.ts'
import { MAX_TRUSTEES, MAX_TRUSTEES_JSON } from '../limits.ts'
import type { SignedMessage, ThresholdParameters, TrusteePublicKey } from '../types.ts'
import type { CeremonyContext, PublicPolynomial, TrusteeCertificate } from './types.ts'

interface CertificateKeys {
  readonly context: {
    readonly group: 'Ed25519'
    readonly size: number
    readonly threshold: number
    readonly index: number
  }
  readonly verification: Point
  readonly encryption: Point
}

/** The JSON shape of `cert_keys` (specification 4.6.2). */
export const certificateShape: Shape<CertificateKeys> = objectShape({
  context: objectShape({
    group: literalShape('Ed25519'),
    size: integerShape(1, MAX_TRUSTEES),
    threshold: integerShape(1, MAX_TRUSTEES),
    index: integerShape(1, MAX_TRUSTEES),
  }),
  verification: pointShape,
  encryption: pointShape,
})

/** The JSON shape of `raw_coefexps` (specification 4.6.4): the commitments to a polynomial's coefficients. */
export const coefficientsShape: Shape<{ readonly coefexps: readonly Point[] }> = objectShape({
  coefexps: arrayShape(pointShape, MAX_TRUSTEES, 1),
})

/** The JSON shape of `signed_msg` (specification 4.6.1): a message and its signature. */
export const signedMessageShape: Shape<SignedMessage> = objectShape({
  message: textShape(MAX_TRUSTEES_JSON),
  signature: proofShape,
})

const certificatesShape = (): Shape<{
  readonly certs: readonly SignedMessage[]
  readonly coefexps: readonly Point[]
}> =>
  objectShape({
    certs: arrayShape(signedMessageShape, MAX_TRUSTEES),
    coefexps: arrayShape(pointShape, MAX_TRUSTEES),
  })

/**
 * Returns the text that a member signs as its certificate: its keys, the ceremony's size and threshold, and
 * its `index`, counted from 1.
 */
export function writeCertificate(
  { size, threshold }: CeremonyContext,
  index: number,
  { verification, encryption }: Pick<TrusteeCertificate, 'verification' | 'encryption'>,
): string {
  return certificateShape.write({
    context: { group: 'Ed25519', size, threshold, index },
    verification,
    encryption,
  })
}

export function writeCertificateMessages(
  context: CeremonyContext,
  certificates: readonly TrusteeCertificate[],
): readonly SignedMessage[] {
  return certificates.map((certificate, i) => ({
    message: writeCertificate(context, i + 1, certificate),
    signature: certificate.signature,
  }))
}

export function writeCoefficients(coefficients: readonly Point[]): string {
  return coefficientsShape.write({ coefexps: coefficients })
}

/** Returns the text that a dealer signs to confirm which certificates it saw. */
export function writeSeenCertificates(
  certificates: readonly SignedMessage[],
  coefficients: readonly Point[],
): string {
  return `certs_sig|${certificatesShape().write({ certs: certificates, coefexps: coefficients })}`
}

export interface CeremonyMember {
  readonly certificate: TrusteeCertificate
  readonly polynomial: PublicPolynomial
  readonly key: TrusteePublicKey
}

/**
 * Assembles the threshold parameters from all members, in order. The parameters are valid if each member's
 * certificate, polynomial and key were verified.
 */
export function thresholdParameters(
  context: CeremonyContext,
  members: readonly CeremonyMember[],
): ThresholdParameters {
  assert(members.length === context.size, 'threshold parameters have every member')
  return {
    threshold: context.threshold,
    certificates: writeCertificateMessages(
      context,
      members.map(({ certificate }) => certificate),
    ),
    coefficients: members.map(({ polynomial }) => ({
      message: writeCoefficients(polynomial.coefficients),
      signature: polynomial.signature,
    })),
    signatures: members.map(({ polynomial }) => polynomial.certificatesSignature),
    verificationKeys: members.map(({ key }) => key),
  }
}
