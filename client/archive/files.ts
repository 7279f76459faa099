/** Tells the kinds of files that the end of a vote leaves, and reads the desk's dossier. All input is hostile. */

import { mapAsync, sortBy } from '../../core/base/lists.ts'
import { type CodedError, ok, type Result, refuse } from '../../core/base/result.ts'
import { reasonOf } from '../../core/base/text.ts'
import type { ByteSource } from '../../core/election/archive/read-tar.ts'
import { listZip, type ZipEntry } from './zip.ts'

/** `archive` also stands for any unknown file, because only an audit tells it from a damaged archive. */
export type FileKind = 'dossier' | 'declaration' | 'report' | 'gzip' | 'archive'

/** The beginning of the comment with which a declaration ends. It holds the proof. */
export const DECLARATION_OPENING = '<!--{"psephos":"declaration"'

/** Maximum size of a declaration. Its proof has the votes of a large count, and the records of a whole poll. */
export const DECLARATION_BYTES_MAX: number = 256 * 1024 * 1024

/** Maximum size of a dossier, and of its unpacked files together, because both are kept in memory. */
export const DOSSIER_BYTES_MAX: number = 2 * 1024 * 1024 * 1024 - 1

/** Tells the kind of a file by its content. Reads more than 16 bytes only of a web page. */
export function kindOfFile({ length, read }: ByteSource): FileKind {
  const start = String.fromCharCode(...read(0, Math.min(length, 16)))
  if (start.startsWith('PK\x03\x04')) return 'dossier'
  if (start.startsWith('\x1f\x8b\x08')) return 'gzip'
  if (!/^(\xef\xbb\xbf)?\s*<(!|html)/i.test(start)) return 'archive'
  if (length > DECLARATION_BYTES_MAX) return 'report'
  const page = new TextDecoder().decode(read(0, length))
  return page.includes(DECLARATION_OPENING) ? 'declaration' : 'report'
}

export interface DossierFile {
  /** The path in the zip. */
  readonly name: string
  readonly content: Uint8Array
}

export interface DossierArchive extends DossierFile {
  readonly proofs: Uint8Array | undefined
  readonly companion: Uint8Array | undefined
}

export interface Dossier {
  /** That of the whole vote comes first. Release 0.9 added one for each ballot paper. */
  readonly declarations: readonly DossierFile[]
  readonly archives: readonly DossierArchive[]
  /** All other files, with the proofs and companions. The report of the whole vote is the first of its name. */
  readonly others: readonly ZipEntry[]
}

const DECLARATION = /(^|\/)(superseded-)?declaration\.html$/
const ARCHIVE = /(^|\/)election\.bel$/

/** Unpacks the declarations and archives of a dossier. Refuses a zip that has neither. */
export async function readDossier(zip: ByteSource): Promise<Result<Dossier, CodedError<'file-malformed'>>> {
  try {
    const entries = sortBy(
      listZip(zip),
      ({ name }) => name.split('/').length * 2 + Number(name.includes('superseded-')),
    )
    let total = 0
    for (const { name, size, start } of entries) {
      total += size
      if (total > DOSSIER_BYTES_MAX || (size > DECLARATION_BYTES_MAX && !ARCHIVE.test(name)))
        throw new Error(`"${name}" is too large`)
      if (start && ARCHIVE.test(name) && !String.fromCharCode(...start).startsWith('BELENIOS'))
        throw new Error(`"${name}" is no archive`)
    }

    const unpack = (kind: RegExp): Promise<readonly DossierFile[]> =>
      mapAsync(
        entries.filter(({ name }) => kind.test(name)),
        async ({ name, read }) => ({ name, content: await read() }),
      )
    const declarations = await unpack(DECLARATION)
    const archives = await mapAsync(await unpack(ARCHIVE), async (file) => {
      const beside = (ending: string) =>
        entries.find(({ name }) => name === file.name.replace(/bel$/, ending))?.read()
      return { ...file, proofs: await beside('proofs'), companion: await beside('companion') }
    })
    const others = entries.filter(({ name }) => !DECLARATION.test(name) && !ARCHIVE.test(name))
    return declarations.length + archives.length > 0
      ? ok({ declarations, archives, others })
      : refuse('file-malformed', 'the zip is not a dossier: it has neither declaration.html nor election.bel')
  } catch (error) {
    return refuse('file-malformed', `the zip cannot be unpacked (${reasonOf(error)}); get the file again`)
  }
}
