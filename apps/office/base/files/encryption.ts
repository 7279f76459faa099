/**
 * Encrypts the files with voting codes, registers and names in a desk's folder. `read-write.ts` passes each read and
 * write through here, so the office's other code treats them like the plain files of the commands. A file is:
 *
 *     psephos/encrypted/1 KIND LF     a random nonce     the content under AES-256-GCM     the tag
 *
 * Each kind has its own key, derived from the registrar's signing key. So a desk can keep the registers open
 * while the codes are locked, and can find and delete files without a key. The desk says which kind each file is.
 * The kind `names` takes the administrator's key, for the lists of a desk that has no registrar's key.
 * Reading goes by a file's first line alone, so plain files of earlier releases are read as they are.
 */

import { createCipheriv, createDecipheriv } from 'node:crypto'
import { open } from 'node:fs/promises'
import { relative, resolve, sep } from 'node:path'
import { assert } from '../../../../core/base/assert.ts'
import { equalBytes, utf8 } from '../../../../core/base/bytes.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { deriveBytes } from '../../../../core/crypto/hash.ts'
import { systemRandom } from '../../../../node/system/random.ts'
import { say } from '../diagnostics/message.ts'
import { Refusal } from '../diagnostics/refusal.ts'

const KINDS = ['codes', 'register', 'names'] as const
export type SecretKind = (typeof KINDS)[number]

/** Returns the office whose signing key opens a kind of file. */
export function officeOf(kind: SecretKind): 'administrator' | 'registrar' {
  return kind === 'names' ? 'administrator' : 'registrar'
}

/** Returns the key of a kind of file; undefined while it is locked. */
export type FileKeys = (kind: SecretKind) => Uint8Array | undefined

/** Returns the kind of a file from the segments of its path below the directory. */
export type FileKinds = (segments: readonly string[]) => SecretKind | 'plain'

export type FileChunks = AsyncIterable<Uint8Array | string> | Iterable<Uint8Array | string>

const NONCE_BYTES = 12
const TAG_BYTES = 16

/** A key is locked. This is no `OfficeError`, so that no caller mistakes it for a damaged or missing file. */
export class LockedError extends Error {
  readonly code: string = 'passphrase-missing'
  readonly kind: SecretKind
  constructor(message: string, kind: SecretKind) {
    super(message)
    this.kind = kind
  }
}

interface Mount {
  readonly directory: string
  readonly keys: FileKeys
  readonly kindOf: FileKinds
}

/** The path decides and not the caller, so that no caller can forget to encrypt. */
const mounts = new Set<Mount>()

/** Encrypts the files below a directory by their kinds, until the returned function is called. */
export function encryptBelow(directory: string, keys: FileKeys, kindOf: FileKinds): () => void {
  const mount = { directory: resolve(directory) + sep, keys, kindOf }
  mounts.add(mount)
  return () => void mounts.delete(mount)
}

/** Encrypts each file of a temporary directory like `source`, whose content it gets. */
export function encryptLike(source: string, directory: string): () => void {
  const mount = mountOf(source)
  const kind = kindAt(source)
  return mount ? encryptBelow(directory, mount.keys, () => kind) : () => {}
}

export function deriveFileKey(privateKey: Uint8Array, kind: SecretKind): Uint8Array {
  return deriveBytes(privateKey, labelOf(kind), 32)
}

/** Returns the chunks to write to `path`. Throws before the first one if the key is locked. */
export function storedChunks(path: string, chunks: FileChunks): FileChunks {
  const kind = kindAt(path)
  return kind === 'plain' ? chunks : encrypt(kind, requireKey(path, kind), chunks)
}

/** Guards a writer that cannot encrypt. */
export function assertPlain(path: string): void {
  assert(kindAt(path) === 'plain', `${path} must be encrypted, so it is written with storedChunks`)
}

async function* encrypt(kind: SecretKind, key: Uint8Array, chunks: FileChunks): AsyncGenerator<Uint8Array> {
  const nonce = systemRandom(NONCE_BYTES)
  const cipher = createCipheriv('aes-256-gcm', key, nonce)
  yield Buffer.concat([firstLineOf(kind), nonce])
  for await (const chunk of chunks) yield cipher.update(typeof chunk === 'string' ? utf8(chunk) : chunk)
  yield Buffer.concat([cipher.final(), cipher.getAuthTag()])
}

/** Returns the content of the bytes that were read from `path`. */
export function decryptStored(path: string, stored: Uint8Array): Uint8Array {
  const kind = kindIn(stored)
  const plain = kind ? decrypt(kind, requireKey(path, kind), stored) : stored
  if (plain) return plain
  throw new Refusal('desk-damaged', say.files.foreign({ path }), 'restore-folder')
}

/** Returns a file's bytes under another private key of the same office; undefined unless the `old` one opens them. */
export function reencrypt(
  stored: Uint8Array,
  old: Uint8Array,
  present: Uint8Array,
): AsyncIterable<Uint8Array> | undefined {
  const kind = kindIn(stored)
  const plain = kind && decrypt(kind, deriveFileKey(old, kind), stored)
  return kind && plain && encrypt(kind, deriveFileKey(present, kind), [plain])
}

function decrypt(kind: SecretKind, key: Uint8Array, stored: Uint8Array): Uint8Array | undefined {
  const body = stored.subarray(firstLineOf(kind).length)
  try {
    const nonce = body.subarray(0, NONCE_BYTES)
    const cipher = createDecipheriv('aes-256-gcm', key, nonce, { authTagLength: TAG_BYTES })
    const plain = cipher.setAuthTag(body.subarray(-TAG_BYTES)).update(body.subarray(NONCE_BYTES, -TAG_BYTES))
    cipher.final()
    return new Uint8Array(plain.buffer, plain.byteOffset, plain.length)
  } catch {
    return undefined
  }
}

/** Throws a {@link LockedError} if reading the file would. */
export async function requireUnlocked(path: string): Promise<void> {
  const kind = mountOf(path) && (await loadKind(path))
  if (kind) requireKey(path, kind)
}

/** Returns the kind that a file is stored as; undefined if it is plain or missing. */
export async function loadKind(path: string): Promise<SecretKind | undefined> {
  await using file = await open(path, 'r').catch(ignoreError)
  if (file === undefined) return undefined
  const head = new Uint8Array(firstLineOf('register').length)
  await file.read(head, 0, head.length, 0)
  return kindIn(head)
}

function requireKey(path: string, kind: SecretKind): Uint8Array {
  const mount = mountOf(path)
  if (mount === undefined)
    throw new Refusal('file-unreadable', say.files.encrypted({ path }), 'save-unencrypted')

  const key = mount.keys(kind)
  if (key === undefined) throw new LockedError(`${path} opens only with the ${officeOf(kind)}'s key`, kind)
  return key
}

function mountOf(path: string): Mount | undefined {
  return [...mounts].findLast(({ directory }) => resolve(path).startsWith(directory))
}

function kindAt(path: string): ReturnType<FileKinds> {
  const mount = mountOf(path)
  return mount?.kindOf(relative(mount.directory, path).split(sep)) ?? 'plain'
}

function kindIn(stored: Uint8Array): SecretKind | undefined {
  return KINDS.find((kind) => equalBytes(stored.subarray(0, firstLineOf(kind).length), firstLineOf(kind)))
}

function labelOf(kind: SecretKind): string {
  return `psephos/encrypted/1 ${kind}`
}

function firstLineOf(kind: SecretKind): Uint8Array {
  return utf8(`${labelOf(kind)}\n`)
}
