/**
 * Encodes and decrypts the backup of a trustee's keys. One backup covers all future elections, because the
 * trustee's secrets are derived from these keys (`../trustee-secrets.ts`). Only the keys are encrypted. The
 * other fields stay readable, so that people can tell backups apart:
 *
 *     {"version":1,"backup":"trustee","name":TEXT,"network":HEX,"publicKey":HEX,"kdf":...,"cipher":...,"secret":HEX}
 *
 * The last three fields are the same as in a keystore (`./keystore.ts`). All fields are authenticated.
 *
 * Version 2 has a month key beside the seed (`../trustee-months.ts`). Its field `firstMonth`, after `publicKey`,
 * names the first month whose elections it opens.
 */

import * as z from 'zod'
import { toHex } from '../../../core/base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../../core/base/result.ts'
import type { Random } from '../../../core/crypto/random.ts'
import { PUBLIC_KEY_BYTES } from '../../../core/crypto/signatures.ts'
import { isValidPartyName } from '../../home/card.ts'
import { hexSchema } from '../../system/files/json-files.ts'
import {
  decodeTrusteeRoots,
  encodeTrusteeRoots,
  formatMonth,
  parseMonth,
  type TrusteeKeys,
} from '../trustee-months.ts'
import { createUnsignedTrusteeCard } from './cards.ts'
import {
  decodeCanonicalJsonFile,
  encodeCanonicalJsonFile,
  type KeyProtection,
  SEALED_FIELDS,
  type SealedSecret,
  sealWithPassphrase,
  unsealWithPassphrase,
} from './keystore.ts'

const NETWORK_ID_BYTES = 32

/** The content of a trustee's backup, still encrypted. `network` and `publicKey` are hexadecimal. */
export interface TrusteeBackup extends SealedSecret {
  readonly version: 1 | 2
  readonly backup: 'trustee'
  readonly name: string
  readonly network: string
  readonly publicKey: string
  /** Such as `2031-03`. Present in version 2. */
  readonly firstMonth?: string | undefined
}

const BACKUP: z.ZodType<TrusteeBackup> = z
  .strictObject({
    version: z.literal([1, 2]),
    backup: z.literal('trustee'),
    name: z.string().refine(isValidPartyName),
    network: hexSchema(NETWORK_ID_BYTES),
    publicKey: hexSchema(PUBLIC_KEY_BYTES),
    firstMonth: z
      .string()
      .refine((text) => parseMonth(text) !== undefined)
      .optional(),
    ...SEALED_FIELDS,
  })
  .refine(({ version, firstMonth }) => version === trusteeBackupVersionOf(firstMonth))

/**
 * Returns the bytes of a trustee's backup file. The passphrase in `protection` must already have gone through
 * `normalisePassphrase`.
 */
export async function encryptTrusteeBackup(
  trustee: TrusteeKeys & { readonly name: string; readonly networkId: Uint8Array },
  protection: KeyProtection,
  random: Random,
): Promise<Uint8Array> {
  const { seed, months } = trustee
  const { name, publicKey } = createUnsignedTrusteeCard(trustee.name, seed)
  const firstMonth = months && formatMonth(months.month)
  const fields = { name, network: toHex(trustee.networkId), publicKey, firstMonth }

  const secret = encodeTrusteeRoots({ seed, months: months && { ...months, isBackedUp: true } })
  const sealed = await sealWithPassphrase(secret, buildBackupPurposeTag(fields), protection, random)
  return encodeCanonicalJsonFile({
    version: trusteeBackupVersionOf(firstMonth),
    backup: 'trustee',
    ...fields,
    ...sealed,
  })
}

export function decodeTrusteeBackup(file: Uint8Array): Result<TrusteeBackup, CodedError<'backup-invalid'>> {
  const backup = decodeCanonicalJsonFile(file, BACKUP)
  return backup === undefined
    ? refuse(
        'backup-invalid',
        "it is not a trustee's backup of this version as psephos writes it; it may be damaged",
      )
    : ok(backup)
}

/**
 * Decrypts the secret, which `decodeTrusteeRoots` takes apart. A wrong passphrase and a damaged file give the
 * same error.
 */
export async function decryptTrusteeBackup(
  backup: TrusteeBackup,
  passphrase: string,
): Promise<Result<Uint8Array, CodedError<'passphrase-wrong' | 'backup-invalid'>>> {
  const secret = await unsealWithPassphrase(backup, buildBackupPurposeTag(backup), passphrase)
  if (secret === undefined)
    return refuse(
      'passphrase-wrong',
      'the passphrase does not open it: give the right passphrase. If it is right, the file is damaged: use another copy',
    )

  const { seed, months } = decodeTrusteeRoots(secret)
  if (createUnsignedTrusteeCard(backup.name, seed).publicKey !== backup.publicKey)
    return refuse('backup-invalid', 'the seed in it is not the one of the public key that it names')
  if ((months && formatMonth(months.month)) !== backup.firstMonth)
    return refuse('backup-invalid', 'the month key in it is not the one of the month that it names')
  return ok(secret)
}

function trusteeBackupVersionOf(firstMonth: string | undefined): TrusteeBackup['version'] {
  return firstMonth === undefined ? 1 : 2
}

function buildBackupPurposeTag(
  fields: Pick<TrusteeBackup, 'name' | 'network' | 'publicKey' | 'firstMonth'>,
): string {
  const version = fields.firstMonth === undefined ? '1' : `2|${fields.firstMonth}`
  return `psephos/trustee-backup/${version}|${fields.network}|${fields.publicKey}|${JSON.stringify(fields.name)}`
}
