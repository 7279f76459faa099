/**
 * The one file that a registrar passes to the others in a step of their work. It is encrypted and signed, so
 * ordinary e-mail can carry it:
 *
 *     psephos/handover/1 LF     the header as JSON LF     the encrypted parts     the sender's signature
 *
 * The parts are joined, compressed, and encrypted with a new AES-256-GCM key. For each registrar, the header has
 * that key under a secret from X25519 (RFC 7748) between a one-time key and the registrar's own. The header is
 * associated data, so no other sender can claim the parts. Thormarker (2021) shows that one key can serve both
 * Ed25519 and such a key encapsulation. A thief of a registrar's key can open all files that were sent to it.
 */

import { gunzipSync, gzipSync } from 'node:zlib'
import { gcm } from '@noble/ciphers/aes.js'
import { ed25519, x25519 } from '@noble/curves/ed25519.js'
import * as z from 'zod'
import { concat, equalBytes, fromHex, toHex, utf8 } from '../../../core/base/bytes.ts'
import { sumOf } from '../../../core/base/collections.ts'
import { deriveBytes, sha256 } from '../../../core/crypto/hash.ts'
import type { Random } from '../../../core/crypto/random.ts'
import { SIGNATURE_BYTES, sign, verifySignature } from '../../../core/crypto/signatures.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { say } from '../base/diagnostics/message.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import { HANDOVER_BYTES_MAX } from '../base/limits.ts'
import type { SigningKey } from '../network/session.ts'

const DOMAIN = 'psephos/handover/1'
const FIRST_LINE = utf8(`${DOMAIN}\n`)
/** Each key encrypts only once. */
const NONCE = new Uint8Array(12)

const HEX_32 = z.string().regex(/^[\da-f]{64}$/)
const HEADER = z.object({
  network: HEX_32,
  election: z.string(),
  step: z.string(),
  oneTimeKey: z.string(),
  keys: z.record(z.string(), z.string()),
  sender: HEX_32,
  lengths: z.array(z.tuple([z.string(), z.int().min(0)])),
})

/** The step that a file belongs to. */
export interface HandoverStep {
  readonly networkId: Uint8Array
  /** The uuid of the election, or the id of its series. */
  readonly election: string
  /** Such as `roll` or `strikes`. */
  readonly step: string
  /** The election's registrars. Each can send the file, and open it. */
  readonly registrars: readonly Uint8Array[]
}

/** Files by their names. */
export type HandoverFiles = Readonly<Record<string, Uint8Array>>

export function isHandover(file: Uint8Array): boolean {
  return equalBytes(file.subarray(0, FIRST_LINE.length), FIRST_LINE)
}

/** Returns what a file says about itself. Nothing of it is verified until {@link openHandover} succeeds. */
export function claimsOf(
  file: Uint8Array,
): Omit<HandoverStep, 'registrars'> & { readonly sender: Uint8Array } {
  const { network, election, step, sender } = parseHeader(headOf(file))
  return { networkId: fromHex(network)!, election, step, sender: fromHex(sender)! }
}

function headOf(file: Uint8Array): Uint8Array {
  return file.subarray(0, file.indexOf(0x0a, FIRST_LINE.length) + 1)
}

function parseHeader(head: Uint8Array): z.infer<typeof HEADER> {
  return orDamaged(() => HEADER.parse(JSON.parse(`${Buffer.from(head.subarray(FIRST_LINE.length))}`)))
}

/** Fails with `file-too-large` if no desk could open the file. */
export function encryptHandover(
  parts: HandoverFiles,
  handover: HandoverStep,
  sender: SigningKey,
  random: Random = systemRandom,
): Uint8Array {
  const { networkId, election, step, registrars } = handover
  if (sumOf(Object.values(parts), (part) => part.length) > HANDOVER_BYTES_MAX)
    throw new Refusal('file-too-large', say.handoverError.tooLarge({ bytes: `${HANDOVER_BYTES_MAX}` }))

  const key = random(32)
  const secret = random(32)
  const oneTimeKey = toHex(x25519.getPublicKey(secret))
  const keys = registrars.map((registrar) => {
    const shared = x25519.getSharedSecret(secret, ed25519.utils.toMontgomery(registrar))
    return [toHex(registrar), toHex(deriveCipher(shared, oneTimeKey, registrar).encrypt(key))]
  })

  const header: z.infer<typeof HEADER> = {
    network: toHex(networkId),
    election,
    step,
    oneTimeKey,
    keys: Object.fromEntries(keys),
    sender: toHex(sender.publicKey),
    lengths: Object.entries(parts).map(([name, part]) => [name, part.length]),
  }

  const head = concat(FIRST_LINE, utf8(`${JSON.stringify(header)}\n`))
  const body = concat(head, gcm(key, NONCE, head).encrypt(gzipSync(concat(...Object.values(parts)))))
  return concat(body, sign(signedBytes(body), sender.privateKey))
}

/**
 * Returns the parts of a file. Fails with `handover-damaged` unless a registrar has signed it as it is, and with
 * `handover-misplaced` if it is for another election, step or person.
 */
export function openHandover(file: Uint8Array, handover: HandoverStep, recipient: SigningKey): HandoverFiles {
  const body = file.subarray(0, -SIGNATURE_BYTES)
  const head = headOf(body)
  const header = parseHeader(head)

  const { network, election, step, oneTimeKey } = header
  const wrapped = header.keys[toHex(recipient.publicKey)]
  const isExpected = network === toHex(handover.networkId) && election === handover.election
  if (!isExpected || step !== handover.step || wrapped === undefined)
    throw new Refusal('handover-misplaced', say.handoverError.misplaced)

  const bytes = sumOf(header.lengths, ([, length]) => length)
  return orDamaged(() => {
    if (bytes > HANDOVER_BYTES_MAX) throw new Error('its files are too large')
    const sender = handover.registrars.find((registrar) => toHex(registrar) === header.sender)
    if (!sender || !verifySignature(signedBytes(body), file.subarray(-SIGNATURE_BYTES), sender))
      throw new Error('no registrar has signed the file')

    const shared = x25519.getSharedSecret(
      ed25519.utils.toMontgomerySecret(recipient.privateKey),
      fromHex(oneTimeKey)!,
    )
    const key = deriveCipher(shared, oneTimeKey, recipient.publicKey).decrypt(fromHex(wrapped)!)
    const packed = gcm(key, NONCE, head).decrypt(body.subarray(head.length))

    let rest: Uint8Array = gunzipSync(packed, { maxOutputLength: bytes + 1 })
    const parts = header.lengths.map(([name, length]) => {
      const part = new Uint8Array(rest.subarray(0, length))
      rest = rest.subarray(length)
      return [name, part]
    })
    return Object.fromEntries(parts)
  })
}

function deriveCipher(shared: Uint8Array, oneTimeKey: string, registrar: Uint8Array): ReturnType<typeof gcm> {
  return gcm(deriveBytes(shared, `${DOMAIN} ${oneTimeKey} ${toHex(registrar)}`, 32), NONCE)
}

function signedBytes(body: Uint8Array): Uint8Array {
  return concat(FIRST_LINE, sha256(body))
}

function orDamaged<T>(read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw new Refusal('handover-damaged', say.handoverError.damaged).causedBy(error)
  }
}
