/**
 * Finds typing errors in a voting code before the network is asked, so that the page can name them in its
 * language. `parseCredential` of `core/election/` decides what is a code; a test compares the two.
 */
import type { Texts } from '../../locales/compiled/vote.ts'

/** What cannot be in any voting code. `group` counts from 1, as the letter prints the code. */
export type Slip =
  | { readonly kind: 'empty' }
  | { readonly kind: 'character'; readonly character: string; readonly group: number }
  | { readonly kind: 'length'; readonly typed: number }

/** Where the four groups of a code begin. */
const GROUP_STARTS: readonly number[] = [0, 5, 11, 16]
/** Letters and digits of a voting code. */
export const CODE_LENGTH = 22
/** Blanks, hyphens and whatever else a keyboard adds. */
const IGNORED = /[\p{Z}\p{P}\p{C}\p{S}\u30fc]/gu
/** Without 0, I and l. Codes have no capital O either, so it is read as a small one. */
const POSSIBLE = /^[1-9A-HJ-Za-km-z]$/

/** Returns the letters and digits of a code, however it was typed. */
export function plainCode(text: string): string {
  return text.normalize('NFKC').replace(IGNORED, '').replaceAll('O', 'o')
}

/** Returns the first typing error; undefined if the text has the form of a voting code. */
export function slipIn(text: string): Slip | undefined {
  const typed = [...plainCode(text)]
  if (typed.length === 0) return { kind: 'empty' }
  const place = typed.findIndex((character) => !POSSIBLE.test(character))
  const character = typed[place]
  if (character !== undefined) return { kind: 'character', character, group: groupOf(place) }
  return typed.length === CODE_LENGTH ? undefined : { kind: 'length', typed: typed.length }
}

function groupOf(place: number): number {
  return GROUP_STARTS.filter((start) => start <= place).length
}

/** Says what is wrong with a typed code, and how to correct it. */
export function slipText({ slip: texts }: Texts, slip: Slip): string {
  if (slip.kind === 'empty') return texts.empty
  if (slip.kind === 'character') return texts.character(slip)
  return texts.length({ expected: CODE_LENGTH, typed: slip.typed })
}
