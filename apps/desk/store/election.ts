/** An election's folder and its progress file. `files.ts` lists the folder's files. */

import { existsSync, realpathSync } from 'node:fs'

import { basename, join } from 'node:path'
import * as z from 'zod'
import { toHex } from '../../../core/base/bytes.ts'
import { isUuid } from '../../../core/election/setup/election.ts'
import { hexSchema } from '../../../node/system/files/json-files.ts'
import { say } from '../../office/base/diagnostics/message.ts'
import { Refusal } from '../../office/base/diagnostics/refusal.ts'
import { replaceFile } from '../../office/base/files/read-write.ts'
import { toJson } from '../../office/base/format/text.ts'
import { VOTER_MAPPING } from '../../office/importing/voters/mapping.ts'
import type { VoterOptions } from '../../office/importing/voters/voter-list.ts'
import { type DraftContent, draftContent, NO_DRAFT } from './draft.ts'
import { fileIn } from './files.ts'
import type { DeskFolder } from './folder.ts'
import {
  BOOLEAN_OR_FALSE,
  fileSchema,
  JsonFile,
  OPTIONAL_BOOLEAN,
  OPTIONAL_STRING,
  STRINGS_BY_NAME,
} from './json-file.ts'
import { ifExists, listDeskFolder } from './small-files.ts'

/** A list of voters in the election's folder, with the options for reading it. */
export interface StoredList {
  /** The file's name in the election's folder. */
  readonly file: string
  /** The complete mapping. A list without one is read by the words of its headings. */
  readonly options: VoterOptions
  readonly voters: number
  /** The content of a list that a corrected copy inherits, until the list is stored in the copy's folder. */
  readonly bytes?: Uint8Array
}

const LIST_OPTIONS: z.ZodType<VoterOptions> = z
  .looseObject({
    mapping: VOTER_MAPPING,
    encoding: z.string(),
    sheet: z.string(),
    nameColumn: z.string(),
    weightColumn: z.string(),
    hiddenRows: z.enum(['keep', 'skip']),
  })
  .partial() as z.ZodType<VoterOptions>

/** A list that the clerk has uploaded but not accepted yet, with the answers so far. */
export interface OfferedList {
  readonly file: string
  readonly options: VoterOptions
  /** The screen that the clerk has reached; undefined at first. */
  readonly step?: 'columns' | 'votes' | 'rows' | 'preview'
}

export const OFFERED_LIST: z.ZodType<OfferedList> = z.object({
  file: z.string(),
  options: LIST_OPTIONS,
  step: z.enum(['columns', 'votes', 'rows', 'preview']).exactOptional(),
})

const STORED_LIST: z.ZodType<StoredList> = z.object({
  file: z.string(),
  options: LIST_OPTIONS,
  voters: z.int(),
})

const LISTS_BY_ROLL = z.record(hexSchema(32), STORED_LIST).optional()

const PROGRESS = fileSchema({
  /** Whether the draft might already have been sent to the network. If so, it must not be edited. */
  isPublishing: BOOLEAN_OR_FALSE,
  /** The key of the administrator that sent the draft, in hexadecimal. */
  publisher: OPTIONAL_STRING,
  voters: STORED_LIST.optional(),
  /**
   * For each set of voting codes, the list of voters from which the set was made. The key is the hash of the
   * set's roll. See `voters/code-sets.ts`.
   */
  codeSets: LISTS_BY_ROLL,
  /**
   * For each roll from another registrar, the list of voters that this desk compared it with. The key is the
   * roll's hash.
   */
  comparedLists: LISTS_BY_ROLL,
  /** For a corrected copy with old voting codes: the election or series for which they were first made. */
  codesFrom: OPTIONAL_STRING,
  /** For a draft of ballot papers: the series without a signed roll that is withdrawn in its favour. */
  replaces: OPTIONAL_STRING,
  /** For a corrected copy: whether the maker of its codes has kept none of the old ones. */
  needsLetters: OPTIONAL_BOOLEAN,
  /** For a corrected copy: whether all its codes have gone out for its original. */
  isDelivered: OPTIONAL_BOOLEAN,
  /** Whether the register came back in another registrar's file, and so has the maker's names and addresses. */
  isHandedBack: OPTIONAL_BOOLEAN,
  /** The version of the codes that the last backup has. */
  savedCodes: OPTIONAL_STRING,
  /** Whether the maker of the codes has said that people also vote on paper. */
  votingOnPaper: OPTIONAL_BOOLEAN,
  /** The clerk's newest list of voters, if the accepted roll was made from an older list. */
  newerVoters: STORED_LIST.optional(),
  /** A list of voters that the clerk has imported, but not accepted yet. */
  offered: OFFERED_LIST.optional(),
  letters: z
    .object({
      language: z.string(),
      page: z.string(),
      contact: z.string(),
      sender: OPTIONAL_STRING,
      /** Only at a desk without the draft. See `letters.ts`. */
      paperPlace: OPTIONAL_STRING,
      /** The date of the letters, such as `2027-04-19`; empty for the day of printing. */
      date: OPTIONAL_STRING,
      /** Whether the paper already has a letterhead. */
      isPreprinted: OPTIONAL_BOOLEAN,
    })
    .optional(),
  /** The clerk's own texts for letters, by language and kind of letter, such as `de page`. */
  letterTexts: STRINGS_BY_NAME.optional(),
  /** Which batches of letters the clerk has printed. Batches are numbered from 1. */
  printed: z.array(z.int()).readonly().default([]),
})
export type ElectionProgress = z.infer<typeof PROGRESS>
export type LetterSettings = NonNullable<ElectionProgress['letters']>

export class ElectionFolder {
  readonly uuid: string
  readonly path: string
  readonly draft: JsonFile<DraftContent>
  readonly progress: JsonFile<ElectionProgress>

  constructor(desk: DeskFolder, uuid: string) {
    if (!isUuid(uuid)) throw new Refusal('unknown-election', say.files.noId({ uuid }))

    this.uuid = uuid
    this.path = join(desk.path, 'elections', uuid)
    // Windows and macOS ignore case in file names, and any administrator can choose a uuid that differs only in case.
    const other = realName(this.path)
    if (other !== uuid && other.toLowerCase() === uuid.toLowerCase())
      throw new Refusal('unknown-election', say.files.sameFolder({ uuid, other }))
    this.draft = new JsonFile(fileIn(this.path, 'draft.json'), draftContent, { ...NO_DRAFT, uuid })
    this.progress = new JsonFile(fileIn(this.path, 'journal.json'), PROGRESS)
  }

  /** Stores the election as `psephos election show --json` prints it, for letters without the network. */
  keepShown(election: object): Promise<void> {
    return replaceFile(fileIn(this.path, 'election.json'), toJson(election))
  }

  /** Whether this desk has drafted the election. */
  get hasDraft(): boolean {
    return existsSync(this.draft.path)
  }

  /** The path of the directory with the voting codes, the register and the roll. */
  get credentials(): string {
    return fileIn(this.path, 'credentials')
  }

  /** Returns a view of this folder that reads the voting codes from another directory. */
  withCodes(directory: string): ElectionFolder {
    return Object.create(this, { credentials: { value: directory } })
  }

  /** Returns the path of the roll; undefined until the voting codes have been generated. */
  roll(): string | undefined {
    return ifExists(join(this.credentials, 'roll.json'))
  }
}

function realName(path: string): string {
  try {
    return basename(realpathSync.native(path))
  } catch {
    // The folder does not exist yet, or the file system cannot report its real name.
    return basename(path)
  }
}

/** Returns the ids of the elections that have files on this desk. */
export async function electionsIn(desk: DeskFolder): Promise<readonly string[]> {
  return listDeskFolder(join(desk.path, 'elections')).filter(isUuid)
}

/** Returns the folders of the elections that have files on this desk. */
export async function listFolders(desk: DeskFolder): Promise<readonly ElectionFolder[]> {
  return (await electionsIn(desk)).map((uuid) => new ElectionFolder(desk, uuid))
}

/** Returns the path at which the register of a roll is kept. */
export function storedRegisterPath({ path }: Pick<ElectionFolder, 'path'>, rollHash: Uint8Array): string {
  return fileIn(path, `register-${toHex(rollHash)}.csv`)
}

/** Returns the path of a file as the maker of the roll with this hash has sent it. */
export function receivedPath({ path }: ElectionFolder, rollHash: string, name: string): string {
  return fileIn(path, `register-received-${rollHash.slice(0, 16)}-${name}`)
}
