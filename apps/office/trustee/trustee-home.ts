/**
 * Creates the home of a trustee that is not a validator, such as a notary. Also backs up and restores a
 * trustee, so that it can move to another machine. Two machines with the same seed would both act as this
 * trustee, so `psephos trustee restore` asks the operator to confirm that the old machine has stopped for
 * good.
 */

import { readFile } from 'node:fs/promises'
import { toHex } from '../../../core/base/bytes.ts'
import { shell } from '../../../core/base/shell.ts'
import {
  decodeTrusteeCard,
  encodeCard,
  requireValidPartyName,
  type TrusteeCard,
} from '../../../node/home/card.ts'
import {
  cardPath,
  genesisPath,
  homeKeyFiles,
  isHomeWithoutGenesis,
  type PublicHome,
  parseGenesisOrThrow,
  pathExists,
  readHome,
} from '../../../node/home/home.ts'
import { createUnsignedTrusteeCard } from '../../../node/keys/files/cards.ts'
import { createHome, type Home } from '../../../node/keys/files/home-keys.ts'
import { generateNodeKeys, loadKey, saveKey } from '../../../node/keys/files/key-files.ts'
import { isKeystore, type KeyProtection } from '../../../node/keys/files/keystore.ts'
import { encryptTrusteeBackup, type TrusteeBackup } from '../../../node/keys/files/trustee-backup.ts'
import { readKeyFile } from '../../../node/keys/private-file.ts'
import {
  createFirstMonthKey,
  encodeTrusteeRoots,
  type TrusteeKeys,
} from '../../../node/keys/trustee-months.ts'
import { openDecryptionRecords } from '../../../node/safety/trustee-decryptions.ts'
import { NodeError } from '../../../node/system/error.ts'
import { replaceFileAtomically } from '../../../node/system/files/durable-writes.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { systemClock } from '../../../node/system/time/clock.ts'
import { OfficeError } from '../base/error.ts'

/** The content of a trustee's home. If `seed` is omitted, a new seed and month key are created. */
export interface TrusteeHomeContent extends Partial<TrusteeKeys> {
  readonly genesisFile: Uint8Array
  readonly name: string
  readonly peers: readonly string[]
}

/**
 * Creates the home of a trustee that is not a validator. Its node accepts no connections, and only dials
 * validators and peers.
 */
export async function createTrusteeHome(
  directory: string,
  { genesisFile, name, peers, seed, months }: TrusteeHomeContent,
  protection?: KeyProtection,
): Promise<{ readonly home: Home; readonly card: TrusteeCard }> {
  const nameless = peers.find((peer) => !/\/p2p\/[^/]+$/.test(peer))
  if (nameless !== undefined)
    throw new NodeError('address-invalid', `${nameless}: an address of a peer ends in /p2p/PEER`)
  requireValidPartyName(name)

  const { network, trusteeSeed } = generateNodeKeys(systemRandom)
  // A restored seed gets no month key that its backup lacks.
  const trusteeMonths = seed === undefined ? createFirstMonthKey(systemRandom) : months
  const keys = { network, trusteeSeed: seed ?? trusteeSeed, trusteeMonths }
  const settings = { name, listen: [], peers, logLevel: 'info' } as const
  const home = await createHome(directory, { genesisFile, settings, keys }, protection)
  return { home, card: createUnsignedTrusteeCard(name, keys.trusteeSeed) }
}

/** Returns the trustee's seed. Fails with `trustee-missing` if the home has none, and if it has several. */
export function requireSeed({ directory, keys }: Home): Uint8Array {
  if (keys.later !== undefined)
    throw new OfficeError(
      'several-keys',
      'this command handles one trustee, but the home has old and new keys from a rotation. psephos backup ' +
        shell`saves them all. To get back to one set, run psephos keys retire --home ${directory}`,
    )
  if (keys.trusteeSeed !== undefined) return keys.trusteeSeed
  throw new NodeError(
    'trustee-missing',
    `${directory} is not the home of a trustee: it has no keys/trustee.seed`,
  )
}

/** Makes a backup of the trustee in a home. The backup is encrypted with its own passphrase. */
export async function backupTrustee(
  home: Home,
  protection: KeyProtection,
): Promise<{ readonly file: Uint8Array; readonly card: TrusteeCard }> {
  const { directory, settings, networkId } = home
  const seed = requireSeed(home)
  const months = home.keys.trusteeMonths

  // Prefer the name on the trustee's card, because a trustee that was restored into a validator's home keeps
  // its own name.
  const path = cardPath(directory)
  const written = (await pathExists(path)) ? decodeTrusteeCard(await readFile(path)) : undefined
  const card = createUnsignedTrusteeCard(written?.name ?? settings.name, seed)

  const file = await encryptTrusteeBackup(
    { name: card.name, networkId, seed, months },
    protection,
    systemRandom,
  )
  return { file, card }
}

export type RestoreTarget =
  | { readonly kind: 'new'; readonly directory: string; readonly genesisFile: Uint8Array }
  | { readonly kind: 'existing'; readonly directory: string; readonly isEncrypted: boolean }

/** Checks whether a backup can be restored into a directory, without changing anything. */
export async function planRestore(
  directory: string,
  { network }: TrusteeBackup,
  genesisFile: Uint8Array | undefined,
): Promise<RestoreTarget> {
  if (genesisFile) requireNetwork(network, parseGenesisOrThrow(genesisFile).networkId, 'the genesis file is')
  if (!(await pathExists(genesisPath(directory))) && !(await isHomeWithoutGenesis(directory))) {
    if (genesisFile === undefined)
      throw new NodeError(
        'home-missing',
        `there is no home at ${directory}; to make one, give --genesis FILE`,
      )
    return { kind: 'new', directory, genesisFile }
  }

  const { networkId }: PublicHome = await readHome(directory)
  requireNetwork(network, networkId, `${directory} is a home`)
  const { network: networkKey, trusteeSeed } = homeKeyFiles(directory)
  if (await pathExists(trusteeSeed.path))
    throw new NodeError(
      'trustee-exists',
      `${trusteeSeed.path} exists, and a trustee's seed is never overwritten: restore into another home`,
    )
  return { kind: 'existing', directory, isEncrypted: isKeystore(await readKeyFile(networkKey.path)) }
}

/** Fails unless the passphrase opens an existing home's keys. All keys of a home share one passphrase. */
export async function requirePassphraseOf(directory: string, passphrase: string): Promise<void> {
  const { path, purpose } = homeKeyFiles(directory).network
  await loadKey(path, purpose, async () => passphrase)
}

/** Restores a trustee from a decrypted backup. Returns the trustee's card, which is the same as before. */
export async function restoreTrustee(
  target: RestoreTarget,
  trustee: TrusteeKeys & Pick<TrusteeHomeContent, 'name' | 'peers'>,
  protection?: KeyProtection,
): Promise<TrusteeCard> {
  const { directory } = target
  // Mark the trustee as restored before writing the seed, so that a restored seed never exists without the
  // mark.
  await openDecryptionRecords(directory).markRestored(systemClock.now())
  if (target.kind === 'new')
    return (await createTrusteeHome(directory, { ...target, ...trustee }, protection)).card

  const card = createUnsignedTrusteeCard(trustee.name, trustee.seed)
  const { path, purpose } = homeKeyFiles(directory).trusteeSeed
  // Replace any existing card. The home has no seed, so such a card can only be left over from an earlier
  // trustee or an interrupted restore.
  await replaceFileAtomically(cardPath(directory), encodeCard(card), 0o644)
  await saveKey(path, encodeTrusteeRoots(trustee), purpose, protection)
  return card
}

function requireNetwork(expected: string, networkId: Uint8Array, what: string): void {
  const actual = toHex(networkId)
  if (actual !== expected)
    throw new NodeError('wrong-network', `${what} of network ${actual}, the backup is of network ${expected}`)
}
