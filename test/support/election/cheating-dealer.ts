/**
 * A dealer that encrypts any content to a member of a ceremony. The code follows the specification (4.6.1,
 * 4.6.3) and uses the AES of Node.js instead of the product's own `send`.
 */
import { createCipheriv, createHash } from 'node:crypto'
import { concat, utf8 } from '../../../core/base/bytes.ts'
import { GENERATOR, type Point, pointToHex } from '../../../core/crypto/group.ts'
import { type Random, randomScalar } from '../../../core/crypto/random.ts'
import { multiplySecret } from '../../../core/crypto/secrets.ts'
import type { EncryptedShare } from '../../../core/election/dkg/types.ts'
import { signMessage } from '../../../core/election/proofs/schnorr.ts'

/** Encrypts any content to an encryption key, in the same way as a message. */
export function sealedTo(recipient: Point, content: Uint8Array | string, random: Random): EncryptedShare {
  const hash = (text: string): Uint8Array => new Uint8Array(createHash('sha256').update(text).digest())
  const r = randomScalar(random)
  const point = multiplySecret(GENERATOR, randomScalar(random))
  const alpha = multiplySecret(GENERATOR, r)
  const key = hash(`key|${pointToHex(point)}`)
  const nonce = hash(`iv|${pointToHex(alpha)}`).subarray(0, 13)
  const cipher = createCipheriv('aes-256-ccm', key, nonce, { authTagLength: 8 })
  const data = cipher.update(typeof content === 'string' ? utf8(content) : content)
  cipher.final()
  return {
    alpha,
    beta: multiplySecret(recipient, r).add(point),
    data: concat(new Uint8Array(data), new Uint8Array(cipher.getAuthTag())),
  }
}

/** Returns the JSON of a signed message with any content. */
export function signedText(signing: bigint, message: string, random: Random): string {
  const { challenge, response } = signMessage(signing, message, random)
  return JSON.stringify({
    message,
    signature: { challenge: String(challenge), response: String(response) },
  })
}

/** Returns the JSON of a message to a recipient. */
export function channelText(recipient: Point, message: string): string {
  return JSON.stringify({ recipient: pointToHex(recipient), message })
}

/** Returns the JSON of a share. */
export function secretText(secret: bigint): string {
  return JSON.stringify({ secret: String(secret) })
}
