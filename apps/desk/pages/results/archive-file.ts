/** The two downloads at an election's end: the report, and one archive with all public files. */

import { isoTime } from '../../../../core/base/index.ts'
import { closingOf, type ElectionRecord } from '../../../../core/ledger/index.ts'
import { userText } from '../../../office/base/index.ts'
import { type DeskElection, loadElection } from '../../model/load-election.ts'
import { ownRecord, recordsOf } from '../../model/members.ts'
import {
  listPublicFiles,
  listSeriesFiles,
  type PublicFile,
  zippedFiles,
  zipWith,
} from '../../model/public-files.ts'
import { afterwardsFile, loadFigures } from '../../store/afterwards.ts'
import { ElectionFolder } from '../../store/election.ts'
import { electionPage, unknownElection } from '../elections/election-page.ts'
import { actions, link, linkButton, list, NEW_TAB, type PageContent, paragraph } from '../frame/components.ts'
import { printable, savedFile } from '../frame/downloads.ts'
import { formatOf } from '../frame/format.ts'
import { type DeskPage, type DeskPageRequest, linkTo } from '../page.ts'
import { writeRecountFiles } from './recount-files.ts'
import { resultTable } from './tables.ts'

/** Downloads the archive, or one of its files. */
export const publicFilePage: DeskPage = electionPage({
  path: 'kept',
  show: async (request, election) => {
    const { query } = request
    const files = await collectFiles(request, election)
    if (query.file === 'all' && files.length > 0) {
      const day = isoTime(closingOf(election.slowest!.record)).slice(0, 10)
      const readMe = await writeReadMe(request, election)
      return savedFile(`election-${day}.zip`, zipWith(readMe.replaceAll('\n', '\r\n'), files), 'zip')
    }

    const file = files.find(({ id }) => id === query.file)
    if (file === undefined) return unknownElection(request)
    const content = streamOf(file.content)
    return query.open !== undefined && file.id === 'report'
      ? printable(content)
      : savedFile(file.name, content)
  },
})

/** Draws the two downloads. A record that is too large for the archive gets a link of its own. */
export async function drawDownloads(request: DeskPageRequest, election: DeskElection): Promise<PageContent> {
  const { result, putAway } = request.texts.afterwards
  const addressOf = (file: string, uuid = election.uuid): string => linkTo('kept', uuid, { file })
  const files = await collectFiles(request, election)
  const isWhole = zippedFiles(files).length === files.length
  const records = recordsOf(election).filter((one) => one.result !== undefined)
  return [
    actions(
      linkButton(`${addressOf('report')}&open=yes`, result.openReport, 'secondary', NEW_TAB),
      linkButton(addressOf('all'), putAway.saveAll, 'secondary'),
    ),
    !isWhole && [
      list(records.map(({ draft }) => link(addressOf('record', draft.uuid), userText(draft.name)))),
      paragraph(putAway.tooLarge),
    ],
  ]
}

/** Collects the public files. Several ballot papers have their joint files, and a numbered folder each. */
async function collectFiles(
  request: DeskPageRequest,
  election: DeskElection,
): Promise<readonly PublicFile[]> {
  if (election.papers === undefined) return collectOwnFiles(request, election)

  const files = [...(await listSeriesFiles(election.folder))]
  for (const [i, { draft }] of recordsOf(election).entries()) {
    const paper = await loadElection(request, draft.uuid)
    const paperFiles = paper ? await collectOwnFiles(request, paper) : []
    files.push(...paperFiles.map((file) => ({ ...file, name: `${i + 1}/${file.name}` })))
  }
  return files
}

async function collectOwnFiles(
  request: DeskPageRequest,
  election: DeskElection,
): Promise<readonly PublicFile[]> {
  const record = ownRecord(election)
  if (record?.result === undefined) return []
  const figures = await loadFigures(election.folder, record)
  const table = await resultTable(request.texts, figures)
  return [...(await listPublicFiles(request, election, record, table)), ...writeRecountFiles(figures)]
}

/** Describes the files of the zip. If the recount has found a fault, names the fault instead. */
async function writeReadMe(request: DeskPageRequest, election: DeskElection): Promise<string> {
  const { result, putAway } = request.texts.afterwards
  const problem = await loadRecountProblem(request, recordsOf(election))
  if (problem !== undefined) return [result.isNotSound, result.isNotSoundStory, problem].join('\n\n')

  const ended = formatOf(request.texts).time(closingOf(election.slowest!.record))
  return putAway.readMe({ election: election.name, ended })
}

/** Returns the first fault that this desk's recounts of these elections have found. */
export async function loadRecountProblem(
  { folder }: DeskPageRequest,
  records: readonly ElectionRecord[],
): Promise<string | undefined> {
  for (const { draft } of records) {
    const { record } = await afterwardsFile(new ElectionFolder(folder, draft.uuid)).read()
    if (record?.problem !== undefined) return record.problem
  }
  return undefined
}

async function* streamOf(content: PublicFile['content']): AsyncGenerator<Uint8Array> {
  yield* content
}
