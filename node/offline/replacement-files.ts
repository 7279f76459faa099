/** Reads the files with which `psephos repair --backup` replaces damaged ones, and checks that they fit. */

import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { toHex } from '../../core/base/bytes.ts'
import { compact } from '../../core/base/lists.ts'
import { sha256Hex } from '../../core/base/sha256.ts'
import { validatorsAt } from '../../core/ledger/state/amendments.ts'
import type { State } from '../../core/ledger/state/state.ts'
import { cardPath, homeKeyFiles, listKeySetNumbers, pathExists } from '../home/home.ts'
import { accessNamedPath } from '../home/owner.ts'
import type { PassphraseProvider } from '../keys/files/key-files.ts'
import { FORGOTTEN_FOLDER } from '../keys/files/trustee-forgotten.ts'
import { NodeError } from '../system/error.ts'
import { listFolder } from '../system/files/folders.ts'
import { inspectHomeFiles, loadKeyClaims } from './check-files.ts'
import { readPublicKeys } from './check-keys.ts'
import { matchesBackup } from './compare-backup.ts'
import {
  type BackupManifest,
  createDamagedBackupError,
  findManifestHash,
  loadBackupManifest,
} from './manifest.ts'

const SEED = 'keys/trustee.seed'

export interface ReplacementFiles {
  readonly files: ReadonlyMap<string, Uint8Array>
  /** What the operator loses with them. */
  readonly lines: readonly string[]
}

interface Sources {
  readonly home: string
  readonly backup: string
  /** The state of the home's chain, if that is sound. */
  readonly state: State | undefined
}

/** Loads these files from a backup of the same home, and a missing card with its keys. Fails with `backup-invalid`. */
export async function loadReplacementFiles(
  sources: Sources,
  paths: readonly string[],
  ask: PassphraseProvider,
): Promise<ReplacementFiles> {
  const { home, backup } = sources
  const manifest = await loadBackupManifest(backup)
  const comparisons = ['peer-id', 'card.json', 'keys/network.key'].map((path) =>
    matchesBackup(home, manifest, path),
  )
  if (!(await Promise.all(comparisons)).includes(true)) throw unfit(`${backup} is of another home`)

  const places = new Map(paths.map((path) => [path, path]))
  for (const set of await listKeySetNumbers(home)) {
    const own = listSetPaths(set)
    if (!own.some((path) => places.has(path))) continue
    const theirs = listSetPaths(await findKeySet(sources, manifest, set, ask))
    const needsCard = !(await pathExists(cardPath(home, set))) && findManifestHash(manifest, theirs[0]!)
    for (const [i, path] of own.entries())
      if (places.has(path) || (i === 0 && needsCard)) places.set(path, theirs[i]!)
  }

  const files = new Map<string, Uint8Array>()
  const replaced = new Map<string, string>()
  for (const [path, place] of places) {
    const source = join(backup, place)
    if (findManifestHash(manifest, place) === undefined)
      throw unfit(`the backup has no ${source}; use one that has it`)
    if (!(await matchesBackup(backup, manifest, place)))
      throw createDamagedBackupError(`${source} is missing, or was changed after the backup`)
    files.set(path, await accessNamedPath(backup, () => readFile(source)))
    replaced.set(path, source)
  }

  if (paths.some((path) => path.startsWith('keys/'))) {
    const { faults } = await inspectHomeFiles(home, { ask, replaced })
    const fault = faults.find(({ path }) => path.startsWith('keys/') && replaced.has(path))
    if (fault !== undefined) throw unfit(fault.what)
  }
  if (paths.includes(SEED)) await refuseForgottenKeys(home, manifest)

  const { madeAt } = manifest
  const lines = []
  if (files.has(SEED))
    lines.push(`Month keys made after ${madeAt} are not in this backup: psephos trustee restore has them.`)
  if (files.has('node.yaml')) lines.push(`node.yaml gets the settings of ${madeAt}.`)
  return { files, lines }
}

const unfit = (what: string): NodeError => new NodeError('backup-invalid', what)

/** Lists the card and the keys of a set, relative to its home. */
function listSetPaths(set: number): readonly string[] {
  const { validator, trusteeSeed } = homeKeyFiles('.', set)
  return [cardPath('.', set), validator.path, trusteeSeed.path]
}

/**
 * Returns the number under which a backup has a key set of the home. `keys retire` renumbers the sets, so the same
 * number can stand for destroyed keys.
 */
async function findKeySet(
  { home, backup, state }: Sources,
  manifest: BackupManifest,
  set: number,
  ask: PassphraseProvider,
): Promise<number> {
  // Only a validator's home has several sets.
  if (findManifestHash(manifest, listSetPaths(0)[1]!) === undefined) return set

  const isOnlySet = (await listKeySetNumbers(home)).length === 1
  for (const opener of [undefined, ask]) {
    const theirs = new Map<string, number>()
    await accessNamedPath(backup, async () => {
      for (const number of await listKeySetNumbers(backup))
        for (const mark of (await readSetMarks(backup, number, opener)).flat()) theirs.set(mark, number)
    })

    const [keys, hashes] = await readSetMarks(home, set, opener)
    // If nothing is left of a home's only set, the chain says which key has the seat.
    const isLost = opener !== undefined && keys.length === 0 && isOnlySet
    const seated = isLost && state ? validatorsAt(state, state.head.height + 1).map(toHex) : []
    const mark = [...keys, ...hashes, ...seated].find((own) => theirs.has(own))
    if (mark !== undefined) return theirs.get(mark)!
  }
  throw unfit(
    `no keys in ${backup} fit ${cardPath(home, set)}; use a backup that was made with these keys or later, ` +
      'such as that of psephos keys rotate. If the card and both keys are lost, restore the newest backup',
  )
}

/** Lists what identifies a key set: the public keys on its card and in its files, and the hashes of those files. */
async function readSetMarks(
  directory: string,
  set: number,
  ask: PassphraseProvider | undefined,
): Promise<readonly [keys: readonly string[], hashes: readonly string[]]> {
  const card = await loadKeyClaims(directory, set).catch(() => undefined)
  const hashes = listSetPaths(set).map((path) =>
    readFile(join(directory, path)).then(sha256Hex, () => undefined),
  )
  const keys = await readPublicKeys(directory, set, ask)
  return [
    compact([card?.validator?.name, card?.trusteeSeed?.name, ...keys]),
    compact(await Promise.all(hashes)),
  ]
}

async function refuseForgottenKeys(home: string, manifest: BackupManifest): Promise<void> {
  for (const name of await listFolder(join(home, FORGOTTEN_FOLDER)))
    if (
      /^\d+-\d+\.json$/.test(name) &&
      findManifestHash(manifest, `${FORGOTTEN_FOLDER}/${name}`) === undefined
    )
      throw unfit('this backup has month keys that the trustee has forgotten since, so destroy it')
}
