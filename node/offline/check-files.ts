/**
 * Checks all files of a home outside `data/`, with the readers that the daemon uses. It takes no lock and
 * changes nothing, so it works while the node runs.
 *
 * A web certificate, a translation or a note is not checked, because the node starts without it.
 */

import { readdir, readFile } from 'node:fs/promises'
import { basename, join, relative, resolve } from 'node:path'
import type { TrustRoot } from '../../client/types.ts'
import { assert } from '../../core/base/assert.ts'
import { toHex } from '../../core/base/bytes.ts'
import { unicodeText } from '../../core/base/unicode.ts'
import { hasErrorCode } from '../../core/base/unknown.ts'
import { requirePeerIdInAddress } from '../../network/peers/addresses.ts'
import { decodeCard, decodeTrusteeCard } from '../home/card.ts'
import { checkpointPath, loadCheckpointRoot } from '../home/checkpoint.ts'
import {
  cardPath,
  dataPaths,
  genesisPath,
  homeKeyFiles,
  listKeySetNumbers,
  parseGenesisOrThrow,
  pathExists,
  peerIdPath,
  readPartialHome,
  readSettings,
  requireNotBackup,
  settingsPath,
} from '../home/home.ts'
import { accessNamedPath } from '../home/owner.ts'
import type { NodeSettings } from '../home/settings.ts'
import { memoizePassphraseProvider } from '../keys/files/key-files.ts'
import { FORGOTTEN_FOLDER, loadKeyForgettingRecord } from '../keys/files/trustee-forgotten.ts'
import { readHttpToken } from '../keys/private-file.ts'
import { isPermanentTrusteeFile, openDecryptionRecords } from '../safety/trustee-decryptions.ts'
import { NodeError, type NodeErrorCode } from '../system/error.ts'
import { findDamageMessage } from './check-chain.ts'
import {
  type CheckedKeys,
  checkHomeKeys,
  type FileDamage,
  type KeyCheckOptions,
  type KeyClaims,
} from './check-keys.ts'
import { findDamageAgainstBackup } from './compare-backup.ts'
import { isAllowedBackupPath } from './manifest.ts'

export interface FileCheckOptions extends KeyCheckOptions {
  /** The home of which the directory is a fresh copy. Its note names the last backup. */
  readonly original?: string
}

export interface CheckedFiles extends CheckedKeys {
  readonly settings: NodeSettings | undefined
  /** The genesis file, with the checkpoint if that is sound. Undefined if there is no sound genesis file. */
  readonly trust: TrustRoot | undefined
  /** A damaged checkpoint that is not among the faults, because a validator rewrites it from its chain. */
  readonly checkpointFault: FileDamage | undefined
  readonly hasValidatorKey: boolean
}

/** The codes with which a reader refuses a file's content. */
const REFUSALS: readonly NodeErrorCode[] = [
  'settings-invalid',
  'genesis-invalid',
  'checkpoint-invalid',
  'card-invalid',
  'key-invalid',
  'key-missing',
]

/** Reads a file of the home, and notes a fault if it is damaged. */
type TryRead = <T>(path: string, read: () => Promise<T>) => Promise<T | undefined>

type ReadFile = (path: string) => Promise<Uint8Array | undefined>

/** Checks a home's files, and returns their faults. Rejects if the directory is no home, or is unreadable. */
export async function inspectHomeFiles(
  directory: string,
  options: FileCheckOptions = {},
): Promise<CheckedFiles> {
  await requireNotBackup(directory)
  if (!(await pathExists(join(directory, 'keys')))) await readPartialHome(directory)

  const faults: FileDamage[] = []
  const tryRead: TryRead = (path, read) =>
    read().catch((error: unknown) => {
      const isMissing = hasErrorCode(error, 'home-missing')
      if (!isMissing && !hasErrorCode(error, ...REFUSALS)) throw error
      const what = isMissing ? `${path} is missing` : (error as NodeError).message
      faults.push({ path: relative(directory, path), kind: 'file', what })
      return undefined
    })

  const read: ReadFile = (path) => {
    const source = options.replaced?.get(relative(directory, path))
    return source ? accessNamedPath(source, () => readIfExists(source)) : readIfExists(path)
  }

  const settings = await tryRead(settingsPath(directory), () => readSettings(directory))
  const network = await tryRead(genesisPath(directory), () => loadGenesis(directory, read))
  // With sound settings and genesis, only the peer id can make this reader fail.
  if (faults.length === 0) await tryRead(peerIdPath(directory), () => readPartialHome(directory))

  const peerId = unicodeText((await read(peerIdPath(directory))) ?? new Uint8Array())?.text.trim()
  const claims = new Map<number, KeyClaims>()
  for (const set of await listKeySetNumbers(directory)) {
    const card = await tryRead(cardPath(directory, set), () => loadKeyClaims(directory, set, read))
    claims.set(set, { ...inferKeyClaims(peerId, set === 0 ? network : undefined), ...card })
  }
  const keys = await checkHomeKeys(directory, claims, {
    ...options,
    ask: options.ask && memoizePassphraseProvider(options.ask),
  })
  faults.push(...keys.faults)
  if (peerId && keys.peerId !== peerId)
    faults.push({ path: 'peer-id', kind: 'file', what: `${peerIdPath(directory)} is not ${keys.peerId}` })

  if (settings !== undefined) await checkHttpTokenContent(directory, settings, tryRead)
  faults.push(...(await checkTrusteeRecords(directory)))
  const compared = await findDamageAgainstBackup(options.original ?? directory)
  faults.push(...compared.filter(({ path }) => !options.replaced?.has(path)))

  const hasValidatorKey = await pathExists(homeKeyFiles(directory).validator.path)
  const trust =
    network && (await tryRead(checkpointPath(directory), () => loadCheckpointRoot(directory, network)))
  const checkpointFault = network && trust === undefined && hasValidatorKey ? faults.pop() : undefined

  const distinct = faults.filter(
    ({ path }, index) => faults.findIndex((fault) => fault.path === path) === index,
  )
  return { ...keys, faults: distinct, settings, trust: trust ?? network, checkpointFault, hasValidatorKey }
}

async function readIfExists(path: string): Promise<Uint8Array | undefined> {
  return (await pathExists(path)) ? new Uint8Array(await readFile(path)) : undefined
}

/** Reads the genesis file. Returns undefined if the home has no network yet. */
async function loadGenesis(directory: string, read: ReadFile): Promise<TrustRoot | undefined> {
  const path = genesisPath(directory)
  const file = await read(path)
  if (file !== undefined) return parseGenesisOrThrow(file, path)
  if (await pathExists(dataPaths(directory).database)) throw new NodeError('home-missing', path)
  return undefined
}

/** Returns the keys that a set's card names. Rejects if the card is damaged. */
export async function loadKeyClaims(
  directory: string,
  set: number,
  read: ReadFile = readIfExists,
): Promise<Partial<KeyClaims>> {
  const path = cardPath(directory, set)
  const bytes = await read(path)
  if (bytes === undefined && set > 0) throw new NodeError('home-missing', path)
  if (bytes === undefined) return {}

  const [file, card, trusteeCard] = [relative(directory, path), decodeCard(bytes), decodeTrusteeCard(bytes)]
  if (trusteeCard === undefined) throw new NodeError('card-invalid', `${path} is damaged`)
  if (!card.ok || card.value.office !== 'validator')
    return { trusteeSeed: { name: trusteeCard.publicKey, file, isSigned: false } }

  const { publicKey, trustee, addresses } = card.value
  const [address] = addresses
  assert(address !== undefined, "a validator's card has an address")
  return {
    network: { name: requirePeerIdInAddress(address), file, isSigned: true },
    validator: { name: publicKey, file, isSigned: true },
    trusteeSeed: { name: trustee, file, isSigned: true },
  }
}

/** Returns what the peer id and the genesis file say about the keys of a home without a validator's card. */
function inferKeyClaims(peerId: string | undefined, network: TrustRoot | undefined): KeyClaims {
  const seat = network?.genesis.validators.find(({ addresses }) => addresses[0]?.endsWith(`/p2p/${peerId}`))
  return {
    network: peerId ? { name: peerId, file: 'peer-id', isSigned: false } : undefined,
    validator: seat && { name: toHex(seat.publicKey), file: 'genesis.json', isSigned: false },
    trusteeSeed: undefined,
  }
}

/** Checks the token file if it lies in the home. `psephos config check` finds wrong permissions. */
async function checkHttpTokenContent(
  directory: string,
  settings: NodeSettings,
  tryRead: TryRead,
): Promise<void> {
  const path = resolve(directory, settings.httpTokenFile ?? '')
  if (!isAllowedBackupPath(relative(directory, path))) return
  await tryRead(path, () => readHttpToken({ directory, settings })).catch((error: unknown) => {
    if (!hasErrorCode(error, 'key-exposed')) throw error
  })
}

async function checkTrusteeRecords(directory: string): Promise<readonly FileDamage[]> {
  const [folder, decryptions] = [join(directory, 'trustee'), openDecryptionRecords(directory)]
  const names = (await pathExists(folder)) ? await readdir(folder, { recursive: true }) : []
  const paths = names.map((name) => `trustee/${name}`).sort()

  const faults: FileDamage[] = []
  for (const path of paths)
    try {
      const isForgetting = path.startsWith(FORGOTTEN_FOLDER) && /\/\d+-\d+\.json$/.test(path)
      await (isForgetting
        ? loadKeyForgettingRecord(directory, basename(path, '.json'))
        : decryptions.requireUndamagedFile(path))
    } catch (error) {
      if (findDamageMessage(error) === undefined) throw error
      const what = `${join(directory, path)} is damaged or of a later release`
      faults.push({ path, kind: isPermanentTrusteeFile(path) ? 'trustee-record' : 'trustee-note', what })
    }
  return faults
}
