/** The screens of a series: its start, the overview with all receipts, and the frame of each ballot paper. */

import { joinSentences } from '../../../../client/format/index.ts'
import type { OwnPaper } from '../../../../client/pages.ts'
import { hasResult, isUpcoming, isVoid, takesBallots } from '../../../../core/ledger/record/status.ts'
import { button, type Child, element, foreign } from '../../parts/element.ts'
import { fileName, saveFile } from '../../parts/files.ts'
import type { Screen } from '../../parts/frame.ts'
import { notice } from '../../parts/notices.ts'
import { errorText } from '../../parts/problem.ts'
import { prose } from '../../parts/prose.ts'
import type { Arrival } from '../receipts.ts'
import { actions, folded, lead, paragraph, reasonLine, resultsOf, strong } from '../screens/parts.ts'
import { otherLinks } from '../screens/start.ts'
import { electionOf, removeReceipt } from '../visit.ts'
import { canVote, isDue, nextPaper, type Turn, type Way } from './state.ts'
import { enter, forgetCode, leave } from './steps.ts'

export function seriesStart({ visit, texts, name, isMeeting, first, turn }: Way): Screen {
  const { needLetter, start, interrupted } = visit.texts()
  const isOver = isMeeting && isVoid(first)
  const how = isMeeting ? texts().meetingStart : texts().papersStart
  const begin = (): void => visit.go({ name: isMeeting && turn?.code !== undefined ? 'done' : 'code' })
  return {
    title: name,
    body: [
      element('h1', {}, foreign(name)),
      visit.memory.isInterrupted === true && notice('know', interrupted),
      lead(isOver ? texts().meetingOver : how),
      isOver && reasonLine(visit, first.cancelled?.reason),
      actions(button(start, begin, { id: 'start' })),
      paragraph(joinSentences([needLetter, texts().resume])),
      otherLinks(visit),
    ],
  }
}

/** Adds the name of the ballot paper to one of its screens, and a way out. */
export function framed(way: Way, turn: Turn, screen: Screen): Screen {
  const { visit, texts } = way
  const { step } = visit
  const election = electionOf(visit)
  const { uuid, name, description } = election
  const isFirst = step.name === 'question' && step.place === 0
  const skip = (): void => {
    turn.passed.add(uuid)
    leave(way, turn)
  }
  const place = !way.isMeeting && element('span', { class: 'place' }, texts().paper(placeOf(turn, uuid)))
  const exit =
    step.name === 'casting'
      ? visit.memory.casting?.kind === 'unknown' &&
        button(texts().overview, () => visit.guide?.restart(), PLAIN)
      : button(way.isMeeting ? texts().overview : texts().skip, skip, { id: 'skip', ...PLAIN })
  return {
    ...screen,
    title: `${screen.title} – ${name}`,
    above: [
      // A motion's name would repeat its question.
      element(
        'p',
        { class: 'paper' },
        place,
        ' ',
        element('strong', {}, foreign(way.isMeeting ? way.name : name)),
      ),
      isFirst && description !== '' && prose(description),
    ],
    body: [...screen.body, exit && paragraph(exit)],
  }
}

const PLAIN = { class: 'plain' } as const

function placeOf({ papers = [] }: Turn, uuid: string): { readonly place: number; readonly all: number } {
  return { place: papers.findIndex(({ election }) => election.uuid === uuid) + 1, all: papers.length }
}

/** Lists the ballot papers or motions. It is green only if a ballot from this device counts on each paper. */
export function overviewScreen(way: Way, turn: Turn): Screen {
  const { visit, isMeeting } = way
  const [common, texts] = [visit.texts(), way.texts()]
  const { papers = [], code, unready, trouble } = turn
  const allCount = !isMeeting && unready === 0 && papers.every((paper) => ownCounts(way, paper))
  const cast = papers.filter(({ status }) => status.tracker !== undefined)
  const reminder = visit.digits?.reminder(cast.map(({ election }) => election))
  const isDone = allCount && !reminder
  const heading = isDone ? common.done : texts.yourPapers
  const finish = (): void => {
    forgetCode(way, turn)
    visit.replace({ name: 'done' })
  }
  const hasReceipts = papers.some((paper) => arrivalOf(way, paper) !== undefined)
  return {
    title: isMeeting ? way.name : heading,
    body: [
      isMeeting
        ? element('h1', {}, foreign(way.name))
        : element(
            'div',
            { class: isDone && 'done' },
            element('h1', {}, heading),
            allCount && paragraph(texts.allCount),
          ),
      trouble !== undefined &&
        element('p', { class: 'mistakes', role: 'alert' }, errorText(trouble, visit.common())),
      ...(isMeeting ? meetingState(way, turn) : papersState(way, turn)),
      reminder,
      ...(isMeeting ? latestFirst(papers) : papers).map((paper) => paperSection(way, turn, paper)),
      code === undefined && paragraph(texts.forgotten),
      actions(
        code !== undefined && button(texts.finish, finish, { id: 'finish', class: 'secondary' }),
        hasReceipts && button(common.print, () => window.print(), { id: 'print', class: 'secondary' }),
      ),
      cast.length > 0 &&
        folded(
          common.later,
          paragraph(common.receiptWhy),
          cast.some(canVote) && paragraph(common.againIsSeen),
        ),
      sharedDevice(way, turn, hasReceipts),
      code === undefined && paragraph(button(common.toStart, () => visit.begin(way.id), PLAIN)),
    ],
  }
}

/** Puts the motion that was opened last at the top, and those that were never opened at the end. */
function latestFirst(motions: readonly OwnPaper[]): readonly OwnPaper[] {
  const opening = ({ election }: OwnPaper): number => (election.awaitsOpening ? 0 : election.opensAt)
  return [...motions].sort((a, b) => opening(b) - opening(a))
}

function meetingState({ texts }: Way, { code, isOver }: Turn): readonly Child[] {
  if (isOver) return [lead(texts().meetingOver)]
  return [code === undefined ? lead(texts().left) : element('p', { class: 'waiting' }, texts().following)]
}

function papersState(way: Way, turn: Turn): readonly Child[] {
  const texts = way.texts()
  const count = turn.papers?.filter(isDue).length ?? 0
  const next = turn.code === undefined ? undefined : nextPaper(turn)
  const label = next && texts.next(placeOf(turn, next.election.uuid))
  return [
    count > 0 && lead(texts.due({ count })),
    turn.unready > 0 && notice('know', texts.unready),
    next && label && actions(button(label, () => enter(way, turn, next), { id: 'next-paper' })),
  ]
}

function arrivalOf({ visit }: Way, { election }: OwnPaper): Arrival | undefined {
  return visit.ownBallots.of(election.uuid, visit.owner)?.arrived
}

function ownCounts(way: Way, paper: OwnPaper): boolean {
  const { tracker } = paper.status
  const own = way.visit.ownBallots.of(paper.election.uuid, way.visit.owner)
  return tracker !== undefined && [own?.arrived?.tracker, own?.sent].includes(tracker)
}

function paperSection(way: Way, turn: Turn, paper: OwnPaper): HTMLElement {
  const { visit } = way
  const texts = visit.texts()
  const { uuid, name } = paper.election
  const { tracker, receipt } = arrivalOf(way, paper) ?? {}
  const place = !way.isMeeting && element('span', { class: 'place' }, way.texts().paper(placeOf(turn, uuid)))
  const act = (id: string, label: string, run: () => unknown): HTMLElement =>
    element(
      'li',
      {},
      button(label, run, { id: `${id}-${uuid}`, 'aria-describedby': `name-${uuid}`, ...PLAIN }),
    )
  const save = (text: string): void => saveFile(fileName(name, `-${texts.receiptFile}.json`), text)
  // The result opens in another tab, because leaving this page would lose the voting code.
  const result = element('a', { href: resultsOf(uuid), target: '_blank' }, texts.toResult)
  const links = [
    canVote(paper) &&
      act('vote', isDue(paper) ? way.texts().vote : texts.change, () => enter(way, turn, paper)),
    receipt !== undefined && act('save', texts.saveReceipt, () => save(receipt)),
    hasResult(paper.election) && element('li', {}, result),
  ]
  const again = paper.status.tracker === undefined && visit.notices?.voteAgain(paper.election)
  const changes = visit.notices?.changes(paper.election) ?? []
  const number = element('span', { class: 'exact', dir: 'ltr', translate: 'no' }, tracker)
  return element(
    'section',
    { id: `paper-${uuid}`, class: 'paper' },
    element('h2', { id: `name-${uuid}` }, place, ' ', foreign(name)),
    ...(turn.verdicts.get(uuid)?.() ?? []),
    again && strong(again),
    ...(isVoid(paper.election) ? [] : statusLines(way, paper)),
    ...electionLines(way, paper),
    tracker !== undefined && paragraph(element('span', { class: 'place' }, texts.tracker), ' ', number),
    links.some(Boolean) && element('ul', { class: 'links' }, ...links),
    changes.some(Boolean) && folded(texts.rules, ...changes),
  )
}

function statusLines(way: Way, paper: OwnPaper): readonly Child[] {
  const [common, texts] = [way.visit.texts(), way.texts()]
  const { election, status } = paper
  if (status.whyInvalid !== undefined) return [strong(common.invalid[status.whyInvalid])]
  if (!status.isOnRoll) return [strong(texts.notListed)]
  if (status.isStruckOff) return [strong(common.struckOff), paragraph(common.struckOffWrong)]
  if (status.isSealed) return [strong(common.sealed), paragraph(common.sealedHelp)]
  if (ownCounts(way, paper)) return [strong(common.doneHelp)]
  const other = arrivalOf(way, paper) === undefined ? common.codeCounts : common.replaced
  if (status.tracker !== undefined) return [strong(other), paragraph(texts.notFromHere)]
  if (isUpcoming(election)) return []
  return [strong(isDue(paper) ? common.notYet : common.noBallot)]
}

function electionLines({ visit, isMeeting }: Way, paper: OwnPaper): readonly Child[] {
  const texts = visit.texts()
  const { election } = paper
  const { cancelled, opensAt, closesAt } = election
  const time = (at: number): { readonly time: string } => ({ time: visit.time(at) })
  if (election.status === 'failed') return [visit.count?.(election), paragraph(texts.cancelledHelp)]
  if (isVoid(election))
    return [
      paragraph(element('strong', {}, cancelled ? texts.cancelled : texts.abandoned)),
      paragraph(cancelled ? texts.cancelledHelp : texts.abandonedHelp),
      reasonLine(visit, (cancelled ?? election).reason),
    ]
  if (election.awaitsOpening) return [paragraph(texts.notOpenYet)]
  if (isUpcoming(election)) return [paragraph(texts.opensAt(time(opensAt)))]
  const until = joinSentences([texts.until(time(closesAt)), visit.notices?.deadline(election)])
  if (takesBallots(election)) return [!isMeeting && canVote(paper) && paragraph(until)]
  return (
    visit.notices?.waiting(election) ?? [
      !hasResult(election) && paragraph(joinSentences([texts.ended, texts.resultLater])),
      visit.count?.(election),
    ]
  )
}

function sharedDevice(way: Way, turn: Turn, hasReceipts: boolean): HTMLElement {
  const { visit } = way
  const { shared, linkStays, sharedHelp } = visit.texts()
  const remove = (): Promise<void> => {
    for (const { election } of turn.papers ?? [])
      for (const uuid of [election.uuid, election.corrects ?? '']) removeReceipt(visit, uuid)
    forgetCode(way, turn)
    return visit.begin(way.id)
  }
  return folded(
    shared,
    paragraph(linkStays),
    hasReceipts && paragraph(sharedHelp),
    hasReceipts && paragraph(button(way.texts().remove, remove, { class: 'secondary' })),
  )
}
