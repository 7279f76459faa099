/** Finds the archives in the file that a visitor has chosen. */
import {
  DECLARATION_BYTES_MAX,
  DOSSIER_BYTES_MAX,
  type FileKind,
  kindOfFile,
  readDossier,
} from '../../../../client/archive/files.ts'
import { fromUtf8, jsonOf } from '../../../../core/base/bytes.ts'
import { archiveParts } from '../../../../core/election/archive/read-archive.ts'
import { sourceOf } from '../../../../core/election/archive/read-tar.ts'
import { actionsLine, button, element, h2, paragraph, SECONDARY, userText } from '../../parts/element.ts'
import type { PageScreen } from '../../parts/frame.ts'
import type { ObserverLocale } from '../parts.ts'
import type { ExtraFiles } from './worker-messages.ts'

type OpenedFile = FileKind | readonly (ExtraFiles & { readonly archive: Blob; readonly name?: string })[]

/** Returns the archive, or those of a dossier; or else the kind of the file. */
export async function openFile(file: Blob, beside: ExtraFiles): Promise<OpenedFile> {
  const kindOf = async (bytes: number): Promise<FileKind> =>
    kindOfFile(sourceOf(await readStart(file, bytes)))
  const kind = await kindOf(16)
  if (kind === 'archive') return [{ ...beside, archive: file }]
  if (kind === 'report') return kindOf(DECLARATION_BYTES_MAX)
  if (kind !== 'dossier') return kind

  const dossier = await readDossier(sourceOf(await readStart(file, DOSSIER_BYTES_MAX)))
  if (!dossier.ok || dossier.value.archives.length === 0) return kind
  const blobOf = (bytes: Uint8Array): Blob => new Blob([bytes as BlobPart])
  return dossier.value.archives.map(({ name, content, proofs, companion }) => ({
    name: nameIn(content) ?? name,
    archive: blobOf(content),
    proofs: proofs && blobOf(proofs),
    companion: companion && blobOf(companion),
  }))
}

/** Reads a file up to this number of bytes. */
export async function readStart(file: Blob, bytes: number): Promise<Uint8Array> {
  return new Uint8Array(await file.slice(0, bytes).arrayBuffer())
}

/** Returns the name that an archive's first file, the election, claims. */
function nameIn(archive: Uint8Array): string | undefined {
  for (const part of archiveParts(sourceOf(archive)))
    if (part.ok && part.value.kind === 'data') {
      const { name } = Object(jsonOf(fromUtf8(part.value.content) ?? ''))
      return typeof name === 'string' ? name : undefined
    }
  return undefined
}

/** Lets the visitor choose one of several archives, or says which other file to choose. */
export function drawOpened(
  { texts: { recount } }: ObserverLocale,
  opened: OpenedFile,
  choose: (archive: Blob, beside: ExtraFiles) => Promise<void>,
  again: () => void,
): PageScreen {
  const content =
    typeof opened === 'string'
      ? [h2(recount.otherFile({ kind: opened })), paragraph(recount.notARecordAdvice)]
      : opened.map(({ archive, name = '', ...beside }) =>
          paragraph(
            element('button', { type: 'button', onclick: () => choose(archive, beside) }, userText(name)),
          ),
        )
  const back = actionsLine(button(recount.again, again, SECONDARY))
  return { title: recount.fileHeading, body: [content, back] }
}
