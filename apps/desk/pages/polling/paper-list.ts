/**
 * Imports a polling station's list and ticks off the voters on it. A preview first shows which names match a
 * voter, and which are unclear. If a correction has ruled out paper ballots, it asks when the voters voted.
 */

import { setOf } from '../../../../core/base/collections.ts'
import { intersect, unique } from '../../../../core/base/lists.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/base/format/html.ts'
import type { VoterList } from '../../../office/importing/voters/voter-list.ts'
import { labelOf } from '../../../office/register/codes/compare.ts'
import { matchColumns } from '../../../office/register/turnout/matched-columns.ts'
import {
  type MatchOptions,
  matchPaperList,
  type UnmatchedReason,
} from '../../../office/register/turnout/paper-list.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { copiesAmong } from '../../model/paper/copies.ts'
import { changeTicks } from '../../model/paper/namesakes.ts'
import type { DeskElectorate } from '../../model/paper/people.ts'
import { isOpenElsewhere, loadStartTimes, periodsOf, withList } from '../../model/paper/periods.ts'
import type { RegisteredVoter } from '../../model/paper/search.ts'
import { tickedIn } from '../../model/paper/ticks.ts'
import { rememberColumns } from '../../model/voters/mapping.ts'
import type { OfferedList } from '../../store/election.ts'
import { versionOf } from '../../store/json-file.ts'
import { oneOf } from '../../store/lists.ts'
import { type PaperFile, paperFileOf } from '../../store/paper.ts'
import type { SubmittedForm } from '../forms.ts'
import { countedLines, details, facts, heading, type PageContent, paragraph } from '../frame/components.ts'
import { electionForm, hidden } from '../frame/fields.ts'
import { formatOf, type LocalTexts } from '../frame/format.ts'
import { answerButtons, paragraphs, submitRow } from '../frame/patterns.ts'
import type { DeskPageRequest, DeskScreen, FieldErrors } from '../page.ts'
import { timeText } from '../phrases.ts'
import { refuseForm } from '../refusals.ts'
import { describeRows } from '../voters/mapping/rows.ts'
import {
  drawListFields,
  drawListForm,
  drawWaysBack,
  type ListImport,
  loadImport,
  returnPastedList,
  showMapping,
  storeUploadedList,
  submitMapping,
} from '../voters/mapping/steps.ts'
import { drawName } from './search.ts'

/** The lines of a list, matched with the voters. */
interface Matches {
  /** The matched voters, without duplicates. */
  readonly voters: readonly RegisteredVoter[]
  /** The lines that do not clearly identify one voter. `name` includes the voter number or address. */
  readonly unclear: readonly { readonly name: string; readonly doubt: UnmatchedReason }[]
  /** The voters of those lines who have not enrolled. */
  readonly unenrolled: DeskElectorate['absent']
}

function chooseMatchOptions({ layout }: VoterList): MatchOptions {
  // Only a clerk gives one column both meanings, and so says that its numbers identify the voters.
  const { name, id = -1 } = layout.columns
  return { stated: name.includes(id) ? ['id'] : [] }
}

function readStationList(
  request: DeskPageRequest,
  election: DeskElection,
  electorate: DeskElectorate,
  offered: OfferedList,
): Promise<ListImport> {
  return loadImport(request, election, 'paper', offered, (list) =>
    matchColumns(list, electorate, chooseMatchOptions(list)),
  )
}

function matchLines(electorate: DeskElectorate, list: VoterList): Matches {
  const rows = matchPaperList(list, electorate, chooseMatchOptions(list))
  const named = setOf(rows, (row) => 'absent' in row && row.absent)
  return {
    voters: unique(rows.flatMap((row) => ('voter' in row ? row.voter : []))),
    unclear: rows.flatMap((row) => ('voter' in row ? [] : { name: labelOf(row.written), doubt: row.doubt })),
    unenrolled: intersect(electorate.absent, named),
  }
}

/** The text for each doubt. */
const DOUBTS = {
  unknown: 'noPerson',
  several: 'severalPeople',
  numbered: 'severalPeople',
  differs: 'otherDetails',
  absent: 'absentPerson',
  note: 'likeHeading',
} as const

/** Draws the form that imports a list. */
export function drawImportForm(texts: Texts, uuid: string, errors: FieldErrors): Html {
  const t = texts.paper
  return details(
    t.byList,
    [
      paragraph(t.listStory),
      drawListForm('paper', uuid, [
        drawListFields(texts, errors),
        submitRow(texts.continue, 'bring', 'secondary'),
      ]),
    ],
    errors.list !== undefined,
  )
}

/** Asks from which of the `periods` a list is. */
function askForPeriod(texts: LocalTexts, periods: readonly number[]): PageContent {
  const t = texts.paper
  const times = periods.map((start) => timeText(texts, start))
  const earlier = periods.slice(0, -1).map((start, i) => {
    const time = times[i + 1]!
    return [start === 0 ? t.allBefore({ time }) : t.allBetween({ from: times[i]!, time }), start] as const
  })

  return [
    heading(t.whenQuestion({ time: times.at(-1)! })),
    paragraph(t.whenStory),
    hidden('does', 'take'),
    answerButtons('since', [[t.allAfter, periods.at(-1)!], ...earlier, [t.notAll, 'mixed']]),
  ]
}

/** Maximum number of matched names, and of unclear names, in the preview. */
const NAMES_SHOWN = 12

/** Returns the preview of a list that the clerk has not accepted yet. */
export async function showPreview(
  request: DeskPageRequest,
  election: DeskElection,
  electorate: DeskElectorate,
  paper: PaperFile,
): Promise<DeskScreen> {
  const { texts } = request
  const t = texts.paper
  const current = await readStationList(request, election, electorate, paper.offered!)
  if (current.ready === undefined) return showMapping(current)

  const isTicked = tickedIn(paper, copiesAmong(election.members))
  const starts = await loadStartTimes(request, election, paper)
  const periods = periodsOf(election, starts)
  const { voters, unclear } = matchLines(electorate, current.ready)
  const added = voters.filter((voter) => !isTicked(voter))
  const count = voters.length - added.length

  const body = [
    facts([
      [t.matched, countedLines(added.map(drawName), NAMES_SHOWN)],
      count > 0 && [t.alreadyTicked, count],
      unclear.length > 0 && [
        t.unclear,
        countedLines(
          unclear.map(({ name, doubt }) => t[DOUBTS[doubt]]({ name })),
          NAMES_SHOWN,
        ),
      ],
    ]),
    paragraphs(describeRows(texts, current.ready.layout)),
    unclear.length > 0 && paragraph(t.unclearStory),
    electionForm('paper', election.uuid, [
      hidden('seen', versionOf([paper.offered, starts])),
      periods.at(-1) === 0
        ? submitRow(added.length === 0 ? texts.continue : t.take({ count: added.length }), 'take')
        : askForPeriod(texts, periods),
    ]),
    drawWaysBack(current),
  ]
  return { title: t.listTitle, body }
}

/**
 * Handles the forms that upload, map, discard or accept a list. Returns the screen of an unsaved answer,
 * or else undefined.
 */
export async function submitList(
  request: DeskPageRequest,
  election: DeskElection,
  electorate: DeskElectorate,
  form: SubmittedForm,
): Promise<DeskScreen | undefined> {
  const { texts } = request
  const { does } = form
  const paper = paperFileOf(election.folder)
  const offer = async (offered?: OfferedList): Promise<undefined> => void (await paper.set({ offered }))

  if (does === 'bring') {
    const uploaded = await storeUploadedList(request, election, 'paper', form)
    return offer(uploaded ?? refuseForm({ list: texts.voters.nothing }))
  }

  const file = await paper.read()
  const { offered } = file
  if (does === 'discard') {
    await returnPastedList(request, election.folder, 'paper', offered)
    return offer()
  }
  if (offered === undefined) return undefined
  const current = await readStationList(request, election, electorate, offered)
  if (does !== 'take') return submitMapping(current, form, offer)

  // Show the preview again if the list or the corrections have changed meanwhile.
  const starts = await loadStartTimes(request, election, file)
  if (form.text('seen') !== versionOf([offered, starts])) return undefined

  const { time } = formatOf(texts)
  const periods = periodsOf(election, starts)
  if (form.text('since') === 'mixed') {
    await offer()
    refuseForm({
      list: texts.paper[periods.length > 1 ? 'splitList' : 'laterList']({ time: time(periods.at(-1)!) }),
    })
  }
  const since = periods.at(-1) === 0 ? 0 : oneOf(periods, form.text('since'))
  const list = current.ready
  if (list === undefined || since === undefined) return undefined

  if (offered.step !== undefined && offered.options.mapping)
    await rememberColumns(request.folder, 'paper', list.layout)
  const { voters, unclear, unenrolled } = matchLines(electorate, list)
  // Namesakes from two periods must stay two tasks, so the second one is marked with its period.
  const period = [since, periods.find((start) => start > since)].map((at) => (at ? time(at) : '…'))
  const names = unclear.map(({ name }) =>
    election.papers && isOpenElsewhere(file, name, starts, since) ? `${name} (${period.join(' – ')})` : name,
  )
  await changeTicks(election, electorate.people, (before) => ({
    ...withList(election, before, { voters, names, unenrolled }, starts, since),
    offered: undefined,
  }))
  return undefined
}
