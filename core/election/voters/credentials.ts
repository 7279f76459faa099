/**
 * Credentials (specification 4.8). A private credential has 22 base58 characters, which the voter keeps
 * secret. A secret exponent x is derived from the credential and the election's uuid. The public credential
 * on the roll is g^x.
 */
import { assert } from '../../base/assert.ts'
import { bigEndian, concat } from '../../base/bytes.ts'
import { sumOf } from '../../base/collections.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { normalised } from '../../base/unicode.ts'
import { encodePoints, GENERATOR, modOrder } from '../../crypto/group.ts'
import { sha256 } from '../../crypto/hash.ts'
import type { Random } from '../../crypto/random.ts'
import { multiplySecrets } from '../../crypto/secrets.ts'
import { BASE58, randomBase58 } from './base58.ts'

const GROUPS = [5, 6, 5, 6]
const CHARACTERS = sumOf(GROUPS)
const CREDENTIAL = new RegExp(`^${GROUPS.map((length) => `[${BASE58}]{${length}}`).join('-')}$`)

/** Draws a new private credential of 128 bits: `XXXXX-XXXXXX-XXXXX-XXXXXX`. */
export function createCredential(random: Random): string {
  return GROUPS.map((length) => randomBase58(random, length)).join('-')
}

export function isCredential(text: string): boolean {
  return CREDENTIAL.test(text)
}

/**
 * Derives the secret exponent from a private credential, by reading two SHA-256 hashes as one number modulo
 * q. Asserts that the credential is well-formed.
 */
export function credentialSecret(uuid: string, credential: string): bigint {
  assert(isCredential(credential), 'a secret is derived from a credential of the right form')
  const half = (i: 0 | 1): Uint8Array => sha256(`derive_credential|${uuid}|${i}|${credential}`)
  return modOrder(bigEndian(concat(half(0), half(1))))
}

export function publicCredential(secret: bigint): Uint8Array {
  return publicCredentials([secret])
}

/** Computes many public credentials at once, which is faster than one by one. Returns them concatenated. */
export function publicCredentials(secrets: readonly bigint[]): Uint8Array {
  return encodePoints(multiplySecrets(secrets.map((secret) => [[GENERATOR, secret]])))
}

/**
 * Matches the characters that are ignored in a typed credential: spaces, hyphens and dashes of any kind,
 * other punctuation, symbols, invisible characters, and the character that a Japanese keyboard produces for a
 * hyphen.
 */
const IGNORED = /[\p{Z}\p{P}\p{C}\p{S}\u30fc]/gu
/**
 * For each character that never occurs in credentials, the similar-looking characters that the voter may have
 * meant.
 */
const LOOKS_LIKE: Readonly<Record<string, string>> = { 0: 'o, D or Q', I: '1 or i', l: '1, i or L' }

/**
 * Converts a typed or pasted credential to its standard form. A refusal describes the typing error, but
 * reveals no other part of the credential. The function never guesses a character. Credentials have no check
 * digit, so a wrong guess would go unnoticed, and the voter would seem to be missing from the roll.
 */
export function parseCredential(text: string): Result<string, CodedError<'credential-mistyped'>> {
  // Credentials never contain a capital O, so read it as a lower-case o.
  const plain = normalised(text, 'NFKC').replace(IGNORED, '').replaceAll('O', 'o')
  // NFKC leaves the digits of Arabic and Persian keyboards as they are.
  const typed = [...plain.replace(/[٠-٩۰-۹]/g, (digit) => `${digit.charCodeAt(0) % 16}`)]
  if (typed.length === 0) return refuseMistyped('it is empty')

  const wrong = typed.findIndex((character) => !BASE58.includes(character))
  const character = typed[wrong]
  if (character !== undefined) {
    const likely = LOOKS_LIKE[character]
    const advice = likely === undefined ? '' : `; look whether it is ${likely}`
    return refuseMistyped(`its character ${wrong + 1} is "${character}", which no credential has${advice}`)
  }

  if (typed.length !== CHARACTERS)
    return refuseMistyped(`it has ${typed.length} letters and digits, and a credential has ${CHARACTERS}`)
  return ok(GROUPS.map((length) => typed.splice(0, length).join('')).join('-'))
}

function refuseMistyped(fault: string): Result<never, CodedError<'credential-mistyped'>> {
  return refuse(
    'credential-mistyped',
    `there is a typing error in the credential: ${fault}. Compare it with your letter: credentials ` +
      'look like XXXXX-XXXXXX-XXXXX-XXXXXX, and capital and small letters differ',
  )
}
