/**
 * Implements the `LastSigned` interface with a file. The file holds one line of JSON, and is replaced as a
 * whole before each new signature.
 *
 * Before signing, the code durably saves the slot (height, round and step) and the hash of the bytes to be
 * signed. After a crash, the file might therefore name a slot whose signature never reached the caller. If
 * the caller asks for the same bytes again, they are signed again. The signature is the same, because Ed25519
 * is deterministic (RFC 8032 section 5.1.6). So the file does not need to store the signature, and it
 * contains no secret.
 *
 * The file exists even before the validator's first signature, but without a slot. A missing file must
 * therefore have been lost (`double-sign-guards.ts`).
 */
import { crc32 } from 'node:zlib'
import {
  assert,
  type CodedError,
  equalBytes,
  fromHex,
  fromJson,
  isObject,
  Mutex,
  ok,
  type Result,
  refuse,
  sha256,
  toHex,
  utf8,
} from '../core/base/index.ts'
import { StorageError } from './errors.ts'
import { NO_FILES, systemFiles, toStorageError, withStorageErrors } from './files.ts'
import { MAX_LAST_SIGNED_BYTES } from './limits.ts'
import type { DurableFiles, LastSigned, SigningSlot } from './types.ts'

const VERSION = 1

/** The highest signed slot, and the SHA-256 of the bytes signed in it. */
export interface SignedSlot {
  readonly slot: SigningSlot
  readonly hash: Uint8Array
}

/** The content of the file. `recorded` is the last signed slot; undefined if nothing was signed yet. */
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
    return createLastSigned(path, files, (await readLastSigned(path, files))?.recorded)
  })
}

export function createMemoryLastSigned(): LastSigned {
  return createLastSigned('memory', NO_FILES, undefined)
}

function createLastSigned(path: string, files: DurableFiles, recorded: SignedSlot | undefined): LastSigned {
  const mutex = new Mutex()
  /** The signature for the recorded slot, if this process has made it. */
  let signature: Uint8Array | undefined
  let refusal: StorageError | undefined

  const saveSlot = async (next: SignedSlot): Promise<void> => {
    try {
      await files.replace(path, encodeLastSigned(next))
    } catch (error) {
      refusal = toStorageError(path, error)
      throw refusal
    }

    recorded = next
    signature = undefined
  }

  return {
    sign(
      slot: SigningSlot,
      bytes: Uint8Array,
      sign: (bytes: Uint8Array) => Uint8Array,
    ): Promise<Result<Uint8Array, CodedError<'slot-regression' | 'conflicting-statement'>>> {
      assertValidSigningSlot(slot)
      const statement = bytes.slice()

      return mutex.runExclusive(async () => {
        if (refusal !== undefined) throw refusal

        const hash = sha256(statement)
        const last = recorded
        const order = last === undefined ? 1 : compareSlots(slot, last.slot)
        if (last !== undefined && order < 0) {
          return refuse(
            'slot-regression',
            `${describeSlot(slot)} is below ${describeSlot(last.slot)}, the last one signed`,
          )
        }
        if (last !== undefined && order === 0 && !equalBytes(hash, last.hash)) {
          return refuse(
            'conflicting-statement',
            `another statement was already signed for ${describeSlot(slot)}`,
          )
        }

        if (order > 0) await saveSlot({ slot: { ...slot }, hash })
        signature ??= sign(statement).slice()
        return ok(signature.slice())
      })
    },

    lastSlot(): SigningSlot | undefined {
      return recorded && { ...recorded.slot }
    },

    mayHaveSigned(slot: SigningSlot, bytes: Uint8Array): boolean {
      assertValidSigningSlot(slot)
      if (recorded === undefined) return false
      const order = compareSlots(slot, recorded.slot)
      return order < 0 || (order === 0 && equalBytes(sha256(bytes), recorded.hash))
    },

    close(): Promise<void> {
      return mutex.runExclusive(async () => {
        refusal = new StorageError('closed', `${path}: the last-signed record is closed`)
      })
    },
  }
}

/** Compares two slots: negative if the first one is lower. */
export function compareSlots(a: SigningSlot, b: SigningSlot): number {
  return a.height - b.height || a.round - b.round || a.step - b.step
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
  // JSON leaves out undefined fields.
  const { height, round, step } = recorded?.slot ?? {}
  const content = { version: VERSION, height, round, step, hash: recorded && toHex(recorded.hash) }
  const checksum = crc32(JSON.stringify(content)).toString(16).padStart(8, '0')
  return utf8(`${JSON.stringify({ ...content, checksum })}\n`)
}

/** Decodes a record. It must be exactly what `encodeLastSigned` writes, checksum included. */
function decodeLastSigned(bytes: Uint8Array, path: string): LastSignedContent {
  const recorded = equalBytes(encodeLastSigned(undefined), bytes) ? undefined : parseSignedSlot(bytes)
  if (equalBytes(encodeLastSigned(recorded), bytes)) return { recorded }
  throw new StorageError(
    'damaged',
    `${path}: not a last-signed record, so what this validator may still sign is unknown`,
  )
}

function parseSignedSlot(bytes: Uint8Array): SignedSlot | undefined {
  const value = fromJson(bytes)
  if (!isObject(value)) return undefined

  const { height, round, step, hash } = value
  const digest = typeof hash === 'string' ? fromHex(hash, 32) : undefined
  if (
    !isNonNegativeInteger(height) ||
    !isNonNegativeInteger(round) ||
    !isNonNegativeInteger(step) ||
    digest === undefined
  )
    return undefined
  return { slot: { height, round, step }, hash: digest }
}
