/** The page that adds up the results of several groups of voters who answered the same questions. */

import { addFigures, type CertifiedPoll, gapOf } from '../../../../client/index.ts'
import { closingOf, isPollId } from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { textOf } from '../../../office/diagnostics/message.ts'
import { otherQuestionsMessage } from '../../../office/reading/chain/other-questions.ts'
import { publicText, votersTexts } from '../../languages.ts'
import { presentSettings } from '../../model/desk.ts'
import { electionZone } from '../../model/load-election.ts'
import { checkedFigures } from '../../store/afterwards.ts'
import { ElectionFolder } from '../../store/election.ts'
import { loneWarnings } from '../elections/custody.ts'
import { unknownElection } from '../elections/election-page.ts'
import { linkButton, panelOf, paragraph } from '../frame/components.ts'
import { savedFile } from '../frame/downloads.ts'
import { errorHtml } from '../frame/errors.ts'
import { readyText } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { textLanguageForm } from '../frame/language.ts'
import { about } from '../frame/subject.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { recountDownload, recountFilesHtml } from './recount-files.ts'
import { announcementHtml } from './result.ts'
import { noticeText, oneLine, resultTable, summaryHtml } from './tables.ts'

export const pollResultPage: DeskPage = { path: 'poll-result', show }

/**
 * Returns warnings about a poll's electorates (groups of voters). The warnings name each electorate that has
 * no result, lacks the totals of its paper ballots, or has a different description from the first electorate.
 */
export function gapsOf(
  texts: Texts,
  { electorates, otherDescriptions }: Pick<CertifiedPoll, 'electorates' | 'otherDescriptions'>,
): readonly string[] {
  const t = texts.afterwards.result
  const silent = electorates.filter((one) => gapOf(one) === 'result')
  const unfinished = electorates.filter((one) => gapOf(one) === 'paper')
  const names = (some: typeof electorates): string => formatOf(texts).names(some.map(({ name }) => name))
  return [
    ...(silent.length === 0 ? [] : [t.withoutGroups({ groups: names(silent) })]),
    ...(unfinished.length === 0 ? [] : [`${names(unfinished)}: ${t.noticeWithoutPaper}`]),
    ...(otherDescriptions === undefined
      ? []
      : [t.otherDescriptions({ names: formatOf(texts).names(otherDescriptions) })]),
  ].map(oneLine)
}

async function show(request: DeskPageRequest): Promise<PageResponse> {
  const { texts, network, query } = request
  const t = texts.afterwards.result
  const id = query.poll ?? ''
  if (!isPollId(id)) return unknownElection(request)
  const { value: poll, problem } = await network!.poll(id)
  const back = [linkTo('election', { election: id }), poll?.name ?? texts.elections.title] as const
  if (poll === undefined) return { title: t.ofAll, back, body: errorHtml(texts, problem) }
  const { record } = poll.electorates[0]!.read
  const subject = { name: poll.name, timeZone: await electionZone(request, record.draft.uuid, record) }
  return about(request, subject, async (local) => ({ back, ...(await resultOf(local, id, poll)) }))
}

async function resultOf(request: DeskPageRequest, id: string, poll: CertifiedPoll): Promise<PageResponse> {
  const { texts, query } = request
  const t = texts.afterwards.result
  if (poll.otherQuestions !== undefined)
    return { title: t.ofAll, body: panelOf([textOf(otherQuestionsMessage(poll.otherQuestions), texts.tag)]) }
  const parts = poll.electorates.map(({ read: { record } }) =>
    checkedFigures(new ElectionFolder(request.folder, record.draft.uuid), record),
  )
  const sum = addFigures(await Promise.all(parts))
  if (sum === undefined) return { title: t.ofAll, body: paragraph(t.notYet) }
  const figures = { ...sum, uuid: id, name: poll.name }
  if (query.file === 'table')
    return savedFile('result.xlsx', await resultTable(texts, figures, gapsOf(texts, poll)))
  const download = recountDownload(figures, query.file)
  if (download !== undefined) return download
  const { page } = await presentSettings(request)
  const own = await votersTexts(request)
  const notice = await noticeText(
    own,
    figures,
    formatOf(own).time(Math.max(...poll.electorates.map(({ read }) => closingOf(read.record)))),
    page[0],
  )
  const elections = poll.electorates.map(({ read }) => read)
  const warnings = [...gapsOf(own, poll), ...(await loneWarnings(request, own, elections))]
  return {
    title: t.ofAll,
    body: [
      panelOf(gapsOf(texts, poll)),
      await summaryHtml(texts, figures),
      paragraph(linkButton(linkTo('poll-result', { poll: id, file: 'table' }), t.saveTable, 'secondary')),
      recountFilesHtml(texts, figures, (file) => linkTo('poll-result', { poll: id, file })),
      announcementHtml(
        texts,
        elections.map(({ record }) => record),
        [
          readyText(texts, 'notice', t.notice, publicText(request, own, [notice, ...warnings].join('\n\n'))),
          textLanguageForm(texts, own, { page: 'poll-result', id: 'notice', query: { poll: id } }),
        ],
      ),
    ],
  }
}
