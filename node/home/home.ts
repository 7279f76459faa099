/**
 * Reads a node's home directory, which contains:
 *
 *     genesis.json          defines the network; identical on every node (missing until the founders have agreed on it)
 *     checkpoint.json       the changes of validators (missing until the first; `checkpoint.ts`)
 *     node.yaml             this node's settings (`settings.ts`)
 *     peer-id               public: the id by which others dial the node; local commands can read it
 *                           without a key
 *     card.json             public: the institution's card, or a short card for just its trustee (`card.ts`)
 *     keys/network.key      the private key behind the peer id
 *     keys/validator.key    signs consensus statements (missing if the node is not a validator)
 *     keys/trustee.seed     the trustee's seed and any month key, from which its secrets follow
 *                           (missing if the node is not a trustee)
 *     keys/1/, keys/2/      a further validator's key, seed and card from each rotation (`../keys/`)
 *     has-blocks            shows that `data/` must have a chain (`lost-data.ts`)
 *     data/                 database, WAL and last-signed record; created by the daemon, and
 *                           locked by the process that uses the home
 *     data/recorder/        the recent log and status, for `psephos support` (`../monitoring/recorder/`)
 */

import { statSync } from 'node:fs'
import { readdir, readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import type { TrustRoot } from '../../client/types.ts'
import { fromUtf8 } from '../../core/base/bytes.ts'
import { present } from '../../core/base/present.ts'
import { shell } from '../../core/base/shell.ts'
import { unicodeText } from '../../core/base/unicode.ts'
import { hasErrorCode } from '../../core/base/unknown.ts'
import { networkIdOf, parseGenesis } from '../../core/ledger/genesis.ts'
import type { Genesis } from '../../core/ledger/types.ts'
import { NodeError } from '../system/error.ts'
import { type NodeSettings, parseSettings } from './settings.ts'

export interface HomeOfNoNetwork {
  readonly directory: string
  readonly settings: NodeSettings
  /** The warnings about `node.yaml`, if it has any. */
  readonly warnings?: readonly string[]
  /** Undefined if the file `peer-id` is missing. */
  readonly peerId?: string
}

const CARRIAGE_RETURN = 13

/** The likely cause if no peer knows the network of a genesis file with `hasOtherLineEnds`. */
export const OTHER_LINE_ENDS: string =
  'the genesis file has Windows line ends, so another program has probably saved it again. That changes the ' +
  'identity of the network: copy the original file'

export interface PublicHome extends HomeOfNoNetwork {
  readonly genesis: Genesis
  /** SHA-256 of `genesis.json`. */
  readonly networkId: Uint8Array
}

export type KeyPurpose = 'network' | 'validator' | 'trustee' | 'administrator' | 'registrar'

/** The keys of a home that have a file each. */
export type KeyRole = 'network' | 'validator' | 'trusteeSeed'

export interface KeyFile {
  readonly path: string
  readonly purpose: KeyPurpose
}

/** Returns the folder of a key set. The first set, whose number is 0, lies beside the network key. */
export function keySetPath(directory: string, number: number): string {
  return join(directory, 'keys', number === 0 ? '' : `${number}`)
}

/** Lists the numbers of a home's key sets in ascending order, beginning with 0. */
export async function listKeySetNumbers(directory: string): Promise<readonly number[]> {
  const folder = keySetPath(directory, 0)
  const names = (await pathExists(folder)) ? await readdir(folder) : []
  return [0, ...names.filter((name) => /^[1-9]\d{0,8}$/.test(name)).map(Number)].sort((a, b) => a - b)
}

export function homeKeyFiles(directory: string, set = 0): Readonly<Record<KeyRole, KeyFile>> {
  const keys = keySetPath(directory, set)
  return {
    network: { path: join(directory, 'keys', 'network.key'), purpose: 'network' },
    validator: { path: join(keys, 'validator.key'), purpose: 'validator' },
    trusteeSeed: { path: join(keys, 'trustee.seed'), purpose: 'trustee' },
  }
}

/** Lists the key files that exist in any set of a home, without the network key. */
export async function listKeySetFiles(directory: string): Promise<readonly KeyFile[]> {
  const files: KeyFile[] = []
  for (const number of await listKeySetNumbers(directory)) {
    const { validator, trusteeSeed } = homeKeyFiles(directory, number)
    for (const file of [validator, trusteeSeed]) if (await pathExists(file.path)) files.push(file)
  }
  return files
}

export const BACKUP_MANIFEST = 'backup.json'

/**
 * Paths of a node's stored data. `restored` and `keyInUse` mark a home that must recover
 * (`safety/restored-home.ts`). `copyWait` and `consent` exist only during a start (`consent.ts`), and
 * `scratch` only for a moment (`system/files/scratch.ts`). `keyLock` holds no data (`key-lock.ts`).
 */
export type DataPaths = Readonly<
  Record<
    | 'data'
    | 'database'
    | 'practiceSegments'
    | 'journal'
    | 'lastSigned'
    | 'restored'
    | 'keyInUse'
    | 'copyWait'
    | 'consent'
    | 'cleanStop'
    | 'scratch'
    | 'startCache'
    | 'keyLock'
    | 'recorder',
    string
  >
>

export function dataPaths(directory: string): DataPaths {
  const data = join(directory, 'data')
  return {
    data,
    database: join(data, 'chain'),
    practiceSegments: join(data, 'segments'),
    journal: join(data, 'journal'),
    lastSigned: join(data, 'last-signed'),
    restored: join(data, 'restored'),
    keyInUse: join(data, 'key-in-use'),
    copyWait: join(data, 'copy-wait'),
    consent: join(data, 'consent'),
    cleanStop: join(data, 'stopped'),
    scratch: join(data, 'scratch'),
    startCache: join(data, 'start-cache'),
    keyLock: join(data, 'key-lock'),
    recorder: join(data, 'recorder'),
  }
}

export function parseGenesisOrThrow(file: Uint8Array, name = 'the genesis file'): TrustRoot {
  const genesis = parseGenesis(file)
  if (!genesis.ok) {
    const wasSavedAgain = fromUtf8(file)?.startsWith('\ufeff') !== false && unicodeText(file) !== undefined
    throw new NodeError(
      'genesis-invalid',
      wasSavedAgain
        ? `${name} was saved again by another program in another encoding, which changes the identity ` +
            'of the network: copy the original file'
        : `${name}: ${genesis.error.detail}`,
    )
  }

  const trust = { genesis: genesis.value, networkId: networkIdOf(file) }
  return file.includes(CARRIAGE_RETURN) ? { ...trust, hasOtherLineEnds: true } : trust
}

export const SETTINGS_NAME = 'node.yaml'

export const settingsPath = (directory: string): string => join(directory, SETTINGS_NAME)
export const genesisPath = (directory: string): string => join(directory, 'genesis.json')
export const peerIdPath = (directory: string): string => join(directory, 'peer-id')
export const cardPath = (directory: string, set = 0): string =>
  join(set === 0 ? directory : keySetPath(directory, set), 'card.json')

export async function readSettings(directory: string, warn?: (line: string) => void): Promise<NodeSettings> {
  const path = settingsPath(directory)
  return parseSettings(await readHomeFile(path), path, warn)
}

export async function readHome(directory: string): Promise<PublicHome> {
  const home = await readPartialHome(directory)
  if ('genesis' in home) return home
  throw new NodeError(
    'genesis-missing',
    `${directory} does not belong to a network yet: give it the genesis file of the founders with ` +
      shell`psephos genesis join --home ${directory} FILE`,
  )
}

export async function readPartialHome(directory: string): Promise<PublicHome | HomeOfNoNetwork> {
  await stat(directory).catch((error: unknown) => {
    throw createUnreadableHomeError(directory, `there is no home directory at ${directory}`, error)
  })

  await requireNotBackup(directory)
  if (await isHomeWithoutGenesis(directory)) return readNodeIdentity(directory)
  const path = genesisPath(directory)
  return {
    ...parseGenesisOrThrow(await readHomeFile(path), path),
    ...(await readNodeIdentity(directory)),
  }
}

/**
 * Fails if the directory is a backup. Running a node in a backup would change its files, and `psephos
 * restore` would then refuse the backup.
 */
export async function requireNotBackup(directory: string): Promise<void> {
  if (await pathExists(join(directory, BACKUP_MANIFEST)))
    throw new NodeError('home-missing', `${directory} is a backup: psephos restore makes a home of it`)
}

async function readNodeIdentity(directory: string): Promise<HomeOfNoNetwork> {
  const warnings: string[] = []
  const settings = await readSettings(directory, (line) => warnings.push(line))
  const idPath = peerIdPath(directory)
  const peerId = (await pathExists(idPath)) ? parsePeerId(await readHomeFile(idPath), idPath) : undefined
  return present({ directory, settings, peerId, warnings: warnings.length > 0 ? warnings : undefined })
}

function parsePeerId(file: Uint8Array, path: string): string {
  const text = unicodeText(file)?.text.trim() ?? ''
  if (!/^12D3KooW[1-9A-HJ-NP-Za-km-z]{44}$/.test(text))
    throw new NodeError(
      'settings-invalid',
      `${path} is not the peer id of an Ed25519 key: correct it, or delete the file`,
    )
  return text
}

export async function isHomeWithoutGenesis(directory: string): Promise<boolean> {
  return (await pathExists(settingsPath(directory))) && !(await pathExists(genesisPath(directory)))
}

/**
 * Whether this user can reach a path. The thread pool and its error for a missing file would cost far more than
 * the look itself. `existsSync` would ask with root's rights while root works as a home's owner.
 */
export async function pathExists(path: string): Promise<boolean> {
  try {
    return statSync(path, { throwIfNoEntry: false }) !== undefined
  } catch {
    return false
  }
}

/** Maximum size of the settings or the genesis file that is loaded. Their readers have lower limits. */
const MAX_HOME_FILE_BYTES = 16 * 1024 * 1024

async function readHomeFile(path: string): Promise<Uint8Array> {
  if ((await pathExists(path)) && statSync(path).size > MAX_HOME_FILE_BYTES)
    throw new NodeError(
      'settings-invalid',
      `${path} is larger than ${MAX_HOME_FILE_BYTES} bytes; is it the right file?`,
    )
  const file = await readFile(path).catch((error: unknown) => {
    throw createUnreadableHomeError(path, `${path} cannot be read; is this a psephos home?`, error)
  })
  return new Uint8Array(file)
}

function createUnreadableHomeError(path: string, messageIfMissing: string, cause: unknown): NodeError {
  if (!hasErrorCode(cause, 'EACCES')) return new NodeError('home-missing', messageIfMissing, cause)
  return new NodeError(
    'wrong-user',
    `only the user of the node may read ${path}: run this command as that user, or as root`,
    cause,
  )
}
