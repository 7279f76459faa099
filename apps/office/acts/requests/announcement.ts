/**
 * Writes the public reason of a cancellation that begins a correction. The ledger takes a corrected copy only
 * after the cancellation. So the reason is all that other desks know of the edit, and its arrow tells them,
 * in any language, that a copy will follow.
 */

import type { Member } from '../../../../client/group/member.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { MAX_CHANGE_REASON_BYTES } from '../../../../core/ledger/limits.ts'
import { findNamedCodeMaker } from '../../../../core/ledger/record/maker.ts'
import { printerOf } from '../../../../core/ledger/record/registrars.ts'
import type { ChangeRequest, WholeAct } from '../../../../core/ledger/types.ts'

const ARROW = ' → '
/** Maximum number of characters that a reason quotes of one text. Two such quotes always fit. */
const QUOTE_LENGTH_MAX = 30
/** How many equal characters a quote keeps before the first one that differs. */
const CONTEXT_LENGTH = 12

export function beginsCorrection(
  request: Pick<ChangeRequest, 'reason'> & { readonly change: WholeAct },
): boolean {
  return request.change.kind === 'cancel' && request.reason.includes(ARROW)
}

/** Returns a typed reason that announces `outcome`. */
export function announcing(reason: string, outcome: string): string {
  return reason.includes(ARROW) ? reason : reason + ARROW + outcome
}

/** Returns a typed reason that announces no copy, even if the clerk has typed an arrow. */
export function announcingNothing(reason: string): string {
  return reason.replace(/(?<= )→(?= )/g, '->')
}

/** Returns a reason that quotes as many replacements as fit. `title` is one word. */
export function correctionReason(
  title: string,
  replacements: readonly (readonly [string, string])[],
): string {
  const quotes = replacements.map(quote)
  for (let count = quotes.length; ; count--) {
    const reason = `${title}: ${quotes.slice(0, count).join('; ')}${count < quotes.length ? ' …' : ''}`
    if (count <= 1 || utf8(reason).length <= MAX_CHANGE_REASON_BYTES) return reason
  }
}

function quote(texts: readonly [string, string]): string {
  const [before = [], after = []] = texts.map((text) => [
    ...(text.replace(/[\s\p{Cc}\p{Cs}\p{Bidi_Control}]+/gu, ' ').trim() || '–'),
  ])
  const isShort = Math.max(before.length, after.length) <= QUOTE_LENGTH_MAX
  const firstDifference = [...before, ''].findIndex((character, i) => character !== after[i])
  const start = isShort ? 0 : Math.max(0, firstDifference - CONTEXT_LENGTH)
  const end = start + QUOTE_LENGTH_MAX
  return [before, after]
    .map((text) => `${start > 0 ? '…' : ''}${text.slice(start, end).join('')}${text.length > end ? '…' : ''}`)
    .join(ARROW)
}

/** Returns the registrar who makes the codes of an announced copy. */
export function findCopyMaker(copy: Parameters<typeof findNamedCodeMaker>[0], original: Member): Uint8Array {
  return findNamedCodeMaker(copy) ?? original.roll?.registrar ?? printerOf(copy.draft)
}
