/** What logs must not say of voters who log in: who they are, what they hand in, and from where. */
import type { Entry } from '../../../client/index.ts'

/** A voter of a test, and what the device handed in. */
export interface LoggedVoter {
  /** Names, e-mail addresses, numbers at the provider: all texts that say who it is. */
  readonly called: readonly string[]
  readonly entry?: Entry
  readonly nonce?: string
}

/** Returns what lines of logs say of voters, without regard to capitals. Parts of tokens count, too. */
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
