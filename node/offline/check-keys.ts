/**
 * Checks a home's keys against each other and against its public files. An encrypted key is authenticated, so
 * opening it finds any damage. A plain key has no checksum, so it is compared with the card and the peer id.
 */

import { relative } from 'node:path'
import { fromHex } from '../../core/base/bytes.ts'
import { homeKeyFiles, type KeyFile, type KeyRole } from '../home/home.ts'
import { accessNamedPath } from '../home/owner.ts'
import { inspectKeyFile, type KeyCondition } from '../keys/files/inspect-key.ts'
import type { PassphraseProvider } from '../keys/files/key-files.ts'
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

export type KeyClaims = { readonly [K in KeyRole]-?: KeyClaim | undefined }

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

/** Checks the keys against the claims for each set, by its number. Fails with `passphrase-wrong` if the passphrase opens none of them. */
export async function checkHomeKeys(
  directory: string,
  claimsBySet: ReadonlyMap<number, KeyClaims>,
  options: KeyCheckOptions,
): Promise<CheckedKeys> {
  const faults: FileDamage[] = []
  const conditions = new Set<KeyCondition['is']>()

  const check = async (set: number, role: KeyRole): Promise<string | undefined> => {
    const file = homeKeyFiles(directory, set)[role]
    const [path, claim] = [relative(directory, file.path), claimsBySet.get(set)?.[role]]
    const source = options.replaced?.get(path) ?? file.path
    const key = await accessNamedPath(source, () => inspectKey(role, { ...file, path: source }, options.ask))
    conditions.add(key.is)

    if (key.is === 'missing' && (role === 'network' || claim !== undefined))
      faults.push({ path, kind: role === 'network' ? 'file' : 'missing-key', what: `${source} is missing` })
    if (key.is === 'damaged' || key.is === 'refused') faults.push({ path, kind: 'file', what: key.what })
    if (key.is !== 'plain' && key.is !== 'opened') return claim?.name

    // A backup may have an earlier key under this name. A killed `keys retire` leaves a later set's key here.
    const { name } = key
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
    const key = await inspectKey(role, homeKeyFiles(directory, set)[role], ask)
    if ('name' in key) names.push(key.name)
  }
  return names
}

function inspectKey(
  role: KeyRole,
  file: KeyFile,
  ask: PassphraseProvider | undefined,
): Promise<KeyCondition> {
  return inspectKeyFile(role, file, ask).catch((error: unknown) => ({
    is: 'damaged',
    what: describeDamageOrRethrow(error),
  }))
}
