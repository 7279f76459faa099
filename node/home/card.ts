/**
 * Creates and verifies cards. A card is the public, signed description of a network's founder. A founder is
 * an administrator, a registrar, or an institution that runs a validator and a trustee. The genesis file is
 * made from the cards of all founders (`apps/office/founding/founding.ts`).
 *
 *     {"office":"validator","name":TEXT,"publicKey":HEX,"trustee":HEX,"addresses":[MULTIADDR],"made":TIME,"signatures":[HEX,HEX]}
 *     {"office":"administrator" or "registrar","name":TEXT,"publicKey":HEX,"made":TIME,"signatures":[HEX]}
 *
 * A card is signed with every key that it lists. So a card is refused if it was changed in transit or lists
 * another party's key. A signature cannot prove who owns a key, so the founders also compare the network id
 * by telephone. That id depends on all the cards.
 *
 * The signed bytes contain no network id, because the network has no id yet. So a card is valid for any
 * network that its owner joins.
 *
 * A trustee that joins later has a short card, `{"name":TEXT,"publicKey":HEX}`, without a signature. An
 * election's draft can name a trustee by either kind of card.
 */

import * as z from 'zod'
import { assert } from '../../core/base/assert.ts'
import { utf8 } from '../../core/base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../core/base/result.ts'
import { unicodeJson } from '../../core/base/unicode.ts'
import { PUBLIC_KEY_BYTES, SIGNATURE_BYTES, verifySignature } from '../../core/crypto/signatures.ts'
import { requirePeerIdInAddress } from '../../network/peers/addresses.ts'
import { NodeError } from '../system/error.ts'
import { encodeJsonFile, hexSchema } from '../system/files/json-files.ts'
import { MAX_ADDRESS_LENGTH, MAX_CARD_BYTES, MAX_LISTEN_ADDRESSES, MAX_NAME_LENGTH } from './limits.ts'

/**
 * The fields that all cards have. `publicKey` is the party's key as validator, administrator or registrar, in
 * hexadecimal. `made` is when the card was made (ISO 8601 in UTC, with milliseconds).
 */
interface CardFields {
  readonly name: string
  readonly publicKey: string
  readonly made: string
}

export interface ValidatorFields extends CardFields {
  readonly office: 'validator'
  readonly trustee: string
  /** Public addresses of the validator's node, with the peer id. */
  readonly addresses: readonly string[]
}

export interface OfficeFields extends CardFields {
  readonly office: 'administrator' | 'registrar'
}

export interface Signed {
  /** The card's signatures: first by the key `publicKey`, then (for a validator) by the key `trustee`. */
  readonly signatures: readonly string[]
}

export type ValidatorCard = ValidatorFields & Signed
export type OfficeCard = OfficeFields & Signed
export type Card = ValidatorCard | OfficeCard

/**
 * A trustee's name and public key (hexadecimal). The entries of the `trustees` list in an election's draft
 * have the same form.
 */
export interface TrusteeCard {
  readonly name: string
  readonly publicKey: string
}

const NAME_RULE = `a name has 1 to ${MAX_NAME_LENGTH} characters, none of them a control character`
const FIELDS = {
  name: z.string().refine(isValidPartyName, NAME_RULE),
  publicKey: hexSchema(PUBLIC_KEY_BYTES),
  made: z.string().pipe(z.iso.datetime({ precision: 3, error: 'not a time in UTC' })),
}
const CARD = z.discriminatedUnion('office', [
  z.strictObject({
    office: z.literal('validator'),
    ...FIELDS,
    trustee: hexSchema(PUBLIC_KEY_BYTES),
    addresses: z
      .array(z.string().max(MAX_ADDRESS_LENGTH))
      .min(1)
      .max(MAX_LISTEN_ADDRESSES)
      .refine(haveSamePeerId, {
        error: 'not addresses of one peer, each ending in /p2p/PEER',
      }),
    signatures: z.array(hexSchema(SIGNATURE_BYTES)).length(2),
  }),
  z.strictObject({
    office: z.enum(['administrator', 'registrar']),
    ...FIELDS,
    signatures: z.array(hexSchema(SIGNATURE_BYTES)).length(1),
  }),
])
const TRUSTEE_CARD = z.strictObject({ name: FIELDS.name, publicKey: FIELDS.publicKey })

export function isValidPartyName(name: string): boolean {
  return name.length > 0 && name.length <= MAX_NAME_LENGTH && !/\p{C}/u.test(name)
}

export function requireValidPartyName(name: string): void {
  if (isValidPartyName(name)) return
  const unseen = /\p{Cf}/u.exec(name)
  if (unseen === null) throw new NodeError('settings-invalid', NAME_RULE)

  const code = unseen[0].codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')
  throw new NodeError(
    'settings-invalid',
    `the name has the invisible character U+${code} after "${name.slice(0, unseen.index)}", which the ` +
      'network does not accept in names; leave it out, or type a space instead',
  )
}

export function verifyCard(value: unknown): Result<Card, CodedError<'card-invalid' | 'card-forged'>> {
  const parsed = CARD.safeParse(value)
  if (!parsed.success) {
    const [issue] = parsed.error.issues
    assert(issue !== undefined, 'a failed parse has an issue')
    const { path, message } = issue
    return refuse('card-invalid', `not a card: ${[...path, message].join(': ')}`)
  }

  const card = parsed.data
  const message = encodeCardSigningBytes(card)
  const isSigned = listCardPublicKeys(card).every((key, i) =>
    verifySignature(message, Uint8Array.fromHex(card.signatures[i] ?? ''), Uint8Array.fromHex(key)),
  )
  return isSigned
    ? ok(card)
    : refuse(
        'card-forged',
        `the card of "${card.name}" was changed after its owner signed it: ask for it again`,
      )
}

export function encodeCard(card: Card | TrusteeCard): Uint8Array {
  return encodeJsonFile(card, 2)
}

export function decodeCard(file: Uint8Array): ReturnType<typeof verifyCard> {
  if (file.length > MAX_CARD_BYTES)
    return refuse('card-invalid', `${file.length} bytes, a card has at most ${MAX_CARD_BYTES}`)
  const value = unicodeJson(file)
  return value === undefined
    ? refuse('card-invalid', 'not a card: the file is damaged or of another kind; ask for card.json again')
    : verifyCard(value)
}

/** Returns the public keys of a card, in the order of its signatures. */
export function listCardPublicKeys(card: ValidatorFields | OfficeFields): readonly string[] {
  return card.office === 'validator' ? [card.publicKey, card.trustee] : [card.publicKey]
}

/**
 * Extracts the trustee's name and key from a validator's card, given as a JSON value. Returns undefined if
 * the value is not a validator's card or its signatures are invalid.
 */
export function extractTrusteeCard(value: unknown): TrusteeCard | undefined {
  const card = verifyCard(value)
  return card.ok && card.value.office === 'validator'
    ? { name: card.value.name, publicKey: card.value.trustee }
    : undefined
}

export function decodeTrusteeCard(file: Uint8Array): TrusteeCard | undefined {
  const value = unicodeJson(file)
  return TRUSTEE_CARD.safeParse(value).data ?? extractTrusteeCard(value)
}

/**
 * Returns the bytes that a card's keys sign: a domain tag and a JSON array of the fields in a fixed order. So
 * the signatures do not depend on the formatting of the card's file.
 */
export function encodeCardSigningBytes(card: ValidatorFields | OfficeFields): Uint8Array {
  const { office, name, made } = card
  const addresses = card.office === 'validator' ? card.addresses : []
  return utf8(`psephos/card/1|${JSON.stringify([office, name, made, listCardPublicKeys(card), addresses])}`)
}

function haveSamePeerId(addresses: readonly string[]): boolean {
  try {
    return new Set(addresses.map(requirePeerIdInAddress)).size === 1
  } catch {
    return false
  }
}
