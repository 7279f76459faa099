/** Fetches the files of a published election, checks their formats, and saves them under plain names. */
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import type { Client } from '../../../../../client/connection/client.ts'
import { type Member, memberFor } from '../../../../../client/group/member.ts'
import { encodeBooklet } from '../../../../../core/election/files/booklet.ts'
import type { Booklet, Picture } from '../../../../../core/election/files/types.ts'
import type { ElectionRecord } from '../../../../../core/ledger/types.ts'
import { replaceFile, unwritable } from '../../../base/files/read-write.ts'
import { asFile } from './prepare.ts'

export interface PublishedFiles {
  readonly logo: Picture | undefined
  readonly booklet: Booklet | undefined
  /** The document of each question. */
  readonly documents: readonly (Uint8Array | undefined)[]
}

/** Fails with `files-missing` or `file-invalid` unless voters can load every file. */
export async function fetchPublished(
  client: Client,
  election: Member | ElectionRecord,
): Promise<PublishedFiles> {
  const { record } = toMember(election)
  const documents: (Uint8Array | undefined)[] = []
  for (const i of record.draft.questions.keys()) documents.push(await client.document(record, i))
  return { logo: await client.logo(record), booklet: await client.booklet(record), documents }
}

/** Fetches the document of one question; undefined if it has none. */
export async function fetchDocument(
  client: Client,
  uuid: string,
  question: number,
): Promise<Uint8Array | undefined> {
  return client.document((await client.election(uuid)).record, question)
}

export function toMember(election: Member | ElectionRecord): Member {
  return 'record' in election ? election : memberFor(election)
}

export function logoName(logo: Picture): string {
  return `logo.${asFile(logo).extension}`
}

export function pictureName(picture: Picture, question: number, answer: number): string {
  return `question-${question + 1}-answer-${answer + 1}.${asFile(picture).extension}`
}

export function documentName(question: number): string {
  return `question-${question + 1}.pdf`
}

/** Writes all files and each picture into a directory. Returns their names, which no administrator chooses. */
export async function savePublished(
  directory: string,
  { logo, booklet, documents }: PublishedFiles,
): Promise<readonly string[]> {
  const files = new Map<string, Uint8Array>()
  if (logo) files.set(logoName(logo), logo.bytes)
  // What remains after a removal is not the certified file.
  const hasGaps = booklet?.profiles.flat().some((one) => one.isPictureRemoved ?? one.isStatementRemoved)
  if (booklet && !hasGaps) files.set('booklet', encodeBooklet(booklet))
  for (const [i, document] of documents.entries()) {
    if (document) files.set(documentName(i), document)
    for (const [answer, { picture }] of (booklet?.profiles[i] ?? []).entries())
      if (picture) files.set(pictureName(picture, i, answer), picture.bytes)
  }

  if (files.size > 0) await mkdir(directory, { recursive: true }).catch(unwritable(directory))
  for (const [name, bytes] of files) await replaceFile(join(directory, name), bytes)
  return [...files.keys()]
}
