/** Collects the appearance and the files that the desk shows with an election's questions. */

import { setTimeout as wait } from 'node:timers/promises'
import type { Member } from '../../../../client/group/member.ts'
import { getOrInsert } from '../../../../core/base/collections.ts'
import { LruMap } from '../../../../core/base/lru-map.ts'
import { findFile } from '../../../../core/election/files/pieces.ts'
import type { Booklet, Picture } from '../../../../core/election/files/types.ts'
import { type Appearance, filesOf } from '../../../../core/election/rules/appearance.ts'
import {
  documentName,
  fetchDocument,
  fetchPublished,
} from '../../../office/importing/drafts/appearance/published.ts'
import { splitAppearance } from '../../../office/importing/drafts/appearance/written.ts'
import { CACHED_APPEARANCES_MAX, READING_WAIT_MS, SILENT_WAIT_MS } from '../../limits.ts'
import type { NetworkCache } from '../../model/network-cache.ts'
import type { DraftContent } from '../../store/draft.ts'
import { loadFormFiles } from '../../store/draft-files.ts'
import type { ElectionFolder } from '../../store/election.ts'
import { savedFile } from '../frame/downloads.ts'
import { goToPage } from '../frame/patterns.ts'
import { type DeskPage, type DownloadResponse, linkTo } from '../page.ts'
import { pictureIn } from './parts.ts'

export interface DeskAppearance {
  readonly appearance?: Appearance | undefined
  readonly logo?: Picture | undefined
  readonly booklet?: Booklet | undefined
  /** Whether the election has a file that the desk could not load. */
  readonly isIncomplete?: boolean
  /** Returns the address of a question's document. */
  readonly documentAt?: (question: number) => string
}

export function draftDocumentLink(election: string, question: number): string {
  return linkTo('vote/document', election, { question })
}

/** Reads the appearance and the files of an unfinished draft. It has neither while they are wrong. */
export async function loadDraftAppearance(
  { path }: ElectionFolder,
  { organiser, questions }: DraftContent,
): Promise<DeskAppearance & { readonly files: readonly Uint8Array[] }> {
  const written = { organiser, questions }
  const split = splitAppearance(written, await loadFormFiles(written, path))
  if (!split.ok) return { files: [] }

  const { appearance, files } = split.value
  return { appearance, files, logo: pictureIn(findFile(files, appearance?.organiser?.logo)) }
}

const fetched = new LruMap<Promise<DeskAppearance>>(CACHED_APPEARANCES_MAX)

/** Fetches the look of a published election. If that takes long, it goes on for a later page. */
export async function fetchAppearance(network: NetworkCache, member: Member): Promise<DeskAppearance> {
  const { appearance } = member
  const documentAt = (question: number): string => linkTo('document', member.uuid, { question })
  if (filesOf(appearance).length === 0) return { appearance, documentAt }

  const key = JSON.stringify([member.uuid, appearance])
  const missing: DeskAppearance = { isIncomplete: true }
  const files = getOrInsert(fetched, key, async () => {
    try {
      // The documents are checked, but are too large to keep.
      const { logo, booklet } = await fetchPublished(await network.client(), member)
      return { logo, booklet }
    } catch {
      fetched.delete(key)
      return missing
    }
  })

  const patience = network.silentSince === undefined ? READING_WAIT_MS : SILENT_WAIT_MS
  return { appearance, documentAt, ...(await Promise.race([files, wait(patience, missing, { ref: false })])) }
}

/** Serves the document of a published question, as the network has it. */
export const documentPage: DeskPage = {
  path: 'document',
  show: async ({ network, query: { election = '', question } }) => {
    const content = await fetchDocument(await network!.client(), election, Number(question))
    return content ? documentDownload(content, Number(question)) : goToPage('draft', election)
  },
}

/** Offers a document only as a download, so that nothing in it runs with the rights of the desk's pages. */
export function documentDownload(content: Uint8Array, question: number): DownloadResponse {
  return savedFile(documentName(question), content, 'pdf')
}
