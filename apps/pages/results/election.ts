/**
 * Draws the page on which observers follow an election. The page shows the status, pending steps, result,
 * turnout, questions, dates, trustees and registrars.
 */

import { hasTurnout } from '../../../client/changes/index.ts'
import { custodyLines, holderText } from '../../../client/custody/index.ts'
import { joinSentences } from '../../../client/format/index.ts'
import {
  type CertifiedElection,
  type CertifiedGenesis,
  custodyOf,
  type ElectionFigures,
  keyHolder,
  readDescription,
  recordFigures,
  ticketSteps,
  trusteeViews,
} from '../../../client/index.ts'
import { costText } from '../../../client/rules/index.ts'
import { equalBytes } from '../../../core/base/index.ts'
import { type AnyQuestion, isLists, isNumbers } from '../../../core/election/index.ts'
import { exchangeIn } from '../../../core/election/internal.ts'
import type { QuestionRule } from '../../../core/election/rules/index.ts'
import {
  allTrustees,
  awaitedPlaces,
  awaitsValidators,
  closingOf,
  type ElectionRecord,
  hasCountBegun,
  hasResult,
  isDraft,
  isRoster,
  isSorted,
  lacksTotals,
  missingDecryptions,
  openingOf,
  placeOfOwner,
  registrarsOf,
  seatOf,
  statusOf,
  takesBallots,
} from '../../../core/ledger/index.ts'
import { rangeValues } from '../../locales/index.ts'
import { type ElementChild, element, userText } from '../parts/element.ts'
import { prose } from '../parts/prose.ts'
import { changeSections, originParts, statusParts } from './changes.ts'
import { type NightScreen, nightParts } from './night.ts'
import { bullets, fold, type ObserverLocale, section, table, votingAddress, ways } from './parts.ts'
import { translationsSection } from './translations.ts'
import { turnoutParts } from './turnout.ts'
import { drawnLater } from './verdict/lazy-drawer.ts'

/**
 * An election, and the network's validators, administrators and registrars. The network certifies all this
 * data.
 */
export interface ElectionView {
  readonly read: CertifiedElection
  readonly genesis: CertifiedGenesis
}

/** Draws the page of an election. A result comes first, and folds the rest away. */
export function electionScreen(locale: ObserverLocale, view: ElectionView): NightScreen {
  const { texts, format } = locale
  const { read, genesis } = view
  const { record } = read
  const { draft } = record
  const figures = recordFigures(record)
  const description = readDescription(draft.description).text
  const exchange = exchangeIn(draft.questions)
  const { uuid, name: title } = draft
  const about = [
    description !== '' && exchange === undefined && prose(description),
    ...originParts(locale, record),
    ...statusParts(locale, record),
    exchange && element('p', {}, element('a', { href: `#${exchange.election}` }, texts.toElection)),
    section(texts.awaited, ...awaitedOf(locale, view)),
  ]
  const result =
    figures.result &&
    section(
      texts.result,
      drawnLater(locale, (drawer) => drawer.result(figures)),
    )
  const actions = actionsOf(locale, record, exchange !== undefined)
  const turnout = section(texts.turnout, ...turnoutParts(locale, figures, !exchange && hasTurnout(record)))
  const history = [
    exchange === undefined && translationsSection(locale, record),
    datesSection(locale, record),
    ...changeSections(locale, record, genesis),
    section(texts.key, ...keyHolders(locale, view)),
    section(texts.committee, ...committee(locale, read, genesis)),
  ]
  const certified = texts.certified({
    height: format.number(read.height),
    time: format.timeWithZone(read.time),
  })
  const end = [element('p', { class: 'quiet' }, certified), ways(locale, uuid)]
  const heading = element('h1', {}, userText(title))
  if (result === undefined || exchange !== undefined) {
    const questions = result === undefined && !isRoster(record) && questionsSection(locale, figures)
    return { title, body: [heading, ...about, result, actions, turnout, questions, ...history, ...end] }
  }
  const overview = nightParts(locale, [record], [{ figures }])
  const body = [
    heading,
    ...overview,
    ...about,
    fold(`figures-${uuid}`, texts.folds.figures, result, turnout),
    fold(`history-${uuid}`, texts.folds.history, ...history),
    actions,
    ...end,
  ]
  return { title, body, overview }
}

/**
 * Draws the links for voting, recounting and viewing the election's records. The link that the visitor is
 * most likely to want is styled as a button.
 */
function actionsOf({ texts }: ObserverLocale, record: ElectionRecord, isExchange: boolean): HTMLElement {
  const { board } = record
  const { uuid } = record.draft
  return element(
    'p',
    { class: 'actions' },
    takesBallots(record) &&
      !isExchange &&
      element('a', { class: 'button', href: votingAddress(uuid) }, texts.toVoting),
    board !== undefined &&
      statusOf(record) !== 'sorting' &&
      element(
        'a',
        { class: hasResult(record) && 'button', href: `#${uuid}/recount` },
        record.result ? texts.recount.here : texts.recount.soFar,
      ),
    element('a', { href: `#${uuid}/records` }, texts.records.see),
  )
}

/** Shows the times that apply after all changes. None apply to a cancelled election. */
function datesSection({ texts, format }: ObserverLocale, record: ElectionRecord): ElementChild {
  const { draft, course } = record
  if (statusOf(record) === 'cancelled') return undefined
  const [from, to] = [format.timeWithZone(openingOf(record)), format.timeWithZone(closingOf(record))]
  if (exchangeIn(draft.questions) !== undefined)
    return section(texts.dates, times([[texts.exchange, `${from} – ${to}`]]))
  const end = [texts.ends, to] as const
  return section(texts.dates, times(course?.awaitsOpening ? [end] : [[texts.begins, from], end]))
}

function times(rows: readonly (readonly [name: string, time: string])[]): HTMLElement {
  const items = rows.map(([name, time]) =>
    element('div', {}, element('dt', {}, name), element('dd', {}, time)),
  )
  return element('dl', { class: 'facts' }, ...items)
}

/** Lists the steps that the election is waiting for, and who must take each one. */
function awaitedOf(
  { texts, format, custody }: ObserverLocale,
  { read, genesis }: ElectionView,
): readonly ElementChild[] {
  const { record, ceremony } = read
  const { draft, roll } = record
  const names = (indexes: readonly number[]): readonly string[] =>
    indexes.map((index) => holderText(keyHolder(allTrustees(draft)[index]!, genesis), custody))
  const lines: string[] = []
  if (isDraft(record)) {
    const indexes = awaitedPlaces(ceremony)
    const isTimed = indexes.some((index) => index >= ceremony.mandatory.length)
    const until = isTimed ? ceremony.deadline : draft.opensAt
    if (indexes.length > 0)
      lines.push(texts.awaitsKey({ names: format.all(names(indexes)), until: format.timeWithZone(until) }))
    const registrars = registrarNames(registrarsOf(record), genesis)
    if (roll === undefined)
      lines.push(
        texts.awaitsRoll({ needed: format.number(draft.registrarThreshold), names: format.all(registrars) }),
      )
  }
  const { turn = 0, deadline = 0 } = record.mixing ?? {}
  if (awaitsValidators(record)) lines.push(texts.awaitsValidators)
  else if (turn !== 0) {
    const name = format.all(names([placeOfOwner(draft, ceremony, turn)]))
    lines.push(texts.awaitsShuffle({ name, until: format.timeWithZone(deadline) }))
  } else if (statusOf(record) === 'decrypting') {
    const { mandatory, members, needed } = missingDecryptions(record, ceremony)
    if (mandatory.length > 0) lines.push(texts.awaitsMandatory({ names: format.all(names(mandatory)) }))
    if (members.length > 0)
      lines.push(texts.awaitsMembers({ needed: format.number(needed), names: format.all(names(members)) }))
  }
  for (const { step, mandatory, members, needed } of ticketSteps(read)) {
    const line = joinSentences([
      texts.awaitsTickets[step],
      mandatory.length > 0 && texts.needsAll({ names: format.all(names(mandatory)) }),
      members.length > 0 &&
        texts.needsSome({ needed: format.number(needed), names: format.all(names(members)) }),
    ])
    if (!lines.includes(line)) lines.push(line)
  }
  if (isSorted(record) && lacksTotals(record))
    lines.push(texts.awaitsPaper({ needed: format.number(draft.registrarThreshold) }))
  return [bullets(lines)]
}

/** Lists the questions with their rules and answers. Used for an election that has no result. */
export function questionsSection(
  locale: ObserverLocale,
  { questions, rules }: ElectionFigures,
): HTMLElement | undefined {
  const { texts } = locale
  if (exchangeIn(questions) !== undefined) return drawnLater(locale, (drawer) => drawer.rule(questions[0]!))
  const choiceOf = (question: AnyQuestion): ElementChild => {
    if (isNumbers(question) || isLists(question)) return undefined
    const { min, max, blank } = question
    return element('p', {}, texts.rule({ ...rangeValues(min, max), isBlankAllowed: blank }))
  }
  const parts = questions.flatMap((question, i) => [
    element('h3', {}, userText(question.question)),
    choiceOf(question),
    (isNumbers(question) || rules !== undefined) &&
      drawnLater(locale, (drawer) => drawer.rule(question, rules, i)),
    element(
      'ul',
      {},
      ...question.answers.flat().map((answer, at) => answerItem(locale, answer, at, rules?.questions[i])),
    ),
  ])
  return section(texts.questions, ...parts)
}

/** Draws an answer, with its cost if it is a project of a budget. */
function answerItem(
  { format }: ObserverLocale,
  answer: string,
  at: number,
  rule: QuestionRule | undefined,
): ElementChild {
  const cost = costText(at, rule, { format })
  return element('li', {}, userText(answer), cost && ` (${cost})`)
}

function keyHolders(
  { texts, custody }: ObserverLocale,
  { read, genesis }: ElectionView,
): readonly ElementChild[] {
  const { draft } = read.record
  const isCounting = hasCountBegun(read.record)
  const names = allTrustees(draft).map((party) => holderText(keyHolder(party, genesis), custody))
  const holders = custodyOf(read, genesis)
  const parts = holders.alone.length === 0 ? texts.parts : { ...texts.parts, member: texts.wholeKey }
  const rows = trusteeViews(read).map(({ role, awaited, hasDecrypted, hasShuffled }, index) => {
    const now = [
      ...(hasShuffled ? [texts.hasShuffled] : []),
      ...(hasDecrypted ? [texts.hasDecrypted] : isCounting && awaited ? [texts.isAwaited] : []),
    ]
    const done = now.map((what) => element('div', {}, element('strong', {}, what)))
    return [names[index], element('div', {}, parts[role], ...done)]
  })
  const { dangers, facts } = custodyLines(holders, custody)
  const isVote = exchangeIn(draft.questions) === undefined
  const shown = facts.filter((line) => isVote || line !== custody.texts.revealed)
  return [
    isVote && element('p', {}, draft.questions.some(isNumbers) ? texts.keyStoryMixed : texts.keyStory),
    ...dangers.map((line) => element('p', { class: 'panel' }, element('strong', {}, line))),
    ...shown.map((line) => element('p', {}, line)),
    table([texts.trustee, texts.part], rows),
  ]
}

function committee(
  { texts, format }: ObserverLocale,
  { record }: CertifiedElection,
  genesis: CertifiedGenesis,
): readonly ElementChild[] {
  const { draft, roll, rolls } = record
  const signers = roll?.signers ?? rolls.flatMap((one) => one.signers)
  const holders = registrarsOf(record)
  const names = registrarNames(holders, genesis)
  // A registrar who has signed the roll keeps its row after it has got a successor.
  const former = signers.filter((signer) => seatOf(record, signer) < 0)
  const rows = [...holders, ...former].map((key) => {
    const hasSigned = signers.some((signer) => equalBytes(signer, key))
    return [
      userText(genesis.nameOf('registrar', key) ?? ''),
      hasSigned ? texts.hasSigned : texts.hasNotSigned,
    ]
  })
  const rule = texts.committeeRule({
    needed: format.number(draft.registrarThreshold),
    all: format.number(names.length),
    isAll: draft.registrarThreshold === names.length,
  })
  return [
    element('p', {}, names.length === 1 ? texts.oneRegistrar : rule),
    table([texts.registrar, texts.signature], rows),
  ]
}

function registrarNames(keys: readonly Uint8Array[], genesis: CertifiedGenesis): readonly string[] {
  return keys.map((key) => genesis.nameOf('registrar', key) ?? '')
}
