/**
 * Encrypts keys and other short secrets with a passphrase. scrypt (RFC 7914) derives an AES key from the
 * passphrase and a salt, and AES-256-GCM (NIST SP 800-38D) encrypts the secret with that key. An encrypted
 * key file, called a keystore, is a single line of JSON:
 *
 *     {"version":1,"kdf":{"name":"scrypt","n":131072,"r":8,"p":1,"salt":HEX},
 *      "cipher":{"name":"aes-256-gcm","iv":HEX,"tag":HEX},"secret":HEX}
 *
 * All fields are authenticated, together with the key's purpose, which is not stored in the file. So an
 * encrypted validator key cannot be decrypted as a network key. Each file has a new salt and nonce, so no AES
 * key is used twice. scrypt's cost parameter n is bounded, so a malicious file cannot make the reader use
 * unlimited memory or time.
 *
 * A keystore has exactly one valid JSON text. The reader re-encodes the value that it decoded, and compares
 * the result with the file. So any change to the JSON text is refused.
 *
 * We use scrypt because stored keystores have it, and servers have no keyring.
 */
import { createCipheriv, createDecipheriv, type ScryptOptions, scrypt } from 'node:crypto'
import { promisify } from 'node:util'
import * as z from 'zod'
import { assert } from '../../../core/base/assert.ts'
import { concat, toHex, utf8 } from '../../../core/base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../../core/base/result.ts'
import { unicodeJson, unicodeText } from '../../../core/base/unicode.ts'
import type { Random } from '../../../core/crypto/random.ts'
import type { KeyPurpose } from '../../home/home.ts'
import { hexSchema } from '../../system/files/json-files.ts'
import {
  MAX_KEY_FILE_BYTES,
  MAX_PASSPHRASE_LENGTH,
  MAX_SCRYPT_N,
  MIN_PASSPHRASE_LENGTH,
  MIN_SCRYPT_N,
  SCRYPT_N,
} from '../limits.ts'
import { SEED_WITH_MONTHS_BYTES } from '../trustee-months.ts'

const SECRET_BYTES = 32
const SALT_BYTES = 32
const IV_BYTES = 12
const TAG_BYTES = 16
const KEY_BYTES = 32
const SCRYPT_R = 8
const SCRYPT_P = 1
const runScrypt = promisify<Uint8Array, Uint8Array, number, ScryptOptions, Uint8Array>(scrypt)

/**
 * The passphrase to encrypt with, and scrypt's parameter n. n is a power of two that sets the cost of each
 * guess at the passphrase. Only tests change it.
 */
export interface KeyProtection {
  readonly passphrase: string
  readonly scryptN?: number
}

/** An encrypted secret. Binary fields are in hexadecimal. */
export interface SealedSecret {
  readonly kdf: {
    readonly name: 'scrypt'
    readonly n: number
    readonly r: typeof SCRYPT_R
    readonly p: typeof SCRYPT_P
    readonly salt: string
  }
  readonly cipher: { readonly name: 'aes-256-gcm'; readonly iv: string; readonly tag: string }
  readonly secret: string
}

/** The schemas of an encrypted secret's fields, in file order. Keystores and backups add their own fields. */
export const SEALED_FIELDS: { readonly [K in keyof SealedSecret]: z.ZodType<SealedSecret[K]> } = {
  kdf: z.strictObject({
    name: z.literal('scrypt'),
    n: z.int().refine(isValidScryptCost),
    r: z.literal(SCRYPT_R),
    p: z.literal(SCRYPT_P),
    salt: hexSchema(SALT_BYTES),
  }),
  cipher: z.strictObject({
    name: z.literal('aes-256-gcm'),
    iv: hexSchema(IV_BYTES),
    tag: hexSchema(TAG_BYTES),
  }),
  secret: z.union([hexSchema(SECRET_BYTES), hexSchema(SEED_WITH_MONTHS_BYTES)]),
}

/**
 * Encrypts a key, or a trustee's seed with its month key. `about` states the secret's purpose and includes a
 * domain separation tag. `about` is authenticated but not stored.
 */
export async function sealWithPassphrase(
  secret: Uint8Array,
  about: string,
  { passphrase, scryptN = SCRYPT_N }: KeyProtection,
  random: Random,
): Promise<SealedSecret> {
  assert(hasKeyLength('trustee', secret), 'a secret has 32 bytes, unless it has a month key')
  assert(isValidScryptCost(scryptN), "scrypt's n is a power of two that can be read again")

  const salt = toHex(random(SALT_BYTES))
  const kdf = { name: 'scrypt', n: scryptN, r: SCRYPT_R, p: SCRYPT_P, salt } as const
  const nonce = random(IV_BYTES)
  const iv = toHex(nonce)
  const key = await deriveAesKey(passphrase, kdf)

  const cipher = createCipheriv('aes-256-gcm', key, nonce, { authTagLength: TAG_BYTES })
  cipher.setAAD(encodeAuthenticatedData(kdf, iv, about))
  const encrypted = toHex(concat(cipher.update(secret), cipher.final()))
  return { kdf, cipher: { name: 'aes-256-gcm', iv, tag: toHex(cipher.getAuthTag()) }, secret: encrypted }
}

/**
 * Decrypts the secret. Returns undefined if the passphrase or the purpose (`about`) is wrong, or if the
 * encrypted data was changed.
 */
export async function unsealWithPassphrase(
  sealed: SealedSecret,
  about: string,
  passphrase: string,
): Promise<Uint8Array | undefined> {
  const { kdf, cipher, secret } = sealed
  const key = await deriveAesKey(passphrase, kdf)

  const decipher = createDecipheriv('aes-256-gcm', key, Uint8Array.fromHex(cipher.iv), {
    authTagLength: TAG_BYTES,
  })
  decipher.setAAD(encodeAuthenticatedData(kdf, cipher.iv, about))
  decipher.setAuthTag(Uint8Array.fromHex(cipher.tag))

  const decrypted = decipher.update(Uint8Array.fromHex(secret))
  try {
    return concat(decrypted, decipher.final())
  } catch {
    return undefined
  }
}

export function encodeCanonicalJsonFile(content: object): Uint8Array {
  return utf8(`${JSON.stringify(content)}\n`)
}

/**
 * Decodes a file that {@link encodeCanonicalJsonFile} wrote, even if an editor has changed its encoding or
 * removed its last newline. Returns undefined after any other change.
 */
export function decodeCanonicalJsonFile<T extends object>(
  file: Uint8Array,
  schema: z.ZodType<T>,
): T | undefined {
  if (file.length > MAX_KEY_FILE_BYTES) return undefined
  const parsed = schema.safeParse(unicodeJson(file))
  const isAsWritten = JSON.stringify(parsed.data) === unicodeText(file)?.text.replace(/\n$/, '')
  return isAsWritten ? parsed.data : undefined
}

/** Whether a secret has the right length. Only a trustee's can be longer than 32 bytes. */
export function hasKeyLength(purpose: KeyPurpose, { length }: Uint8Array): boolean {
  return length === SECRET_BYTES || (purpose === 'trustee' && length === SEED_WITH_MONTHS_BYTES)
}

export interface Keystore extends SealedSecret {
  readonly version: 1
}

const KEYSTORE: z.ZodType<Keystore> = z.strictObject({ version: z.literal(1), ...SEALED_FIELDS })

export async function encryptKey(
  key: Uint8Array,
  purpose: KeyPurpose,
  protection: KeyProtection,
  random: Random,
): Promise<Uint8Array> {
  return encodeCanonicalJsonFile({
    version: 1,
    ...(await sealWithPassphrase(key, purposeTagOf(purpose), protection, random)),
  })
}

/** Whether a key file looks like a keystore. A plain key begins with a hexadecimal digit. */
export function isKeystore(file: Uint8Array): boolean {
  return unicodeText(file)?.text.startsWith('{') === true
}

export function decodeKeystore(file: Uint8Array): Result<Keystore, CodedError<'key-invalid'>> {
  const keystore = decodeCanonicalJsonFile(file, KEYSTORE)
  return keystore === undefined
    ? refuse('key-invalid', 'it is not a keystore of this version as psephos writes it; it may be damaged')
    : ok(keystore)
}

/** Decrypts the key. A wrong passphrase, a wrong purpose and a damaged file all give the same error. */
export async function decryptKey(
  keystore: Keystore,
  purpose: KeyPurpose,
  passphrase: string,
): Promise<Result<Uint8Array, CodedError<'passphrase-wrong'>>> {
  const key = await unsealWithPassphrase(keystore, purposeTagOf(purpose), passphrase)
  return key === undefined || !hasKeyLength(purpose, key)
    ? refuse(
        'passphrase-wrong',
        `the passphrase does not open it as a ${purpose} key: give the right passphrase. If it is ` +
          'right, the file is damaged or has another key: restore it from a backup',
      )
    : ok(key)
}

const purposeTagOf = (purpose: KeyPurpose): string => `psephos/keystore/1|${purpose}`

export function normalisePassphrase(text: string): string {
  return text.replace(/\r?\n$/, '').normalize('NFKC')
}

export function findPassphraseError(passphrase: string): string | undefined {
  const { length } = [...passphrase]
  if (length < MIN_PASSPHRASE_LENGTH || length > MAX_PASSPHRASE_LENGTH)
    return `a passphrase has ${MIN_PASSPHRASE_LENGTH} to ${MAX_PASSPHRASE_LENGTH} characters, this one has ${length}`
  if (/\p{Cc}/u.test(passphrase)) return 'a passphrase is one line of text without control characters'
  return undefined
}

function isValidScryptCost(n: number): boolean {
  return n >= MIN_SCRYPT_N && n <= MAX_SCRYPT_N && Number.isInteger(Math.log2(n))
}

function deriveAesKey(passphrase: string, { n, r, p, salt }: SealedSecret['kdf']): Promise<Uint8Array> {
  // Set Node.js's memory limit just above the 128 · r · (n + p) bytes that scrypt needs.
  const maxmem = 128 * r * (n + p + 2)
  return runScrypt(utf8(passphrase), Uint8Array.fromHex(salt), KEY_BYTES, { N: n, r, p, maxmem })
}

/**
 * Joins the fields that AES-GCM authenticates into one text. The text is unambiguous, because only the last
 * field, `about`, can contain the separator.
 */
function encodeAuthenticatedData(
  { name, n, r, p, salt }: SealedSecret['kdf'],
  iv: string,
  about: string,
): Uint8Array {
  return utf8([name, n, r, p, salt, 'aes-256-gcm', iv, about].join('|'))
}
