/**
 * Checks a home's keys against each other and against its public files. An encrypted key is authenticated, so
 * opening it finds any damage. A plain key has no checksum, so it is compared with the card and the peer id.
 */

import { relative } from 'node:path'
import { fromHex, hasErrorCode, toHex } from '../../core/base/index.ts'
import { publicKeyOf } from '../../core/crypto/index.ts'
import { derivePeerName } from '../../network/index.ts'
import { systemFiles } from '../../storage/index.ts'
import { homeKeyFiles, type KeyFile } from '../home/home.ts'
import { accessNamedPath } from '../home/owner.ts'
import { decodeKeyFile, type PassphraseProvider } from '../keys/files/key-files.ts'
import { isKeystore } from '../keys/files/keystore.ts'
import type { NodeKeys } from '../keys/key-set.ts'
import { MAX_KEY_FILE_BYTES } from '../keys/limits.ts'
import { decodeTrusteeRoots } from '../keys/trustee-months.ts'
import { deriveTrusteePublicKey } from '../keys/trustee-secrets.ts'
import { NodeError } from '../system/error.ts'
import { describeDamageOrRethrow } from './check-chain.ts'

/**
 * A damaged or missing file. `path` is relative to the home, and `what` is a sentence that names the file.
 */
export interface FileDamage {
  readonly path: string
  /**
   * - `file`: only a backup or the operator can replace it.
   * - `missing-key`: the card names this key, but the node also starts without it.
   * - `trustee-record`: without it, the trustee could decrypt twice.
   * - `trustee-note`: the trustee works without it.
   */
  readonly kind: 'file' | 'missing-key' | 'trustee-record' | 'trustee-note'
  readonly what: string
}

/** The public name of a key, and the file that states it. A file without a signature may be wrong itself. */
export interface KeyClaim {
  readonly name: string
  readonly file: string
  readonly isSigned: boolean
}

export type KeyClaims = { readonly [K in keyof NodeKeys]-?: KeyClaim | undefined }

export interface KeyCheckOptions {
  /** Without it, encrypted keys stay closed, and only their form is checked. */
  readonly ask?: PassphraseProvider | undefined
  /** For some paths in the home, the file of a backup to read in their place. */
  readonly replaced?: ReadonlyMap<string, string>
}

export interface CheckedKeys {
  readonly faults: readonly FileDamage[]
  /** Whether a key stayed closed for want of the passphrase. */
  readonly isLocked: boolean
  /** The validator's public key in each key set, from the key or its card. Empty if one is unknown. */
  readonly validators: readonly Uint8Array[]
  readonly peerId: string | undefined
}

const PUBLIC_NAMES: Readonly<Record<keyof NodeKeys, (secret: Uint8Array) => string>> = {
  network: derivePeerName,
  validator: (secret) => toHex(publicKeyOf(secret)),
  trusteeSeed: (secret) => toHex(deriveTrusteePublicKey(decodeTrusteeRoots(secret).seed)),
}

/** Checks the keys against the claims for each set, by its number. Fails with `passphrase-wrong` if the passphrase opens none of them. */
export async function checkHomeKeys(
  directory: string,
  claimsBySet: ReadonlyMap<number, KeyClaims>,
  options: KeyCheckOptions,
): Promise<CheckedKeys> {
  const faults: FileDamage[] = []
  const conditions = new Set<KeyCondition['is']>()

  const check = async (set: number, role: keyof NodeKeys): Promise<string | undefined> => {
    const file = homeKeyFiles(directory, set)[role]
    const [path, claim] = [relative(directory, file.path), claimsBySet.get(set)?.[role]]
    const source = options.replaced?.get(path) ?? file.path
    const key = await accessNamedPath(source, () => tryDecryptKeyFile({ ...file, path: source }, options.ask))
    conditions.add(key.is)

    if (key.is === 'missing' && (role === 'network' || claim !== undefined))
      faults.push({ path, kind: role === 'network' ? 'file' : 'missing-key', what: `${source} is missing` })
    if (key.is === 'damaged' || key.is === 'refused') faults.push({ path, kind: 'file', what: key.what })
    if (key.is !== 'plain' && key.is !== 'opened') return claim?.name

    // A backup may have an earlier key under this name. A killed `keys retire` leaves a later set's key here.
    const name = PUBLIC_NAMES[role](key.secret)
    const isNamed = [...claimsBySet].some(([number, claims]) => number >= set && claims[role]?.name === name)
    if ((key.is === 'opened' && source === file.path) || claim === undefined || isNamed) return name
    faults.push({ path, kind: 'file', what: `${source} is not the key that ${claim.file} names` })
    if (claim.isSigned) return claim.name
    faults.push({ path: claim.file, kind: 'file', what: `${claim.file} does not fit ${source}` })
    return name
  }

  const peerId = await check(0, 'network')
  const validators: (Uint8Array | undefined)[] = []
  for (const set of claimsBySet.keys()) {
    const name = await check(set, 'validator')
    validators.push(name === undefined ? undefined : fromHex(name))
    await check(set, 'trusteeSeed')
  }

  if (conditions.has('refused') && !conditions.has('opened'))
    throw new NodeError(
      'passphrase-wrong',
      'the passphrase opens no encrypted key of the home: give the right one',
    )

  return {
    faults,
    isLocked: conditions.has('locked'),
    validators: validators.every((key) => key !== undefined) ? validators : [],
    peerId,
  }
}

/** Returns the public keys of those key files of a set that open, in hexadecimal. */
export async function readPublicKeys(
  directory: string,
  set: number,
  ask: PassphraseProvider | undefined,
): Promise<readonly string[]> {
  const names: string[] = []
  for (const role of ['validator', 'trusteeSeed'] as const) {
    const key = await tryDecryptKeyFile(homeKeyFiles(directory, set)[role], ask)
    if ('secret' in key) names.push(PUBLIC_NAMES[role](key.secret))
  }
  return names
}

type KeyCondition =
  | { readonly is: 'missing' | 'locked' }
  | { readonly is: 'plain' | 'opened'; readonly secret: Uint8Array }
  | { readonly is: 'damaged' | 'refused'; readonly what: string }

async function tryDecryptKeyFile(
  { path, purpose }: KeyFile,
  ask: PassphraseProvider | undefined,
): Promise<KeyCondition> {
  try {
    const file = await systemFiles.read(path, MAX_KEY_FILE_BYTES)
    if (file === undefined) return { is: 'missing' }
    return {
      is: isKeystore(file) ? 'opened' : 'plain',
      secret: await decodeKeyFile(path, file, purpose, ask),
    }
  } catch (error) {
    if (hasErrorCode(error, 'passphrase-missing')) return { is: 'locked' }
    if (hasErrorCode(error, 'passphrase-wrong'))
      return { is: 'refused', what: `${path} does not open with the passphrase of the other keys` }
    const what = hasErrorCode(error, 'key-invalid')
      ? (error as NodeError).message
      : describeDamageOrRethrow(error)
    return { is: 'damaged', what }
  }
}
