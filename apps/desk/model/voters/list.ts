/** Stores, reads and compares the lists of voters that the clerk imports into an election's folder. */

import { existsSync } from 'node:fs'
import { basename, join } from 'node:path'
import { indexBy } from '../../../../core/base/collections.ts'
import { present } from '../../../../core/base/present.ts'
import type { Result } from '../../../../core/base/result.ts'
import { sha256Hex } from '../../../../core/crypto/hash.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { ofFile } from '../../../office/base/error.ts'
import { ambiguousListError } from '../../../office/base/files/ambiguous-list.ts'
import { hasCodePage, listSpellings, type Spelling } from '../../../office/base/files/decode-text.ts'
import { createReadCache } from '../../../office/base/files/read-cache.ts'
import { makePrivateDirectory, readInput, writeNewFile } from '../../../office/base/files/read-write.ts'
import { VOTERS_BYTES_MAX } from '../../../office/base/limits.ts'
import { readList } from '../../../office/importing/tables/read.ts'
import type { VoterListLayout } from '../../../office/importing/voters/layout.ts'
import { nameKey } from '../../../office/importing/voters/names.ts'
import { haveSameVotes } from '../../../office/importing/voters/scale.ts'
import {
  type ListedVoter,
  mapVoters,
  readVoterList,
  type VoterList,
  type VoterListRejection,
  type VoterOptions,
} from '../../../office/importing/voters/voter-list.ts'
import type { VotersFile } from '../../../office/importing/voters/voters-file.ts'
import { deletePrivate } from '../../../office/register/codes/forget.ts'
import type { ElectionFolder, ElectionProgress, OfferedList, StoredList } from '../../store/election.ts'
import { listFilesBelow } from '../../store/files.ts'
import type { ListKind } from '../../store/known-columns.ts'
import { listNames } from '../../store/lists.ts'
import { valueIn } from '../failures.ts'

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

/** Returns the content of a list, which an inherited one has in memory. */
export async function loadListBytes(
  { path }: ElectionFolder,
  { file, bytes }: Pick<StoredList, 'file' | 'bytes'>,
): Promise<Uint8Array> {
  return bytes ?? readInput(join(path, file), VOTERS_BYTES_MAX)
}

/** Like {@link viewList}, but undefined if there is no list, or the clerk has deleted its file. */
export async function viewIfKept(
  folder: ElectionFolder,
  list: Omit<StoredList, 'voters'> | undefined,
): Promise<ListView | undefined> {
  return list && hasList(folder, list) ? viewList(folder, list) : undefined
}

export async function viewList(
  folder: ElectionFolder,
  list: StoredList | Omit<StoredList, 'voters'>,
): Promise<ListView> {
  // Only a list that the clerk has accepted has a number of voters.
  const options = { ...list.options, isInUse: 'voters' in list }
  if (list.bytes !== undefined) return viewOf(list.bytes, options)
  const cache = caches[list.file.startsWith('paper') ? 'paper' : 'voters']
  return cache.read(
    [join(folder.path, list.file)],
    async () => viewOf(await loadListBytes(folder, list), options),
    options,
  )
}

/** Whether a list can be read. The clerk may have deleted its file. */
export function hasList({ path }: ElectionFolder, { file, bytes }: Omit<StoredList, 'voters'>): boolean {
  return bytes !== undefined || existsSync(join(path, file))
}

function viewOf(bytes: Uint8Array, options: VoterOptions): ListView {
  if (!options.isInUse && lacksEncoding(bytes, options))
    return {
      list: ambiguousListError('file-unreadable', 'encoding', say.lists.notUtf8),
      layout: undefined,
    }

  const list = readVoterList(bytes, options.isInUse ? optionsInUse(bytes, options) : options)
  return { list, layout: list.ok ? list.value.layout : valueIn(mapVoters(bytes, options)) }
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

export function loadFileChoices(folder: ElectionFolder, list: OfferedList): Promise<FileChoices> {
  return lastChoices.read([join(folder.path, list.file)], async () => {
    const bytes = await loadListBytes(folder, list)
    const spellings = hasCodePage(bytes) ? listSpellings(bytes) : []
    const { sheets = [] } = (spellings.length > 0 ? undefined : valueIn(readList(bytes))) ?? {}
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
  const old = indexBy(before, keyOf)
  return after.flatMap((voter) => (old.has(keyOf(voter)) ? [[old.get(keyOf(voter))!, voter] as const] : []))
}

/** Compares the people of two lists, and their weights. */
export function differencesOf(
  before: readonly ListedVoter[],
  after: readonly ListedVoter[],
): ListDifferences {
  const old = indexBy(before, keyOf)
  const now = indexBy(after, keyOf)

  return {
    added: listNames(after.filter((voter) => !old.has(keyOf(voter)))),
    removed: listNames(before.filter((voter) => !now.has(keyOf(voter)))),
    changed: listNames(after.filter((voter) => !haveSameVotes(old.get(keyOf(voter)) ?? voter, voter))),
  }
}

/** Reads a list that the clerk has accepted. */
export async function loadVoters(folder: ElectionFolder, list: StoredList): Promise<VotersFile> {
  const file = join(folder.path, list.file)
  const bytes = await loadListBytes(folder, list)
  return { ...ofFile(file, readVoterList(bytes, optionsInUse(bytes, list.options))), path: file }
}

/** Identifies a list by its content and by the options for reading it. */
export async function hashList(folder: ElectionFolder, list: Omit<StoredList, 'voters'>): Promise<string> {
  const content = await loadListBytes(folder, list)
  return sha256Hex(JSON.stringify([sha256Hex(content), Object.entries(list.options).sort()]))
}

/** Reads the list that the clerk has accepted; undefined if there is none, or its file is deleted. */
export async function loadAcceptedList(
  folder: ElectionFolder,
  { voters }: ElectionProgress,
): Promise<VoterList | undefined> {
  return valueIn((await viewIfKept(folder, voters))?.list)
}

/** Replaces the offered list. Deletes the file of the rejected one, because it holds people's data. */
export async function offerList(
  { folder, progress }: { readonly folder: ElectionFolder; readonly progress: ElectionProgress },
  offered: ElectionProgress['offered'],
): Promise<undefined> {
  const { voters } = await folder.progress.set({ offered })
  const rejected = progress.offered?.file
  if (rejected !== undefined && rejected !== offered?.file && rejected !== voters?.file)
    await deletePrivate([join(folder.path, rejected)])
}
