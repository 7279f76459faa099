/**
 * The reply to an invitation is a card, or a list of one clerk's cards. Anybody can write a name on a card,
 * so the validators admit it only with the fingerprint that its owner reads to them by telephone.
 */

import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { type CodedError, ok, type Result } from '../../../core/base/result.ts'
import { sha256Hex } from '../../../core/base/sha256.ts'
import { jsonFileText } from '../../../core/base/text.ts'
import { unicodeJson } from '../../../core/base/unicode.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { type Card, encodeCardSigningBytes, verifyCard } from '../../../node/home/card.ts'
import { say } from '../base/diagnostics/message.ts'
import { refusal } from '../base/diagnostics/refusal.ts'
import { REPLY_BYTES_MAX, REPLY_CARDS_MAX } from '../base/limits.ts'

/** 128 bits, so that a cheat cannot search for other cards with the same fingerprint. */
const CHECK_BYTES = 16

export function encodeReply(cards: readonly Card[]): Uint8Array {
  return utf8(jsonFileText(cards))
}

export function decodeReply(
  file: Uint8Array,
): Result<readonly Card[], CodedError<'card-invalid' | 'card-forged'>> {
  const items = file.length > REPLY_BYTES_MAX ? [] : [unicodeJson(file) ?? []].flat()
  if (items.length === 0 || items.length > REPLY_CARDS_MAX)
    return refusal('card-invalid', say.invitation.badReply)

  const cards: Card[] = []
  for (const item of items) {
    const card = verifyCard(item)
    if (!card.ok) return card
    cards.push(card.value)
  }
  return ok(cards)
}

/** Returns eight groups of four digits that cover all that the cards say, in any order of the cards. */
export function fingerprintOfCards(cards: readonly Card[]): string {
  const hashes = cards.map((card) => sha256Hex(encodeCardSigningBytes(card))).sort()
  return formatFingerprint(sha256(`psephos/check-number/1|${hashes.join()}`))
}

/** Writes the start of a hash as eight groups of four digits. */
export function formatFingerprint(hash: Uint8Array): string {
  return toHex(hash.subarray(0, CHECK_BYTES)).replace(/.{4}(?!$)/g, '$& ')
}
