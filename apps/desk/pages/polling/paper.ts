/**
 * The page about voting on paper. The clerk ticks voters off here, by name or by importing a list. The
 * ticked-off voters are collected and later struck off together (`strike.ts`).
 */

import { equalBytes } from '../../../../core/base/index.ts'
import {
  canStrikeVotersOff,
  hasCountBegun,
  hasEndedWithoutResult,
  isDraft,
  provisionsOf,
  registrarsOf,
  undecidedStrikes,
} from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { isFailure } from '../../../office/error.ts'
import { html, listed, userText } from '../../../office/format/html.ts'
import { takesUnstrikes } from '../../../office/plans/voters/unstrike.ts'
import { nameKey } from '../../../office/reading/voters/names.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { recordsOf } from '../../model/members.ts'
import { uncheckedAmong } from '../../model/paper/checked.ts'
import { copiesAmong, dateTicks, findUncopiedVoters, votingNow } from '../../model/paper/copies.ts'
import { canJoinActs, planJoinedStrikes } from '../../model/paper/joined-acts.ts'
import { fetchLapsed, fetchLate, findDoubleVoters, unconfirmedIn } from '../../model/paper/late.ts'
import { type DeskElectorate, loadPaperElectorate, loadPaperPeople } from '../../model/paper/people.ts'
import { findPeople, looksLikeCode, type RegisteredVoter } from '../../model/paper/search.ts'
import { countersOf, loadPaperStatus, type PaperStatus, type PaperStep } from '../../model/paper/status.ts'
import { carryOver, hasNoPaper, pollingRecord, takesCodes } from '../../model/paper/strike.ts'
import {
  sourcesIn,
  ticked,
  tickedIn,
  tickOf,
  unticked,
  waitingIn,
  withoutSource,
} from '../../model/paper/ticks.ts'
import { logsIn } from '../../model/tasks/enrolment.ts'
import { isRegistrar } from '../../model/tasks/task.ts'
import { type PaperFile, paperFileOf } from '../../store/paper.ts'
import { electionPage } from '../elections/election-page.ts'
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
  quiet,
  remark,
  section,
  stack,
} from '../frame/components.ts'
import { button, electionForm, field, hidden, rowButton } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { leftText } from '../frame/time-left.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  linkTo,
  type PageResponse,
  type ScreenNotice,
} from '../page.ts'
import { noRegisterHtml } from '../safekeeping/restore.ts'
import { absentHtml, FOUND_MAX, nameHtml, type SearchResult, searchForm, voterButton } from './look-up.ts'
import { saveFile, saveHtml, sourceHtml, sourcesHtml, takeOver, takeOverHtml } from './others.ts'
import { hasNamelessCodes } from './paper-codes.ts'
import { importFormHtml, mapList, previewScreen, takeList } from './paper-list.ts'
import { canRetract, lapsedHtml } from './retract.ts'
import { rankingsHtml } from './strike.ts'
import { searchScreen, unclearHtml } from './unclear.ts'

/**
 * How many minutes earlier than electronic voting the voting on paper should end. This leaves time to tick
 * off the last voters, and for a second registrar to strike them off.
 */
const MARGIN_MINUTES = 30
/** How long the page shows a countdown before voting closes. */
const COUNTDOWN_MS = 48 * 3_600_000
/** Maximum number of recently ticked voters that the page shows. */
const LATEST = 5

export const paperPage: DeskPage = electionPage({ path: 'paper', show: showPaper, submit })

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
  if (obstacle !== undefined) return { ...common, body: paragraph(obstacle) }

  const file = await paperFileOf(election.folder).read()
  const status = await fetchStatus(request, election)
  const notices = listNotices(request, election, status)
  if (status.step === 'uncopied')
    return { ...common, notices, body: await askAboutCopy(request, election, file) }
  if (hasCountBegun(pollingRecord(election)!)) {
    const { uuid } = election
    const search = [unclearHtml(request, uuid, file), searchForm(texts, 'paper', uuid, errors), outcome.found]
    const late = status.step ? search : await drawLateVoters(request, election, file)
    return { ...common, body: [heading(texts.paper.lateTitle), late] }
  }

  const electorate = await loadPaperElectorate(election)
  if (electorate && file.offered) return previewScreen(request, election, electorate, file)

  const views = listViews(texts, election, status, electorate !== undefined)
  const view =
    [...views.keys()].find((key) => key === wanted) ?? (status.step && VIEW_OF_STEP[status.step]) ?? 'tick'
  views.delete(view)
  const body = [
    status.step === 'lapsed'
      ? lapsedHtml(texts, election.uuid)
      : status.sent > 0 && paragraph(texts.paper.struck({ count: status.sent })),
    view === 'tick' && (await drawTickView(request, election, file, status, outcome)),
    view === 'take-over' && (await takeOverHtml(request, election.uuid, errors)),
    view === 'handover' && (await saveHtml(request, election, errors)),
    drawOtherWays(texts, election, status, views),
  ]
  return { ...common, notices, body }
}

/** Says why this desk can tick off nobody; undefined if it can. */
function findObstacle(texts: Texts, election: DeskElection): string | undefined {
  const record = pollingRecord(election)
  if (record === undefined) return texts.errors['no-peer']
  if (isDraft(record) || hasEndedWithoutResult(record)) return texts.elections.obstacles['not-ready']
  if (hasNoPaper(election)) return texts.ending.noPaper
  return isRegistrar(election.snapshot) ? undefined : texts.paper.notRegistrar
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
  const { uuid } = election
  const statuses = await Promise.all(
    recordsOf(election).map((record) => loadPaperStatus(request, uuid, [record])),
  )
  const copy =
    recordsOf(election).find((_, i) => statuses[i]!.step === 'uncopied') ?? pollingRecord(election)!
  const { ticks: voters } = await findUncopiedVoters(request, uuid, [copy])
  const isCarried = file.carried?.[copy.draft.uuid] !== undefined

  return [
    election.papers && heading(userText(copy.draft.name)),
    electionForm('paper', uuid, [
      hidden('copy', copy.draft.uuid),
      paragraph(isCarried ? texts.ending.carries({ isCarried }) : t.uncopied),
      actions(button(t.carry, 'carry'), button(t.noCarry, 'no-carry', 'secondary')),
    ]),
    voters.length > 0 && list(voters.map((voter) => nameHtml(texts, voter, false))),
  ]
}

/** Returns the views that this registrar needs, with their titles. */
function listViews(
  { paper: t }: Texts,
  election: DeskElection,
  { sent }: PaperStatus,
  hasRegister: boolean,
): Map<View, string> {
  const hasOthers = pollingRecord(election)!.draft.registrars.length > 1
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
  const addressOf = (view: View): string => linkTo('paper', { election: uuid, view })
  // Each registrar may have signed for voters that the other lacks, so files must pass both ways.
  const swaps = sent > 0 && (step === 'awaits-me' || step === 'awaits-others')
  const urgent = [...views].filter(([view]) => swaps && view !== 'tick')
  const others = [...views].filter(([view]) => !swaps || view === 'tick')
  const canTakeBack = canRetract(election) && sent > 0 && step !== undefined && step !== 'lapsed'
  const dismissal = [
    hidden('counters', countersOf(recordsOf(election))),
    button(t.dismiss, 'dismiss', 'secondary'),
  ]

  return [
    urgent.length > 0 &&
      actions(urgent.map(([view, title]) => linkButton(addressOf(view), title, 'secondary'))),
    list([
      ...others.map(([view, title]) => link(addressOf(view), title)),
      canTakeBack && link(linkTo('retract-strike', { election: uuid }), texts.unstrike.title),
      recordsOf(election).some(takesUnstrikes) &&
        link(linkTo('unstrike', { election: uuid }), texts.unstrike.agreed),
    ]),
    step && VIEW_OF_STEP[step] && details(t.mistaken, electionForm('paper', uuid, dismissal)),
  ]
}

/** Reads the status. While strikes wait for signatures, also looks for lapses that the counters hide. */
async function fetchStatus(request: DeskPageRequest, election: DeskElection): Promise<PaperStatus> {
  const { uuid, slowest, takenBack } = election
  const status = await loadPaperStatus(request, uuid, recordsOf(election), slowest!.time, takenBack)
  const isWaiting = status.step === 'awaits-me' || status.step === 'awaits-others'
  if (!isWaiting || !canRetract(election) || election.reading.problem) return status
  return (await fetchLapsed(request, election)).length > 0 ? { ...status, step: 'lapsed' } : status
}

/** Says how many voters can still be counted twice, who must act, and by when. */
function warnOfRisk(
  texts: Texts,
  { snapshot }: DeskElection,
  { step, atRisk, deadline, sent }: PaperStatus,
): ScreenNotice {
  const { record } = snapshot.slowest!
  const format = formatOf(texts)
  const others = registrarsOf(record).filter((key) => !equalBytes(key, snapshot.registrar!))
  const isFirst =
    record.draft.registrarThreshold > 1 &&
    !recordsOf(snapshot).some((copy) => !hasEndedWithoutResult(copy) && undecidedStrikes(copy) > 0)
  const turn = step === 'awaits-others' ? 'others' : step === 'awaits-me' ? 'file' : isFirst ? 'both' : 'own'
  const names = format.names(others.map(snapshot.nameOf))

  const content = [
    paragraph(html`<strong>${texts.paper.atRisk({ count: atRisk })}</strong>`),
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
    when: step !== undefined && recordsOf(snapshot).some(canStrikeVotersOff),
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
): Promise<PageContent> {
  const { texts, now } = request
  const { uuid, snapshot } = election
  const t = texts.paper
  const people = await loadPaperPeople(election)
  const left = html`<span${attributesOf({ 'data-until': deadline })}>${leftText(deadline - now)}</span>`
  const isFirst = file.sent.length + file.waiting.length === 0
  const search = [
    field({ name: 'name', label: texts.voting.name, type: 'search', more: { autocomplete: 'off' } }, errors),
    actions(button(t.tick, 'tick', 'secondary')),
  ]
  const offersCodes = !election.papers && takesCodes(election) && (people === undefined || logsIn(snapshot))

  return [
    isFirst && paragraph(t.story),
    file.sent.length === 0 && rankingsHtml(texts, snapshot.slowest!.record),
    deadline - now < COUNTDOWN_MS && facts([[t.left, left]]),
    await drawOtherRoll(request, election),
    people === undefined
      ? noRegisterHtml(request, election)
      : section({ id: 'tick', tabindex: '-1' }, [electionForm('paper#tick', uuid, search), found]),
    unclearHtml(request, uuid, file),
    drawWaiting(request, election, file, people),
    sourcesHtml(request, uuid, file),
    people && importFormHtml(request, uuid, errors),
    paragraph(link(linkTo('paper-forms', { election: uuid }), texts.paperTotals.printBallot)),
    offersCodes && paragraph(link(linkTo('paper-codes', { election: uuid }), texts.paperCodes.title)),
    !provisionsOf(snapshot.slowest!.record).reconcile && remark(t.margin({ minutes: MARGIN_MINUTES })),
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
    return stack([
      html`<span>${nameHtml(texts, voter, unchecked.includes(voter))}</span>`,
      electionForm('paper', uuid, [hidden('voter', tickOf(voter)), untick]),
    ])
  })
  const review = [linkTo('strike', { election: uuid }), t.goOn({ count: waiting.length })] as const
  const count = linkButton(linkTo('totals', { election: uuid }), texts.elections.tasks.totals)

  return section({ id: 'waiting', tabindex: '-1' }, [
    heading(t.waiting({ count: waiting.length })),
    waiting.length > LATEST && paragraph(t.latest({ count: LATEST })),
    list(rows, 'batches'),
    canJoinActs(election) ? actions(count, link(...review)) : actions(linkButton(...review)),
  ])
}

async function submit(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): Promise<PageResponse> {
  const { uuid, folder, snapshot } = election
  const goTo = linkTo('paper', { election: uuid })
  const record = snapshot.slowest?.record
  if (record === undefined || hasNoPaper(election) || !isRegistrar(snapshot)) return { goTo }
  const does = form.text('does')
  // The search for double votes waits until the clerk has said who voted on paper.
  if (hasCountBegun(record) && (!snapshot.files.paper?.step || does.startsWith('untick'))) {
    if (does !== 'twice') return { goTo }
    // Reading the register asks for the passphrase, which work in the background cannot do.
    await loadPaperPeople(election)
    await request.work.begin(goTo, (reporter) => findDoubleVoters(request, election, reporter))
    return { goTo }
  }
  const { texts } = request
  const unclear = form.text('unclear')
  const paper = paperFileOf(folder)
  const electorate = (await loadPaperElectorate(election)) ?? { people: [], absent: [] }
  const { people } = electorate
  // Once the desk has accepted a scanned code whose owner it does not know, the clerk can no longer tick
  // voters off by name. Unclear names from an imported list are an exception, because those voters have
  // already received a paper ballot and must be struck off.
  const isBarred = (file: PaperFile): boolean => unclear === '' && hasNamelessCodes(file, people)
  const barred = { errors: { name: texts.paperCodes.afterCodes } }
  const named = does === 'tick' ? await findByWholeName(election, electorate, form.text('name')) : undefined
  const credential = named?.credential ?? form.text('voter')
  if (does === 'find' || (does === 'tick' && named === undefined)) {
    if (isBarred(await paper.read())) return showPaper(request, election, barred, 'tick')
    const result = await find(request, election, electorate, form)
    return unclear === ''
      ? showPaper(request, election, result, 'tick')
      : searchScreen(texts, uuid, unclear, result)
  }
  if (does === 'handover') {
    const saved = await saveFile(request, election, form)
    return 'errors' in saved ? showPaper(request, election, saved, does) : saved
  }
  // A tick cannot be removed while voters are being struck off.
  if (does.startsWith('untick') && request.work.at(goTo)?.state === 'running') return { goTo }
  if (does === 'untick') await paper.change((file) => unticked(file, [form.text('voter')]))
  else if (does === 'untick-file') await paper.change((file) => withoutSource(file, form.text('source')))
  else if (does === 'carry' || does === 'no-carry')
    await carryOver(request, election, does === 'carry', form.text('copy'))
  else if (does === 'dismiss') await paper.change((file) => ({ ...file, dismissed: form.text('counters') }))
  else if (does === 'drop') await paper.change((file) => ticked(file, [], [unclear]))
  else if (credential !== '') {
    const chosen = people.filter((voter) => voter.credential === credential)
    const ticksIn = (file: PaperFile) =>
      election.papers && unclear !== '' ? dateTicks(file, unclear, chosen) : votingNow(election, chosen)
    const after = await paper.change((file) =>
      isBarred(file) || chosen.length === 0 ? file : ticked(file, ticksIn(file), [unclear]),
    )
    if (isBarred(after)) return showPaper(request, election, barred, 'tick')
    // Focus the search field for the next voter.
    return { goTo: `${goTo}#name` }
  } else if (does === 'take-over') {
    const errors = await takeOver(request, election, electorate, form)
    if (Object.keys(errors).length > 0) return showPaper(request, election, { errors }, does)
    const joins = canJoinActs(election) && typeof (await planJoinedStrikes(request, election)) === 'object'
    return { goTo: linkTo(joins ? 'totals' : 'strike', { election: uuid }) }
  } else {
    const question = await mapList(request, election, electorate, form)
    if (question !== undefined) return question
    const errors = await takeList(request, election, electorate, form)
    if (Object.keys(errors).length > 0) return showPaper(request, election, { errors }, 'tick')
  }
  return { goTo }
}

/** Returns the voter with exactly this name, if the search finds nobody else and the voter can be ticked off. */
async function findByWholeName(
  { folder, snapshot }: DeskElection,
  { people, absent }: DeskElectorate,
  name: string,
): Promise<RegisteredVoter | undefined> {
  const [voter, ...others] = findPeople(people, name)
  if (voter === undefined || others.length + findPeople(absent, name).length > 0) return undefined

  const isTicked = tickedIn(await paperFileOf(folder).read(), copiesAmong(recordsOf(snapshot)))
  const isNamed = nameKey(voter.name) === nameKey(name)
  return isNamed && voter.revoked !== 'removed' && !isTicked(voter) ? voter : undefined
}

/** Searches for people by name, so that the clerk can select the right person and tick that person off. */
async function find(
  request: DeskPageRequest,
  { uuid, folder, snapshot }: DeskElection,
  { people, absent }: DeskElectorate,
  form: SubmittedForm,
): Promise<SearchResult> {
  const { texts } = request
  const t = texts.paper
  const name = form.text('name')
  if (name === '') return { errors: { name: texts.voting.noName } }
  if (looksLikeCode(name)) return { errors: { name: texts.voting.isCode } }
  const found = findPeople(people, name)
  const others = absentHtml(request, absent, name)
  if (found.length === 0) return others === undefined ? { errors: { name: t.nobody } } : { found: others }
  const file = await paperFileOf(folder).read()
  const isTicked = tickedIn(file, copiesAmong(recordsOf(snapshot)))
  // If a voter is ticked off only in another registrar's file, let the clerk tick the voter off here too. The
  // imported tick would vanish if the clerk removed that file.
  const files = sourcesIn(file)
  const sources = new Map(waitingIn(file).map((voter) => [tickOf(voter), voter.source]))
  const rows = found.slice(0, FOUND_MAX).map((voter) => {
    if (voter.revoked === 'removed')
      return html`${userText(voter.name)} ${quiet(userText(voter.about))} ${texts.spares.removed}`
    if (!isTicked(voter)) return voterButton(voter)
    const mark = html`<strong>${t.isTicked}</strong>`
    const source = sources.get(tickOf(voter))
    if (source !== undefined) return html`${voterButton(voter)} ${mark} ${sourceHtml(texts, files, source)}`
    return html`${userText(voter.name)} ${quiet(userText(voter.about))} ${mark}`
  })
  const count =
    found.length > FOUND_MAX
      ? texts.voting.foundMany({ count: found.length, shown: FOUND_MAX })
      : t.found({ count: found.length })
  return {
    found: stack([
      paragraph(count, { role: 'status' }),
      found.every((voter) => voter.revoked === 'removed' || (isTicked(voter) && !sources.get(tickOf(voter))))
        ? list(rows, 'rows')
        : electionForm('paper', uuid, [hidden('unclear', form.text('unclear')), list(rows, 'rows')]),
      others,
    ]),
  }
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

  const late = await fetchLate(request, election, file).catch((error: unknown) => {
    if (!isFailure(error)) throw error
  })
  if (!late) return panel(texts.errors['no-peer'])

  const count = late.length
  const form = electionForm(
    'paper',
    election.uuid,
    actions(button(count ? t.lookTwice : texts.continue, 'twice')),
  )
  if (count === 0) return [paragraph(t.allDone), !twice && unconfirmedIn(election, file).length > 0 && form]
  if (twice === undefined) return [lead(t.late({ count })), form]
  if (twice.length === 0) return paragraph(t.noneTwice)

  const unchecked = new Set(uncheckedAmong(twice, await loadPaperPeople(election)))
  const rows = twice.map((voter) => [
    nameHtml(texts, voter, unchecked.has(voter)),
    voter.papers && html`: ${listed(voter.papers)}`,
  ])
  return [lead(t.twice({ count: twice.length })), list(rows), list(t.twiceSteps, 'numbers')]
}
