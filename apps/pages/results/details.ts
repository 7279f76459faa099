/** Draws the folded details of an election: its questions, dates, changes, trustees and registrars. */
import { custodyLines, holderText } from '../../../client/custody/index.ts'
import {
  type CertifiedElection,
  type CertifiedGenesis,
  custodyOf,
  type ElectionFigures,
  keyHolder,
  trusteeViews,
} from '../../../client/index.ts'
import { costText } from '../../../client/rules/index.ts'
import { equalBytes } from '../../../core/base/index.ts'
import { type AnyQuestion, isLists, isNumbers } from '../../../core/election/index.ts'
import { exchangeIn } from '../../../core/election/internal.ts'
import type { QuestionRule } from '../../../core/election/rules/index.ts'
import {
  allTrustees,
  closingOf,
  type ElectionRecord,
  hasCountBegun,
  openingOf,
  registrarSeatOf,
  registrarsOf,
  statusOf,
} from '../../../core/ledger/index.ts'
import { rangeValues } from '../../locales/index.ts'
import { type ElementChild, element, userText } from '../parts/element.ts'
import { drawChanges } from './changes.ts'
import { type ObserverLocale, section, table } from './parts.ts'
import { drawLater } from './verdict/lazy-drawer.ts'

/** Draws the dates, changes and safeguards of an election. */
export function drawHistory(
  locale: ObserverLocale,
  read: CertifiedElection,
  genesis: CertifiedGenesis,
): readonly ElementChild[] {
  const { texts } = locale
  return [
    drawDates(locale, read.record),
    ...drawChanges(locale, read.record, genesis),
    section(texts.key, ...drawKeyHolders(locale, read, genesis)),
    section(texts.committee, ...drawRegistrars(locale, read, genesis)),
  ]
}

/** Shows the times that apply after all changes. None apply to a cancelled election. */
function drawDates({ texts, format }: ObserverLocale, record: ElectionRecord): ElementChild {
  const { draft, course } = record
  if (statusOf(record) === 'cancelled') return undefined

  const from = format.timeWithZone(openingOf(record))
  const to = format.timeWithZone(closingOf(record))
  if (exchangeIn(draft.questions) !== undefined)
    return section(texts.dates, drawTimes([[texts.exchange, `${from} – ${to}`]]))
  const end = [texts.ends, to] as const
  return section(texts.dates, drawTimes(course?.awaitsOpening ? [end] : [[texts.begins, from], end]))
}

function drawTimes(rows: readonly (readonly [name: string, time: string])[]): HTMLElement {
  const items = rows.map(([name, time]) =>
    element('div', {}, element('dt', {}, name), element('dd', {}, time)),
  )
  return element('dl', { class: 'facts' }, ...items)
}

/** Lists the questions with their rules and answers. Used for an election that has no result. */
export function drawQuestions(
  locale: ObserverLocale,
  { questions, rules }: ElectionFigures,
): readonly ElementChild[] {
  const { texts } = locale
  const drawChoiceRule = (question: AnyQuestion): ElementChild => {
    if (isNumbers(question) || isLists(question)) return undefined
    const { min, max, blank } = question
    return element('p', {}, texts.rule({ ...rangeValues(min, max), isBlankAllowed: blank }))
  }

  return questions.flatMap((question, i) => [
    element('h3', {}, userText(question.question)),
    drawChoiceRule(question),
    (isNumbers(question) || rules !== undefined) &&
      drawLater(locale, (drawer) => drawer.rule(question, rules, i)),
    element(
      'ul',
      {},
      ...question.answers
        .flat()
        .map((answer, answerIndex) => drawAnswer(locale, answer, answerIndex, rules?.questions[i])),
    ),
  ])
}

/** Draws an answer, with its cost if it is a project of a budget. */
function drawAnswer(
  { format }: ObserverLocale,
  answer: string,
  answerIndex: number,
  rule: QuestionRule | undefined,
): ElementChild {
  const cost = costText(answerIndex, rule, { format })
  return element('li', {}, userText(answer), cost && ` (${cost})`)
}

function drawKeyHolders(
  { texts, custody }: ObserverLocale,
  read: CertifiedElection,
  genesis: CertifiedGenesis,
): readonly ElementChild[] {
  const { draft } = read.record
  const isCounting = hasCountBegun(read.record)
  const names = allTrustees(draft).map((party) => holderText(keyHolder(party, genesis), custody))
  const holders = custodyOf(read, genesis)
  const parts = holders.alone.length === 0 ? texts.parts : { ...texts.parts, member: texts.wholeKey }

  const rows = trusteeViews(read).map(({ role, awaited, hasDecrypted, hasShuffled }, index) => {
    const states = [
      ...(hasShuffled ? [texts.hasShuffled] : []),
      ...(hasDecrypted ? [texts.hasDecrypted] : isCounting && awaited ? [texts.isAwaited] : []),
    ]
    const done = states.map((state) => element('div', {}, element('strong', {}, state)))
    return [names[index], element('div', {}, parts[role], ...done)]
  })

  const { facts } = custodyLines(holders, custody)
  const isVote = exchangeIn(draft.questions) === undefined
  const shown = facts.filter((line) => isVote || line !== custody.texts.revealed)
  return [
    isVote && element('p', {}, draft.questions.some(isNumbers) ? texts.keyStoryMixed : texts.keyStory),
    ...shown.map((line) => element('p', {}, line)),
    table([texts.trustee, texts.part], rows),
  ]
}

function drawRegistrars(
  { texts, format }: ObserverLocale,
  { record }: CertifiedElection,
  genesis: CertifiedGenesis,
): readonly ElementChild[] {
  const { draft, roll, rolls } = record
  const signers = roll?.signers ?? rolls.flatMap((candidate) => candidate.signers)
  const holders = registrarsOf(record)
  const names = registrarNames(holders, genesis)
  // A registrar who has signed the roll keeps its row after it has got a successor.
  const former = signers.filter((signer) => registrarSeatOf(record, signer) < 0)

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

export function registrarNames(keys: readonly Uint8Array[], genesis: CertifiedGenesis): readonly string[] {
  return keys.map((key) => genesis.nameOf('registrar', key) ?? '')
}
