/**
 * Stores the secret k, from which the check numbers of all letters follow
 * (docs/specification/return-codes.md). It lies beside the roll of the codes that it was drawn with, is as
 * private as they are, and is deleted with them.
 *
 * The file has k either as a decimal number, or encrypted with AES-256-GCM. The cipher's key is derived from the
 * printer's signing key and not from its passphrase, so the file still opens after a change of passphrase. An
 * encrypted file also has g^k, which becomes public with the return key. So only printing the letters and
 * sending that key need the printer's key.
 *
 * Commands encrypt k only with `--key`, so that a clerk can make codes and letters on a machine without keys.
 */

import { join } from 'node:path'
import { gcm } from '@noble/ciphers/aes.js'
import * as z from 'zod'
import { bigEndian, fromHex, jsonOf, toBigEndian, toHex } from '../../../../core/base/bytes.ts'
import { GENERATOR, ORDER, pointToHex } from '../../../../core/crypto/group.ts'
import { deriveBytes } from '../../../../core/crypto/hash.ts'
import { randomScalar } from '../../../../core/crypto/random.ts'
import { multiplySecret } from '../../../../core/crypto/secrets.ts'
import { isKeyOf } from '../../../../core/election/return-codes/deal-key.ts'
import type { ReturnKey } from '../../../../core/election/return-codes/key.ts'
import { pathExists } from '../../../../node/home/home.ts'
import { hexSchema } from '../../../../node/system/files/json-files.ts'
import { systemRandom } from '../../../../node/system/random.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { readText, replaceFile, writeNewFile } from '../../base/files/read-write.ts'
import { RETURN_SECRET_BYTES_MAX, ROLL_BYTES_MAX } from '../../base/limits.ts'
import type { SigningKey } from '../../network/session.ts'
import { RETURN_SECRET_FILE } from './credentials-file.ts'
import { codeDirectories } from './forget.ts'
import { isRollOf } from './roll-forms.ts'

/** The printer's public key, g^k, and the ciphertext of k, in hexadecimal. */
interface Encrypted {
  readonly registrar: string
  readonly commitment: string
  readonly ciphertext: string
}

export interface ReturnSecret {
  readonly election: string
  /** {@link secretOf} returns k in both cases. */
  readonly stored: bigint | Encrypted
  /** The path of its file, and of the roll that belongs to it. */
  readonly file: string
  readonly roll: string
}

const SECRET_BYTES = 32
const TAG_BYTES = 16
/** Each key of the cipher is derived from g^k, so it encrypts only one message. */
const NONCE = new Uint8Array(12)

const FILE = z.object({
  election: z.string(),
  secret: z.union([
    z
      .string()
      .regex(/^[1-9]\d*$/)
      .transform(BigInt)
      .refine((secret) => secret < ORDER),
    z.object({
      registrar: hexSchema(32),
      commitment: hexSchema(32),
      ciphertext: hexSchema(SECRET_BYTES + TAG_BYTES),
    }),
  ]),
})

/** Draws the secret of an election, and writes it into the directory of its codes. With `key`, encrypts it. */
export async function writeReturnSecret(
  directory: string,
  election: string,
  key?: SigningKey,
): Promise<void> {
  const drawn = randomScalar(systemRandom)
  const secret = key === undefined ? `${drawn}` : encryptSecret(drawn, election, key)
  await writeNewFile(join(directory, RETURN_SECRET_FILE), `${JSON.stringify({ election, secret })}\n`, 0o600)
}

/** Encrypts the secrets of an `old` key in a directory of codes with its successor's key. */
export async function reencryptSecrets(
  directory: string,
  old: SigningKey,
  successor: SigningKey,
): Promise<void> {
  for (const returnSecret of await loadReturnSecrets(directory)) {
    const { election, stored, file } = returnSecret
    if (typeof stored === 'bigint' || stored.registrar !== toHex(old.publicKey)) continue
    const secret = encryptSecret(secretOf(returnSecret, old), election, successor)
    await replaceFile(file, `${JSON.stringify({ election, secret })}\n`, 0o600)
  }
}

function encryptSecret(secret: bigint, election: string, key: SigningKey): Encrypted {
  const commitment = pointToHex(multiplySecret(GENERATOR, secret))
  const ciphertext = createCipher(key, election, commitment).encrypt(toBigEndian(secret, SECRET_BYTES))
  return { registrar: toHex(key.publicKey), commitment, ciphertext: toHex(ciphertext) }
}

function createCipher(
  { privateKey }: SigningKey,
  election: string,
  commitment: string,
): ReturnType<typeof gcm> {
  return gcm(deriveBytes(privateKey, `psephos/return-secret/1|${commitment}|${election}`, 32), NONCE)
}

/** Reads the secrets in a directory of codes: none, one, or one for each ballot paper. It needs no key. */
export async function loadReturnSecrets(directory: string): Promise<readonly ReturnSecret[]> {
  const secrets: ReturnSecret[] = []
  for (const folder of await codeDirectories(directory)) {
    const file = join(folder, RETURN_SECRET_FILE)
    if (!(await pathExists(file))) continue
    const { data } = FILE.safeParse(jsonOf(await readText(file, RETURN_SECRET_BYTES_MAX)))
    if (data === undefined) throw new Refusal('credentials-invalid', say.register.damaged({ file }))
    secrets.push({ election: data.election, stored: data.secret, file, roll: join(folder, 'roll.json') })
  }
  return secrets
}

export function isEncrypted({ stored }: ReturnSecret): boolean {
  return typeof stored !== 'bigint'
}

/** Fails with `return-secret-locked` if the secret is encrypted for another registrar. */
export function requireOwner({ stored, file }: ReturnSecret, publicKey: Uint8Array): void {
  if (typeof stored === 'bigint' || stored.registrar === toHex(publicKey)) return
  throw new Refusal('return-secret-locked', say.returnKey.locked({ file, registrar: stored.registrar }))
}

/** Returns k. If it is encrypted, fails with `passphrase-missing` without a key. */
export function secretOf(returnSecret: ReturnSecret, key?: SigningKey): bigint {
  const { election, stored, file } = returnSecret
  if (typeof stored === 'bigint') return stored
  if (key === undefined)
    throw new Refusal('passphrase-missing', say.returnKey.encrypted({ file }), 'give-printers-key')

  requireOwner(returnSecret, key.publicKey)
  try {
    return bigEndian(createCipher(key, election, stored.commitment).decrypt(fromHex(stored.ciphertext)!))
  } catch (error) {
    throw new Refusal('credentials-invalid', say.register.damaged({ file })).causedBy(error)
  }
}

/** Whether a return key shares this secret, so that the trustees give the digits that were printed with it. */
export function isSharedBy({ stored }: ReturnSecret, key: ReturnKey): boolean {
  return typeof stored === 'bigint' ? isKeyOf(stored, key) : stored.commitment === toHex(key.coefficients[0]!)
}

/** Whether a secret was drawn with the codes of the roll that has this hash. */
export async function belongsTo({ roll }: ReturnSecret, hash: Uint8Array): Promise<boolean> {
  return isRollOf(await readText(roll, ROLL_BYTES_MAX), toHex(hash))
}
