/** A small JSON file that several pages read and change. */
import { createHash } from 'node:crypto'
import { dirname } from 'node:path'
import type * as z from 'zod'
import { unicodeJson, utf8 } from '../../../core/base/index.ts'
import { exists } from '../../../node/home/home.ts'
import { OfficeError } from '../../office/error.ts'
import { makePrivateDirectory, readInput, replaceFile } from '../../office/files.ts'
import { FORM_BYTES_MAX } from '../limits.ts'

/** The last change of each file. Several objects can stand for one file. */
const turns = new Map<string, Promise<unknown>>()

export class JsonFile<T extends object> {
  readonly path: string
  readonly #schema: z.ZodType<T>
  readonly #first: object
  readonly #bytesMax: number

  /** `first` is the content until the file exists. */
  constructor(path: string, schema: z.ZodType<T>, first: object, bytesMax: number = FORM_BYTES_MAX) {
    this.path = path
    this.#schema = schema
    this.#first = first
    this.#bytesMax = bytesMax
  }

  async read(): Promise<T> {
    const json = (await exists(this.path))
      ? unicodeJson(await readInput(this.path, this.#bytesMax))
      : this.#first
    const parsed = this.#schema.safeParse(json)
    if (parsed.success) return parsed.data
    throw new OfficeError(
      'desk-damaged',
      `${this.path} is damaged, or a newer release of psephos wrote it: restore it from a backup, or install the newer release`,
    )
  }

  /** Replaces the content by what `update` makes of it. One change follows the other, so none is lost. */
  change(update: (content: T) => T): Promise<T> {
    const turn = turns.get(this.path) ?? Promise.resolve()
    const changed = turn.then(async () => {
      const next = update(await this.read())
      const bytes = this.#readable(next)
      await makePrivateDirectory(dirname(this.path))
      await replaceFile(this.path, bytes, 0o600)
      return next
    })
    turns.set(
      this.path,
      changed.catch(() => undefined),
    )
    return changed
  }

  /**
   * Returns the bytes for a content. Fails if `read` would refuse them, because no page could mend the file
   * then.
   */
  #readable(content: T): Uint8Array {
    const bytes = utf8(`${JSON.stringify(content, null, 2)}\n`)
    const unchanged = `${this.path} was not changed, because`
    if (bytes.length > this.#bytesMax)
      throw new OfficeError('file-too-large', `${unchanged} it would be larger than ${this.#bytesMax} bytes`)
    if (!this.#schema.safeParse(unicodeJson(bytes)).success)
      throw new OfficeError('content-invalid', `${unchanged} the desk could not read the new content`)
    return bytes
  }
}

/** Names a content, so that a form can say which one it was filled from. */
export function versionOf(content: unknown): string {
  return createHash('sha256').update(JSON.stringify(content)).digest('hex').slice(0, 16)
}
