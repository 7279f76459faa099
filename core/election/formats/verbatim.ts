/** Defines the shape of a JSON value that may have any content and is kept exactly as it was written. */
import { endOfLeaf, type JsonCursor, noteError, parseJson, QUOTE, type Shape, shapeOf } from './json.ts'

const OPENING = '[{'
const CLOSING = ']}'

/**
 * Builds the shape of any JSON value of at most `maxLength` UTF-16 units. The program keeps the value as its
 * exact text, so that writing it gives the same bytes.
 */
export function verbatimShape(maxLength: number): Shape<string> {
  return shapeOf({
    scan: (cursor) => {
      const text = cursor.text.slice(cursor.at, endOfValue(cursor))
      if (text.length > maxLength || parseJson(text, maxLength) === undefined)
        return noteError(cursor, `a JSON value of at most ${maxLength} characters`)
      cursor.at += text.length
      return text
    },
    write: (text) => text,
  })
}

function endOfValue({ text, at }: JsonCursor): number {
  if (!OPENING.includes(text.charAt(at))) return endOfLeaf({ text, at })
  let depth = 0
  for (let next = at; next < text.length;) {
    if (text.charCodeAt(next) === QUOTE) {
      next = endOfLeaf({ text, at: next })
      continue
    }
    const character = text.charAt(next)
    next += 1
    if (OPENING.includes(character)) depth += 1
    else if (CLOSING.includes(character)) depth -= 1
    if (depth === 0) return next
  }
  return text.length
}
