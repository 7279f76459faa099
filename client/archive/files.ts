/**
 * Tells the kinds of files that the end of a vote leaves, and reads the desk's dossier. All input is hostile.
 *
 * Remaining risks: a crafted zip can give another program other files than those that its directory lists here.
 * So only the result that `psephos verify` prints is proved, and an unpacked declaration needs its own check.
 */
import { type CodedError, ok, type Result, reasonOf, refuse, sortBy } from '../../core/base/index.ts'
import type { ByteSource } from '../../core/election/index.ts'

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
  const page = new TextDecoder().decode(read(0, Math.min(length, DECLARATION_BYTES_MAX)))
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
  /** The names of all other files. */
  readonly others: readonly string[]
}

const PROVING = /(^|[/\\])(declaration\.html|election\.(bel|proofs|companion))$/i

/** Unpacks a dossier. Refuses a zip that has neither declaration nor archive, or two files of one name. */
export async function readDossier(zip: Uint8Array): Promise<Result<Dossier, CodedError<'file-malformed'>>> {
  const { unzipSync } = await import('fflate')
  const names = new Set<string>()
  const others: string[] = []
  let bytes = 0
  let unpacked: Record<string, Uint8Array>
  try {
    unpacked = unzipSync(zip, {
      filter: ({ name, size, originalSize }) => {
        if (!PROVING.test(name)) {
          others.push(name)
          return false
        }
        if (names.has(name)) throw new Error('two of its files have one name')
        names.add(name)
        bytes += Math.max(size, originalSize)
        if (bytes > DOSSIER_BYTES_MAX) throw new Error('its files are too large')
        return true
      },
    })
  } catch (error) {
    return refuse('file-malformed', `the zip cannot be unpacked (${reasonOf(error)}); get the file again`)
  }

  const files = [...names].map((name) => ({ name, content: unpacked[name]! }))
  const declarations = sortBy(
    files.filter(({ name }) => /html$/i.test(name)),
    ({ name }) => name.length,
  )
  const archives = files
    .filter(({ name }) => /bel$/i.test(name))
    .map((file) => {
      const stem = file.name.slice(0, -'bel'.length)
      return { ...file, proofs: unpacked[`${stem}proofs`], companion: unpacked[`${stem}companion`] }
    })
  return declarations.length + archives.length > 0
    ? ok({ declarations, archives, others })
    : refuse('file-malformed', 'the zip is not a dossier: it has neither declaration.html nor election.bel')
}
