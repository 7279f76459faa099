/**
 * Carries the operator's consent to a running validator that waits for its live copy. The node describes its
 * wait in `data/copy-wait`, with a random name for this run. `psephos repair --without-copy` writes that name
 * to `data/consent`. So only the home's owner can consent, and a consent on an old disk is worthless.
 */
import * as z from 'zod'
import { fromJson, fromUtf8, shell, utf8 } from '../../core/base/index.ts'
import { type DurableFiles, systemFiles } from '../../storage/index.ts'
import { type DataPaths, dataPaths } from '../home/home.ts'
import { MAX_MARK_BYTES } from './limits.ts'

export interface CopyWait {
  readonly run: string
  /** The addresses of the copies that have not confirmed the chain. */
  readonly copies: readonly string[]
  /** The addresses of the copies that were behind this disk, although they may have caught up since. */
  readonly lagged?: readonly string[] | undefined
  /** The height and time of the node's last block. */
  readonly height: number
  readonly time: number
}

const WAIT = z.object({
  run: z.string(),
  copies: z.array(z.string()),
  lagged: z.array(z.string()).optional(),
  height: z.number(),
  time: z.number(),
})

export class OperatorConsent {
  /** The command with which the operator consents. */
  readonly command: string
  readonly #paths: DataPaths
  readonly #files: DurableFiles

  constructor(home: string, files: DurableFiles = systemFiles) {
    this.command = shell`psephos repair --home ${home} --without-copy`
    this.#paths = dataPaths(home)
    this.#files = files
  }

  /** Loads the wait of the running node, or the one that its last run did not end. */
  async loadWait(): Promise<CopyWait | undefined> {
    const bytes = await this.#files.read(this.#paths.copyWait, MAX_MARK_BYTES)
    return bytes && WAIT.safeParse(fromJson(bytes)).data
  }

  saveWait(wait: CopyWait): Promise<void> {
    return this.#files.replace(this.#paths.copyWait, utf8(`${JSON.stringify(wait)}\n`))
  }

  async endWait(): Promise<void> {
    await this.#files.remove(this.#paths.copyWait)
    await this.#files.remove(this.#paths.consent)
  }

  give({ run }: CopyWait): Promise<void> {
    return this.#files.replace(this.#paths.consent, utf8(run))
  }

  async isGiven({ run }: CopyWait): Promise<boolean> {
    const bytes = await this.#files.read(this.#paths.consent, MAX_MARK_BYTES)
    return bytes !== undefined && fromUtf8(bytes) === run
  }
}
