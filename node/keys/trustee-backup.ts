/**
 * Encodes and decrypts the backup of a trustee's seed. One backup covers all past and future elections,
 * because all of the trustee's secrets are derived from the seed (`trustee-secrets.ts`). Only the seed is
 * encrypted. The other fields stay readable, so that people can tell backups apart:
 *
 *     {"version":1,"backup":"trustee","name":TEXT,"network":HEX,"publicKey":HEX,"kdf":...,"cipher":...,"secret":HEX}
 *
 * The last three fields are the same as in a keystore (`keystore.ts`). All fields are authenticated.
 */

import * as z from 'zod'
import { fromHex, ok, type Refusal, type Result, refuse, toHex } from '../../core/base/index.ts'
import { PUBLIC_KEY_BYTES, type Random } from '../../core/crypto/index.ts'
import { isPartyName, trusteeCard } from '../home/card.ts'
import {
  decodeFile,
  encodeFile,
  type Protection,
  SEALED_FIELDS,
  type Sealed,
  seal,
  unseal,
} from './keystore.ts'

const NETWORK_ID_BYTES = 32

/**
 * The content of a trustee's backup. The seed is still encrypted. `network` and `publicKey` are hexadecimal.
 */
export interface TrusteeBackup extends Sealed {
  readonly version: 1
  readonly backup: 'trustee'
  readonly name: string
  readonly network: string
  readonly publicKey: string
}

const BACKUP: z.ZodType<TrusteeBackup> = z.strictObject({
  version: z.literal(1),
  backup: z.literal('trustee'),
  name: z.string().refine(isPartyName),
  network: z.string().refine((text) => fromHex(text, NETWORK_ID_BYTES) !== undefined),
  publicKey: z.string().refine((text) => fromHex(text, PUBLIC_KEY_BYTES) !== undefined),
  ...SEALED_FIELDS,
})

/**
 * Returns the bytes of a trustee's backup file. The passphrase in `protection` must already have gone through
 * `normalisePassphrase`.
 */
export async function encodeBackup(
  trustee: { readonly name: string; readonly networkId: Uint8Array; readonly seed: Uint8Array },
  protection: Protection,
  random: Random,
): Promise<Uint8Array> {
  const { name, publicKey } = trusteeCard(trustee.name, trustee.seed)
  const about = { name, network: toHex(trustee.networkId), publicKey }
  const sealed = await seal(trustee.seed, aboutOf(about), protection, random)
  return encodeFile({ version: 1, backup: 'trustee', ...about, ...sealed })
}

export function decodeBackup(file: Uint8Array): Result<TrusteeBackup, Refusal<'backup-invalid'>> {
  const backup = decodeFile(file, BACKUP)
  return backup === undefined
    ? refuse(
        'backup-invalid',
        "it is not a trustee's backup of this version as psephos writes it; it may be damaged",
      )
    : ok(backup)
}

/** Decrypts the seed. A wrong passphrase and a damaged file give the same error. */
export async function openBackup(
  backup: TrusteeBackup,
  passphrase: string,
): Promise<Result<Uint8Array, Refusal<'passphrase-wrong' | 'backup-invalid'>>> {
  const seed = await unseal(backup, aboutOf(backup), passphrase)
  if (seed === undefined)
    return refuse(
      'passphrase-wrong',
      'the passphrase does not open it: give the right passphrase. If it is right, the file is damaged: use another copy',
    )
  if (trusteeCard(backup.name, seed).publicKey !== backup.publicKey)
    return refuse('backup-invalid', 'the seed in it is not the one of the public key that it names')
  return ok(seed)
}

function aboutOf(of: Pick<TrusteeBackup, 'name' | 'network' | 'publicKey'>): string {
  return `psephos/trustee-backup/1|${of.network}|${of.publicKey}|${JSON.stringify(of.name)}`
}
