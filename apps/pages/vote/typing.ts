/**
 * Finds typing errors in a voting code before the page asks the network, so that the page can describe the
 * errors in the voter's language. `parseCredential` in `core/election/` defines what a valid code is, and a
 * test checks that this file agrees with that function.
 */

import { countWhere } from '../../../core/base/lists.ts'
import type { Texts } from '../../locales/compiled/vote.ts'

/**
 * A typing error in a voting code. A code is printed in four groups of characters, and `group` says which of
 * them has the error, counting from 1.
 */
export type CodeTypo =
  | { readonly kind: 'empty' }
  | { readonly kind: 'character'; readonly character: string; readonly group: number }
  | { readonly kind: 'length'; readonly typed: number }

/** The index at which each of the four groups of a code begins. */
const GROUP_STARTS: readonly number[] = [0, 5, 11, 16]
/** The number of letters and digits in a voting code. */
export const CODE_LENGTH = 22
/** Matches spaces, hyphens and other characters that a keyboard may add. */
const IGNORED = /[\p{Z}\p{P}\p{C}\p{S}\u30fc]/gu
/**
 * Matches one valid character of a voting code. Codes never contain 0, I or l. A capital O is read as a
 * lowercase o.
 */
const POSSIBLE = /^[1-9A-HJ-Za-km-z]$/

/** Normalises a typed code: removes spaces and punctuation, and reads Arabic digits and a capital O. */
export function plainCode(text: string): string {
  const plain = text.normalize('NFKC').replace(IGNORED, '').replaceAll('O', 'o')
  return plain.replace(/[٠-٩۰-۹]/g, (digit) => `${digit.charCodeAt(0) % 16}`)
}

/** Returns the first typing error; undefined if the text has the form of a voting code. */
export function findTypo(text: string): CodeTypo | undefined {
  const typed = [...plainCode(text)]
  if (typed.length === 0) return { kind: 'empty' }

  const index = typed.findIndex((character) => !POSSIBLE.test(character))
  const character = typed[index]
  if (character !== undefined)
    return { kind: 'character', character, group: countWhere(GROUP_STARTS, (start) => start <= index) }
  return typed.length === CODE_LENGTH ? undefined : { kind: 'length', typed: typed.length }
}

/** Says what is wrong with a typed code, and how to correct it. */
export function describeTypo({ slip: texts }: Texts, typo: CodeTypo): string {
  if (typo.kind === 'empty') return texts.empty
  if (typo.kind === 'character') return texts.character(typo)
  return texts.length({ expected: CODE_LENGTH, typed: typo.typed })
}
