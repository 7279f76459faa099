/**
 * Imports a polling station's list and ticks off the voters on it. A preview first shows which names match a
 * voter, and which are unclear. If a correction has ruled out paper ballots, it asks when the voters voted.
 */

import { type TranslatableMessage, textOf } from '../../../office/diagnostics/message.ts'
import { type Html, type HtmlPart, userText } from '../../../office/format/html.ts'
import type { VoterList } from '../../../office/reading/voters/voter-list.ts'
import { labelOf } from '../../../office/register/codes/compare.ts'
import { matchColumns } from '../../../office/register/turnout/matched-columns.ts'
import {
  type MatchOptions,
  matchPaperList,
  readingWarnings,
  type UnmatchedReason,
} from '../../../office/register/turnout/paper-list.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { recordsOf } from '../../model/members.ts'
import { copiesAmong } from '../../model/paper/copies.ts'
import type { DeskElectorate } from '../../model/paper/people.ts'
import { isOpenElsewhere, loadStartTimes, periodsOf, withList } from '../../model/paper/periods.ts'
import type { RegisteredVoter } from '../../model/paper/search.ts'
import { tickedIn } from '../../model/paper/ticks.ts'
import { rememberColumns } from '../../model/voters/mapping.ts'
import type { OfferedList } from '../../store/election.ts'
import { versionOf } from '../../store/json-file.ts'
import { type PaperFile, paperFileOf } from '../../store/paper.ts'
import type { SubmittedForm } from '../forms.ts'
import {
  actions,
  countedLines,
  details,
  facts,
  heading,
  paragraph,
  stack,
  withDetail,
} from '../frame/components.ts'
import { button, electionFileForm, electionForm, hidden } from '../frame/fields.ts'
import { formatOf, type LocalTexts } from '../frame/format.ts'
import type { DeskPageRequest, DeskScreen, FieldErrors } from '../page.ts'
import { rowsTexts } from '../voters/mapping/rows.ts'
import {
  importOf,
  type ListImport,
  listFields,
  mappingScreen,
  submitMapping,
  uploadedList,
  waysBack,
} from '../voters/mapping/steps.ts'

/** The lines of a list, matched with the voters. */
interface Matches {
  /** The matched voters, without duplicates. */
  readonly voters: readonly RegisteredVoter[]
  /** The lines that do not clearly identify one voter. `name` includes the voter number or address. */
  readonly unclear: readonly { readonly name: string; readonly doubt: UnmatchedReason }[]
  readonly warnings: readonly TranslatableMessage[]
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
  return importOf(request, election, 'paper', offered, (list) =>
    matchColumns(list, electorate, chooseMatchOptions(list)),
  )
}

function matchLines(electorate: DeskElectorate, list: VoterList): Matches {
  const voters = new Set<RegisteredVoter>()
  const unclear: Matches['unclear'][number][] = []
  const rows = matchPaperList(list, electorate, chooseMatchOptions(list))
  for (const row of rows) {
    if ('voter' in row) voters.add(row.voter)
    else unclear.push({ name: labelOf(row.written), doubt: row.doubt })
  }
  return { voters: [...voters], unclear, warnings: readingWarnings(rows) }
}

function describeDoubt({ paper: t }: LocalTexts, { name, doubt }: Matches['unclear'][number]): string {
  const texts = {
    unknown: t.noPerson,
    several: t.severalPeople,
    numbered: t.severalPeople,
    differs: t.otherDetails,
    absent: t.absentPerson,
    note: t.likeHeading,
  }
  return texts[doubt]({ name })
}

/** Draws the form that imports a list. */
export function importFormHtml({ texts }: DeskPageRequest, uuid: string, errors: FieldErrors): Html {
  const t = texts.paper
  return details(
    t.byList,
    [
      paragraph(t.listStory),
      electionFileForm('paper', uuid, [
        listFields(texts, errors),
        actions(button(texts.continue, 'bring', 'secondary')),
      ]),
    ],
    errors.list !== undefined,
  )
}

/** Asks from which of the `periods` a list is. */
function askForPeriod(texts: LocalTexts, periods: readonly number[]): Html {
  const t = texts.paper
  const times = periods.map((start) => formatOf(texts).time(start))
  const answer = (text: string, value: string): Html =>
    button(text, undefined, 'secondary', { name: 'since', value })
  const earlier = periods.slice(0, -1).map((start, i) => {
    const [from, time] = [times[i]!, times[i + 1]!]
    return answer(start === 0 ? t.allBefore({ time }) : t.allBetween({ from, time }), `${start}`)
  })
  return stack([
    heading(t.whenQuestion({ time: times.at(-1)! })),
    paragraph(t.whenStory),
    hidden('does', 'take'),
    actions(answer(t.allAfter, `${periods.at(-1)}`), ...earlier, answer(t.notAll, 'mixed')),
  ])
}

/** Maximum number of matched names, and of unclear names, in the preview. */
const NAMES_SHOWN = 12

/** Returns the preview of a list that the clerk has not accepted yet. */
export async function previewScreen(
  request: DeskPageRequest,
  election: DeskElection,
  electorate: DeskElectorate,
  paper: PaperFile,
): Promise<DeskScreen> {
  const { texts } = request
  const { uuid, snapshot } = election
  const { offered } = paper
  const t = texts.paper
  const current = await readStationList(request, election, electorate, offered!)
  if (current.ready === undefined) return mappingScreen(current)

  const isTicked = tickedIn(paper, copiesAmong(recordsOf(snapshot)))
  const starts = await loadStartTimes(request, election, paper)
  const periods = periodsOf(election, starts)
  const { voters, unclear, warnings } = matchLines(electorate, current.ready)
  const added = voters.filter((voter) => !isTicked(voter))
  const count = voters.length - added.length
  const some = (all: readonly HtmlPart[]): Html => countedLines(all, NAMES_SHOWN)
  const names = added.map((one) => withDetail(userText(one.name), userText(one.about)))
  const found = stack([
    facts([
      [t.matched, some(names)],
      count > 0 && [t.alreadyTicked, count],
      unclear.length > 0 && [t.unclear, some(unclear.map((one) => describeDoubt(texts, one)))],
    ]),
    ...rowsTexts(texts, current.ready.layout).map((text) => paragraph(text)),
    ...warnings.map((warning) => paragraph(textOf(warning, texts.tag))),
    unclear.length > 0 && paragraph(t.unclearStory),
    electionForm('paper', uuid, [
      hidden('seen', versionOf([offered, starts])),
      periods.at(-1) === 0
        ? actions(button(added.length === 0 ? texts.continue : t.take({ count: added.length }), 'take'))
        : askForPeriod(texts, periods),
    ]),
  ])
  return { title: t.listTitle, body: [found, waysBack(current)] }
}

/** Handles an answer about the columns of a list. Returns the screen again if the answer is not saved. */
export async function mapList(
  request: DeskPageRequest,
  election: DeskElection,
  electorate: DeskElectorate,
  form: SubmittedForm,
): Promise<DeskScreen | undefined> {
  const paper = paperFileOf(election.folder)
  const { offered } = await paper.read()
  if (offered === undefined) return undefined
  return submitMapping(await readStationList(request, election, electorate, offered), form, (next) =>
    paper.change((before) => ({ ...before, offered: next })),
  )
}

/** Handles the forms that upload, discard or accept a list. Returns the error messages. */
export async function takeList(
  request: DeskPageRequest,
  election: DeskElection,
  electorate: DeskElectorate,
  form: SubmittedForm,
): Promise<FieldErrors> {
  const { texts } = request
  const { folder } = election
  const paper = paperFileOf(folder)
  const current = await paper.read()
  const { offered } = current
  const offer = (next: PaperFile['offered']): Promise<unknown> =>
    paper.change((before) => ({ ...before, offered: next }))
  switch (form.text('does')) {
    case 'bring': {
      const uploaded = await uploadedList(request, election, 'paper', form)
      if (uploaded === undefined) return { list: texts.voters.nothing }
      await offer(uploaded)
      break
    }
    case 'discard':
      await offer(undefined)
      break
    case 'take': {
      const starts = await loadStartTimes(request, election, current)
      // Show the preview again if the list or the corrections have changed meanwhile.
      if (offered === undefined || form.text('seen') !== versionOf([offered, starts])) break
      const periods = periodsOf(election, starts)
      if (form.text('since') === 'mixed') {
        await offer(undefined)
        const time = formatOf(texts).time(periods.at(-1)!)
        return {
          list: periods.length > 1 ? texts.paper.splitList({ time }) : texts.paper.laterList({ time }),
        }
      }
      const since = periods.at(-1) === 0 ? 0 : periods.find((start) => `${start}` === form.text('since'))
      const { ready: list } = await readStationList(request, election, electorate, offered)
      if (list === undefined || since === undefined) break
      if (offered.step !== undefined && offered.options.mapping)
        await rememberColumns(request.folder, 'paper', list.layout)
      const { voters, unclear } = matchLines(electorate, list)
      // Namesakes from two periods must stay two tasks, so the second one is marked with its period.
      const period = [since, periods.find((start) => start > since)].map((at) =>
        at ? formatOf(texts).time(at) : '…',
      )
      const names = unclear.map(({ name }) =>
        election.papers && isOpenElsewhere(current, name, starts, since)
          ? `${name} (${period.join(' – ')})`
          : name,
      )
      await paper.change((before) => ({
        ...withList(election, before, { voters, names }, starts, since),
        offered: undefined,
      }))
    }
  }
  return {}
}
