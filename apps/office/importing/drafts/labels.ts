/**
 * Finds labels that voters could confuse, in each list of a draft and in each of its languages. They get a
 * warning, not a refusal, because two candidates can really have one name.
 */

import type { Translations } from '../../../../client/queries/translations.ts'
import { indexesWhere, itemsAt, unique, without } from '../../../../core/base/lists.ts'
import { statedMethod } from '../../../../core/election/numbers/stated-method.ts'
import { type AnyQuestion, isLists, isNumbers } from '../../../../core/election/question-types.ts'
import { say } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { oneLine, printable } from '../../base/format/text.ts'
import { nameKey } from '../voters/names.ts'

/** Texts that a voter must tell apart. */
interface Labels {
  readonly kind: 'papers' | 'electorates' | 'questions' | 'answers' | 'grades'
  /** The question that has the answers or grades, counted from 0. */
  readonly question?: number
  readonly texts: readonly string[]
}

/** Returns the lists of labels on one ballot paper. */
export function listLabels(questions: readonly AnyQuestion[]): readonly Labels[] {
  return [
    { kind: 'questions', texts: questions.map(({ question }) => question) },
    ...questions.flatMap((asked, question): readonly Labels[] => [
      { kind: 'answers', question, texts: isLists(asked) ? asked.answers.flatMap(namesOn) : asked.answers },
      { kind: 'grades', question, texts: isNumbers(asked) ? (statedMethod(asked)?.grades ?? []) : [] },
    ]),
  ]
}

/** Returns the names of a list and its candidates. An independent and her list are one choice with one name. */
export function namesOn(list: readonly string[]): readonly string[] {
  return list.length === 2 && nameKey(list[0]!) === nameKey(list[1]!) ? list.slice(1) : list
}

/** Warns of each label that a list has twice. A language is named only if its translation causes that. */
export function labelProblems(lists: readonly Labels[], translations: Translations = {}): readonly Problem[] {
  return lists.flatMap(({ kind, question = 0, texts: originals }) => {
    const warnOf = (labels: readonly string[], language = ''): readonly Problem[] =>
      unique(labels.map(oneLine)).map((text) => ({
        code: 'label-twice',
        message: say.publish.labelTwice({
          kind,
          number: question + 1,
          language,
          isTranslated: language !== '',
          text,
        }),
      }))
    const repeats = listRepeats(originals)
    const translated = Object.entries(translations).flatMap(([language, pairs]) => {
      const texts = originals.map((text) => (Object.hasOwn(pairs, text) ? pairs[text]! : text))
      return warnOf(itemsAt(texts, without(listRepeats(texts), repeats)), language)
    })
    return [...warnOf(itemsAt(originals, repeats)), ...translated]
  })
}

/** Finds a text that looks like an earlier one, on the voters' page or on the letter. */
export function findLookalike(texts: readonly string[]): string | undefined {
  return itemsAt(texts, listRepeats(texts))[0]
}

function listRepeats(texts: readonly string[]): readonly number[] {
  const shown = texts.map(visibleKey)
  const printed = texts.map(printable).map(visibleKey)
  return indexesWhere(texts, (_, i) => shown.indexOf(shown[i]!) < i || printed.indexOf(printed[i]!) < i)
}

/** Returns a key that texts share if they differ only in case, spacing or invisible characters. */
export function visibleKey(text: string): string {
  return nameKey(text.replace(/\p{Default_Ignorable_Code_Point}/gu, ''))
}
