/** The page that adds up the results of several groups of voters who answered the same questions. */

import {
  addFigures,
  asResult,
  countGroup,
  currentRecords,
  type GroupResult,
  gapOf,
} from '../../../../client/index.ts'
import { isUuid } from '../../../../core/election/index.ts'
import { closingOf } from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { otherQuestionsMessage } from '../../../office/network/index.ts'
import { publicText, votersTexts } from '../../languages.ts'
import { presentSettings } from '../../model/desk.ts'
import { electionZone } from '../../model/load-election.ts'
import { zipWith } from '../../model/public-files.ts'
import { loadFigures } from '../../store/afterwards.ts'
import { ElectionFolder } from '../../store/election.ts'
import { loneWarnings } from '../elections/custody.ts'
import { unknownElection } from '../elections/election-page.ts'
import { linkButton, panelOf, paragraph } from '../frame/components.ts'
import { savedFile } from '../frame/downloads.ts'
import { errorHtml } from '../frame/errors.ts'
import { formatOf } from '../frame/format.ts'
import { translate } from '../frame/message.ts'
import { messageScreen } from '../frame/patterns.ts'
import { about } from '../frame/subject.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { writeRecountFiles } from './recount-files.ts'
import { announcementHtml } from './result.ts'
import { noticeText, oneLine, resultTable, summaryHtml } from './tables.ts'

export const pollResultPage: DeskPage = { path: 'poll-result', show }

/**
 * Returns warnings about a poll's electorates (groups of voters). The warnings name each electorate that has
 * no result, lacks the totals of its paper ballots, or has a different description from the first electorate.
 */
export function describeGaps(
  texts: Texts,
  { members: electorates, otherDescriptions }: Pick<GroupResult, 'members' | 'otherDescriptions'>,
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
  const { value: poll, problem } = isUuid(id) ? await network!.group(id) : {}
  const back = [linkTo('election', id), poll?.name ?? texts.elections.title] as const
  if (poll === undefined && problem !== undefined)
    return { title: t.ofAll, back, body: errorHtml(texts, problem) }
  if (poll?.kind !== 'poll') return unknownElection(request)

  const counted = await asResult(countGroup(poll))
  if (!counted.ok) return { title: t.ofAll, back, body: errorHtml(texts, counted.error) }

  const { record } = poll.members[0]!.read
  const subject = { name: poll.name, timeZone: await electionZone(request, record.draft.uuid, record) }
  return about(request, subject, async (local) => ({ back, ...(await drawSum(local, counted.value)) }))
}

async function drawSum(request: DeskPageRequest, poll: GroupResult): Promise<PageResponse> {
  const { id } = poll
  const records = currentRecords(poll)
  const { texts, query } = request
  const t = texts.afterwards.result
  if (poll.otherQuestions !== undefined)
    return {
      title: t.ofAll,
      body: panelOf([translate(otherQuestionsMessage(poll.otherQuestions), texts.tag)]),
    }

  const electorates = records.map((record) =>
    loadFigures(new ElectionFolder(request.folder, record.draft.uuid), record),
  )
  const sum = addFigures(await Promise.all(electorates))
  if (sum === undefined) return messageScreen(t.ofAll, t.notYet)
  const figures = { ...sum, uuid: id, name: poll.name }

  const { page } = await presentSettings(request)
  const voterTexts = await votersTexts(request)
  const notice = await noticeText(
    voterTexts,
    figures,
    formatOf(voterTexts).time(Math.max(...records.map(closingOf))),
    page[0],
  )
  const warnings = [
    ...describeGaps(voterTexts, poll),
    ...(await loneWarnings(request, voterTexts, poll.selected)),
  ]

  const parts = [notice, ...warnings]
  if (query.file !== undefined) {
    const table = await resultTable(texts, figures, describeGaps(texts, poll))
    const files = [
      { id: 'table', name: 'result.xlsx', bytes: table.length, content: [table] },
      ...writeRecountFiles(figures),
    ]
    return savedFile('result.zip', zipWith(publicText(request, voterTexts, parts.join('\n\n')), files), 'zip')
  }

  return {
    title: t.ofAll,
    body: [
      panelOf(describeGaps(texts, poll)),
      await summaryHtml(texts, figures),
      paragraph(linkButton(linkTo('poll-result', { poll: id, file: 'all' }), t.saveTable, 'secondary')),
      announcementHtml(request, voterTexts, { parts, page: 'poll-result', query: { poll: id } }),
    ],
  }
}
