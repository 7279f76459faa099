/**
 * Creates and opens the secret shares of the key ceremony (specification 4.6.4, 4.6.5). Dealer i sends the
 * share s_ij = f_i(j) to member j. The member checks that g^(s_ij) is the product of A_ik^(j^k) over all k,
 * where A_ik are the commitments to the coefficients of f_i. This check is in {@link decryptShare}.
 * Validators judge a complaint with the same function and inputs, so they cannot disagree with an honest
 * member. An encoded share consists of alpha, beta (32 bytes each) and the encrypted data.
 *
 * A share travels in a message between two members (4.6.1, 4.6.3). `send(sk, recipient, message)` adds the
 * recipient's key to the message, signs both, and encrypts the result with El Gamal and AES-256-CCM. The AES
 * key is SHA256("key|" + g^s). The nonce is the first 13 bytes of SHA256("iv|" + g^r), and the tag has 8
 * bytes. The specification defines neither the nonce nor the tag's length, so we found both by decrypting
 * messages from the official Belenios tool.
 *
 * The shared secret alpha^dk is enough to decrypt a message. A recipient can therefore show the message to
 * the validators without revealing its decryption key dk. The decrypted content is untrusted, and must be
 * canonical JSON.
 */
import { assert } from '../../base/assert.ts'
import { concat, fromUtf8, utf8 } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import {
  CCM_NONCE_BYTES,
  CCM_TAG_BYTES,
  decryptCcm,
  encryptCcm,
  MAX_CCM_BYTES,
} from '../../crypto/ccm/ccm.ts'
import { GENERATOR, type Point, pointToHex } from '../../crypto/group.ts'
import { sha256 } from '../../crypto/hash.ts'
import { type Random, randomScalar } from '../../crypto/random.ts'
import { multiplySecret, multiplySecrets } from '../../crypto/secrets.ts'
import { compactForm } from '../formats/compact.ts'
import { decodeJson, objectShape, type Shape, textShape } from '../formats/json.ts'
import { pointShape, scalarShape } from '../formats/json-values.ts'
import { MAX_SHARE_BYTES } from '../limits.ts'
import { signMessage, verifyMessage } from '../proofs/schnorr.ts'
import { evaluateCommitments } from './coefficients.ts'
import { signedMessageShape } from './messages.ts'
import type { CeremonyKeys, EncryptedMessage, EncryptedShare, SharePlace } from './types.ts'

/**
 * The reasons for refusing a share:
 * - `share-undecryptable`: the bytes are not a message from this dealer to this member.
 * - `share-wrong`: the message decrypts, but the share does not match the dealer's coefficients.
 */
export type ShareRefusal = CodedError<'share-undecryptable' | 'share-wrong'>

const CIPHERTEXT = compactForm('ciphertext', 'share-malformed', { alpha: 'point', beta: 'point' })
const MIN_SHARE_BYTES = CIPHERTEXT.bytes + CCM_TAG_BYTES
/** Maximum length of `{"secret":"..."}` with the largest scalar, in characters. */
const MAX_SECRET_JSON = 89

/** The JSON shape of `secret` (specification 4.6.4). */
const secretShape: Shape<{ readonly secret: bigint }> = objectShape({ secret: scalarShape })

/**
 * Encrypts and encodes a share for one member. `recipient` is the member's encryption key. `secret` is the
 * value of the dealer's polynomial at the member's index.
 */
export function createShare(
  dealerKeys: CeremonyKeys,
  recipient: Point,
  secret: bigint,
  random: Random,
): Uint8Array {
  return encodeShare(sendMessage(dealerKeys.signing, recipient, secretShape.write({ secret }), random))
}

export function openShare(
  place: SharePlace,
  share: EncryptedShare,
  decryption: bigint,
): Result<bigint, ShareRefusal> {
  assert(
    multiplySecret(GENERATOR, decryption).equals(place.recipient.encryption),
    "a share is opened with its recipient's key",
  )
  return decryptShare(place, share, multiplySecret(share.alpha, decryption))
}

/**
 * Decrypts a share with the shared secret alpha^dk, and checks it against the dealer's coefficients. Never
 * throws.
 */
export function decryptShare(
  { dealer, recipient, index, coefficients }: SharePlace,
  share: EncryptedShare,
  sharedSecret: Point,
): Result<bigint, ShareRefusal> {
  const message = openMessage(dealer.verification, recipient.encryption, share, sharedSecret)
  const content = message === undefined ? undefined : decodeJson(secretShape, message, MAX_SECRET_JSON)
  if (content?.ok !== true)
    return refuse(
      'share-undecryptable',
      'the share does not open to a message of its dealer to its recipient',
    )

  const { secret } = content.value
  return multiplySecret(GENERATOR, secret).equals(evaluateCommitments(coefficients, index))
    ? ok(secret)
    : refuse('share-wrong', "the share does not follow from the dealer's coefficients")
}

export function encodeShare(share: EncryptedShare): Uint8Array {
  return concat(CIPHERTEXT.encode(share), share.data)
}

/**
 * Decodes an encrypted share from its compact form. Checks the share's points, but not its encrypted data.
 */
export function decodeShare(bytes: Uint8Array): Result<EncryptedShare, CodedError<'share-malformed'>> {
  if (bytes.length < MIN_SHARE_BYTES || bytes.length > MAX_SHARE_BYTES)
    return refuse(
      'share-malformed',
      `a share has ${MIN_SHARE_BYTES} to ${MAX_SHARE_BYTES} bytes, not ${bytes.length}`,
    )

  const points = CIPHERTEXT.decode(bytes.subarray(0, CIPHERTEXT.bytes))
  return points.ok ? ok({ ...points.value, data: bytes.slice(CIPHERTEXT.bytes) }) : points
}

// ---- messages between two members -------------------------------------------------------------------------

/** The JSON shape of `channel_msg` (specification 4.6.3). */
const channelShape: Shape<{ readonly recipient: Point; readonly message: string }> = objectShape({
  recipient: pointShape,
  message: textShape(MAX_CCM_BYTES),
})

/**
 * Signs a message and encrypts it with the recipient's encryption key (`send`, 4.6.3). The message may have
 * about 60,000 characters at most.
 */
export function sendMessage(
  signing: bigint,
  recipient: Point,
  message: string,
  random: Random,
): EncryptedMessage {
  const channel = channelShape.write({ recipient, message })
  const signed = signedMessageShape.write({
    message: channel,
    signature: signMessage(signing, channel, random),
  })
  return encryptMessage(recipient, utf8(signed), random)
}

/** Encrypts up to 65,535 bytes for the owner of a key (4.6.1). The result does not prove its sender. */
export function encryptMessage(recipient: Point, bytes: Uint8Array, random: Random): EncryptedMessage {
  // alpha = g^r and beta = ek^r g^s encrypt the point g^s, from which the AES key is derived (4.6.1).
  const r = randomScalar(random)
  const s = randomScalar(random)
  const [keyPoint, alpha, beta] = multiplySecrets([
    [[GENERATOR, s]],
    [[GENERATOR, r]],
    [
      [recipient, r],
      [GENERATOR, s],
    ],
  ]) as [Point, Point, Point]
  return { alpha, beta, data: encryptCcm(deriveAesKey(keyPoint), deriveNonce(alpha), bytes) }
}

/** Decrypts the result of {@link encryptMessage} with the shared secret alpha^dk; undefined if that fails. */
export function decryptMessage(
  { alpha, beta, data }: EncryptedMessage,
  sharedSecret: Point,
): Uint8Array | undefined {
  return decryptCcm(deriveAesKey(beta.subtract(sharedSecret)), deriveNonce(alpha), data)
}

/**
 * Decrypts a message. Returns undefined unless the owner of the key `sender` sent it to `recipient`. Never
 * throws.
 */
export function openMessage(
  sender: Point,
  recipient: Point,
  message: EncryptedMessage,
  sharedSecret: Point,
): string | undefined {
  const bytes = decryptMessage(message, sharedSecret)
  const text = bytes === undefined ? undefined : fromUtf8(bytes)
  if (text === undefined) return undefined

  const signed = decodeJson(signedMessageShape, text, MAX_CCM_BYTES)
  if (!signed.ok || !verifyMessage(sender, signed.value.message, signed.value.signature)) return undefined

  const channel = decodeJson(channelShape, signed.value.message, MAX_CCM_BYTES)
  return channel.ok && channel.value.recipient.equals(recipient) ? channel.value.message : undefined
}

const deriveAesKey = (point: Point): Uint8Array => sha256(`key|${pointToHex(point)}`)
const deriveNonce = (alpha: Point): Uint8Array =>
  sha256(`iv|${pointToHex(alpha)}`).subarray(0, CCM_NONCE_BYTES)
