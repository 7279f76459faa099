/**
 * Creates a home with its keys, and loads them. The keys are either all unencrypted or all encrypted with the same
 * passphrase. An encrypted key is bound to its purpose, so that it cannot replace another key (`keystore.ts`).
 */
import { join } from 'node:path'
import { utf8 } from '../../../core/base/bytes.ts'
import { present } from '../../../core/base/present.ts'
import type { Random } from '../../../core/crypto/random.ts'
import { PRIVATE_KEY_BYTES } from '../../../core/crypto/signatures.ts'
import { requirePeerIdInAddress } from '../../../network/peers/addresses.ts'
import { derivePeerName } from '../../../network/peers/peer-id.ts'
import { createPrivateDirectory } from '../../../storage/files.ts'
import { encodeCard } from '../../home/card.ts'
import {
  cardPath,
  genesisPath,
  homeKeyFiles,
  type KeyFile,
  listKeySetNumbers,
  type PublicHome,
  parseGenesisOrThrow,
  pathExists,
  peerIdPath,
  readHome,
  SETTINGS_NAME,
  settingsPath,
} from '../../home/home.ts'
import { formatSettingsYaml, type NodeSettings, parseSettings } from '../../home/settings.ts'
import { NodeError } from '../../system/error.ts'
import { createFileAtomically } from '../../system/files/create-files.ts'
import { createDirectoryAtomically } from '../../system/files/durable-folders.ts'
import { assembleKeySet, type HomeKeys, type KeySet, listSecrets } from '../key-set.ts'
import { createUnsignedTrusteeCard } from './cards.ts'
import { loadKey, memoizePassphraseProvider, type PassphraseProvider, saveKey } from './key-files.ts'
import type { KeyProtection } from './keystore.ts'

export interface Home extends PublicHome {
  readonly peerId: string
  readonly keys: HomeKeys
}

export interface HomeContent {
  readonly settings: NodeSettings
  readonly keys: HomeKeys
  /**
   * The bytes of `card.json`. By default, a home with a trustee gets a short card with the trustee's name and
   * public key.
   */
  readonly card?: Uint8Array
}

/**
 * Creates a home directory durably. Fails with `home-exists` rather than overwrite an existing file. If
 * `protection` is given, all keys are encrypted.
 */
export async function createHome(
  directory: string,
  content: HomeContent & { readonly genesisFile: Uint8Array },
  protection?: KeyProtection,
): Promise<Home> {
  const { genesisFile, keys } = content
  const network = parseGenesisOrThrow(genesisFile)
  const { settings, peerId } = await createHomeWithoutGenesis(directory, content, protection)
  await createFileAtomically(genesisPath(directory), genesisFile, 0o644)
  return { directory, ...network, settings, peerId, keys }
}

/**
 * Creates a home like {@link createHome}, but without a genesis file. `readHome` then fails with
 * `genesis-missing`.
 */
export async function createHomeWithoutGenesis(
  directory: string,
  { settings: wanted, keys, card }: HomeContent,
  protection?: KeyProtection,
): Promise<{ readonly settings: NodeSettings; readonly peerId: string }> {
  const text = formatSettingsYaml(wanted)
  const settings = parseSettings(text, SETTINGS_NAME)

  await createPrivateDirectory(join(directory, 'keys'))
  const files = homeKeyFiles(directory)
  for (const [role, secret] of [['network', keys.network] as const, ...listSecrets(keys)])
    await saveKey(files[role].path, secret, files[role].purpose, protection)

  const peerId = await savePeerId(directory, keys.network)
  const cardFile =
    card ?? (keys.trusteeSeed && encodeCard(createUnsignedTrusteeCard(settings.name, keys.trusteeSeed)))
  if (cardFile !== undefined) await createFileAtomically(cardPath(directory), cardFile, 0o644)
  await createFileAtomically(settingsPath(directory), utf8(text), 0o644)
  return { settings, peerId }
}

/**
 * Creates the home of a node that does not vote: it has only a network key. Fails with `home-exists` if the
 * directory is not empty.
 */
export async function createObserverHome(
  path: string,
  content: { readonly genesisFile: Uint8Array; readonly settings: NodeSettings },
  random: Random,
): Promise<void> {
  for (const address of content.settings.peers) requirePeerIdInAddress(address)
  const keys = { network: random(PRIVATE_KEY_BYTES) }
  await createDirectoryAtomically(path, 'home-exists', (draft) => createHome(draft, { ...content, keys }))
}

async function savePeerId(directory: string, networkKey: Uint8Array): Promise<string> {
  const peerId = derivePeerName(networkKey)
  await createFileAtomically(peerIdPath(directory), utf8(`${peerId}\n`), 0o644)
  return peerId
}

/**
 * Reads a home, including all its keys or only the network key, depending on `which`. Calls `ask` for the
 * passphrase at most once, and only if a key is encrypted.
 */
export async function loadHomeWithKeys(
  directory: string,
  ask?: PassphraseProvider,
  which: 'all keys' | 'network key' = 'all keys',
): Promise<Home> {
  const home = await readHome(directory)
  const askOnce = ask && memoizePassphraseProvider(ask)
  const load = ({ path, purpose }: KeyFile): Promise<Uint8Array> => loadKey(path, purpose, askOnce)
  const loadOptional = async (file: KeyFile): Promise<Uint8Array | undefined> =>
    (await pathExists(file.path)) ? load(file) : undefined

  const network = await load(homeKeyFiles(directory).network)
  const sets = new Map<number, KeySet>()
  for (const number of which === 'all keys' ? await listKeySetNumbers(directory) : []) {
    const { validator, trusteeSeed } = homeKeyFiles(directory, number)
    sets.set(number, assembleKeySet(await loadOptional(validator), await loadOptional(trusteeSeed)))
  }
  const later = sets.size > 1 ? new Map([...sets].slice(1)) : undefined

  const peerId = derivePeerName(network)
  if (home.peerId !== undefined && home.peerId !== peerId)
    throw new NodeError(
      'settings-invalid',
      `${peerIdPath(directory)} is not the peer id of keys/network.key, which is ${peerId}: correct the file`,
    )
  return { ...home, peerId, keys: present({ network, ...sets.get(0), later }) }
}
