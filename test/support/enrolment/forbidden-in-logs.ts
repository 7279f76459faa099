/** Finds private data in logs: the identities of voters who log in, their entries, and their addresses. */
import type { Entry } from '../../../client/api/enrolment-messages.ts'

/** A voter of a test, with the data that the voter's device handed in. */
export interface LoggedVoter {
  /** Names, e-mail addresses, numbers at the provider: all texts that say who it is. */
  readonly called: readonly string[]
  readonly entry?: Entry
  readonly nonce?: string
}

/** Returns the voters' data that appears in log lines, ignoring case. Parts of tokens count, too. */
export function forbiddenIn(lines: readonly string[], voters: readonly LoggedVoter[]): readonly string[] {
  const text = lines.join('\n').toLowerCase()
  const texts = voters.flatMap(({ called, entry, nonce }) => [
    ...called,
    ...(nonce === undefined ? [] : [nonce]),
    ...(entry === undefined ? [] : [entry.salt, ...entry.token.split('.')]),
    ...(entry?.tickets ?? []).flatMap(({ credential, proof = '', ballot = '' }) => [
      credential,
      proof,
      // Each long word of a ballot: its points, proofs and signature.
      ...(ballot.match(/\w{40,}/g) ?? []),
    ]),
  ])
  return [...new Set(texts)].filter((one) => one !== '' && text.includes(one.toLowerCase()))
}
