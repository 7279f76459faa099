/**
 * The page about voting on paper. A strike takes three steps:
 *
 * 1. The clerk notes a voter here, by name (`tickVoter`), from a station's list (`paper-list.ts`) or from another
 *    registrar's file (`others.ts`). This tick only adds the voter to the desk's file `paper.json`.
 * 2. `drawWaiting` leads to `strike.ts`, which plans the strikes of all waiting voters and shows the plan.
 * 3. The registrar signs that plan there. If the totals can follow at once, their page signs both.
 */

import { indexBy } from '../../../../core/base/collections.ts'
import { mapAsync } from '../../../../core/base/lists.ts'
import { isNumbers } from '../../../../core/election/question-types.ts'
import { canStrikeVotersOff, hasCountBegun } from '../../../../core/ledger/record/status.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { checkStrike, checkStrikeRetraction, checkUnstrike } from '../../../office/acts/strike/standing.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { type Html, html, listed, userText } from '../../../office/base/format/html.ts'
import { sheetOf } from '../../../office/counting/paper/paper-figures.ts'
import { nameKey } from '../../../office/importing/voters/names.ts'
import { unlessFailed } from '../../model/failures.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { liveAmong } from '../../model/members.ts'
import { loadUncheckedTest } from '../../model/paper/checked.ts'
import { copiesAmong, dateTicks, findUncopiedVoters, votingNow } from '../../model/paper/copies.ts'
import { carryOver } from '../../model/paper/earlier-paper.ts'
import { canJoinActs, planJoinedStrikes } from '../../model/paper/joined-acts.ts'
import { fetchLapsed, fetchUnstruck, findDoubleVoters, unconfirmedIn } from '../../model/paper/late.ts'
import { changeTicks } from '../../model/paper/namesakes.ts'
import { type DeskElectorate, loadPaperElectorate, loadPaperPeople } from '../../model/paper/people.ts'
import { findPeople, type RegisteredVoter } from '../../model/paper/search.ts'
import { countersOf, loadPaperStatus, type PaperStatus, type PaperStep } from '../../model/paper/status.ts'
import { hasNoPaper, labelOf, offerAt, pollingMember, takesCodes } from '../../model/paper/strike.ts'
import {
  sourcesIn,
  ticked,
  tickedIn,
  tickOf,
  unticked,
  waitingIn,
  withoutSource,
  withUnenrolled,
} from '../../model/paper/ticks.ts'
import { logsIn } from '../../model/tasks/enrolment.ts'
import { isOwnKey, isRegistrar } from '../../model/tasks/task.ts'
import { oneOf } from '../../store/lists.ts'
import {
  changePaperFile,
  type KnownVoter,
  loadPaperFile,
  type PaperFile,
  ticksIn,
  type UnenrolledVoter,
} from '../../store/paper.ts'
import { electionPage, type FormOutcome } from '../elections/election-page.ts'
import { drawOtherRoll } from '../enrolment/agreement.ts'
import type { SubmittedForm } from '../forms.ts'
import {
  actions,
  attributesOf,
  details,
  facts,
  heading,
  lead,
  link,
  linkButton,
  list,
  type PageContent,
  panel,
  paragraph,
  remark,
  section,
  strong,
  withDetail,
} from '../frame/components.ts'
import { drawMessage, errorText } from '../frame/errors.ts'
import { button, electionForm, hidden, rowButton } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { handoverForm } from '../frame/handover.ts'
import { translate } from '../frame/message.ts'
import { goToPage, linkLine, linkToPage, messageScreen, submitRow } from '../frame/patterns.ts'
import { leftText } from '../frame/time-left.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  linkTo,
  type PageResponse,
  type ScreenNotice,
} from '../page.ts'
import { listIfAny } from '../parts.ts'
import { redrawing, refuseForm } from '../refusals.ts'
import { noRegisterHtml } from '../safekeeping/restore.ts'
import { drawSource, drawSources, drawTakeOver, saveFile, takeOver } from './others.ts'
import { hasNamelessCodes } from './paper-codes.ts'
import { drawImportForm, showPreview, submitList } from './paper-list.ts'
import { drawLapsed } from './retract.ts'
import {
  checkSearch,
  drawCheckedName,
  drawMatches,
  drawName,
  drawSearchField,
  drawSearchForm,
  drawVoterChoice,
  type SearchResult,
} from './search.ts'
import { drawUnclearNames, showUnclearSearch } from './unclear.ts'

/**
 * How many minutes earlier than electronic voting the voting on paper should end. This leaves time to tick
 * off the last voters, and for a second registrar to strike them off.
 */
const MARGIN_MINUTES = 30
/** How long the page shows a countdown before voting closes. */
const COUNTDOWN_MS = 48 * 3_600_000
/** Maximum number of recently ticked voters that the page shows. */
const LATEST = 5

export const paperPage: DeskPage = electionPage({
  path: 'paper',
  show: showPaper,
  submit: redrawing(submit, showMistakes),
})

/** The page shows one task: ticking off, opening a registrar's file, or saving the own one. */
type View = 'tick' | 'take-over' | 'handover'

const VIEW_OF_STEP: Partial<Record<PaperStep, View>> = {
  'awaits-me': 'take-over',
  'awaits-others': 'handover',
  lacking: 'tick',
  lapsed: 'tick',
}

async function showPaper(
  request: DeskPageRequest,
  election: DeskElection,
  outcome: SearchResult = {},
  wanted: string | undefined = request.query.view,
): Promise<DeskScreen> {
  const { texts } = request
  const { uuid } = election
  const t = texts.paper
  const { errors = {} } = outcome
  const common = { title: t.title, errors }
  const member = pollingMember(election)
  if (member === undefined) return messageScreen(common, texts.errors['no-peer'])
  // After the count has begun, the page looks for double votes.
  const isLate = hasCountBegun(member) && isRegistrar(election.snapshot) && !hasNoPaper(election)
  const offer = offerAt(checkStrike, election.snapshot)
  if (!isLate && !offer.ok) return messageScreen(common, errorText(texts, offer.error))

  const file = await loadPaperFile(election)
  const status = await fetchStatus(request, election)
  const { problem, readAt } = election.reading
  const asOf = problem && texts.elections.asOf({ time: formatOf(texts).recentTime(readAt!, request.now) })
  const notices: ScreenNotice[] = [
    warnOfRisk(texts, election, status),
    { rank: 'know', when: asOf !== undefined, content: paragraph(asOf) },
  ]
  if (status.step === 'uncopied')
    return { ...common, notices, body: await askAboutCopy(request, election, file) }
  if (hasCountBegun(member)) {
    const late = status.step
      ? [drawUnclearNames(texts, uuid, file), drawSearchForm(texts, 'paper', uuid, errors), outcome.found]
      : await drawLateVoters(request, election, file)
    return { ...common, body: [heading(t.lateTitle), late] }
  }

  const electorate = await loadPaperElectorate(election)
  if (electorate && file.offered) return showPreview(request, election, electorate, file)

  const hasOthers = member.registrars.length > 1
  const views = new Map<View, string>([['tick', t.tick]])
  if (hasOthers || !electorate) views.set('take-over', t.takeOver)
  if (hasOthers && status.sent > 0) views.set('handover', t.saveFile)
  const view = oneOf([...views.keys()], wanted) ?? (status.step && VIEW_OF_STEP[status.step]) ?? 'tick'
  views.delete(view)

  const body = [
    status.step === 'lapsed'
      ? drawLapsed(texts, uuid)
      : status.sent > 0 && paragraph(t.struck({ count: status.sent })),
    view === 'tick' &&
      (await drawTickView(request, election, file, status, outcome, electorate !== undefined)),
    view === 'take-over' && (await drawTakeOver(request, uuid, errors)),
    view === 'handover' && (await handoverForm(request, election, 'paper', errors)),
    drawOtherWays(texts, election, status, views),
  ]
  return { ...common, notices, body }
}

/** Shows the view that has sent a refused form. */
function showMistakes(
  request: DeskPageRequest,
  election: DeskElection,
  errors: FieldErrors,
  { does }: SubmittedForm,
): Promise<DeskScreen> {
  return showPaper(request, election, { errors }, does === 'handover' || does === 'take-over' ? does : 'tick')
}

/** Asks whether the paper ballots from before a correction still count. */
async function askAboutCopy(
  request: DeskPageRequest,
  election: DeskElection,
  file: PaperFile,
): Promise<PageContent> {
  const { texts } = request
  const t = texts.paper
  const { uuid, members } = election
  const statuses = await mapAsync(members, (member) => loadPaperStatus(request, uuid, [member]))
  const copy = members.find((_, i) => statuses[i]!.step === 'uncopied') ?? pollingMember(election)!
  const { ticks: voters, unenrolled } = await findUncopiedVoters(request, uuid, [copy])
  const isCarried = file.carried?.[copy.uuid] !== undefined

  return [
    election.papers && heading(userText(copy.title)),
    electionForm('paper', uuid, [
      hidden('copy', copy.uuid),
      paragraph(isCarried ? texts.ending.carries({ isCarried }) : t.uncopied),
      actions(button(t.carry, 'carry'), button(t.noCarry, 'no-carry', 'secondary')),
    ]),
    listIfAny([...voters.map((voter) => drawCheckedName(texts, voter)), ...unenrolled.map(drawName)]),
  ]
}

/** Leads to the other `views`, and to the ways of taking a strike back. */
function drawOtherWays(
  texts: Texts,
  election: DeskElection,
  { step, sent }: PaperStatus,
  views: ReadonlyMap<View, string>,
): PageContent {
  const t = texts.paper
  const { uuid } = election
  const addressOf = (view: View): string => linkTo('paper', uuid, { view })
  // Each registrar may have signed for voters that the other lacks, so files must pass both ways.
  const swaps = sent > 0 && step?.startsWith('awaits')
  const { urgent, others = [] } = Object.groupBy(views, ([view]) =>
    swaps && view !== 'tick' ? 'urgent' : 'others',
  )
  const canTakeBack =
    sent > 0 && step && step !== 'lapsed' && offerAt(checkStrikeRetraction, election.snapshot).ok
  const dismissal = [
    hidden('counters', countersOf(election.members)),
    button(t.dismiss, 'dismiss', 'secondary'),
  ]

  return [
    urgent && actions(urgent.map(([view, title]) => linkButton(addressOf(view), title, 'secondary'))),
    list([
      ...others.map(([view, title]) => link(addressOf(view), title)),
      canTakeBack && linkToPage('retract-strike', uuid, translate(say.strike.retraction.title, texts.tag)),
      offerAt(checkUnstrike, election.snapshot).ok && linkToPage('unstrike', uuid, texts.unstrike.agreed),
    ]),
    step && VIEW_OF_STEP[step] && details(t.mistaken, electionForm('paper', uuid, dismissal)),
  ]
}

/** Reads the status. While strikes wait for signatures, also looks for lapses that the counters hide. */
async function fetchStatus(request: DeskPageRequest, election: DeskElection): Promise<PaperStatus> {
  const { uuid, slowest, takenBack } = election
  const status = await loadPaperStatus(request, uuid, election.members, slowest!.time, takenBack)
  if (!status.step?.startsWith('awaits') || election.reading.problem) return status
  return (await fetchLapsed(request, election)).length > 0 ? { ...status, step: 'lapsed' } : status
}

/** Says how many voters can still be counted twice, who must act, and by when. */
function warnOfRisk(
  texts: Texts,
  { snapshot }: DeskElection,
  { step, atRisk: count, deadline, sent }: PaperStatus,
): ScreenNotice {
  const t = texts.paper
  const { registrars, registrarThreshold } = snapshot.slowest!
  const format = formatOf(texts)
  const names = format.names(registrars.filter((key) => !isOwnKey(snapshot, key)).map(snapshot.nameOf))
  const isFirst =
    registrarThreshold > 1 && liveAmong(snapshot.members).every((member) => member.undecidedStrikes === 0)
  const ownTurn = step === 'awaits-me' ? (sent > 0 ? 'swap' : 'file') : isFirst ? 'both' : 'own'
  const turn = step === 'awaits-others' ? 'others' : ownTurn
  const time = deadline !== undefined && format.time(deadline)

  const content =
    step === 'unclear'
      ? [paragraph(strong(t.toFind({ count }))), time && paragraph(texts.deadlines.plain({ time }))]
      : [
          paragraph(strong(t.atRisk({ count }))),
          paragraph(time ? t.turn({ turn, names, time }) : t.turnUntimed({ isFirst, names })),
        ]
  return {
    rank: 'act',
    when: step !== undefined && snapshot.members.some(canStrikeVotersOff),
    deadline,
    content,
  }
}

async function drawTickView(
  request: DeskPageRequest,
  election: DeskElection,
  file: PaperFile,
  { deadline = Infinity }: PaperStatus,
  { found, errors = {} }: SearchResult,
  hasRegister: boolean,
): Promise<PageContent> {
  const { texts, now } = request
  const { uuid, snapshot } = election
  const t = texts.paper
  const left = html`<span${attributesOf({ 'data-until': deadline })}>${leftText(deadline - now)}</span>`
  const isFirst = file.sent.length + file.waiting.length === 0
  const search = [
    drawSearchField({ name: 'name', label: texts.voting.name }, errors),
    submitRow(t.tick, 'tick', 'secondary'),
  ]
  const offersCodes = !election.papers && takesCodes(election) && (!hasRegister || logsIn(snapshot))

  return [
    isFirst && paragraph(t.story),
    file.sent.length === 0 &&
      sheetOf(snapshot.slowest!).questions.some(isNumbers) &&
      drawMessage(texts, say.totals.published),
    deadline - now < COUNTDOWN_MS && facts([[t.left, left]]),
    await drawOtherRoll(request, election),
    hasRegister
      ? section({ id: 'tick', tabindex: '-1' }, [electionForm('paper#tick', uuid, search), found])
      : noRegisterHtml(request, election),
    drawUnclearNames(texts, uuid, file),
    await drawWaiting(texts, election, waitingIn(file)),
    drawSources(texts, uuid, file),
    hasRegister && drawImportForm(texts, uuid, errors),
    linkLine('paper-forms', uuid, texts.paperTotals.printBallot),
    offersCodes && linkLine('paper-codes', uuid, texts.paperCodes.title),
    !snapshot.slowest!.terms.reconcile && remark(t.margin({ minutes: MARGIN_MINUTES })),
  ]
}

async function drawWaiting(
  texts: Texts,
  election: DeskElection,
  waiting: readonly KnownVoter[],
): Promise<PageContent> {
  const t = texts.paper
  const { uuid } = election
  if (waiting.length === 0) return paragraph(t.nobodyWaiting)

  const isUnchecked = await loadUncheckedTest(election)
  const rows = waiting
    .slice(-LATEST)
    .toReversed()
    .map((voter) => [
      html`<span>${drawCheckedName(texts, voter, isUnchecked(voter))}</span>`,
      electionForm('paper', uuid, [
        hidden('voter', tickOf(voter)),
        rowButton(t.untick, t.untickName(voter), 'untick'),
      ]),
    ])
  const review = [linkTo('strike', uuid), t.goOn({ count: waiting.length })] as const
  const count = linkButton(linkTo('totals', uuid), texts.elections.tasks.totals)

  return section({ id: 'waiting', tabindex: '-1' }, [
    heading(t.waiting({ count: waiting.length })),
    waiting.length > LATEST && paragraph(t.latest({ count: LATEST })),
    list(rows, 'batches'),
    canJoinActs(election) ? actions(count, link(...review)) : actions(linkButton(...review)),
  ])
}

async function submit(request: DeskPageRequest, election: DeskElection, form: SubmittedForm): FormOutcome {
  const { uuid, snapshot, slowest } = election
  if (slowest === undefined || hasNoPaper(election) || !isRegistrar(snapshot)) return undefined

  const { does } = form
  const address = linkTo('paper', uuid)
  const isUntick = does.startsWith('untick')
  // The search for double votes waits until the clerk has said who voted on paper.
  if (hasCountBegun(slowest) && (!snapshot.files.paper?.step || isUntick)) {
    if (does !== 'twice') return undefined
    // Reading the register asks for the passphrase, which work in the background cannot do.
    await loadPaperPeople(election)
    return void (await request.work.begin(address, (reporter) =>
      findDoubleVoters(request, election, reporter),
    ))
  }
  // A tick cannot be removed while voters are being struck off.
  if (isUntick && request.work.isRunningAt(address)) return undefined

  const electorate = (await loadPaperElectorate(election)) ?? { people: [], absent: [] }
  const change = async (edit: (file: PaperFile) => PaperFile): FormOutcome =>
    void (await changePaperFile(election, edit))
  switch (does) {
    case 'untick':
      return change((file) => unticked(file, [form.text('voter')]))
    case 'untick-file':
      return change((file) => withoutSource(file, form.text('source')))
    case 'dismiss':
      return change((file) => ({ ...file, dismissed: form.text('counters') }))
    case 'drop':
      return change((file) => ticked(file, [], [form.text('unclear')]))
    case 'carry':
    case 'no-carry':
      return void (await carryOver(request, election, does === 'carry', form.text('copy')))
    case 'handover':
      return saveFile(request, election, form)

    case 'take-over': {
      await takeOver(request, election, electorate, form)
      const joins = canJoinActs(election) && typeof (await planJoinedStrikes(request, election)) === 'object'
      return goToPage(joins ? 'totals' : 'strike', uuid)
    }

    case 'note':
    case 'forget': {
      const isMeant = (voter: UnenrolledVoter): boolean => labelOf(voter) === form.text('absent')
      const noted = does === 'note' ? votingNow(election, electorate.absent.filter(isMeant)) : []
      return change((file) =>
        withUnenrolled({ ...file, unenrolled: file.unenrolled?.filter((voter) => !isMeant(voter)) }, noted),
      )
    }
  }
  if (does === 'find' || does === 'tick' || form.text('voter') !== '')
    return tickVoter(request, election, electorate, form)
  return submitList(request, election, electorate, form)
}

/** Adds the chosen voter to the waiting ones. If the form names no single voter, shows the search's matches. */
async function tickVoter(
  request: DeskPageRequest,
  election: DeskElection,
  electorate: DeskElectorate,
  form: SubmittedForm,
): Promise<PageResponse> {
  const { uuid } = election
  const { does } = form
  const unclear = form.text('unclear')
  // Once the desk has accepted a scanned code whose owner it does not know, the clerk can no longer tick
  // voters off by name. Unclear names from an imported list are an exception, because those voters have
  // already received a paper ballot and must be struck off.
  const isBarred = (file: PaperFile): boolean => unclear === '' && hasNamelessCodes(file, electorate.people)
  const errors = { name: request.texts.paperCodes.afterCodes }

  const before = await loadPaperFile(election)
  const isTicked = tickedIn(before, copiesAmong(election.members))
  const name = form.text('name')
  const matches = { people: findPeople(electorate.people, name), absent: findPeople(electorate.absent, name) }

  // A whole name needs no choice, if the search finds no other person.
  const only = matches.people.length + matches.absent.length === 1 ? matches.people[0] : undefined
  const isNamed =
    does === 'tick' &&
    only &&
    nameKey(only.name) === nameKey(name) &&
    only.revoked !== 'removed' &&
    !isTicked(only)
  if (does === 'find' || (does === 'tick' && !isNamed)) {
    const result = isBarred(before)
      ? { errors }
      : drawFound(request.texts, uuid, before, isTicked, matches, form)
    return unclear === ''
      ? showPaper(request, election, result, 'tick')
      : showUnclearSearch(request.texts, uuid, unclear, result)
  }

  const credential = isNamed ? only.credential : form.text('voter')
  const chosen = electorate.people.filter((voter) => voter.credential === credential)
  const after = await changeTicks(election, electorate.people, (file) => {
    if (isBarred(file) || chosen.length === 0) return file
    const ticks =
      election.papers && unclear !== '' ? dateTicks(file, unclear, chosen) : votingNow(election, chosen)
    return ticked(file, ticks, [unclear])
  })
  // Focus the search field for the next voter.
  return isBarred(after) ? refuseForm(errors) : { goTo: `${linkTo('paper', uuid)}#name` }
}

/** Draws the results of a search, so that the clerk can tick off the right person. */
function drawFound(
  texts: Texts,
  uuid: string,
  file: PaperFile,
  isTicked: (voter: KnownVoter) => boolean,
  { people, absent }: DeskElectorate,
  form: SubmittedForm,
): SearchResult {
  const t = texts.paper
  const errors = checkSearch(texts, form.text('name'), people.length + absent.length, t.nobody)
  if (errors) return { errors }

  const waiting = indexBy(waitingIn(file), tickOf)
  const findSource = (voter: RegisteredVoter): string | undefined => waiting.get(tickOf(voter))?.source
  // If a voter is ticked off only in another registrar's file, let the clerk tick the voter off here too. The
  // imported tick would vanish if the clerk removed that file.
  const canChoose = (voter: RegisteredVoter): boolean =>
    voter.revoked !== 'removed' && (!isTicked(voter) || findSource(voter) !== undefined)
  const drawRow = (voter: RegisteredVoter): Html => {
    const name = canChoose(voter) ? drawVoterChoice(voter) : drawName(voter)
    if (voter.revoked === 'removed') return html`${name} ${texts.spares.removed}`
    if (!isTicked(voter)) return name
    const source = findSource(voter)
    return html`${name} ${strong(t.isTicked)} ${source && drawSource(texts, sourcesIn(file), source)}`
  }

  // A paper voter who has not enrolled is noted, because the voter could still enrol for a corrected copy.
  const noted = new Set(file.unenrolled?.map(labelOf))
  const drawAbsent = (voter: UnenrolledVoter): Html => {
    const label = labelOf(voter)
    const remove = rowButton(t.dropShort, t.drop({ name: label }), 'forget')
    return electionForm('paper', uuid, [
      hidden('absent', label),
      noted.has(label)
        ? html`${drawName(voter)} ${strong(t.isTicked)} ${remove}`
        : withDetail(
            button(userText(voter.name), 'note', 'plain', { 'aria-label': label }),
            userText(voter.about),
          ),
    ])
  }

  const rows = people.length > 0 && drawMatches(texts, people, drawRow, t.found({ count: people.length }))
  const found = [
    people.some(canChoose)
      ? electionForm('paper', uuid, [hidden('unclear', form.text('unclear')), rows])
      : rows,
    // Without this note, the clerk might take a namesake for a person who is on the list, but in no register.
    absent.length > 0 && [
      paragraph(t.absentStory, { role: 'status' }),
      drawMatches(texts, absent, drawAbsent),
    ],
  ]
  return { found }
}

/** Shows, after the closing, the voters who were not struck off in time. */
async function drawLateVoters(
  request: DeskPageRequest,
  election: DeskElection,
  file: PaperFile,
): Promise<PageContent> {
  const { texts } = request
  const t = texts.paper
  const { twice } = file
  if (ticksIn(file).length === 0) return paragraph(t.noneTicked)

  const unconfirmed = unconfirmedIn(election, file)
  const late = await unlessFailed(fetchUnstruck(request, election, unconfirmed))
  if (!late) return panel(texts.errors['no-peer'])

  const count = late.length
  const form = electionForm('paper', election.uuid, submitRow(count ? t.lookTwice : texts.continue, 'twice'))
  if (count === 0) return [paragraph(t.allDone), !twice && unconfirmed.length > 0 && form]
  if (twice === undefined) return [lead(t.late({ count })), form]
  if (twice.length === 0) return paragraph(t.noneTwice)

  const isUnchecked = await loadUncheckedTest(election)
  const rows = twice.map((voter) => [
    drawCheckedName(texts, voter, isUnchecked(voter)),
    voter.papers && html`: ${listed(voter.papers)}`,
  ])
  return [lead(t.twice({ count: twice.length })), list(rows), list(t.twiceSteps, 'numbers')]
}
