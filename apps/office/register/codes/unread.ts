/** Checks that no voter was missed when a register or a file of entries was parsed. */

import { setOf } from '../../../../core/base/collections.ts'
import { collect } from '../../../../core/base/lists.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { findUnreadLine, splitRawLines } from '../../importing/tables/raw-lines.ts'

/** The credential and proof that the parser found in one entry or row, in hexadecimal. */
export interface ReadEntry {
  readonly credential: string
  readonly proof?: string | undefined
}

/** Returns the public credentials in a text. */
export function credentialsOf(text: string): readonly string[] {
  return text.match(/(?<![\da-f])[\da-f]{64}(?![\da-f])/gi) ?? []
}

/**
 * Returns the proofs in a text. A proof counts only if it directly follows a credential, in the CSV or JSON
 * format that `credentials enrol` writes.
 */
export function proofsOf(text: string): readonly string[] {
  return text.match(/(?<=[\da-f]{64}(?:,|","proof":"))[\da-f]{128}/gi) ?? []
}

/**
 * Returns an error message for the first line with a credential or proof that is not in `read`, or undefined
 * if there is no such line.
 */
export function unreadLineError(
  bytes: Uint8Array,
  read: readonly ReadEntry[],
): TranslatableMessage | undefined {
  const lines = splitRawLines(bytes)
  const credentials = read.map(({ credential }) => credential)
  let known: ReadonlySet<string> | undefined
  const credentialIn = (line: string): readonly string[] => {
    // A voter number can look like a credential. So if a line has several values that look like credentials,
    // it is enough that the parser found one of them.
    const candidates = credentialsOf(line)
    if (candidates.length <= 1) return candidates
    known ??= setOf(credentials, (credential) => credential.toLowerCase())
    return [candidates.find((candidate) => known?.has(candidate.toLowerCase())) ?? candidates[0]!]
  }

  const proofs = collect(read, ({ proof }) => proof)
  const line = findUnreadLine(lines, proofsOf, proofs) ?? findUnreadLine(lines, credentialIn, credentials)
  return line === undefined ? undefined : unreadText(line)
}

/** Returns the error message for a line on which the parser has missed a voter. */
export function unreadText(line: number): TranslatableMessage {
  return say.lists.atLine({ line, text: say.codesFile.hidden })
}
