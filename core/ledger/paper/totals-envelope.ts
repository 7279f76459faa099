/**
 * Encrypts paper totals for an election's registrars, so that each can read them before they are public
 * (docs/specification/paper.md). The ledger never opens an envelope.
 *
 * An envelope has a secret key, which is encrypted to each seat's signing key like a message of the key ceremony.
 * The salt and the cipher's key are hashes of it. So one key can serve for different totals, and a published salt
 * opens none of the others.
 */
import { concat, concatAll, equalBytes, toBigEndian, utf8 } from '../../base/bytes.ts'
import { tabulate } from '../../base/lists.ts'
import * as ssz from '../../base/ssz/index.ts'
import { CCM_NONCE_BYTES, CCM_TAG_BYTES, decryptCcm, encryptCcm } from '../../crypto/ccm/ccm.ts'
import { sha256 } from '../../crypto/hash.ts'
import type { Random } from '../../crypto/random.ts'
import { multiplySecret } from '../../crypto/secrets.ts'
import { pointOfKey, secretScalarOf } from '../../crypto/signatures.ts'
import { decodeShare, decryptMessage, encodeShare, encryptMessage } from '../../election/dkg/share.ts'
import { MAX_REGISTRARS, MAX_TRANSACTION_BYTES } from '../limits.ts'
import { hashTotals, TOTALS_CODEC } from '../record/requests-ssz.ts'
import { recordCodec } from '../schemas.ts'
import type { HiddenTotalsAct, PaperTotals, TotalsAct } from '../types.ts'

export const ENVELOPE_KEY_BYTES = 32
/** Totals are padded to whole pieces, so that their length says little about their rankings. */
const PIECE_BYTES = 2048
const PADDING_MARK = 0x80

const ENVELOPE = recordCodec<{
  readonly keys: readonly Uint8Array[]
  readonly pieces: readonly Uint8Array[]
}>(MAX_TRANSACTION_BYTES, {
  keys: ssz.listOf(ssz.bytesUpTo(64 + ENVELOPE_KEY_BYTES + CCM_TAG_BYTES), MAX_REGISTRARS),
  pieces: ssz.listOf(ssz.bytesUpTo(PIECE_BYTES + CCM_TAG_BYTES), MAX_TRANSACTION_BYTES / PIECE_BYTES),
})

const deriveSalt = (key: Uint8Array, totals: Uint8Array): Uint8Array =>
  sha256(concat(utf8('psephos/totals-salt/1'), key, totals))
const deriveCipherKey = (key: Uint8Array, hash: Uint8Array): Uint8Array =>
  sha256(concat(utf8('psephos/totals-cipher/1'), key, hash))
const nonceOf = (piece: number): Uint8Array => toBigEndian(BigInt(piece), CCM_NONCE_BYTES)

/** Hides totals under a secret key. `seats` has the registrars' public keys, and none for a seat that must not read. */
export function hideTotals(
  uuid: string,
  totals: PaperTotals,
  key: Uint8Array,
  seats: readonly (Uint8Array | undefined)[],
  random: Random,
): HiddenTotalsAct {
  const bytes = TOTALS_CODEC.encode(totals)
  const hash = hashTotals(uuid, deriveSalt(key, bytes), totals)

  const marked = concat(bytes, Uint8Array.of(PADDING_MARK))
  const pieces = tabulate(Math.ceil(marked.length / PIECE_BYTES), (i) => {
    const piece = new Uint8Array(PIECE_BYTES)
    piece.set(marked.subarray(i * PIECE_BYTES, (i + 1) * PIECE_BYTES))
    return encryptCcm(deriveCipherKey(key, hash), nonceOf(i), piece)
  })
  const keys = seats.map((publicKey) => {
    const recipient = publicKey && pointOfKey(publicKey)
    return recipient ? encodeShare(encryptMessage(recipient, key, random)) : new Uint8Array(0)
  })
  return { kind: 'totals', hash, envelope: ENVELOPE.encode({ keys, pieces }) }
}

/** Decrypts an envelope's key with a seat's private key; undefined if the envelope has none for it. */
export function decryptEnvelopeKey(
  { envelope }: HiddenTotalsAct,
  seat: number,
  privateKey: Uint8Array,
): Uint8Array | undefined {
  const decoded = ENVELOPE.decode(envelope)
  const message = decodeShare((decoded.ok && decoded.value.keys[seat]) || new Uint8Array(0))
  if (!message.ok) return undefined

  const key = decryptMessage(message.value, multiplySecret(message.value.alpha, secretScalarOf(privateKey)))
  return key?.length === ENVELOPE_KEY_BYTES ? key : undefined
}

/** Returns the open form of hidden totals; undefined unless the key decrypts totals that fit the hash. Never throws. */
export function openTotals(
  uuid: string,
  { hash, envelope }: HiddenTotalsAct,
  key: Uint8Array,
): Required<TotalsAct> | undefined {
  const decoded = ENVELOPE.decode(envelope)
  if (!decoded.ok) return undefined
  const pieces = decoded.value.pieces.map((piece, i) =>
    decryptCcm(deriveCipherKey(key, hash), nonceOf(i), piece),
  )
  if (pieces.includes(undefined)) return undefined

  const padded = concatAll(pieces as Uint8Array[])
  const bytes = padded.slice(0, padded.lastIndexOf(PADDING_MARK))
  const totals = TOTALS_CODEC.decode(bytes)
  const salt = deriveSalt(key, bytes)
  if (!totals.ok || !equalBytes(hashTotals(uuid, salt, totals.value), hash)) return undefined
  return { kind: 'totals', totals: totals.value, opening: { salt, envelopeHash: sha256(envelope) } }
}
