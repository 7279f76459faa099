/**
 * Restricts the Noise handshake to Ed25519 keys, which all our peers have. libp2p takes keys of any type, so a
 * stranger could make it decode and verify a large RSA key. This patch checks the key's format first.
 */
import { noise } from '@chainsafe/libp2p-noise'
import { NetworkError } from '../network-error.ts'
import { requireLibp2pInternals } from './internals.ts'

/** The first bytes of a protobuf-encoded public key: key type Ed25519, key length 32. */
const KEY_PREFIX = [0x08, 0x01, 0x12, 0x20]
const KEY_BYTES = 36
const SIGNATURE_BYTES = 64
/** The protobuf tags of the fields in the handshake payload, in order. The extensions are optional. */
const TAGS = { key: 0x0a, signature: 0x12, extensions: 0x22 }
/** Protobuf encodes a length below this value in one byte. */
const ONE_BYTE_LENGTH = 128
/**
 * The handshake's payload comes from the second decryption: in Noise's XX pattern, each side first decrypts
 * the other side's static key, and then the payload.
 */
const PAYLOAD_DECRYPTION = 2

/** The `crypto` member of libp2p's encrypter. The encrypter reads this member once for each handshake. */
interface Crypto {
  decrypt(...values: unknown[]): { subarray(): Uint8Array }
}

/** Whether `bytes` is exactly one protobuf-encoded Ed25519 public key. */
export function isEd25519Key(bytes: Uint8Array): boolean {
  return bytes.length === KEY_BYTES && KEY_PREFIX.every((byte, i) => bytes[i] === byte)
}

/** Returns libp2p's Noise encrypter, patched to end a handshake whose payload fails `isEd25519HandshakePayload`. */
export function createStrictNoise(): ReturnType<typeof noise> {
  return (components) => {
    const encrypter = noise()(components)
    const { crypto } = requireLibp2pInternals<{ crypto: Crypto }>(encrypter, 'noise', {
      crypto: { decrypt: 'function' },
    })
    return Object.defineProperty(encrypter, 'crypto', { get: () => withHandshakePayloadCheck(crypto) })
  }
}

function withHandshakePayloadCheck(crypto: Crypto): Crypto {
  let decryptions = 0
  const decrypt: Crypto['decrypt'] = (...values) => {
    const plain = crypto.decrypt(...values)
    if (++decryptions === PAYLOAD_DECRYPTION && !isEd25519HandshakePayload(plain.subarray()))
      throw new NetworkError('malformed', 'the handshake has no Ed25519 key')
    return plain
  }
  return { ...crypto, decrypt }
}

/**
 * Whether a handshake payload is exactly an Ed25519 key, a signature and optional extensions. Each field may
 * occur only once, because a second key would replace the checked one.
 */
function isEd25519HandshakePayload(payload: Uint8Array): boolean {
  const key = decodeProtobufField(payload, 0, TAGS.key)
  if (key === undefined || !isEd25519Key(key)) return false

  const signatureAt = 2 + KEY_BYTES
  if (decodeProtobufField(payload, signatureAt, TAGS.signature)?.length !== SIGNATURE_BYTES) return false

  const extensionsAt = signatureAt + 2 + SIGNATURE_BYTES
  if (payload.length === extensionsAt) return true
  return (
    decodeProtobufField(payload, extensionsAt, TAGS.extensions)?.length === payload.length - extensionsAt - 2
  )
}

/**
 * Returns the content of the protobuf field at offset `at`. Undefined if the field's tag is not `tag`, or if
 * the field is truncated or too long for a one-byte length.
 */
function decodeProtobufField(payload: Uint8Array, at: number, tag: number): Uint8Array | undefined {
  const length = payload[at + 1] ?? ONE_BYTE_LENGTH
  const end = at + 2 + length
  const isWhole = payload[at] === tag && length < ONE_BYTE_LENGTH && end <= payload.length
  return isWhole ? payload.subarray(at + 2, end) : undefined
}
