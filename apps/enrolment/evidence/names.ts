/**
 * Chooses the names by which a report refers to the enrolment servers. The name in an evidence file cannot be
 * trusted: each server writes its own file, and could claim another registrar's name.
 */

import { countWhere } from '../../../core/base/lists.ts'
import { printable } from '../../office/base/format/text.ts'
import { QUOTE_LENGTH_MAX } from '../limits.ts'
import type { EvidenceHead } from './file.ts'

/** Number of hexadecimal digits of the registrar's key that are shown after a disputed or ambiguous name. */
const KEY_DIGITS = 32

/**
 * Sanitises text from an evidence file for use in a report. The result is one short line without control
 * characters.
 */
export function quoted(text: string): string {
  const line = printable(text.slice(0, QUOTE_LENGTH_MAX)).replace(/[\n\t\u2028\u2029]/g, ' ')
  return text.length > QUOTE_LENGTH_MAX ? `${line}...` : line
}

/**
 * Sets each file's registrar name to the name that most files give for that registrar's key. If no name has a
 * majority, or two enrolment servers have the same name, the key is added to the name.
 */
export function withAgreedNames(heads: readonly EvidenceHead[]): readonly EvidenceHead[] {
  const agreed = heads.map((subject) => {
    const statedNames = heads
      .map((head) => (head === subject ? subject.registrar : head.names[subject.key.registrar]))
      .filter((name) => name !== undefined)
    return findMajority(statedNames)
  })
  const names = heads.map(({ registrar }, i) => quoted(agreed[i] ?? registrar))
  return heads.map((head, i) => {
    const name = names[i]!
    const isClear = agreed[i] !== undefined && countOf(names, name) === 1
    const registrar = isClear ? name : `${name} (key ${head.key.registrar.slice(0, KEY_DIGITS)})`
    return { ...head, registrar }
  })
}

export function countOf(texts: readonly string[], text: string): number {
  return countWhere(texts, (other) => other === text)
}

/** Returns the text that makes up more than half of a list, if any. */
export function findMajority(texts: readonly string[]): string | undefined {
  return texts.find((text) => 2 * countOf(texts, text) > texts.length)
}
