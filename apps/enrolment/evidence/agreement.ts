/** Finds the enrolment terms and the identity provider's keys on which most evidence files agree. */

import type { JWK } from 'jose'
import { groupBy } from '../../../core/base/collections.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { compact } from '../../../core/base/lists.ts'
import { say } from '../../office/base/diagnostics/message.ts'
import { Refusal } from '../../office/base/diagnostics/refusal.ts'
import { encodeTerms } from '../entries/terms.ts'
import { FILE_KEYS_MAX, FILE_NOTES_MAX } from '../limits.ts'
import { keyId, ProviderKeys } from '../log-in/token.ts'
import type { EvidenceHead } from './file.ts'
import { findMajority, quoted } from './names.ts'

/** A way in which one evidence file's first line differs from the first line of most other files. */
export interface HeadMismatch {
  readonly code: 'other-terms' | 'other-keys'
  readonly desk: string
  readonly detail: string
  readonly people: readonly string[]
}

/** The fields of a public key. */
const KEY_FIELDS = ['kty', 'n', 'e', 'crv', 'x', 'y'] as const

/**
 * Returns the files whose terms are shared by more than half of all files. Returns no files if there is no
 * such majority.
 */
export function selectAgreeingFiles<T extends { readonly head: EvidenceHead }>(
  files: readonly T[],
): readonly T[] {
  const texts = files.map(({ head }) => encodeTerms(head.terms))
  const majority = findMajority(texts)
  return files.filter((_, i) => texts[i] === majority)
}

/** Creates the error to throw when no set of terms is shared by a majority of the evidence files. */
export function termsDifferError(heads: readonly EvidenceHead[]): Refusal {
  const first = heads[0]!
  const other = heads.find(({ terms }) => encodeTerms(terms) !== encodeTerms(first.terms))!
  return new Refusal('terms-differ', say.evidence.termsDiffer({ reason: describeDifference(first, other) }))
}

/** Returns the note about a file whose terms differ from the majority's. */
export function describeOtherTerms(usual: EvidenceHead, head: EvidenceHead): HeadMismatch {
  const difference = describeDifference(usual, head)
  const detail = `it has other settings than most servers, so its file does not count: ${difference}`
  return { code: 'other-terms', desk: head.registrar, people: [], detail }
}

function describeDifference(head: EvidenceHead, other: EvidenceHead): string {
  const fieldsOf = ({ terms }: EvidenceHead): Record<string, unknown> => JSON.parse(encodeTerms(terms))
  const [a, b] = [fieldsOf(head), fieldsOf(other)]
  const name = Object.keys(a).find((key) => JSON.stringify(a[key]) !== JSON.stringify(b[key])) ?? ''

  const formatValue = (value: unknown): string =>
    typeof value === 'number' ? isoTime(Math.max(0, value)) : quoted(JSON.stringify(value))
  return `${name} is ${formatValue(a[name])} at ${head.registrar}, and ${formatValue(b[name])} at ${other.registrar}`
}

/** Returns the identity provider's keys that more than half of the enrolment servers have seen. */
export function findCommonKeys(heads: readonly EvidenceHead[]): {
  readonly keys: readonly JWK[]
  readonly faults: readonly HeadMismatch[]
} {
  const keysByFile = heads.map(
    ({ providerKeys }) => new ProviderKeys(providerKeys.slice(0, FILE_KEYS_MAX).filter(isWellFormed)).all,
  )
  const copies = groupBy(keysByFile.flat(), keyId)
  const isCommon = (same: readonly JWK[]): boolean => 2 * same.length > heads.length

  const describeKey = ({ kid = 'without a name' }: JWK): string =>
    `it has a key of the identity provider that most servers have never seen (${quoted(kid)}), ` +
    'so log-ins signed with it do not count'

  return {
    keys: [...copies.values()].filter(isCommon).map(stripKey),
    faults: heads.flatMap(({ registrar }, i) => {
      const rareKeys = keysByFile[i]!.filter((key) => !isCommon(copies.get(keyId(key))!))
      const details = rareKeys.slice(0, FILE_NOTES_MAX).map(describeKey)
      if (rareKeys.length > details.length) details.push(`it has ${rareKeys.length} such keys in all`)
      return details.map(
        (detail): HeadMismatch => ({ code: 'other-keys', desk: registrar, people: [], detail }),
      )
    }),
  }
}

function isWellFormed(key: JWK): boolean {
  return KEY_FIELDS.every((name) => key[name] === undefined || typeof key[name] === 'string')
}

/**
 * Strips a provider's key down to its public-key fields, plus its `kid` if all copies agree on it. Otherwise
 * a single server could change the key's `kid` or `use`, and no log-in could then be verified with that key.
 */
function stripKey(copies: readonly JWK[]): JWK {
  const key = copies[0]!
  const fields: readonly string[] = compact([
    ...KEY_FIELDS,
    copies.every(({ kid }) => kid === key.kid) && 'kid',
  ])
  return Object.fromEntries(Object.entries(key).filter(([name]) => fields.includes(name)))
}
