/** Reads the files with which `psephos repair --backup` replaces damaged ones, and checks that they fit. */

import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { PassphraseProvider } from '../home/keys/keys.ts'
import { runAsRootIfPathNamed } from '../home/owner.ts'
import { FORGOTTEN_FOLDER } from '../home/trustee-forgotten.ts'
import { listFolder } from '../system/files/folders.ts'
import { inspectHomeFiles } from './check-files.ts'
import { isFileSameAsInBackup } from './compare-backup.ts'
import {
  type BackupManifest,
  createInvalidBackupError,
  findFileHashInManifest,
  loadBackupManifest,
} from './manifest.ts'

const SEED = 'keys/trustee.seed'

export interface ReplacementFiles {
  readonly files: ReadonlyMap<string, Uint8Array>
  /** What the operator loses with them. */
  readonly lines: readonly string[]
}

/** Loads these files from a backup of the same home. Fails with `backup-invalid`. */
export async function loadReplacementFiles(
  { home, backup }: { readonly home: string; readonly backup: string },
  paths: readonly string[],
  ask: PassphraseProvider,
): Promise<ReplacementFiles> {
  const manifest = await loadBackupManifest(backup)
  const comparisons = ['peer-id', 'card.json', 'keys/network.key'].map((path) =>
    isFileSameAsInBackup(home, manifest, path),
  )
  if (!(await Promise.all(comparisons)).includes(true))
    throw createInvalidBackupError(`${backup} is of another home`)

  const files = new Map<string, Uint8Array>()
  for (const path of paths) {
    if (!(await isFileSameAsInBackup(backup, manifest, path)))
      throw createInvalidBackupError(`${join(backup, path)} is missing, or was changed after the backup`)
    files.set(path, await runAsRootIfPathNamed(backup, () => readFile(join(backup, path))))
  }

  const keys = paths.filter((path) => path.startsWith('keys/'))
  if (keys.length > 0) {
    const { faults } = await inspectHomeFiles(home, { ask, replaced: { backup, paths: keys } })
    // If another file is taken as well, that one may be the cause. The next repair shows it.
    const fault = keys.length === paths.length ? faults.find(({ path }) => keys.includes(path)) : undefined
    if (fault !== undefined) throw createInvalidBackupError(fault.what)
  }
  if (paths.includes(SEED)) await requireNoForgottenKeysInBackup(home, manifest)

  const { madeAt } = manifest
  const lines = []
  if (files.has(SEED))
    lines.push(`Month keys made after ${madeAt} are not in this backup: psephos trustee restore has them.`)
  if (files.has('node.yaml')) lines.push(`node.yaml gets the settings of ${madeAt}.`)
  return { files, lines }
}

async function requireNoForgottenKeysInBackup(home: string, manifest: BackupManifest): Promise<void> {
  for (const name of await listFolder(join(home, FORGOTTEN_FOLDER)))
    if (
      /^\d+-\d+\.json$/.test(name) &&
      findFileHashInManifest(manifest, `${FORGOTTEN_FOLDER}/${name}`) === undefined
    )
      throw createInvalidBackupError(
        'this backup has month keys that the trustee has forgotten since, so destroy it',
      )
}
