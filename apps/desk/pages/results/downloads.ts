/** The two downloads at the end of a vote: the report, and the dossier with all public files. */

import type { Member } from '../../../../client/group/member.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import type { GroupResult } from '../../../../client/queries/group-result.ts'
import { addFigures } from '../../../../client/queries/record-figures.ts'
import { countGroup } from '../../../../client/queries/results.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { without } from '../../../../core/base/lists.ts'
import { streamZip } from '../../../office/base/files/zip.ts'
import { reportZoneOf } from '../../../office/documents/report/proof.ts'
import type { DeskElection } from '../../model/load-election.ts'
import {
  downloadName,
  fileOf,
  findOnDisk,
  listElectionFiles,
  listVoteFiles,
  oversizedFiles,
  type PublicFile,
} from '../../model/public-files.ts'
import { loadRecountStanding, type WholeVote, wholeVoteOf } from '../../model/recount.ts'
import { loadFigures } from '../../store/afterwards.ts'
import { ElectionFolder } from '../../store/election.ts'
import { fileIn } from '../../store/files.ts'
import { electionPage, unknownElection } from '../elections/election-page.ts'
import { actions, link, linkButton, list, NEW_TAB, type PageContent, paragraph } from '../frame/components.ts'
import { printable, savedFile } from '../frame/downloads.ts'
import { goToPage } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, linkTo } from '../page.ts'
import { writeDossierTables } from './dossier-tables.ts'

/** Downloads the dossier (`file=all`), or one of its files. */
export const publicFilePage: DeskPage = electionPage({
  path: 'kept',
  show: async (request, election) => {
    const { query, texts } = request
    const vote = wholeVoteOf(request, election)
    const { isUpToDate, problem } = await loadRecountStanding(vote)
    // Only a table needs no recount. The evidence of a fault stays in reach.
    const isReady = isUpToDate || problem !== undefined || query.file === 'result.xlsx'
    if (vote.counted.length === 0 || !isReady) return goToPage('result', election.uuid)

    const files = await collectFiles(request, vote)
    if (query.file === 'all') {
      if (lacksArchives(vote, files)) return goToPage('result', election.uuid)
      const { result, putAway } = texts.afterwards
      const saveAs = downloadName(vote, '.zip')
      const story = problem
        ? [result.isNotSound, result.isNotSoundStory, problem].join('\n\n')
        : putAway.readMe
      const apart = oversizedFiles(files)
      const zipped = [fileOf('README.txt', utf8(story.replaceAll('\n', '\r\n'))), ...files]
      return savedFile(saveAs, streamZip(without(zipped, apart)), 'zip')
    }

    const file = files.find(({ name }) => name === query.file)
    if (file === undefined) return unknownElection(request)
    const saveAs = downloadName(vote, `-${file.name.replace('/', '-')}`)
    const content = streamOf(file.content)
    return file.name === 'report.html' ? { ...printable(content), saveAs } : savedFile(saveAs, content)
  },
})

/**
 * Draws the two downloads. The browser begins the one that `opens` names. An archive that is too
 * large for the dossier gets a link of its own.
 */
export async function drawDownloads(
  request: DeskPageRequest,
  election: DeskElection,
  opens?: string,
): Promise<PageContent> {
  const { result, putAway } = request.texts.afterwards
  const addressOf = (file: string): string => linkTo('kept', election.uuid, { file })
  const drawLink = (file: string, text: string, more = {}): PageContent =>
    linkButton(addressOf(file), text, 'secondary', { ...more, 'data-opens': opens === file && 'yes' })
  const vote = wholeVoteOf(request, election)
  const files = await collectFiles(request, vote)
  const apart = oversizedFiles(files)
  return [
    actions(
      drawLink('report.html', result.openReport, NEW_TAB),
      !lacksArchives(vote, files) && drawLink('all', putAway.saveAll),
    ),
    apart.length > 0 && [
      list(apart.map(({ name }) => link(addressOf(name), name))),
      paragraph(putAway.tooLarge),
    ],
  ]
}

/** Whether the clerk has deleted the ballots after a disposal. A dossier would then prove nothing. */
function lacksArchives({ counted }: WholeVote, files: readonly PublicFile[]): boolean {
  return counted.some(({ isDisposed }) => isDisposed) && !files.some(({ name }) => name.endsWith('.bel'))
}

/** Collects the public files. Each election of a poll or series has a numbered folder, and a motion keeps its number. */
async function collectFiles(request: DeskPageRequest, vote: WholeVote): Promise<readonly PublicFile[]> {
  const { group, counted } = vote
  const tablesOf = (figures: ElectionFigures, member: Member, poll?: GroupResult) =>
    writeDossierTables(figures, request.texts.tag, reportZoneOf(member), poll)

  const files = [...(await listVoteFiles(request, vote))]
  for (const [i, part] of counted.entries()) {
    const own = [
      ...(await listElectionFiles(part)),
      ...(await tablesOf(await loadFigures(part.folder, part), part)),
      ...(group ? await findOnDisk({ 'report.html': fileIn(part.folder.path, 'report.html') }) : []),
    ]
    const number = group?.roster ? part.membership!.number : i + 1
    files.push(...own.map((file) => (group ? { ...file, name: `${number}/${file.name}` } : file)))
  }
  if (!group?.addsUp) return files

  const sum = await loadPollFigures(request, group)
  return sum ? [...files, ...(await tablesOf(sum, group.members[0]!, await countGroup(group)))] : files
}

/** Adds up the electorates of a poll; undefined if none has a result. */
export async function loadPollFigures(
  { folder }: DeskPageRequest,
  poll: GroupModel,
): Promise<ElectionFigures | undefined> {
  const parts = poll.members.map((member) => loadFigures(new ElectionFolder(folder, member.uuid), member))
  const sum = addFigures(await Promise.all(parts))
  return sum && { ...sum, uuid: poll.id, name: poll.name }
}

async function* streamOf(content: PublicFile['content']): AsyncGenerator<Uint8Array> {
  yield* content
}
