/** Draws the details of an election: its origin, questions, translations, dates, changes, trustees and registrars. */

import { agreedActs, agreedHeading } from '../../../client/changes/agreed-acts.ts'
import { outageLines } from '../../../client/changes/lines.ts'
import { originLines, provisionLines } from '../../../client/changes/provisions.ts'
import { custodyOf, keyHolder } from '../../../client/custody/holders.ts'
import { custodyLines, holderText } from '../../../client/custody/lines.ts'
import type { CertifiedMember, Member } from '../../../client/group/member.ts'
import { readDescription } from '../../../client/queries/translations.ts'
import { trusteeViews } from '../../../client/records/trustees.ts'
import type { ElectionFigures } from '../../../client/result/figures.ts'
import { costText } from '../../../client/rules/money.ts'
import type { CertifiedGenesis } from '../../../client/types.ts'
import { equalBytes } from '../../../core/base/bytes.ts'
import { without } from '../../../core/base/lists.ts'
import { exchangeIn } from '../../../core/election/exchange/exchange.ts'
import { isLists, isNumbers } from '../../../core/election/question-types.ts'
import { shownAnswers, shownQuestion } from '../../../core/election/rules/budget-question.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { standingHoldsOf } from '../../../core/ledger/record/disposal.ts'
import { registrarSeatOf } from '../../../core/ledger/record/registrars.ts'
import { hasCountBegun } from '../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { rangeValues } from '../../locales/range.ts'
import {
  AS_WRITTEN,
  bold,
  definition,
  disclosure,
  div,
  type ElementChild,
  element,
  factList,
  h3,
  inOrder,
  li,
  paragraph,
  paragraphs,
  quietSpan,
  styled,
  ul,
  userText,
} from '../parts/element.ts'
import { allTranslations } from '../parts/original.ts'
import { table } from '../parts/table.ts'
import { describeHold } from './disposal.ts'
import { bullets, linkTo, type ObserverLocale, section } from './parts.ts'
import { drawLater } from './verdict/lazy-drawer.ts'

/** Draws the dates, changes and safeguards of an election. */
export function drawHistory(
  locale: ObserverLocale,
  read: CertifiedMember,
  genesis: CertifiedGenesis,
): readonly ElementChild[] {
  const { texts } = locale
  return [
    drawDates(locale, read),
    drawChanges(locale, read.record, genesis),
    section(texts.key, drawKeyHolders(locale, read, genesis)),
    section(texts.committee, drawRegistrars(locale, read, genesis)),
  ]
}

/** Shows the times that apply after all changes. None apply to a cancelled election. */
function drawDates({ texts, format }: ObserverLocale, member: Member): ElementChild {
  if (member.status === 'cancelled') return undefined

  const from = format.timeWithZone(member.opensAt)
  const to = format.timeWithZone(member.closesAt)
  const times = member.isExchange
    ? definition(texts.exchange, `${from} – ${to}`)
    : [!member.awaitsOpening && definition(texts.begins, from), definition(texts.ends, to)]
  return section(texts.dates, factList(times))
}

/** Lists the questions with their rules and answers. Used for an election that has no result. */
export function drawQuestions(
  locale: ObserverLocale,
  { questions, rules }: ElectionFigures,
): readonly ElementChild[] {
  return questions.map((question, i) => {
    const rule = rules?.questions[i]
    const isChoice = !(rule && 'ballot' in rule) && !isNumbers(question) && !isLists(question)
    const items = shownAnswers(question, rule)
      .flat()
      .map((answer, index) => {
        // A project of a budget has a cost.
        const cost = costText(index, rule, locale)
        return li(userText(answer), cost && ` (${cost})`)
      })
    return [
      h3(userText(question.question)),
      isChoice &&
        paragraph(
          locale.texts.rule({ ...rangeValues(question.min, question.max), isBlankAllowed: question.blank }),
        ),
      (isNumbers(question) || rules) &&
        drawLater(locale, (drawer) => drawer.rule(shownQuestion(question, rule), rules, i)),
      ul(items),
    ]
  })
}

function drawKeyHolders(
  { texts, custody }: ObserverLocale,
  read: CertifiedMember,
  genesis: CertifiedGenesis,
): readonly ElementChild[] {
  const isCounting = hasCountBegun(read)
  const names = read.trustees.map((party) => holderText(keyHolder(party, genesis), custody))
  const holders = custodyOf(read, genesis)
  const parts = holders.alone.length === 0 ? texts.parts : { ...texts.parts, member: texts.wholeKey }

  const rows = trusteeViews(read).map(({ role, awaited, hasDecrypted, hasShuffled }, index) => {
    const progress = hasDecrypted ? texts.hasDecrypted : isCounting && awaited && texts.isAwaited
    const done = [hasShuffled && texts.hasShuffled, progress].map((state) => state && div(bold(state)))
    return [names[index], div(parts[role], done)]
  })

  const { facts } = custodyLines(holders, custody)
  const isVote = !read.isExchange
  return [
    isVote && paragraph(read.record.draft.questions.some(isNumbers) ? texts.keyStoryMixed : texts.keyStory),
    paragraphs(isVote ? facts : without(facts, [custody.texts.revealed])),
    table([texts.trustee, texts.part], rows),
  ]
}

function drawRegistrars(
  { texts, format }: ObserverLocale,
  { record, roll, pendingRolls, registrars: holders, registrarThreshold }: Member,
  genesis: CertifiedGenesis,
): readonly ElementChild[] {
  const signers = roll?.signers ?? pendingRolls.flatMap((candidate) => candidate.signers)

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
    needed: format.number(registrarThreshold),
    all: format.number(holders.length),
    isAll: registrarThreshold === holders.length,
  })
  return [
    paragraph(holders.length === 1 ? texts.oneRegistrar : rule),
    table([texts.registrar, texts.signature], rows),
  ]
}

/**
 * Lists each original text with its translation, grouped by language. Returns undefined if the election has
 * no translations. Registrars read them before they sign the roll.
 */
export function drawTranslations({ texts }: ObserverLocale, record: ElectionRecord): HTMLElement | undefined {
  const { draft, roll } = record
  const hasFile = readDescription(draft.description).file !== undefined
  if (!hasFile && companionOf(record).translations === undefined) return undefined

  const languages = Object.entries(allTranslations()).map(([language, pairs]) =>
    disclosure(language, element('dl', {}, Object.entries(pairs).map(drawPair))),
  )
  // Mention a missing translations file only until the roll is signed. The note is meant for registrars who
  // have yet to sign.
  if (languages.length === 0 && roll !== undefined) return undefined
  return section(
    texts.translations,
    languages.length === 0 ? paragraph(texts.translationsMissing) : languages,
  )
}

function drawPair([original, translation]: readonly [string, string]): ElementChild {
  return [element('dt', AS_WRITTEN, inOrder(original)), element('dd', AS_WRITTEN, inOrder(translation))]
}

/** Links to an election's series, its original and its copy, and from an exchange to its election. */
export function drawOrigin(
  { texts, plans }: ObserverLocale,
  { record, membership, corrects, successor, questions }: Member,
): readonly ElementChild[] {
  const exchange = exchangeIn(questions)
  return [
    membership && paragraph(linkTo(membership.id, originLines(record, plans)[0])),
    corrects && paragraph(linkTo(corrects, texts.corrected, 'details')),
    successor && paragraph(linkTo(successor, texts.toCopy)),
    exchange && paragraph(linkTo(exchange.election, texts.toElection)),
  ]
}

/**
 * Lists the provisions, the registrars' acts and the outages. Requests that lack signatures are left out, so that one
 * registrar cannot put a notice on the page.
 */
function drawChanges(
  locale: ObserverLocale,
  record: ElectionRecord,
  genesis: CertifiedGenesis,
): readonly ElementChild[] {
  const { texts, plans, format } = locale
  const holds = standingHoldsOf(record).map((hold) => describeHold(locale, hold, genesis))
  const { headings } = plans.changes
  const history = agreedActs(record, genesis, plans).map(({ text, signers }) =>
    li(text, signers.length > 0 && quietSpan(texts.signedBy({ names: format.all(signers.map(plans.name)) }))),
  )

  return [
    section(headings.provisions, bullets(provisionLines(record, plans))),
    section(
      agreedHeading(record, history.length, plans),
      history.length > 0 && styled('ol', 'rows', history),
    ),
    section(plans.changes.kinds.dispose, bullets(holds)),
    section(headings.outages, bullets(outageLines(record, plans))),
  ]
}
