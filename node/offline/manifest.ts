/**
 * Copies and hashes the files of a backup, and encodes its manifest, `backup.json`. The manifest holds the
 * home's name, the id of the last block, and the length and SHA-256 of each file.
 *
 * The hashes detect accidental corruption. They do not detect tampering, because an attacker can change the
 * manifest too. The chain's certificates protect against tampering.
 */

import { createHash } from 'node:crypto'
import { chmod, copyFile, open, readdir, stat, statfs, utimes } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import * as z from 'zod'
import { fromJson, utf8 } from '../../core/base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../core/base/result.ts'
import { megabytes } from '../../core/base/text.ts'
import { createPrivateDirectory } from '../../storage/files.ts'
import { BACKUP_MANIFEST, pathExists } from '../home/home.ts'
import { MAX_NAME_LENGTH } from '../home/limits.ts'
import { accessNamedPath } from '../home/owner.ts'
import { NodeError } from '../system/error.ts'
import { syncDirectory } from '../system/files/durable-writes.ts'
import { hexSchema } from '../system/files/json-files.ts'
import { BACKUP_SLACK_BYTES, MAX_BACKUP_FILES, MAX_BACKUP_MANIFEST_BYTES } from './limits.ts'

/**
 * A file in a backup. `path` is relative to the backup's directory and uses `/` as the separator. `sha256` is
 * in hexadecimal.
 */
export interface BackupFile {
  readonly path: string
  readonly bytes: number
  readonly sha256: string
}

/**
 * The last block of a chain. At height 0, `blockId` is the network id, or null if the home has no network.
 */
interface ChainHead {
  readonly height: number
  readonly blockId: string | null
}

export interface BackupManifest extends ChainHead {
  readonly version: 1
  readonly backup: 'home'
  readonly name: string
  /** Network id in hexadecimal. Null if the home has no network yet. */
  readonly network: string | null
  readonly madeAt: string
  readonly release: string
  /** The number of disposed elections and removed files whose data the backup no longer has. Absent if 0. */
  readonly erased?: number | undefined
  /** Set if the node had not yet fetched all older blocks after a state sync. */
  readonly lacksHistory?: true | undefined
  readonly files: readonly BackupFile[]
}

const HASH: z.ZodType<string> = hexSchema(32)
const FILE: z.ZodType<BackupFile> = z.strictObject({
  path: z.string().refine(isAllowedBackupPath),
  bytes: z.int().nonnegative(),
  sha256: HASH,
})
const MANIFEST: z.ZodType<BackupManifest> = z.strictObject({
  version: z.literal(1),
  backup: z.literal('home'),
  name: z.string().max(MAX_NAME_LENGTH),
  network: HASH.nullable(),
  height: z.int().nonnegative(),
  blockId: HASH.nullable(),
  madeAt: z.iso.datetime(),
  release: z.string().max(MAX_NAME_LENGTH),
  erased: z.int().positive().optional(),
  lacksHistory: z.literal(true).optional(),
  files: z
    .array(FILE)
    .max(MAX_BACKUP_FILES)
    .refine((files) => new Set(files.map(({ path }) => path)).size === files.length),
})

export function encodeBackupManifest({ files, ...fields }: BackupManifest): Uint8Array {
  const lines = files.map((file) => `    ${JSON.stringify(file)}`).join(',\n')
  const head = JSON.stringify(fields, null, 2).replace(/\n\}$/, '')
  return utf8(`${head},\n  "files": [\n${lines}\n  ]\n}\n`)
}

/**
 * Decodes a manifest. Refuses it if one of its paths leads outside the backup, or points to the validator's
 * WAL or last-signed record.
 */
export function decodeBackupManifest(
  bytes: Uint8Array,
): Result<BackupManifest, CodedError<'backup-invalid'>> {
  if (bytes.length > MAX_BACKUP_MANIFEST_BYTES)
    return refuse('backup-invalid', `${BACKUP_MANIFEST} has more than ${MAX_BACKUP_MANIFEST_BYTES} bytes`)
  const manifest = MANIFEST.safeParse(fromJson(bytes))
  return manifest.success
    ? ok(manifest.data)
    : refuse(
        'backup-invalid',
        `${BACKUP_MANIFEST} is not a manifest of this release: it is damaged, or of a later release`,
      )
}

/** Loads the manifest of a backup. Fails with `backup-invalid`. */
export async function loadBackupManifest(backup: string): Promise<BackupManifest> {
  const path = join(backup, BACKUP_MANIFEST)
  await using file = await accessNamedPath(path, () => open(path, 'r')).catch((error: unknown) => {
    throw new NodeError(
      'backup-invalid',
      `there is no ${path}: a backup is the directory that psephos backup made`,
      error,
    )
  })

  if ((await file.stat()).size > MAX_BACKUP_MANIFEST_BYTES)
    throw createDamagedBackupError(`${path} has more than ${MAX_BACKUP_MANIFEST_BYTES} bytes`)
  const manifest = decodeBackupManifest(new Uint8Array(await file.readFile()))
  if (!manifest.ok) throw createDamagedBackupError(manifest.error.detail)
  return manifest.value
}

export function createDamagedBackupError(what: string): NodeError {
  return new NodeError('backup-invalid', `${what}; use an older backup`)
}

/** Returns the SHA-256 that a manifest lists for a file, or undefined if the backup lacks the file. */
export function findManifestHash({ files }: BackupManifest, path: string): string | undefined {
  return files.find((file) => file.path === path)?.sha256
}

/**
 * Whether a backup may contain this path. The path must be normalised and relative. Inside `data/` only the
 * database is allowed, because the WAL and the last-signed record must not be copied.
 */
export function isAllowedBackupPath(path: string): boolean {
  const parts = path.split('/')
  if (parts.some((part) => part === '' || part === '.' || part === '..' || /[\\\p{C}]/u.test(part)))
    return false
  return path !== BACKUP_MANIFEST && (parts[0] !== 'data' || (parts[1] === 'chain' && parts.length === 3))
}

/** Copies a file with its time, by which `./compare-backup.ts` tells an edit from damage. */
export async function copyFileKeepingTimes(to: string, from: string, path: string): Promise<void> {
  const copy = join(to, path)
  const { atime, mtime } = await stat(join(from, path))
  await createPrivateDirectory(dirname(copy))
  await copyFile(join(from, path), copy)
  await chmod(copy, 0o600)
  // Some network drives refuse to set a time. The copy is good without it.
  await utimes(copy, atime, mtime).catch(() => undefined)
}

/**
 * Syncs the database's tables that an older backup also has, and returns those that are unchanged. LevelDB
 * never rewrites a table.
 */
export async function syncUnchangedTables(
  directory: string,
  older: BackupManifest,
): Promise<readonly BackupFile[]> {
  const unchanged: BackupFile[] = []
  for (const file of older.files) {
    const path = join(directory, file.path)
    if (!/^data\/chain\/\d+\.ldb$/.test(file.path) || !(await pathExists(path))) continue
    if ((await syncAndHashFile(path)).sha256 === file.sha256) unchanged.push(file)
  }
  return unchanged
}

/**
 * Syncs a directory and everything in it to the disk, and returns the length and SHA-256 of each file. It
 * does not read the files again that are `known` to be synced.
 */
export async function syncAndHashFiles(
  directory: string,
  onRead?: (bytes: number) => void,
  known: readonly BackupFile[] = [],
): Promise<readonly BackupFile[]> {
  const byPath = new Map(known.map((file) => [file.path, file]))
  const files: BackupFile[] = []

  const visit = async (folder: string): Promise<void> => {
    const entries = await readdir(join(directory, folder), { withFileTypes: true })
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const path = folder === '' ? entry.name : `${folder}/${entry.name}`
      if (entry.isDirectory()) await visit(path)
      else files.push(byPath.get(path) ?? { path, ...(await syncAndHashFile(join(directory, path), onRead)) })
    }
    await syncDirectory(join(directory, folder))
  }

  await visit('')
  return files
}

/** Syncs a file to the disk, and returns its length and SHA-256. */
export async function syncAndHashFile(
  path: string,
  onRead?: (bytes: number) => void,
): Promise<Omit<BackupFile, 'path'>> {
  await using file = await open(path, 'r+')
  const hash = createHash('sha256')
  let bytes = 0
  for await (const piece of file.createReadStream({ autoClose: false }) as AsyncIterable<Uint8Array>) {
    hash.update(piece)
    bytes += piece.length
    onRead?.(piece.length)
  }
  await file.sync()
  return { bytes, sha256: hash.digest('hex') }
}

/** Fails with `disk-full` if the directory's disk has less room than `bytes` plus `BACKUP_SLACK_BYTES`. */
export async function requireDiskSpace(directory: string, bytes: number): Promise<void> {
  const { bavail, bsize } = await statfs(directory)
  const [free, needed] = [bavail * bsize, bytes + BACKUP_SLACK_BYTES]
  if (free < needed)
    throw new NodeError(
      'disk-full',
      `${dirname(resolve(directory))} has ${megabytes(free)} free, and ${megabytes(needed)} are ` +
        'needed: make room, or name a directory on another disk',
    )
}

/** Loads a manifest, or returns undefined if that fails. */
export async function tryLoadBackupManifest(backup: string | undefined): Promise<BackupManifest | undefined> {
  return backup === undefined ? undefined : loadBackupManifest(backup).catch(() => undefined)
}
