/** A small JSON file that several pages read and change. */

import { existsSync, statSync } from 'node:fs'
import * as z from 'zod'
import { assert } from '../../../core/base/assert.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { jsonFileText } from '../../../core/base/text.ts'
import { unicodeJson } from '../../../core/base/unicode.ts'
import { sha256Hex } from '../../../core/crypto/hash.ts'
import { say } from '../../office/base/diagnostics/message.ts'
import { Refusal } from '../../office/base/diagnostics/refusal.ts'
import { changeFile } from '../../office/base/files/change-file.ts'
import { createReadCache } from '../../office/base/files/read-cache.ts'
import { FORM_BYTES_MAX, SMALL_FILE_BYTES_MAX } from '../limits.ts'
import { fileIn } from './files.ts'
import { readDeskFile } from './small-files.ts'

export const STRINGS: z.ZodArray<z.ZodString> = z.array(z.string())

export const STRINGS_BY_NAME = z.record(z.string(), z.string())

/** The fields that a file can lack, with and without a default. */
export const STRINGS_OR_NONE = STRINGS.readonly().default([])
export const STRING_OR_EMPTY = z.string().default('')
export const BOOLEAN_OR_FALSE = z.boolean().default(false)
export const OPTIONAL_STRING = z.string().optional()
export const OPTIONAL_INT = z.int().optional()
export const OPTIONAL_BOOLEAN = z.boolean().optional()

/** The last large file. Each page reads the list of paper voters several times. */
const cache = createReadCache<object>()

export class JsonFile<T extends object> {
  readonly path: string
  readonly #schema: z.ZodType<T>
  readonly #first: object
  readonly #bytesMax: number

  /** `first` is the default content, which `read` uses as long as the file does not exist. */
  constructor(
    path: string,
    schema: z.ZodType<T>,
    first: object = { version: 1 },
    bytesMax: number = FORM_BYTES_MAX,
  ) {
    this.path = path
    this.#schema = schema
    this.#first = first
    this.#bytesMax = bytesMax
  }

  async read(): Promise<T> {
    const isLarge =
      existsSync(this.path) &&
      (statSync(this.path, { throwIfNoEntry: false })?.size ?? 0) > SMALL_FILE_BYTES_MAX
    return isLarge ? (cache.read([this.path], () => this.#readAnew()) as Promise<T>) : this.#readAnew()
  }

  async #readAnew(): Promise<T> {
    const json = existsSync(this.path)
      ? unicodeJson(await readDeskFile(this.path, this.#bytesMax))
      : this.#first
    const { data } = this.#schema.safeParse(json)
    if (data) return data

    throw new Refusal('desk-damaged', say.files.damaged({ path: this.path }))
  }

  /** Replaces the content with the result of `update`, and returns it. `update` can be called again. */
  async change(update: (content: T) => T): Promise<T> {
    let next!: T
    await changeFile(this.path, async () => {
      next = update(await this.#readAnew())
      return this.#readable(next)
    })

    // A new file can get the number, size and time of an earlier one.
    cache.forget()
    assert(next !== undefined, 'a change that succeeds has called its update')
    return next
  }

  /** Replaces some fields of the content, and returns all of it. */
  set(fields: Partial<T>): Promise<T> {
    return this.change((content) => ({ ...content, ...fields }))
  }

  /**
   * Encodes content as JSON. Throws if `read` would reject the result, because no page of the desk can repair
   * an unreadable file.
   */
  #readable(content: T): Uint8Array {
    const bytes = utf8(jsonFileText(content))
    const { path } = this
    if (bytes.length > this.#bytesMax)
      throw new Refusal('file-too-large', say.files.full({ path, bytes: `${this.#bytesMax}` }))
    if (!this.#schema.safeParse(unicodeJson(bytes)).success)
      throw new Refusal('content-invalid', say.files.unfit({ path }))

    return bytes
  }
}

/**
 * Returns a short hash of stored content. Forms include this hash, so that the desk can detect changes made
 * in another browser window.
 */
export function versionOf(content: unknown): string {
  return sha256Hex(JSON.stringify(content)).slice(0, 16)
}

/** Describes a file of version 1. The desk keeps the fields that it does not know, for a newer release. */
export function fileSchema<Shape extends z.ZodRawShape>(
  shape: Shape,
): z.ZodObject<{ version: z.ZodLiteral<1> } & Shape, z.core.$loose> {
  return z.looseObject({ version: z.literal(1), ...shape })
}

/**
 * Describes a file of version 2. `migrate` gives the fields that replace those of a file of version 1. Such a file is
 * converted when it is read, and stored with its next change.
 */
export function migratedSchema<Shape extends z.ZodRawShape, Old extends z.ZodRawShape>(
  shape: Shape,
  old: Old,
  migrate: (fields: z.infer<z.ZodObject<Old>>) => object,
): z.ZodType<z.infer<z.ZodObject<{ version: z.ZodLiteral<2> } & Shape>>> {
  const first = fileSchema(old)
  return z.preprocess(
    (json) => {
      const { data } = first.safeParse(json)
      return data ? { ...data, ...migrate(data as z.infer<z.ZodObject<Old>>), version: 2 } : json
    },
    z.looseObject({ version: z.literal(2), ...shape }),
  ) as never
}

/** Describes a JSON file of an election. The returned function opens it in an election's folder. */
export function electionFile<T extends object>(
  name: Parameters<typeof fileIn>[1],
  schema: z.ZodType<T>,
  bytesMax?: number,
  first?: object,
): (folder: { readonly path: string }) => JsonFile<T> {
  return ({ path }) => new JsonFile(fileIn(path, name), schema, first, bytesMax)
}
