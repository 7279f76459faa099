/** Stores, reads and compares the lists of voters that the clerk imports into an election's folder. */

import { basename, join } from 'node:path'
import { present, type Result, toHex } from '../../../../core/base/index.ts'
import { sha256, sha256Hex } from '../../../../core/crypto/index.ts'
import { pathExists } from '../../../../node/home/index.ts'
import {
  ambiguousListError,
  createReadCache,
  hasCodePage,
  listSpellings,
  makePrivateDirectory,
  ofFile,
  readInput,
  type Spelling,
  VOTERS_BYTES_MAX,
  writeNewFile,
} from '../../../office/base/index.ts'
import {
  haveSameVotes,
  type ListedVoter,
  mapVoters,
  nameKey,
  readList,
  readVoterList,
  type VoterList,
  type VoterListLayout,
  type VoterListRejection,
  type VoterOptions,
  type VotersFile,
} from '../../../office/importing/index.ts'
import type { ElectionFolder, ElectionProgress, OfferedList, StoredList } from '../../store/election.ts'
import { listFilesBelow } from '../../store/files.ts'
import type { ListKind } from '../../store/known-columns.ts'

export interface ListView {
  readonly list: Result<VoterList, VoterListRejection>
  /** The rows and columns, also of a list that is refused. Undefined if the file gives no table. */
  readonly layout: VoterListLayout | undefined
}

/** The sheets and encodings that the clerk can choose. */
export interface FileChoices {
  /** The sheets that contain text. Empty if the file cannot be read. */
  readonly sheets: readonly { readonly name: string | undefined; readonly hasHiddenRows: boolean }[]
  /** The ways to read a text that is not Unicode, the likeliest first. Empty for other files. */
  readonly spellings: readonly Spelling[]
}

/** Stores a new list and returns its file name, which begins with `kind`. Earlier lists are kept. */
export async function storeList(
  { path }: ElectionFolder,
  name: string,
  content: Uint8Array,
  kind: ListKind = 'voters',
): Promise<string> {
  const ending = /\.(?:xlsx|ods|csv|tsv|txt)$/i.exec(name)?.[0].toLowerCase() ?? (name ? '.csv' : PASTED)
  await makePrivateDirectory(path)
  const pattern = new RegExp(`^${kind}-(\\d+)\\.`)
  // The journal still names the lists that lie aside with an old key, so their numbers are taken.
  const numbers = (await listFilesBelow(path)).map((entry) => Number(pattern.exec(basename(entry))?.[1] ?? 0))
  const file = `${kind}-${Math.max(0, ...numbers) + 1}${ending}`
  await writeNewFile(join(path, file), content, 0o600)
  return file
}

/** The ending of a list that has no file name. */
export const PASTED = '.pasted.csv'

/** The last list of each kind, because a long one takes seconds to read. */
const caches = { voters: createReadCache<ListView>(), paper: createReadCache<ListView>() }

export async function viewList(
  { path }: ElectionFolder,
  list: StoredList | Omit<StoredList, 'voters'>,
): Promise<ListView> {
  const { file } = list
  // Only a list that the clerk has accepted has a number of voters.
  const options = { ...list.options, isInUse: 'voters' in list }
  if (list.bytes !== undefined) return viewOf(list.bytes, options)
  const read = async (): Promise<ListView> =>
    viewOf(await readInput(join(path, file), VOTERS_BYTES_MAX), options)
  return caches[file.startsWith('paper') ? 'paper' : 'voters'].read([join(path, file)], read, options)
}

/** Whether a list can be read. The clerk may have deleted its file. */
export async function hasList(
  { path }: ElectionFolder,
  { file, bytes }: Omit<StoredList, 'voters'>,
): Promise<boolean> {
  return bytes !== undefined || pathExists(join(path, file))
}

function viewOf(bytes: Uint8Array, options: VoterOptions): ListView {
  if (!options.isInUse && lacksEncoding(bytes, options))
    return {
      list: ambiguousListError('file-unreadable', 'encoding', 'it is not in UTF-8'),
      layout: undefined,
    }

  const list = readVoterList(bytes, options.isInUse ? optionsInUse(bytes, options) : options)
  if (list.ok) return { list, layout: list.value.layout }
  const layout = mapVoters(bytes, options)
  return { list, layout: layout.ok ? layout.value : undefined }
}

function lacksEncoding(bytes: Uint8Array, { encoding, mapping }: VoterOptions): boolean {
  return (encoding ?? mapping?.encoding) === undefined && hasCodePage(bytes)
}

/** Returns the options for an accepted list. Releases before 0.6 did not store the encoding that they found. */
export function optionsInUse(bytes: Uint8Array, options: VoterOptions): VoterOptions {
  const encoding = lacksEncoding(bytes, options) ? listSpellings(bytes)[0]?.encoding : undefined
  return { ...options, ...present({ encoding }), isInUse: true }
}

const lastChoices = createReadCache<FileChoices>()

export function loadFileChoices({ path }: ElectionFolder, { file }: OfferedList): Promise<FileChoices> {
  return lastChoices.read([join(path, file)], async () => {
    const bytes = await readInput(join(path, file), VOTERS_BYTES_MAX)
    const spellings = hasCodePage(bytes) ? listSpellings(bytes) : []
    const read = spellings.length > 0 ? undefined : readList(bytes)
    const sheets = read?.ok ? read.value.sheets : []
    return {
      sheets: sheets.map(({ name, rows }) => ({
        name,
        hasHiddenRows: rows.some(({ isHidden }) => isHidden),
      })),
      spellings,
    }
  })
}

/** The differences between two lists. */
export interface ListDifferences {
  readonly added: readonly string[]
  readonly removed: readonly string[]
  /** The names of the voters whose weight has changed. */
  readonly changed: readonly string[]
}

/** Identifies a person by name and voter number, or else by name and e-mail address. */
function keyOf({ name, id, email }: ListedVoter): string {
  return `${nameKey(name)}\n${nameKey(id ?? email ?? '')}`
}

/** Returns the two entries of each person who is on both lists. */
export function pairVoters(
  before: readonly ListedVoter[],
  after: readonly ListedVoter[],
): readonly (readonly [ListedVoter, ListedVoter])[] {
  const old = new Map(before.map((voter) => [keyOf(voter), voter]))
  return after.flatMap((voter) => (old.has(keyOf(voter)) ? [[old.get(keyOf(voter))!, voter] as const] : []))
}

/** Compares the people of two lists, and their weights. */
export function differencesOf(
  before: readonly ListedVoter[],
  after: readonly ListedVoter[],
): ListDifferences {
  const [old, now] = [before, after].map((list) => new Map(list.map((voter) => [keyOf(voter), voter])))
  const names = (list: readonly ListedVoter[]): readonly string[] => list.map(({ name }) => name)
  return {
    added: names(after.filter((voter) => !old!.has(keyOf(voter)))),
    removed: names(before.filter((voter) => !now!.has(keyOf(voter)))),
    changed: names(after.filter((voter) => !haveSameVotes(old!.get(keyOf(voter)) ?? voter, voter))),
  }
}

/** Reads a list that the clerk has accepted. */
export async function loadVoters({ path }: ElectionFolder, list: StoredList): Promise<VotersFile> {
  const file = join(path, list.file)
  const bytes = list.bytes ?? (await readInput(file, VOTERS_BYTES_MAX))
  return { ...ofFile(file, readVoterList(bytes, optionsInUse(bytes, list.options))), path: file }
}

/** Identifies a list by its content and by the options for reading it. */
export async function hashList(
  { path }: ElectionFolder,
  { file, options, bytes }: Omit<StoredList, 'voters'>,
): Promise<string> {
  const content = bytes ?? (await readInput(join(path, file), VOTERS_BYTES_MAX))
  return sha256Hex(JSON.stringify([toHex(sha256(content)), Object.entries(options).sort()]))
}

/** Reads the list that the clerk has accepted; undefined if there is none, or its file is deleted. */
export async function loadAcceptedList(
  folder: ElectionFolder,
  { voters }: ElectionProgress,
): Promise<VoterList | undefined> {
  if (voters === undefined || !(await hasList(folder, voters))) return undefined
  const { list } = await viewList(folder, voters)
  return list.ok ? list.value : undefined
}
