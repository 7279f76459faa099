/** The overview of a voter's ballot papers or motions, with the one receipt for all of them. */
import { joinSentences } from '../../../../client/format/format.ts'
import type { OwnPaper } from '../../../../client/pages.ts'
import { minOf } from '../../../../core/base/collections.ts'
import { collect, countWhere, sortDescending } from '../../../../core/base/lists.ts'
import {
  hasEndedWithoutResult,
  hasResult,
  isUpcoming,
  takesBallots,
} from '../../../../core/ledger/record/status.ts'
import {
  button,
  type ElementChild,
  element,
  h1,
  lead,
  li,
  paragraph,
  SECONDARY,
  styled,
  userText,
  waitingLine,
} from '../../parts/element.ts'
import { errorText } from '../../parts/errors.ts'
import { fileName, saveFile } from '../../parts/files.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { notice } from '../../parts/notices.ts'
import { drawAsOf, drawState, stateOfCode } from '../answer.ts'
import {
  actions,
  drawOpensAt,
  drawReason,
  folded,
  plainButtonLine,
  resultsAddress,
  secondaryAction,
  strong,
} from '../screens/parts.ts'
import { drawTracker } from '../screens/tracker.ts'
import { closesByHand, removeReceipt } from '../session.ts'
import { fillIn } from './forms.ts'
import { drawPaperSection, drawSharedFirst, ofPaper, splitShared } from './parts.ts'
import {
  canChange,
  canVote,
  electionsOf,
  isDue,
  isPending,
  mayArrive,
  ownCounts,
  type SeriesContext,
  storedBallot,
  type VoterProgress,
} from './state.ts'
import { enter, forgetCode, refresh } from './steps.ts'

/** Lists the ballot papers. The screen is green only if a ballot from this device counts on each. */
export function drawPapersOverview(context: SeriesContext, progress: VoterProgress): PageScreen {
  const texts = context.texts()
  const { papers = [], unready } = progress
  const allCount = unready === 0 && papers.every((paper) => ownCounts(context, paper))
  const isDone = allCount && !drawReminder(context, progress)
  const title = isDone ? context.session.texts().done : texts.yourPapers
  return drawOverview(context, progress, {
    title,
    heading: styled('div', isDone && 'done', h1(title), allCount && paragraph(texts.allCount)),
    state: drawPapersState(context, progress),
    list: drawPapers(context, progress, allCount),
    allCount,
  })
}

/** Lists the motions of a meeting. */
export function drawMeetingOverview(context: SeriesContext, progress: VoterProgress): PageScreen {
  const { meetingOver, left, following } = context.texts()
  const running = progress.code === undefined ? lead(left) : waitingLine(following)
  return drawOverview(context, progress, {
    title: context.name,
    heading: h1(userText(context.name)),
    state: progress.isOver ? lead(meetingOver) : running,
    list: drawMotions(context, progress),
    allCount: false,
  })
}

interface OverviewParts extends Readonly<Record<'heading' | 'state' | 'list', ElementChild>> {
  readonly title: string
  /** Whether the voter has nothing left to cast. */
  readonly allCount: boolean
}

function listCast({ papers = [] }: VoterProgress): readonly OwnPaper[] {
  return papers.filter(({ status }) => status.tracker !== undefined)
}

function drawReminder({ session }: SeriesContext, progress: VoterProgress): ElementChild {
  return session.digits?.reminder(electionsOf(listCast(progress)))
}

function drawOverview(
  context: SeriesContext,
  progress: VoterProgress,
  { title, heading, state, list, allCount }: OverviewParts,
): PageScreen {
  const { session } = context
  const common = session.texts()
  const texts = context.texts()
  const { papers, code, trouble } = progress
  const cast = listCast(progress)

  const finish = (): void => {
    forgetCode(context, progress)
    session.replace({ name: 'done' })
  }
  const elections = electionsOf(papers)
  const changes = drawSharedFirst(
    elections,
    elections.map((election) => session.notices?.changes(election) ?? []),
  )
  const hasReceipts = elections.some((election) => storedBallot(context, election)?.arrived !== undefined)

  return {
    title,
    body: [
      heading,
      trouble !== undefined && element('p', { class: 'mistakes', role: 'alert' }, errorText(trouble)),
      state,
      drawReminder(context, progress),
      allCount && drawReceiptActions(context, progress, true),
      list,
      !allCount && hasReceipts && drawReceiptActions(context, progress, false),
      code === undefined ? paragraph(texts.forgotten) : secondaryAction(texts.finish, finish, 'finish'),
      cast.length > 0 &&
        folded(
          common.later,
          paragraph(common.receiptWhy),
          cast.some(canVote) && paragraph(common.againIsSeen),
        ),
      changes.length > 0 && folded(common.rules, changes),
      drawSharedDevice(context, progress, hasReceipts),
      code === undefined && plainButtonLine(common.toStart, () => session.begin(context.id)),
    ],
  }
}

function drawReceiptActions(
  context: SeriesContext,
  { papers = [] }: VoterProgress,
  isMain: boolean,
): HTMLElement {
  const { saveReceipt, receiptFile, print } = context.session.texts()
  const receipts = collect(papers, ({ election }) => storedBallot(context, election)?.arrived?.receipt)
  const save = (): void =>
    saveFile(fileName(context.name, `-${receiptFile}.json`), context.voter.joinReceipts(receipts))
  return actions(
    receipts.length > 0 && button(saveReceipt, save, { id: 'save', class: !isMain && 'secondary' }),
    button(print, () => window.print(), { id: 'print', class: 'secondary' }),
  )
}

/** Says what is left to do, and offers to do it. */
function drawPapersState(context: SeriesContext, progress: VoterProgress): readonly ElementChild[] {
  const texts = context.texts()
  const { papers = [] } = progress
  const count = countWhere(papers, isDue)
  const hasRest = papers.some((paper) => mayArrive(context, paper))
  const buttons = [
    hasRest && button(texts.sendRest, context.session.restart, { id: 'send-rest' }),
    count > 0 &&
      button(context.session.texts().voteNow, () => vote(context, progress, isDue), {
        id: 'vote',
        class: hasRest && 'secondary',
      }),
  ]
  return [
    count > 0 && !progress.isRestored && lead(texts.due({ count })),
    progress.unready > 0 && notice('know', texts.unready),
    buttons.some(Boolean) && actions(buttons),
  ]
}

function vote(
  context: SeriesContext,
  progress: VoterProgress,
  wanted: (paper: OwnPaper) => boolean,
): Promise<void> {
  return fillIn(context, progress, wanted).catch((error: unknown) => {
    progress.trouble = error
    refresh(context, progress)
  })
}

function drawPapers(
  context: SeriesContext,
  progress: VoterProgress,
  allCount: boolean,
): readonly ElementChild[] {
  const { papers = [] } = progress
  const texts = context.session.texts()
  const { shared, own } = splitShared(papers.map((paper) => drawElectionState(context, paper)))
  const sections = papers.map((paper, index) =>
    drawPaperSection(
      paper.election,
      !allCount && drawBallotStatus(context, progress, paper),
      own[index]!,
      drawTrackerLine(context, paper),
    ),
  )

  return [
    styled('div', 'papers', sections),
    shared,
    drawAsOf(context.session, { time: minOf(papers, ({ status }) => status.time) }),
    papers.some(canChange) &&
      plainButtonLine(texts.change, () => vote(context, progress, canChange), 'change'),
    papers.some(({ election }) => hasResult(election)) && drawResultLink(context, context.id),
  ]
}

/** Puts the motion that was opened last at the top, and those that were never opened at the end. */
function drawMotions(context: SeriesContext, progress: VoterProgress): readonly ElementChild[] {
  const opening = ({ election }: OwnPaper): number => (election.awaitsOpening ? 0 : election.opensAt)
  const motions = sortDescending(progress.papers ?? [], opening)
  return motions.map((motion) => {
    const { election } = motion
    const label = context.session.texts()[isDue(motion) ? 'voteNow' : 'change']
    return drawPaperSection(
      election,
      progress.verdicts.get(election.uuid)?.(),
      drawBallotStatus(context, progress, motion),
      drawElectionState(context, motion),
      drawTrackerLine(context, motion),
      canVote(motion) &&
        paragraph(button(label, () => enter(context, progress, motion), ofPaper('vote', election))),
      hasResult(election) && drawResultLink(context, election.uuid),
    )
  })
}

/** The result opens in another tab, because leaving this page would lose the voting code. */
function drawResultLink({ session }: SeriesContext, id: string): HTMLElement {
  const link = element('a', { href: resultsAddress(id), target: '_blank' }, session.texts().toResult)
  return styled('ul', 'links', li(link))
}

function drawTrackerLine(context: SeriesContext, { election }: OwnPaper): ElementChild {
  const tracker = storedBallot(context, election)?.arrived?.tracker
  if (tracker === undefined) return undefined

  const label = styled('span', 'place', context.session.texts().tracker)
  return paragraph(label, drawTracker(context.session, tracker, ofPaper('copy', election)))
}

function drawBallotStatus(
  context: SeriesContext,
  progress: VoterProgress,
  paper: OwnPaper,
): readonly ElementChild[] {
  const common = context.session.texts()
  const texts = context.texts()
  const { election, status } = paper
  if (hasEndedWithoutResult(election)) return []
  if (status.whyInvalid !== undefined) return [strong(common.invalid[status.whyInvalid])]
  const again = context.session.notices?.voteAgain(election)
  if (!status.isOnRoll) return [again && strong(again), strong(texts.notListed)]
  const arrived = storedBallot(context, election)?.arrived
  const state = stateOfCode(status, arrived?.tracker)
  if (ownCounts(context, paper) && state !== 'struckOff' && state !== 'sealed')
    return [strong(common.doneHelp)]

  const pending =
    isPending(context, paper) && strong(mayArrive(context, paper) ? texts.unconfirmed : common.notArrived)
  if (state === 'noBallot') {
    const none = progress.isRestored ? texts.noneFromHere : isDue(paper) ? common.notYet : common.noBallot
    return [again && strong(again), pending || (!isUpcoming(election) && strong(none))]
  }
  const shown = state === 'codeCounts' && arrived ? 'replaced' : state
  return [pending, drawState(context.session, { state: shown, canVote: canVote(paper) })]
}

function drawElectionState({ session, first }: SeriesContext, paper: OwnPaper): readonly ElementChild[] {
  const texts = session.texts()
  const { election } = paper
  const { cancelled, closesAt } = election

  if (election.status === 'failed') return [session.count?.(election), paragraph(texts.cancelledHelp)]
  if (hasEndedWithoutResult(election))
    return [
      strong(cancelled ? texts.cancelled : texts.abandoned),
      paragraph(cancelled ? texts.cancelledHelp : texts.abandonedHelp),
      cancelled ? drawReason(session, cancelled.reason) : session.count?.(election),
    ]

  if (election.awaitsOpening) return [paragraph(texts.notOpenYet)]
  if (isUpcoming(election)) return [drawOpensAt(session, election)]
  const until = joinSentences([
    texts.until({ time: session.time(closesAt) }),
    session.notices?.deadline(election),
  ])
  if (takesBallots(election)) return [!closesByHand(first) && canVote(paper) && paragraph(until)]
  return (
    session.notices?.waiting(election) ?? [
      !hasResult(election) && paragraph(joinSentences([texts.ended, texts.resultLater])),
      session.count?.(election),
    ]
  )
}

function drawSharedDevice(
  context: SeriesContext,
  progress: VoterProgress,
  hasReceipts: boolean,
): HTMLElement {
  const { session } = context
  const { shared, linkStays, sharedHelp } = session.texts()
  const remove = (): Promise<void> => {
    for (const { election } of progress.papers ?? [])
      for (const uuid of [election.uuid, election.corrects ?? '']) removeReceipt(session, uuid)
    removeReceipt(session, context.id)
    return session.begin(context.id)
  }

  return folded(
    shared,
    session.enrolment?.voting().keyWarning,
    paragraph(linkStays),
    hasReceipts && [paragraph(sharedHelp), paragraph(button(context.texts().remove, remove, SECONDARY))],
  )
}
