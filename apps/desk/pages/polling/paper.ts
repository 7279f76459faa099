/**
 * The page about voting on paper. A strike takes three steps:
 *
 * 1. The clerk notes a voter here, by name (`tickVoter`), from a station's list (`paper-list.ts`) or from another
 *    registrar's file (`others.ts`). This tick only adds the voter to the desk's file `paper.json`.
 * 2. `drawWaiting` leads to `strike.ts`, which plans the strikes of all waiting voters and shows the plan.
 * 3. The registrar signs that plan there. If the totals can follow at once, their page signs both.
 */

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
import { uncheckedAmong } from '../../model/paper/checked.ts'
import { dateTicks, findUncopiedVoters, votingNow } from '../../model/paper/copies.ts'
import { carryOver } from '../../model/paper/earlier-paper.ts'
import { canJoinActs, planJoinedStrikes } from '../../model/paper/joined-acts.ts'
import { fetchLapsed, fetchLate, findDoubleVoters, unconfirmedIn } from '../../model/paper/late.ts'
import { changeTicks } from '../../model/paper/namesakes.ts'
import { type DeskElectorate, loadPaperElectorate, loadPaperPeople } from '../../model/paper/people.ts'
import { findPeople, type RegisteredVoter } from '../../model/paper/search.ts'
import { countersOf, loadPaperStatus, type PaperStatus, type PaperStep } from '../../model/paper/status.ts'
import { hasNoPaper, labelOf, offerAt, pollingMember, takesCodes } from '../../model/paper/strike.ts'
import {
  sourcesIn,
  ticked,
  tickOf,
  unticked,
  waitingIn,
  withoutSource,
  withUnenrolled,
} from '../../model/paper/ticks.ts'
import { logsIn } from '../../model/tasks/enrolment.ts'
import { isOwnKey, isRegistrar } from '../../model/tasks/task.ts'
import { oneOf } from '../../store/lists.ts'
import { loadPaperFile, type PaperFile, paperFileOf, type UnenrolledVoter } from '../../store/paper.ts'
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
  loadTicks,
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
  const { errors = {} } = outcome
  const common = { title: texts.paper.title, errors }
  const obstacle = findObstacle(texts, election)
  if (obstacle !== undefined) return messageScreen(common, obstacle)

  const file = await loadPaperFile(election)
  const status = await fetchStatus(request, election)
  const notices = listNotices(request, election, status)
  if (status.step === 'uncopied')
    return { ...common, notices, body: await askAboutCopy(request, election, file) }
  if (hasCountBegun(pollingMember(election))) {
    const late = status.step
      ? [
          drawUnclearNames(request, election.uuid, file),
          drawSearchForm(texts, 'paper', election.uuid, errors),
          outcome.found,
        ]
      : await drawLateVoters(request, election, file)
    return { ...common, body: [heading(texts.paper.lateTitle), late] }
  }

  const electorate = await loadPaperElectorate(election)
  if (electorate && file.offered) return showPreview(request, election, electorate, file)

  const views = listViews(texts, election, status, electorate !== undefined)
  const view = oneOf([...views.keys()], wanted) ?? (status.step && VIEW_OF_STEP[status.step]) ?? 'tick'
  views.delete(view)
  const body = [
    status.step === 'lapsed'
      ? drawLapsed(texts, election.uuid)
      : status.sent > 0 && paragraph(texts.paper.struck({ count: status.sent })),
    view === 'tick' && (await drawTickView(request, election, file, status, outcome)),
    view === 'take-over' && (await drawTakeOver(request, election.uuid, errors)),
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

/** Says why this desk can tick off nobody; undefined if it can. After the count has begun, it looks for double votes. */
function findObstacle(texts: Texts, election: DeskElection): string | undefined {
  const member = pollingMember(election)
  if (member === undefined) return texts.errors['no-peer']
  if (hasCountBegun(member) && isRegistrar(election.snapshot) && !hasNoPaper(election)) return undefined
  const offer = offerAt(checkStrike, election.snapshot)
  return offer.ok ? undefined : errorText(texts, offer.error)
}

function listNotices(
  { texts, now }: DeskPageRequest,
  election: DeskElection,
  status: PaperStatus,
): ScreenNotice[] {
  const { problem, readAt } = election.reading
  const asOf = problem && texts.elections.asOf({ time: formatOf(texts).recentTime(readAt!, now) })
  return [
    warnOfRisk(texts, election, status),
    { rank: 'know', when: asOf !== undefined, content: paragraph(asOf) },
  ]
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
    listIfAny([...voters.map((voter) => drawCheckedName(texts, voter, false)), ...unenrolled.map(drawName)]),
  ]
}

/** Returns the views that this registrar needs, with their titles. */
function listViews(
  { paper: t }: Texts,
  election: DeskElection,
  { sent }: PaperStatus,
  hasRegister: boolean,
): Map<View, string> {
  const hasOthers = pollingMember(election)!.registrars.length > 1
  const views = new Map<View, string>([['tick', t.tick]])
  if (hasOthers || !hasRegister) views.set('take-over', t.takeOver)
  if (hasOthers && sent > 0) views.set('handover', t.saveFile)
  return views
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
  const swaps = sent > 0 && (step === 'awaits-me' || step === 'awaits-others')
  const urgent = [...views].filter(([view]) => swaps && view !== 'tick')
  const others = [...views].filter(([view]) => !swaps || view === 'tick')
  const canTakeBack =
    sent > 0 && step && step !== 'lapsed' && offerAt(checkStrikeRetraction, election.snapshot).ok
  const dismissal = [
    hidden('counters', countersOf(election.members)),
    button(t.dismiss, 'dismiss', 'secondary'),
  ]

  return [
    urgent.length > 0 &&
      actions(urgent.map(([view, title]) => linkButton(addressOf(view), title, 'secondary'))),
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
  const isWaiting = status.step === 'awaits-me' || status.step === 'awaits-others'
  if (!isWaiting || election.reading.problem) return status
  return (await fetchLapsed(request, election)).length > 0 ? { ...status, step: 'lapsed' } : status
}

/** Says how many voters can still be counted twice, who must act, and by when. */
function warnOfRisk(
  texts: Texts,
  { snapshot }: DeskElection,
  { step, atRisk, deadline, sent }: PaperStatus,
): ScreenNotice {
  const { registrars, registrarThreshold } = snapshot.slowest!
  const format = formatOf(texts)
  const others = registrars.filter((key) => !isOwnKey(snapshot, key))
  const isFirst =
    registrarThreshold > 1 &&
    !liveAmong(snapshot.members).some(({ undecidedStrikes }) => undecidedStrikes > 0)
  const turn = step === 'awaits-others' ? 'others' : step === 'awaits-me' ? 'file' : isFirst ? 'both' : 'own'
  const names = format.names(others.map(snapshot.nameOf))

  const search = [
    paragraph(strong(texts.paper.toFind({ count: atRisk }))),
    deadline !== undefined && paragraph(texts.deadlines.plain({ time: format.time(deadline) })),
  ]
  const content = [
    paragraph(strong(texts.paper.atRisk({ count: atRisk }))),
    paragraph(
      deadline === undefined
        ? texts.paper.turnUntimed({ isFirst, names })
        : texts.paper.turn({
            turn: turn === 'file' && sent > 0 ? 'swap' : turn,
            names,
            time: format.time(deadline),
          }),
    ),
  ]
  return {
    rank: 'act',
    when: step !== undefined && snapshot.members.some(canStrikeVotersOff),
    deadline,
    content: step === 'unclear' ? search : content,
  }
}

async function drawTickView(
  request: DeskPageRequest,
  election: DeskElection,
  file: PaperFile,
  { deadline = Infinity }: PaperStatus,
  { found, errors = {} }: SearchResult,
): Promise<PageContent> {
  const { texts, now } = request
  const { uuid, snapshot } = election
  const t = texts.paper
  const people = await loadPaperPeople(election)
  const left = html`<span${attributesOf({ 'data-until': deadline })}>${leftText(deadline - now)}</span>`
  const isFirst = file.sent.length + file.waiting.length === 0
  const search = [
    drawSearchField({ name: 'name', label: texts.voting.name }, errors),
    submitRow(t.tick, 'tick', 'secondary'),
  ]
  const offersCodes = !election.papers && takesCodes(election) && (people === undefined || logsIn(snapshot))

  return [
    isFirst && paragraph(t.story),
    file.sent.length === 0 &&
      sheetOf(snapshot.slowest!).questions.some(isNumbers) &&
      drawMessage(texts, say.totals.published),
    deadline - now < COUNTDOWN_MS && facts([[t.left, left]]),
    await drawOtherRoll(request, election),
    people === undefined
      ? noRegisterHtml(request, election)
      : section({ id: 'tick', tabindex: '-1' }, [electionForm('paper#tick', uuid, search), found]),
    drawUnclearNames(request, uuid, file),
    drawWaiting(request, election, file, people),
    drawSources(request, uuid, file),
    people && drawImportForm(request, uuid, errors),
    linkLine('paper-forms', uuid, texts.paperTotals.printBallot),
    offersCodes && linkLine('paper-codes', uuid, texts.paperCodes.title),
    !snapshot.slowest!.terms.reconcile && remark(t.margin({ minutes: MARGIN_MINUTES })),
  ]
}

function drawWaiting(
  { texts }: DeskPageRequest,
  election: DeskElection,
  file: PaperFile,
  people: readonly RegisteredVoter[] | undefined,
): PageContent {
  const t = texts.paper
  const { uuid } = election
  const waiting = waitingIn(file)
  if (waiting.length === 0) return paragraph(t.nobodyWaiting)

  const latest = waiting.slice(-LATEST).toReversed()
  const unchecked = uncheckedAmong(latest, people)
  const rows = latest.map((voter) => {
    const untick = rowButton(t.untick, t.untickName({ name: voter.name }), 'untick')
    return [
      html`<span>${drawCheckedName(texts, voter, unchecked.includes(voter))}</span>`,
      electionForm('paper', uuid, [hidden('voter', tickOf(voter)), untick]),
    ]
  })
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
  const { uuid, folder, snapshot, slowest } = election
  if (slowest === undefined || hasNoPaper(election) || !isRegistrar(snapshot)) return undefined

  const does = form.does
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
    void (await paperFileOf(folder).change(edit))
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
  }

  if (does === 'note' || does === 'forget') {
    const isMeant = (voter: UnenrolledVoter): boolean => labelOf(voter) === form.text('absent')
    const noted = does === 'note' ? votingNow(election, electorate.absent.filter(isMeant)) : []
    return change((file) =>
      withUnenrolled({ ...file, unenrolled: file.unenrolled?.filter((voter) => !isMeant(voter)) }, noted),
    )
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
  const { uuid, folder } = election
  const does = form.does
  const unclear = form.text('unclear')
  const paper = paperFileOf(folder)
  // Once the desk has accepted a scanned code whose owner it does not know, the clerk can no longer tick
  // voters off by name. Unclear names from an imported list are an exception, because those voters have
  // already received a paper ballot and must be struck off.
  const isBarred = (file: PaperFile): boolean => unclear === '' && hasNamelessCodes(file, electorate.people)
  const barred = { errors: { name: request.texts.paperCodes.afterCodes } }

  const named = does === 'tick' ? await findByWholeName(election, electorate, form.text('name')) : undefined
  if (does === 'find' || (does === 'tick' && named === undefined)) {
    const result = isBarred(await paper.read())
      ? barred
      : await searchVoters(request, election, electorate, form)
    return unclear === ''
      ? showPaper(request, election, result, 'tick')
      : showUnclearSearch(request.texts, uuid, unclear, result)
  }

  const credential = named?.credential ?? form.text('voter')
  const chosen = electorate.people.filter((voter) => voter.credential === credential)
  const after = await changeTicks(election, electorate.people, (file) => {
    if (isBarred(file) || chosen.length === 0) return file
    const ticks =
      election.papers && unclear !== '' ? dateTicks(file, unclear, chosen) : votingNow(election, chosen)
    return ticked(file, ticks, [unclear])
  })
  // Focus the search field for the next voter.
  return isBarred(after) ? refuseForm(barred.errors) : { goTo: `${linkTo('paper', uuid)}#name` }
}

/** Returns the voter with exactly this name, if the search finds nobody else and the voter can be ticked off. */
async function findByWholeName(
  election: DeskElection,
  { people, absent }: DeskElectorate,
  name: string,
): Promise<RegisteredVoter | undefined> {
  const [voter, ...others] = findPeople(people, name)
  if (voter === undefined || others.length + findPeople(absent, name).length > 0) return undefined

  const isTicked = await loadTicks(election)
  const isNamed = nameKey(voter.name) === nameKey(name)
  return isNamed && voter.revoked !== 'removed' && !isTicked(voter) ? voter : undefined
}

/** Searches for people by name, so that the clerk can select the right person and tick that person off. */
async function searchVoters(
  { texts }: DeskPageRequest,
  election: DeskElection,
  { people, absent }: DeskElectorate,
  form: SubmittedForm,
): Promise<SearchResult> {
  const t = texts.paper
  const name = form.text('name')
  const matches = findPeople(people, name)
  const unregistered = findPeople(absent, name)
  const errors = checkSearch(texts, name, matches.length + unregistered.length, t.nobody)
  if (errors) return { errors }

  const file = await loadPaperFile(election)
  const isTicked = await loadTicks(election)
  const findSource = (voter: RegisteredVoter): string | undefined =>
    waitingIn(file).find((tick) => tickOf(tick) === tickOf(voter))?.source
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
    return electionForm('paper', election.uuid, [
      hidden('absent', label),
      noted.has(label)
        ? html`${drawName(voter)} ${strong(t.isTicked)} ${remove}`
        : withDetail(
            button(userText(voter.name), 'note', 'plain', { 'aria-label': label }),
            userText(voter.about),
          ),
    ])
  }

  const rows = matches.length > 0 && drawMatches(texts, matches, drawRow, t.found({ count: matches.length }))
  const found = [
    matches.some(canChoose)
      ? electionForm('paper', election.uuid, [hidden('unclear', form.text('unclear')), rows])
      : rows,
    // Without this note, the clerk might take a namesake for a person who is on the list, but in no register.
    unregistered.length > 0 && [
      paragraph(t.absentStory, { role: 'status' }),
      drawMatches(texts, unregistered, drawAbsent),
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
  const { waiting, sent, twice } = file
  if (waiting.length + sent.length === 0) return paragraph(t.noneTicked)

  const late = await unlessFailed(fetchLate(request, election, file))
  if (!late) return panel(texts.errors['no-peer'])

  const count = late.length
  const form = electionForm('paper', election.uuid, submitRow(count ? t.lookTwice : texts.continue, 'twice'))
  if (count === 0) return [paragraph(t.allDone), !twice && unconfirmedIn(election, file).length > 0 && form]
  if (twice === undefined) return [lead(t.late({ count })), form]
  if (twice.length === 0) return paragraph(t.noneTwice)

  const unchecked = new Set(uncheckedAmong(twice, await loadPaperPeople(election)))
  const rows = twice.map((voter) => [
    drawCheckedName(texts, voter, unchecked.has(voter)),
    voter.papers && html`: ${listed(voter.papers)}`,
  ])
  return [lead(t.twice({ count: twice.length })), list(rows), list(t.twiceSteps, 'numbers')]
}
