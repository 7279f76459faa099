/**
 * The desk's folder, which holds all the clerk's work. Every file is written atomically, so the desk can be
 * stopped at any moment. The `psephos` commands can read the same files.
 *
 *     desk.json                   how to reach the network, and the office's details for the voters' letters
 *     genesis.json                the network's genesis file
 *     checkpoint.json             the changes of validators, if there are any
 *     organiser.json, files/      the name, logo and colour for new drafts
 *     columns.json                what the columns of imported lists meant
 *     unsent.json                 what the clerk has typed into forms that are not sent yet
 *     keys/OFFICE/OFFICE.key      an encrypted key of an administrator or registrar, with its card
 *     keys/old/                   the keys that the clerk has replaced
 *     elections/UUID/             an election's files (see `election.ts`)
 */

import { existsSync } from 'node:fs'
import { readdir, rm } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import * as z from 'zod'
import { encodeCheckpointFile } from '../../../client/light/checkpoint-file.ts'
import type { TrustRoot } from '../../../client/types.ts'
import { equalBytes } from '../../../core/base/bytes.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import { checkpointPath } from '../../../node/home/checkpoint.ts'
import { parseGenesisOrThrow } from '../../../node/home/home.ts'
import { say } from '../../office/base/diagnostics/message.ts'
import { Refusal } from '../../office/base/diagnostics/refusal.ts'
import { changeFile } from '../../office/base/files/change-file.ts'
import { makePrivateDirectory, replaceFile } from '../../office/base/files/read-write.ts'
import { GENESIS_BYTES_MAX } from '../../office/base/limits.ts'
import { readTrust } from '../../office/network/connection.ts'
import {
  fileSchema,
  JsonFile,
  OPTIONAL_STRING,
  STRING_OR_EMPTY,
  STRINGS,
  STRINGS_BY_NAME,
  STRINGS_OR_NONE,
} from './json-file.ts'
import { readDeskFile } from './small-files.ts'

/** The schema of `desk.json`. Parsing preserves fields that this release does not know. */
const SETTINGS = fileSchema({
  /** The addresses of the nodes to ask. If empty, the desk asks the validators in the genesis file. */
  peers: STRINGS_OR_NONE,
  /** The URLs of the voters' page, to be printed in letters. */
  page: STRINGS_OR_NONE,
  /** The addresses that validators had published when the desk last looked, so that it can drop old ones. */
  followed: STRINGS.readonly().optional(),
  /** The addresses of each validator at that time. They tell which web address leads to which peer. */
  validators: z
    .array(z.object({ addresses: STRINGS.readonly() }))
    .readonly()
    .optional(),
  /** If empty, the desk uses the browser's language. */
  language: STRING_OR_EMPTY,
  /** How voters can contact the election office for help. */
  contact: STRING_OR_EMPTY,
  /** The telephone number and the time zone for new drafts. */
  telephone: OPTIONAL_STRING,
  timeZone: OPTIONAL_STRING,
  /** The SHA-256 hash of each key file whose backup the desk has verified, by office. */
  backups: STRINGS_BY_NAME.default({}),
})
export type DeskSettings = z.infer<typeof SETTINGS>

export class DeskFolder {
  readonly path: string
  readonly settings: JsonFile<DeskSettings>
  #parsed: { readonly bytes: Uint8Array; readonly genesis: Genesis } | undefined

  private constructor(path: string) {
    this.path = path
    this.settings = new JsonFile(join(path, 'desk.json'), SETTINGS)
  }

  /** Opens a desk's folder, or creates one. Refuses a folder that has files but no `desk.json`. */
  static async open(directory: string): Promise<DeskFolder> {
    const path = resolve(directory)
    await makePrivateDirectory(path)
    const names = await readdir(path)
    const folder = new DeskFolder(path)

    if (!names.includes('desk.json')) {
      if (names.some((name) => !name.startsWith('.')))
        throw new Refusal('not-a-desk', say.files.notDesk({ path }))
      await folder.settings.set({})
    }
    return folder
  }

  get genesisPath(): string {
    return join(this.path, 'genesis.json')
  }

  /**
   * Reads the genesis file and checkpoint of the desk's network; undefined until the clerk has chosen one.
   */
  async trust(): Promise<TrustRoot | undefined> {
    return existsSync(this.genesisPath) ? readTrust(this.genesisPath) : undefined
  }

  /** Reads only the genesis file. Each page needs it, so it is parsed again only if it has changed. */
  async readGenesis(): Promise<Genesis | undefined> {
    if (!existsSync(this.genesisPath)) return undefined
    const bytes = await readDeskFile(this.genesisPath, GENESIS_BYTES_MAX)
    if (!this.#parsed || !equalBytes(this.#parsed.bytes, bytes))
      this.#parsed = { bytes, genesis: parseGenesisOrThrow(bytes, this.genesisPath).genesis }
    return this.#parsed.genesis
  }

  /**
   * Stores the chosen network. The genesis file is written last, because its presence marks the choice as
   * complete.
   */
  async setNetwork(genesis: Uint8Array, settings: Partial<DeskSettings>, trust: TrustRoot): Promise<void> {
    await this.saveCheckpoint(trust)
    await this.settings.set(settings)
    await replaceFile(this.genesisPath, genesis)
  }

  /** Stores the checkpoint of `trust`, or removes the stored one if it has none. */
  saveCheckpoint({ networkId, checkpoint }: TrustRoot): Promise<void> {
    const path = checkpointPath(this.path)
    if (!checkpoint) return rm(path, { force: true })
    return changeFile(path, async () => encodeCheckpointFile(networkId, checkpoint), { mode: 0o644 })
  }
}
