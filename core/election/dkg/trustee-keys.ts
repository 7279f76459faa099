/**
 * Creates and checks the keys of an election's trustees (specification 4.5 and 4.7). The list of trustees has
 * two kinds of items. A `Single` item is one trustee, who must take part in decryption. A `Pedersen` item is
 * a group, of which `threshold` members must take part. The election key is the product of the public keys of
 * all items. Each trustee proves that it knows its private key, so no trustee can choose a key that cancels
 * out the other trustees' keys. Section 4.7 requires a `Single` key for the server. psephos has no central
 * server, so a list without a `Single` item is valid.
 *
 * The official Belenios server adds the field `name`, which is not in the specification. This module has
 * three rules that are stricter than the specification:
 * - No key may be the neutral element.
 * - A `Single` key must have no signature, because there is no key to verify that signature with.
 * - No two trustees may have the same key (`findCopiedKeys` has one exception). A trustee that copies another
 *   trustee's key can also copy that trustee's proofs and decryptions, so it adds no security.
 */
import { assert } from '../../base/assert.ts'
import { type CodedError, type Result, unwrap } from '../../base/result.ts'
import { GENERATOR, IDENTITY, POINT_BYTES, type Point } from '../../crypto/group.ts'
import { decodePoint } from '../../crypto/points.ts'
import type { Random } from '../../crypto/random.ts'
import { multiplySecret } from '../../crypto/secrets.ts'
import { compactForm } from '../formats/compact.ts'
import {
  arrayShape,
  integerShape,
  mappedShape,
  named,
  objectShape,
  optional,
  type Shape,
  taggedShape,
  textShape,
} from '../formats/json.ts'
import { pointShape, proofShape } from '../formats/json-values.ts'
import { MAX_TEXT_LENGTH, MAX_TRUSTEES } from '../limits.ts'
import { pokPrefix, proveKnowledge, verifyKnowledge } from '../proofs/schnorr.ts'
import type { ThresholdParameters, TrusteeKind, TrusteePublicKey } from '../types.ts'
import { signedMessageShape } from './messages.ts'
import { computeThresholdKey } from './threshold-key.ts'

const FORM = compactForm("trustee's key", 'key-malformed', { publicKey: 'point', proof: 'proof' })

const keyFields = () => ({ proof: named('pok', proofShape), publicKey: named('public_key', pointShape) })
const nameField = () => ({ name: optional(textShape(MAX_TEXT_LENGTH)) })
const singleKeyShape = (): Shape<TrusteePublicKey> => objectShape({ ...keyFields(), ...nameField() })
const memberKeyShape = (): Shape<TrusteePublicKey> =>
  objectShape({
    ...keyFields(),
    signature: optional(proofShape),
    ...nameField(),
  })
const signedMessagesShape = () => arrayShape(signedMessageShape, MAX_TRUSTEES, 1)
const parametersShape = (): Shape<ThresholdParameters> =>
  objectShape({
    threshold: integerShape(1, MAX_TRUSTEES),
    certificates: named('certs', signedMessagesShape()),
    coefficients: named('coefexps', signedMessagesShape()),
    signatures: optional(arrayShape(proofShape, MAX_TRUSTEES, 1)),
    verificationKeys: named('verification_keys', arrayShape(memberKeyShape(), MAX_TRUSTEES, 1)),
  })
export const trusteesShape = (): Shape<readonly TrusteeKind[]> =>
  arrayShape(
    mappedShape(
      taggedShape({ Single: singleKeyShape(), Pedersen: parametersShape() }),
      'a trustee',
      (item): TrusteeKind =>
        item[0] === 'Single' ? { kind: 'single', key: item[1] } : { kind: 'pedersen', parameters: item[1] },
      (item) =>
        item.kind === 'single' ? (['Single', item.key] as const) : (['Pedersen', item.parameters] as const),
    ),
    MAX_TRUSTEES,
    1,
  )

/** Creates a trustee's public key X = g^x with its proof of knowledge (4.5). `privateKey` is x, in 1..q-1. */
export function createTrusteeKey(privateKey: bigint, random: Random): TrusteePublicKey {
  assert(privateKey > 0n, 'a private key is not zero')
  const publicKey = multiplySecret(GENERATOR, privateKey)
  return { publicKey, proof: proveKnowledge(privateKey, pokPrefix(publicKey), random) }
}

export function verifyTrusteeKey(key: TrusteePublicKey): boolean {
  return !key.publicKey.is0() && verifyKnowledge(key.publicKey, key.proof, pokPrefix(key.publicKey))
}

/** Encodes a `Single` key in 96 bytes: the key and its proof. */
export function encodeTrusteeKey(key: TrusteePublicKey): Uint8Array {
  assert(key.signature === undefined, 'only keys inside threshold parameters are signed')
  assert(key.name === undefined, 'only another server names the keys of trustees')
  return FORM.encode(key)
}

/** Decodes a key from 96 bytes. Does not verify its proof. */
export function decodeTrusteeKey(
  bytes: Uint8Array,
): Result<TrusteePublicKey, CodedError<'key-malformed' | 'point-malformed' | 'point-outside-subgroup'>> {
  const key = FORM.decode(bytes)
  const point =
    key.ok || bytes.length !== FORM.bytes ? undefined : decodePoint(bytes.subarray(0, POINT_BYTES))
  return point?.ok === false ? point : key
}

export function trusteesJson(trustees: readonly TrusteeKind[]): string {
  return trusteesShape().write(trustees)
}

/**
 * Computes the election key y: the product of the public keys of all single trustees and threshold groups.
 * The trustees must be valid.
 */
export function electionKey(trustees: readonly TrusteeKind[]): Point {
  return trustees
    .map((item) =>
      item.kind === 'single' ? item.key.publicKey : unwrap(computeThresholdKey(item.parameters)),
    )
    .reduce((product, key) => product.add(key), IDENTITY)
}

/** Returns the trustees' verification keys in the order of their `owner` numbers, which start at 1. */
export function verificationKeys(trustees: readonly TrusteeKind[]): readonly Point[] {
  return trustees.flatMap((item) =>
    item.kind === 'single'
      ? [item.key.publicKey]
      : item.parameters.verificationKeys.map(({ publicKey }) => publicKey),
  )
}
