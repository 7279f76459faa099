/** Words ballot papers as voters will read them. Each front end draws the result on one sheet. */

import { isDeepStrictEqual } from 'node:util'
import { methodText, tieRules } from '../../../../client/counting/explain.ts'
import { joinSentences } from '../../../../client/format/format.ts'
import { readDescription } from '../../../../client/queries/translations.ts'
import { categoriesOf, markingText } from '../../../../client/rules/budget.ts'
import { impliedLines, quorumLines, ruleLines } from '../../../../client/rules/lines.ts'
import { costText } from '../../../../client/rules/money.ts'
import { localeForRules } from '../../../../client/rules/texts.ts'
import { countLocaleOf } from '../../../../client/verdict/texts.ts'
import { groupBy, setOf } from '../../../../core/base/collections.ts'
import { compact } from '../../../../core/base/lists.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import type { Booklet, Picture } from '../../../../core/election/files/types.ts'
import { statedMethod } from '../../../../core/election/numbers/stated-method.ts'
import { type AnyQuestion, isLists, isNumbers } from '../../../../core/election/question-types.ts'
import type { Appearance } from '../../../../core/election/rules/appearance.ts'
import { shownQuestion } from '../../../../core/election/rules/budget-question.ts'
import { choicesIn } from '../../../../core/election/rules/choice.ts'
import type { PaperSeries } from '../../../../core/election/rules/provisions.ts'
import type { QuestionRule } from '../../../../core/election/rules/types.ts'
import { companionOf, shownDraft, type WithCompanion } from '../../../../core/ledger/record/companion.ts'
import { rangeValues } from '../../../locales/range.ts'
import { maxMotionsOf } from '../../base/group-rules.ts'
import { audienceOf, audienceText } from '../../register/rolls/series/allot.ts'
import type { Part, ViewLocale } from '../view.ts'
import type { WordedBallot, WordedQuestion } from './worded-ballot.ts'

/** An election with its files. */
export interface ShownBallot {
  readonly election: WithCompanion
  readonly logo?: Picture | undefined
  readonly booklet?: Booklet | undefined
  /** Returns the address at which a front end serves a question's document. */
  readonly documentAt?: ((question: number) => string) | undefined
  /** The index of a ballot paper in its series, and how many voters get it. */
  readonly paper?: number
  readonly voters?: number | undefined
}

type Translation = readonly [language: string, original: string, text: string]

/** Shows what voters will read. The head and the translations that all papers of a `series` share stand once. */
export function viewBallots(ballots: readonly ShownBallot[], series?: PaperSeries): Part {
  return ({ terms: t }, locale) => {
    const group = (rows: readonly Translation[]) =>
      [...groupBy(rows, ([language]) => language)].map(([language, own]) => ({
        heading: t.translations({ language }),
        pairs: own.map((row) => row.slice(1)),
      }))
    const first = ballots[0]!
    const common = listTranslations(first)
    if (series === undefined)
      return { sheet: [{ ...headOf(first), ...wordQuestions(first, locale), translations: group(common) }] }

    const known = ballots.map((ballot) => setOf(listTranslations(ballot), (row) => JSON.stringify(row)))
    const isShared = (row: Translation): boolean => known.every((rows) => rows.has(JSON.stringify(row)))
    const isHeadShared = ballots.every((ballot) => isDeepStrictEqual(headOf(ballot, ''), headOf(first, '')))
    const papers = ballots.map((ballot, i) => {
      const { election, paper = i, voters } = ballot
      const audience = audienceOf(series, paper)
      const listed = audience ? locale.name(audienceText(audience)) : t.allVoters
      const who = choicesIn(series).includes(paper) ? t.choosers : listed
      return {
        ...(isHeadShared ? { name: election.draft.name } : headOf(ballot)),
        audience: `${t.audience}: ${who}${voters === undefined ? '' : ` · ${t.voters}: ${voters}`}`,
        ...wordQuestions(ballot, locale),
        translations: group(listTranslations(ballot).filter((row) => !isShared(row))),
      }
    })
    const shared = {
      ...(isHeadShared && headOf(first, series.name)),
      translations: group(common.filter(isShared)),
    }
    return { sheet: [shared, ...papers] }
  }
}

function headOf({ election, logo }: ShownBallot, name = election.draft.name): WordedBallot {
  const { organiser } = companionOf(election).appearance ?? {}
  const description = readDescription(election.draft.description).text
  return { organiser: organiser && { ...organiser, logo }, name, description }
}

function listTranslations({ election, booklet }: ShownBallot): readonly Translation[] {
  return [companionOf(election).translations, booklet?.translations]
    .flatMap((translations = {}) => Object.entries(translations))
    .flatMap(([language, pairs]) => Object.entries(pairs).map((pair) => [language, ...pair] as const))
}

/** Words the questions and the quorum. The list of a meeting's members has none. */
export function wordQuestions(
  { election, booklet, documentAt }: ShownBallot,
  locale: ViewLocale,
  appearance: Appearance = companionOf(election).appearance ?? {},
): WordedBallot {
  if (maxMotionsOf(election) !== undefined) return {}

  const t = locale.office.terms
  const { rules } = companionOf(election)
  const questions = shownDraft(election).questions.map((question, i, all): WordedQuestion => {
    const rule = rules?.questions[i]
    const { grades = [], isBlankAllowed } = (isNumbers(question) && statedMethod(question)) || {}
    const { document, randomOrder } = appearance.questions?.[i] ?? {}
    const answers = question.answers.flat().map((text, k) => {
      const names = categoriesOf(k, rule).map(locale.name)
      return {
        text,
        cost: costText(k, rule, locale),
        ...(names.length > 0 && { category: t.category({ names: locale.format.names(names) }) }),
        ...booklet?.profiles[i]?.[k],
      }
    })
    const lists = isLists(question) && question.answers.map(({ length }) => answers.splice(0, length))

    return {
      number: all.length > 1 ? t.question({ number: i + 1 }) : undefined,
      text: question.question,
      rule: describeRule(question, locale, rule),
      grades,
      document: document && { name: document.name, bytes: document.file.bytes, address: documentAt?.(i) },
      // The rule of a multiple-choice question already says whether a blank vote is allowed.
      notes: compact([isBlankAllowed === false && t.noBlank, randomOrder && t.randomOrder]),
      answers: lists
        ? lists.map(([list, ...candidates]) => ({ ...list!, candidates }))
        : exchangeIn([question])
          ? []
          : answers,
      decision: [describeDecision(election, i, locale), impliedLines(question, rule, locale)]
        .map(joinSentences)
        .filter(Boolean),
    }
  })
  return { questions, quorum: joinSentences(quorumLines(rules, locale)) }
}

/** Says how voters answer a question: by choosing, ranking, grading or giving points. */
export function describeRule(question: AnyQuestion, locale: ViewLocale, rule?: QuestionRule): string {
  const { office, counting } = locale
  const t = office.terms.rule
  if (rule?.kind === 'budget' && rule.ballot)
    return joinSentences([markingText(rule, locale), rule.ballot.blank && locale.rules.budgets.blank])
  if (isLists(question)) return t.lists
  if (!isNumbers(question))
    return t.choice({ ...rangeValues(question.min, question.max), isBlankAllowed: question.blank })
  if (exchangeIn([question])) return counting.exchange

  const { method, settings, grades = [] } = statedMethod(question) ?? {}
  if (grades.length > 0) return `${t.grade({ grades: grades.join(', ') })} ${t.bestGrade} (${grades[0]})`
  return method === 'approval' || method === 'score'
    ? t.grade({ grades: `0–${settings?.most ?? 1}` })
    : t.rank
}

/** Returns the sentences on how a question is counted and decided. */
export function describeDecision(
  election: WithCompanion,
  index: number,
  locale: ViewLocale,
): readonly string[] {
  const { rules } = companionOf(election)
  const rule = rules?.questions[index]
  const question = shownQuestion(election.draft.questions[index]!, rule)
  const counting = countLocaleOf(locale)
  const isCounted = isNumbers(question) && !exchangeIn([question])
  const method = isCounted && methodText(question, counting)
  return compact([
    isCounted && (method ? locale.office.weights.sentence({ text: method }) : counting.texts.noMethod),
    ...ruleLines(question, rule, localeForRules(rules, locale)),
    ...tieRules(question, counting),
  ])
}
