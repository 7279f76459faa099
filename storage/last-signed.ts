/**
 * Implements the `LastSigned` interface with a file, after CometBFT's `privval/file.go`.
 *
 * Before signing, the code durably saves the slot (height, round and step) and the hash of the bytes to be
 * signed. The same write can *reserve* the next steps of the round for given bytes, so that a round needs one
 * sync. After a crash, the file might therefore name statements that were never signed. If the caller asks for
 * the same bytes again, they are signed again. The signature is the same, because Ed25519 is deterministic
 * (RFC 8032 section 5.1.6). So the file contains neither a signature nor a secret.
 *
 * The file has two pairs of copies. Each copy is a line of JSON with a checksum that fills a page, and the highest
 * intact one counts. A new record overwrites one pair, and after the sync also the other:
 *
 * - A power cut can tear only one pair. The other was synced, and covers all that was signed.
 * - Once a signature is made, every copy has its record. So damage to copies never brings back an older record,
 *   and the file is refused if none is intact. Only a power cut can undo the second pair. If both copies of the
 *   first are then damaged too, the file equals a torn one, and the WAL is the remaining guard.
 *
 * The first signature of a process replaces the whole file. That mends damaged copies, and converts the single
 * line that releases up to 0.10 wrote (version 1). A detached file is replaced too, because a restart would not
 * find the writes to it.
 *
 * The file exists even before the validator's first signature, but without a slot. A missing file must
 * therefore have been lost (`double-sign-guards.ts`).
 */
import { crc32 } from 'node:zlib'
import { assert } from '../core/base/assert.ts'
import { concat, equalBytes, fromHex, fromJson, toHex, utf8 } from '../core/base/bytes.ts'
import { Mutex } from '../core/base/mutex.ts'
import { type CodedError, ok, type Result, refuse } from '../core/base/result.ts'
import { sha256 } from '../core/base/sha256.ts'
import { isObject } from '../core/base/unknown.ts'
import { StorageError } from './errors.ts'
import { NO_FILES, systemFiles, toStorageError, withStorageErrors } from './files.ts'
import { LAST_SIGNED_COPY_BYTES, MAX_LAST_SIGNED_BYTES } from './limits.ts'
import type { DurableFiles, LastSigned, OpenFile, SigningSlot } from './types.ts'

const VERSION = 2
const SPACE = 0x20
const NEWLINE = 0x0a

/** The highest slot for which the record was written, and the SHA-256 of the bytes signed in it. */
export interface SignedSlot {
  readonly slot: SigningSlot
  readonly hash: Uint8Array
  /** The hashes of the bytes that may have been signed in the next steps of the round, if any. */
  readonly reserved?: readonly Uint8Array[]
}

/** The content of the file. `recorded` is undefined if nothing was signed yet. */
export interface LastSignedContent {
  readonly recorded: SignedSlot | undefined
}

/**
 * Reads the record without changing it; undefined if the file is missing. Rejects with `damaged` if the file
 * is not a valid record.
 */
export function readLastSigned(
  path: string,
  files: DurableFiles = systemFiles,
): Promise<LastSignedContent | undefined> {
  return withStorageErrors(path, async () => {
    const bytes = await files.read(path, MAX_LAST_SIGNED_BYTES)
    return bytes && decodeLastSigned(bytes, path)
  })
}

/** Replaces the last-signed record durably. `recorded` is undefined if nothing was signed yet. */
export function saveLastSigned(
  path: string,
  recorded: SignedSlot | undefined,
  files: DurableFiles = systemFiles,
): Promise<void> {
  return withStorageErrors(path, async () => {
    await files.prepare(path)
    await files.replace(path, encodeLastSigned(recorded))
  })
}

/**
 * Opens the last-signed record at `path`. A missing file is treated as if nothing had been signed yet
 * (`double-sign-guards.ts` detects lost files). Rejects with `damaged` if the file is not a valid record.
 */
export function openLastSigned(path: string, files: DurableFiles = systemFiles): Promise<LastSigned> {
  return withStorageErrors(path, async () => {
    await files.prepare(path)
    return new FileLastSigned(path, files, (await readLastSigned(path, files))?.recorded)
  })
}

export function createMemoryLastSigned(): LastSigned {
  return new FileLastSigned('memory', NO_FILES, undefined)
}

class FileLastSigned implements LastSigned {
  readonly #path: string
  readonly #files: DurableFiles
  readonly #mutex = new Mutex()
  #recorded: SignedSlot | undefined
  /** Undefined until this process has written the record. Before that, it may be only in the system's cache. */
  #file: OpenFile | undefined
  /** The position of the pair that the last write has not synced. The next write begins with it. */
  #unsyncedAt = 0
  #refusal: StorageError | undefined

  constructor(path: string, files: DurableFiles, recorded: SignedSlot | undefined) {
    this.#path = path
    this.#files = files
    this.#recorded = recorded
  }

  sign(
    slot: SigningSlot,
    bytes: Uint8Array,
    sign: (bytes: Uint8Array) => Uint8Array,
    following: readonly Uint8Array[] = [],
  ): Promise<Result<Uint8Array, CodedError<'slot-regression' | 'conflicting-statement'>>> {
    assertValidSigningSlot(slot)
    const statement = bytes.slice()
    const wanted = createSignedSlot(slot, statement, following)

    return this.#mutex.runExclusive(async () => {
      if (this.#refusal !== undefined) throw this.#refusal

      const last = this.#recorded
      if (last !== undefined && compareSlots(slot, last.slot) < 0) {
        return refuse(
          'slot-regression',
          `${describeSlot(slot)} is below ${describeSlot(last.slot)}, the last one signed`,
        )
      }
      const allowed = findRecordedHash(last, slot)
      if (allowed !== undefined && !equalBytes(wanted.hash, allowed))
        return refuse('conflicting-statement', `another statement is recorded for ${describeSlot(slot)}`)

      if (last === undefined || allowed === undefined) await this.#save(wanted)
      else if (this.#file === undefined) await this.#save(last)
      return ok(sign(statement))
    })
  }

  lastSlot(): SigningSlot | undefined {
    return this.#recorded && highestSlotOf(this.#recorded)
  }

  mayHaveSigned(slot: SigningSlot, bytes: Uint8Array): boolean {
    assertValidSigningSlot(slot)
    if (this.#recorded === undefined) return false
    const allowed = findRecordedHash(this.#recorded, slot)
    return allowed ? equalBytes(sha256(bytes), allowed) : compareSlots(slot, this.#recorded.slot) < 0
  }

  close(): Promise<void> {
    return this.#mutex.runExclusive(async () => {
      const file = this.#file
      this.#refusal = new StorageError('closed', `${this.#path}: the last-signed record is closed`)
      this.#file = undefined
      await file?.close()
    })
  }

  async #save(next: SignedSlot): Promise<void> {
    const bytes = encodeLastSigned(next)
    try {
      if (this.#file === undefined || this.#file.isDetached?.()) {
        await this.#file?.close()
        await this.#files.replace(this.#path, bytes)
        this.#file = await this.#files.open(this.#path)
      } else await this.#overwrite(this.#file, bytes)
    } catch (error) {
      this.#refusal = toStorageError(this.#path, error)
      throw this.#refusal
    }
    this.#recorded = next
  }

  async #overwrite(file: OpenFile, bytes: Uint8Array): Promise<void> {
    const pair = bytes.subarray(bytes.length / 2)
    await file.write(pair, this.#unsyncedAt)
    await file.sync()
    this.#unsyncedAt = pair.length - this.#unsyncedAt
    await file.write(pair, this.#unsyncedAt)
  }
}

/** Returns the record of a statement, which reserves the next steps of its round for the `following` ones. */
export function createSignedSlot(
  slot: SigningSlot,
  bytes: Uint8Array,
  following: readonly Uint8Array[],
): SignedSlot {
  const signed = { slot: { ...slot }, hash: sha256(bytes) }
  return following.length === 0 ? signed : { ...signed, reserved: following.map((next) => sha256(next)) }
}

/** Returns the highest slot in which the validator may have signed. */
export function highestSlotOf({ slot, reserved = [] }: SignedSlot): SigningSlot {
  return { ...slot, step: slot.step + reserved.length }
}

/** Compares two slots: negative if the first one is lower. */
export function compareSlots(a: SigningSlot, b: SigningSlot): number {
  return a.height - b.height || a.round - b.round || a.step - b.step
}

/** Returns the hash of the only bytes that a record allows in a slot; undefined if it does not name the slot. */
function findRecordedHash(recorded: SignedSlot | undefined, slot: SigningSlot): Uint8Array | undefined {
  if (recorded?.slot.height !== slot.height || recorded.slot.round !== slot.round) return undefined
  return [recorded.hash, ...(recorded.reserved ?? [])][slot.step - recorded.slot.step]
}

function isNonNegativeInteger(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0
}

function assertValidSigningSlot({ height, round, step }: SigningSlot): void {
  assert([height, round, step].every(isNonNegativeInteger), 'height, round and step of a slot are counts')
}

function describeSlot(slot: SigningSlot): string {
  return `height ${slot.height}, round ${slot.round}, step ${slot.step}`
}

function encodeLastSigned(recorded: SignedSlot | undefined): Uint8Array {
  const copy = encodeCopy(recorded, VERSION)
  assert(copy.length === LAST_SIGNED_COPY_BYTES, 'a record fits into a page')
  return concat(copy, copy, copy, copy)
}

function encodeCopy(recorded: SignedSlot | undefined, version: number): Uint8Array {
  // JSON leaves out undefined fields.
  const { height, round, step } = recorded?.slot ?? {}
  const reserved = recorded?.reserved?.map((hash) => toHex(hash))
  const content = { version, height, round, step, hash: recorded && toHex(recorded.hash), reserved }
  const checksum = crc32(JSON.stringify(content)).toString(16).padStart(8, '0')
  const line = utf8(JSON.stringify({ ...content, checksum }))

  const copy = new Uint8Array(Math.max(line.length + 1, version === 1 ? 0 : LAST_SIGNED_COPY_BYTES))
  copy.fill(SPACE).set(line)
  copy[copy.length - 1] = NEWLINE
  return copy
}

/** Decodes the highest intact copy. A copy must be exactly what `encodeCopy` writes, checksum included. */
function decodeLastSigned(bytes: Uint8Array, path: string): LastSignedContent {
  const version = bytes.length === MAX_LAST_SIGNED_BYTES ? VERSION : 1
  const copyBytes = version === 1 ? bytes.length : LAST_SIGNED_COPY_BYTES

  let highest: LastSignedContent | undefined
  for (let at = 0; at < bytes.length; at += copyBytes) {
    const copy = bytes.subarray(at, at + copyBytes)
    const recorded = parseSignedSlot(copy)
    if (!equalBytes(encodeCopy(recorded, version), copy)) continue
    const known = highest?.recorded
    if (known === undefined || (recorded !== undefined && compareSlots(recorded.slot, known.slot) > 0))
      highest = { recorded }
  }
  if (highest !== undefined) return highest
  throw new StorageError(
    'damaged',
    `${path}: not a last-signed record, so what this validator may still sign is unknown`,
  )
}

function parseSignedSlot(bytes: Uint8Array): SignedSlot | undefined {
  const value = fromJson(bytes)
  if (!isObject(value)) return undefined

  const { height, round, step } = value
  if (!isNonNegativeInteger(height) || !isNonNegativeInteger(round) || !isNonNegativeInteger(step))
    return undefined

  // A malformed hash is left out, so that the copy differs from its encoding.
  const [hash, ...reserved] = [value.hash, value.reserved]
    .flat()
    .flatMap((text) => (typeof text === 'string' && fromHex(text, 32)) || [])
  if (hash === undefined) return undefined
  const signed = { slot: { height, round, step }, hash }
  return reserved.length === 0 ? signed : { ...signed, reserved }
}
