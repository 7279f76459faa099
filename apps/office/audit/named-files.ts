/** Opens the archives and dossiers that a command names, and refuses files of other kinds. */

import { closeSync, fstatSync } from 'node:fs'
import { type FileKind, kindOfFile } from '../../../client/archive/files.ts'
import { shell } from '../../../core/base/shell.ts'
import type { ByteSource } from '../../../core/election/archive/read-tar.ts'
import { OfficeError } from '../base/error.ts'
import {
  fileSource,
  type NamedArchive,
  openDescriptor,
  openInput,
  sourceOfShared,
  unpackDossier,
} from './file-source.ts'

/** Refuses a compressed file, which would otherwise be judged as a damaged one. Returns the kind of any other. */
export function requireUnpacked(path: string, file: ByteSource): Exclude<FileKind, 'gzip'> {
  const kind = kindOfFile(file)
  if (kind !== 'gzip') return kind
  throw new OfficeError(
    'file-malformed',
    `${path} is compressed; unpack it, and name the unpacked file: ${shell`gunzip ${path}`}`,
  )
}

/** Fails unless a file is of one of these kinds, because another would be judged as a damaged archive. */
export function requireKind(path: string, file: ByteSource, ...wanted: readonly FileKind[]): FileKind {
  const kind = requireUnpacked(path, file)
  if (wanted.includes(kind)) return kind

  const names = wanted.map((one) => KIND_NAMES[one]).join(' or ')
  const advice = kind === 'dossier' ? '. Unpack the dossier to get its election.bel' : ''
  const remedy = kind === 'declaration' ? 'verify-declaration' : undefined
  throw new OfficeError('wrong-file', `${path} is ${KIND_NAMES[kind]}; name ${names}${advice}`).withRemedy(
    remedy,
    { path },
  )
}

const KIND_NAMES: Readonly<Record<FileKind, string>> = {
  dossier: 'a dossier (.zip)',
  declaration: 'a declaration (declaration.html)',
  report: 'a report or another web page',
  gzip: 'a compressed file',
  archive: 'an archive (.bel)',
}

/** Opens an archive, or those of a dossier. */
export async function openArchives(path: string): Promise<readonly NamedArchive[]> {
  const archive = await openInput(path)
  const kind = requireKind(path, sourceOfShared(archive), 'dossier', 'archive')
  return kind === 'archive' ? [{ name: path, archive }] : (await unpackDossier(path, archive)).archives
}

/** Like {@link withFile}, but refuses the other kinds of files. */
export function withArchiveFile<T>(path: string, use: (source: ByteSource) => T): T {
  return withFile(path, (source) => {
    requireKind(path, source, 'archive')
    return use(source)
  })
}

export function withFile<T>(path: string, use: (source: ByteSource) => T): T {
  const file = openDescriptor(path)

  try {
    const about = fstatSync(file)
    if (!about.isFile())
      throw new OfficeError('file-unreadable', `${path} is a directory, pipe or device; name a regular file`)
    return use(fileSource(path, file, about.size))
  } finally {
    closeSync(file)
  }
}
