/** Removes secrets from a server's refusal, which can repeat the request, before it is shown or logged. */

import { tabulate } from '../../../core/base/lists.ts'
import { REASON_LENGTH_MAX } from './limits.ts'

/** How many characters of a secret identify it. A server can cut or wrap the text that it repeats. */
const PIECE_LENGTH = 8

/** Returns the beginning of `text` in one line, and hides each word that contains a piece of a secret. */
export function redact(text: string, secrets: readonly string[]): string {
  const pieces = secrets.flatMap(splitPieces)
  return text
    .split(/[\s\p{C}]+/u, REASON_LENGTH_MAX)
    .map((word) => (pieces.some((piece) => word.includes(piece)) ? '[hidden]' : word))
    .join(' ')
    .slice(0, REASON_LENGTH_MAX)
}

/** A shorter secret has no pieces, because it would match ordinary words. */
function splitPieces(secret: string): readonly string[] {
  const length = secret.length - PIECE_LENGTH + 1
  return tabulate(length, (start) => secret.slice(start, start + PIECE_LENGTH))
}
