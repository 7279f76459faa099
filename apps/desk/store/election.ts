/**
 * The files of an election in the desk's folder:
 *
 *     draft.json            the draft, in the format that `psephos election draft` reads
 *     files/                the draft's logo, pictures and documents
 *     voters-1.xlsx ...     the imported lists of voters; journal.json says which one is in use
 *     credentials/          the output of `psephos credentials generate`
 *     credentials.roll-HASH the voting codes for this desk's other rolls, kept until one roll is accepted
 *     register-HASH.csv     the register of another registrar's roll or of an exchange's roll
 *     paper.json            the people who vote on paper; the lists of their names are in paper-1.xlsx ...
 *     who-voted.xlsx        an optional list of who has voted; attendance.json says why and how long it is kept
 *     journal.json          any state that the other files do not record
 */

import { realpathSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { basename, join } from 'node:path'
import * as z from 'zod'
import { isUuid } from '../../../core/election/index.ts'
import { exists } from '../../../node/home/home.ts'
import { OfficeError } from '../../office/error.ts'
import type { VoterOptions } from '../../office/voters/voter-list.ts'
import { type DraftContent, draftContent, NO_DRAFT } from './draft.ts'
import type { DeskFolder } from './folder.ts'
import { JsonFile } from './json-file.ts'

/** A list of voters in the election's folder, with the options for reading it. */
export interface StoredList {
  /** The file's name in the election's folder. */
  readonly file: string
  readonly options: VoterOptions
  readonly voters: number
  /** The content of a list that a corrected copy inherits, until the list is stored in the copy's folder. */
  readonly bytes?: Uint8Array
}

/**
 * The settings for the voters' letters: the language, the address of the voters' page, and whom to contact
 * for help.
 */
export interface LetterSettings {
  readonly language: string
  readonly page: string
  readonly contact: string
  readonly sender?: string | undefined
  /** The date of the letters, such as `2027-04-19`; empty for the day of printing. */
  readonly date?: string | undefined
  /** Whether the paper already has a letterhead. */
  readonly isPreprinted?: boolean | undefined
}

/** The content of `journal.json`. */
export interface Journal {
  readonly version: 1
  /** Whether the draft might already have been sent to the network. If so, it must not be edited. */
  readonly isPublishing: boolean
  /** The key of the administrator that sent the draft, in hexadecimal. */
  readonly publisher?: string | undefined
  readonly voters?: StoredList | undefined
  /** A list of voters that the clerk has imported, but not accepted yet. */
  readonly offered?: Omit<StoredList, 'voters'> | undefined
  /**
   * For each set of voting codes, the list of voters from which the set was made. The key is the hash of the
   * set's roll. See `voters/code-sets.ts`.
   */
  readonly codeSets?: Readonly<Record<string, StoredList>> | undefined
  /**
   * For each roll from another registrar, the list of voters that this desk compared it with. The key is the
   * roll's hash.
   */
  readonly comparedLists?: Readonly<Record<string, StoredList>> | undefined
  /** The clerk's newest list of voters, if the accepted roll was made from an older list. */
  readonly newerVoters?: StoredList | undefined
  /** For a corrected copy with old voting codes: the election or series for which they were first made. */
  readonly codesFrom?: string | undefined
  /** Whether the maker of the codes has said that people also vote on paper. */
  readonly votingOnPaper?: boolean | undefined
  readonly letters?: LetterSettings | undefined
  /** The clerk's own texts for letters, by language and kind of letter, such as `de page`. */
  readonly letterTexts?: Readonly<Record<string, string>> | undefined
  /** Which batches of letters the clerk has printed. Batches are numbered from 1. */
  readonly printed: readonly number[]
}

export const LIST_OPTIONS: z.ZodType<VoterOptions> = z
  .looseObject({
    encoding: z.string(),
    sheet: z.string(),
    nameColumn: z.string(),
    weightColumn: z.string(),
    hiddenRows: z.enum(['keep', 'skip']),
  })
  .partial() as z.ZodType<VoterOptions>

const STORED_LIST = z.object({ file: z.string(), options: LIST_OPTIONS, voters: z.int() })

const JOURNAL = z.looseObject({
  version: z.literal(1),
  isPublishing: z.boolean().default(false),
  publisher: z.string().optional(),
  voters: STORED_LIST.optional(),
  codeSets: z.record(z.string().regex(/^[0-9a-f]{64}$/), STORED_LIST).optional(),
  comparedLists: z.record(z.string().regex(/^[0-9a-f]{64}$/), STORED_LIST).optional(),
  codesFrom: z.string().optional(),
  votingOnPaper: z.boolean().optional(),
  newerVoters: STORED_LIST.optional(),
  offered: z.object({ file: z.string(), options: LIST_OPTIONS }).optional(),
  letters: z
    .object({
      language: z.string(),
      page: z.string(),
      contact: z.string(),
      sender: z.string().optional(),
      date: z.string().optional(),
      isPreprinted: z.boolean().optional(),
    })
    .optional(),
  letterTexts: z.record(z.string(), z.string()).optional(),
  printed: z.array(z.int()).default([]),
}) as z.ZodType<Journal>

export class ElectionFolder {
  readonly uuid: string
  readonly path: string
  readonly draft: JsonFile<DraftContent>
  readonly journal: JsonFile<Journal>

  constructor(desk: DeskFolder, uuid: string) {
    if (!isUuid(uuid)) throw new OfficeError('unknown-election', `"${uuid}" is not the id of an election`)
    this.uuid = uuid
    this.path = join(desk.path, 'elections', uuid)
    requireOwnFolder(this.path, uuid)
    this.draft = new JsonFile(join(this.path, 'draft.json'), draftContent, { ...NO_DRAFT, uuid })
    this.journal = new JsonFile(join(this.path, 'journal.json'), JOURNAL, { version: 1 })
  }

  /** Whether this desk has drafted the election. */
  hasDraft(): Promise<boolean> {
    return exists(this.draft.path)
  }

  /** The path of the directory with the voting codes, the register and the roll. */
  get credentials(): string {
    return join(this.path, 'credentials')
  }

  /** Returns a view of this folder that reads the voting codes from another directory. */
  withCodes(directory: string): ElectionFolder {
    return Object.create(this, { credentials: { value: directory } })
  }

  /** Returns the path of the roll; undefined until the voting codes have been generated. */
  async roll(): Promise<string | undefined> {
    const path = join(this.credentials, 'roll.json')
    return (await exists(path)) ? path : undefined
  }
}

/**
 * Throws if the folder belongs to another election whose uuid differs from `uuid` only in letter case. This
 * can happen because Windows and macOS ignore case in file names, and any administrator can choose such a
 * uuid.
 */
function requireOwnFolder(path: string, uuid: string): void {
  const name = realName(path)
  if (name !== uuid && name.toLowerCase() === uuid.toLowerCase())
    throw new OfficeError(
      'unknown-election',
      `this desk cannot open election ${uuid}: its folder would be that of election ${name}`,
    )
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
  const names = await readdir(join(desk.path, 'elections')).catch(() => [])
  return names.filter(isUuid)
}
