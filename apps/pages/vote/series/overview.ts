/** The overview of a voter's ballot papers or motions, with the one receipt for all of them. */
import { joinSentences } from '../../../../client/format/index.ts'
import type { OwnPaper } from '../../../../client/pages.ts'
import { hasResult, isUpcoming, isVoid, takesBallots } from '../../../../core/ledger/record/status.ts'
import { button, type ElementChild, element, userText } from '../../parts/element.ts'
import { fileName, saveFile } from '../../parts/files.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { notice } from '../../parts/notices.ts'
import { errorText } from '../../parts/errors.ts'
import { actions, folded, lead, paragraph, reasonLine, resultsOf, strong } from '../screens/parts.ts'
import { removeReceipt } from '../session.ts'
import { fillIn } from './forms.ts'
import { ofPaper, PLAIN, paperSection, sharedFirst, splitShared } from './parts.ts'
import {
  canChange,
  canVote,
  isDue,
  isPending,
  mayArrive,
  ownCounts,
  storedBallot,
  type VoterProgress,
  type SeriesContext,
} from './state.ts'
import { enter, forgetCode, refresh } from './steps.ts'

/** Lists the ballot papers or motions. It is green only if a ballot from this device counts on each paper. */
export function overviewScreen(way: SeriesContext, turn: VoterProgress): PageScreen {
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
  const elections = papers.map(({ election }) => election)
  const changes = sharedFirst(
    elections,
    elections.map((election) => visit.notices?.changes(election) ?? []),
  )
  const hasReceipts = elections.some((election) => storedBallot(way, election)?.arrived !== undefined)
  return {
    title: isMeeting ? way.name : heading,
    body: [
      isMeeting
        ? element('h1', {}, userText(way.name))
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
      allCount && receiptActions(way, turn, true),
      ...(isMeeting ? motionList(way, turn) : paperList(way, turn, allCount)),
      !allCount && hasReceipts && receiptActions(way, turn, false),
      code === undefined
        ? paragraph(texts.forgotten)
        : actions(button(texts.finish, finish, { id: 'finish', class: 'secondary' })),
      cast.length > 0 &&
        folded(
          common.later,
          paragraph(common.receiptWhy),
          cast.some(canVote) && paragraph(common.againIsSeen),
        ),
      changes.length > 0 && folded(common.rules, ...changes),
      sharedDevice(way, turn, hasReceipts),
      code === undefined && paragraph(button(common.toStart, () => visit.begin(way.id), PLAIN)),
    ],
  }
}

function receiptActions(way: SeriesContext, { papers = [] }: VoterProgress, isMain: boolean): HTMLElement {
  const { saveReceipt, receiptFile, print } = way.visit.texts()
  const receipts = papers.flatMap(({ election }) => storedBallot(way, election)?.arrived?.receipt ?? [])
  const save = (): void =>
    saveFile(fileName(way.name, `-${receiptFile}.json`), way.voter.joinReceipts(receipts))
  return actions(
    receipts.length > 0 && button(saveReceipt, save, { id: 'save', class: !isMain && 'secondary' }),
    button(print, () => window.print(), { id: 'print', class: 'secondary' }),
  )
}

function meetingState({ texts }: SeriesContext, { code, isOver }: VoterProgress): readonly ElementChild[] {
  if (isOver) return [lead(texts().meetingOver)]
  return [code === undefined ? lead(texts().left) : element('p', { class: 'waiting' }, texts().following)]
}

/** Says what is left to do, and offers to do it. */
function papersState(way: SeriesContext, turn: VoterProgress): readonly ElementChild[] {
  const texts = way.texts()
  const { papers = [] } = turn
  const count = papers.filter(isDue).length
  const hasRest = papers.some((paper) => mayArrive(way, paper))
  const buttons = [
    hasRest && button(texts.sendRest, way.visit.restart, { id: 'send-rest' }),
    count > 0 &&
      button(texts.vote, () => vote(way, turn, isDue), { id: 'vote', class: hasRest && 'secondary' }),
  ]
  return [
    count > 0 && !turn.isRestored && lead(texts.due({ count })),
    turn.unready > 0 && notice('know', texts.unready),
    buttons.some(Boolean) && actions(...buttons),
  ]
}

function vote(way: SeriesContext, turn: VoterProgress, wanted: (paper: OwnPaper) => boolean): Promise<void> {
  return fillIn(way, turn, wanted).catch((error: unknown) => {
    turn.trouble = error
    refresh(way, turn)
  })
}

function paperList(way: SeriesContext, turn: VoterProgress, allCount: boolean): readonly ElementChild[] {
  const { papers = [] } = turn
  const texts = way.visit.texts()
  const { shared, own } = splitShared(papers.map((paper) => electionLines(way, paper)))
  const sections = papers.map((paper, index) =>
    paperSection(
      paper.election,
      ...(allCount ? [] : statusLines(way, turn, paper)),
      ...own[index]!,
      trackerLine(way, paper),
    ),
  )
  return [
    element('div', { class: 'papers' }, ...sections),
    ...shared,
    papers.some(canChange) &&
      paragraph(button(texts.change, () => vote(way, turn, canChange), { id: 'change', ...PLAIN })),
    papers.some(({ election }) => hasResult(election)) && resultLink(way, way.id),
  ]
}

/** Puts the motion that was opened last at the top, and those that were never opened at the end. */
function motionList(way: SeriesContext, turn: VoterProgress): readonly ElementChild[] {
  const opening = ({ election }: OwnPaper): number => (election.awaitsOpening ? 0 : election.opensAt)
  const motions = [...(turn.papers ?? [])].sort((a, b) => opening(b) - opening(a))
  return motions.map((motion) => {
    const { election } = motion
    const label = isDue(motion) ? way.texts().vote : way.visit.texts().change
    return paperSection(
      election,
      ...(turn.verdicts.get(election.uuid)?.() ?? []),
      ...statusLines(way, turn, motion),
      ...electionLines(way, motion),
      trackerLine(way, motion),
      canVote(motion) && paragraph(button(label, () => enter(way, turn, motion), ofPaper('vote', election))),
      hasResult(election) && resultLink(way, election.uuid),
    )
  })
}

/** The result opens in another tab, because leaving this page would lose the voting code. */
function resultLink({ visit }: SeriesContext, id: string): HTMLElement {
  const link = element('a', { href: resultsOf(id), target: '_blank' }, visit.texts().toResult)
  return element('ul', { class: 'links' }, element('li', {}, link))
}

function trackerLine(way: SeriesContext, { election }: OwnPaper): ElementChild {
  const tracker = storedBallot(way, election)?.arrived?.tracker
  const number = element('span', { class: 'exact', dir: 'ltr', translate: 'no' }, tracker)
  return tracker && paragraph(element('span', { class: 'place' }, way.visit.texts().tracker), ' ', number)
}

function statusLines(way: SeriesContext, turn: VoterProgress, paper: OwnPaper): readonly ElementChild[] {
  const [common, texts] = [way.visit.texts(), way.texts()]
  const { election, status } = paper
  if (isVoid(election)) return []
  if (status.whyInvalid !== undefined) return [strong(common.invalid[status.whyInvalid])]
  const again = way.visit.notices?.voteAgain(election)
  if (!status.isOnRoll) return [again && strong(again), strong(texts.notListed)]
  if (status.isStruckOff) return [strong(common.struckOff), paragraph(common.struckOffWrong)]
  if (status.isSealed) return [strong(common.sealed), paragraph(common.sealedHelp)]
  if (ownCounts(way, paper)) return [strong(common.doneHelp)]
  const pending =
    isPending(way, paper) && strong(mayArrive(way, paper) ? texts.unconfirmed : common.notArrived)
  const arrived = storedBallot(way, election)?.arrived
  if (status.tracker === undefined) {
    const none = turn.isRestored ? texts.noneFromHere : isDue(paper) ? common.notYet : common.noBallot
    return [again && strong(again), pending || (!isUpcoming(election) && strong(none))]
  }
  if (status.tracker === arrived?.tracker) return [pending, paragraph(texts.earlierCounts)]
  return [pending, strong(arrived ? common.replaced : common.codeCounts), paragraph(texts.notFromHere)]
}

function electionLines({ visit, isMeeting }: SeriesContext, paper: OwnPaper): readonly ElementChild[] {
  const texts = visit.texts()
  const { election } = paper
  const { cancelled, opensAt, closesAt } = election
  const time = (at: number): { readonly time: string } => ({ time: visit.time(at) })
  if (election.status === 'failed') return [visit.count?.(election), paragraph(texts.cancelledHelp)]
  if (isVoid(election))
    return [
      paragraph(element('strong', {}, cancelled ? texts.cancelled : texts.abandoned)),
      paragraph(cancelled ? texts.cancelledHelp : texts.abandonedHelp),
      cancelled ? reasonLine(visit, cancelled.reason) : visit.count?.(election),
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

function sharedDevice(way: SeriesContext, turn: VoterProgress, hasReceipts: boolean): HTMLElement {
  const { visit } = way
  const { shared, linkStays, sharedHelp } = visit.texts()
  const remove = (): Promise<void> => {
    for (const { election } of turn.papers ?? [])
      for (const uuid of [election.uuid, election.corrects ?? '']) removeReceipt(visit, uuid)
    removeReceipt(visit, way.id)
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
