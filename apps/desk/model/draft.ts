/**
 * Checks the desk's drafts. The office reads them as it reads a command's file. This module adds what only the
 * desk's format has, and refuses options that would have no effect.
 */

import { dependsOnEligible } from '../../../client/rules/lines.ts'
import { compact, countWhere, unique, without } from '../../../core/base/lists.ts'
import type { AnyQuestion } from '../../../core/election/question-types.ts'
import { CHOOSERS } from '../../../core/election/rules/choice.ts'
import { MAX_LABEL_LENGTH, MAX_SERIES, MAX_STATEMENT_LENGTH } from '../../../core/election/rules/limits.ts'
import { isPlainLine } from '../../../core/election/rules/provisions.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import { hasSecondRegistrar } from '../../office/acts/draft/warnings.ts'
import type { Problem } from '../../office/base/diagnostics/problem.ts'
import { CONTACT_LENGTH_MAX } from '../../office/base/limits.ts'
import { DEFAULT_TERMS, hasCodes } from '../../office/importing/drafts/default-terms.ts'
import { collectProblems, type DraftField } from '../../office/importing/drafts/draft-field.ts'
import { checkContent } from '../../office/importing/drafts/draft-file.ts'
import { readTrustees } from '../../office/importing/drafts/draft-trustees.ts'
import { checkElectorates } from '../../office/importing/drafts/poll-file.ts'
import { checkWithoutLetters } from '../../office/importing/drafts/provisions.ts'
import { questionsError, trusteesError } from '../../office/importing/drafts/return-codes.ts'
import { nameKey } from '../../office/importing/voters/names.ts'
import {
  accessOf,
  answersOf,
  type DraftAnswer,
  type DraftContent,
  fieldsIn,
  finishedQuestions,
  groupNames,
  listIn,
  paperSetting,
  paperStarts,
  profileOf,
  profilesOf,
  textIn,
  withoutLook,
} from '../store/draft.ts'
import { listNames } from '../store/lists.ts'

/** Returns what the clerk must correct before publishing. With `genesis`, also checks the trustees. */
export function draftProblems(draft: DraftContent, now: number, genesis?: Genesis): readonly Problem[] {
  const read = collectProblems((root) => {
    // Spare codes are a remedy that check numbers need.
    const spares = draft.spares ?? (hasCodes(draft) && !draft.corrects ? DEFAULT_TERMS.spares : 0)
    const content = checkContent({ ...draft, spares, questions: draft.questions.map(withoutLook) }, now, root)
    checkQuestions(draft, root)
    if (outdatedTexts(draft).length > 0) root.at('translations').note('translation-outdated')
    if (draft.electorates) checkElectorates(groupNames(draft), root.at('electorates'))
    if (genesis) checkSigners(draft, genesis, root.at('electorates'))
    checkPapers(draft, root)
    if (draft.closesAt && draft.latestClosing === draft.closesAt)
      root.at('latestClosing').note('latest-invalid')
    checkLength(draft.paperPlace, CONTACT_LENGTH_MAX, root.at('paperPlace'))
    // A corrected copy can stay as silent as its original.
    if ((paperSetting(draft) ?? draft.corrects) === undefined) root.at('paper').note('paper-missing')
    if (content === undefined) return

    if (accessOf(draft) !== 'letters') checkWithoutLetters(content.provisions, root)
    if (lacksEligible(draft) && dependsOnEligible(content.rules!))
      root.at('eligible').note('eligible-missing')
    if (content.provisions.returnCodes) checkReturnCodes(draft, content.questions, root, genesis)
  })
  return read.ok ? [] : read.error.problems
}

function checkQuestions({ questions }: DraftContent, root: DraftField): void {
  for (const [i, question] of questions.entries()) {
    const field = root.at('questions', i)
    if (question.answers?.length === 1) field.note('answers-few', { number: i + 1 })
    if (question.document) checkLabel(question.document.name, field.at('document'))
    checkStatements(answersOf(question), field.at('lists' in question ? 'lists' : 'answers'))
  }
}

/** Whether a draft has rules but no eligible voters, although its roll will only have those who log in. */
export function lacksEligible(draft: DraftContent): boolean {
  // Each ballot paper gets its own eligible voters when the draft is published.
  if (draft.paperHeads || accessOf(draft) === 'letters') return false
  const { rules } = finishedQuestions(draft)
  return !!rules && !rules.eligible
}

/** Checks the name of an organiser or a document. */
export function checkLabel(name: string, field: DraftField): void {
  if (!isPlainLine(name)) field.note('text-unprintable')
  else checkLength(name, MAX_LABEL_LENGTH, field)
}

function checkLength(text: string | undefined, max: number, field: DraftField): void {
  const count = (text ?? '').length - max
  if (count > 0) field.note('text-long', { count })
}

function checkStatements(answers: readonly DraftAnswer[], field: DraftField): void {
  for (const [k, { statement, candidates = [] }] of answers.map(profileOf).entries()) {
    checkLength(statement, MAX_STATEMENT_LENGTH, field.at(k, 'statement'))
    checkStatements(candidates, field.at(k, 'candidates'))
  }
}

/** Refuses a group that one registrar would run alone, although the network has a second. */
function checkSigners(draft: DraftContent, genesis: Genesis, field: DraftField): void {
  if (!hasSecondRegistrar(genesis)) return
  for (const [i, name] of groupNames(draft).entries()) {
    const { registrars, registrarThreshold } = fieldsIn({ ...draft, ...fieldsIn(draft.electorates![i]) })
    if (Number(registrarThreshold) === 1 || listIn(registrars).length === 1)
      field.note('group-alone', { name })
  }
}

function checkPapers(draft: DraftContent, root: DraftField): void {
  if (draft.paperHeads === undefined) return

  const names = new Set<string>()
  const starts = paperStarts(draft)
  for (const i of starts) {
    const { name, column, values } = draft.paperHeads[i]!
    const field = root.at('paperHeads', i)
    const number = i + 1
    if (name === '' || names.has(nameKey(name))) field.note('paper-name', { number })
    if ((column === '') !== (values.length === 0)) field.at('column').note('paper-audience', { number })
    names.add(nameKey(name))
  }

  if (starts.length < 2 || starts.length > MAX_SERIES)
    root.at('paperHeads', 0).note('papers-count', { max: MAX_SERIES })
  if (accessOf(draft) === 'hidden') root.at('exchange').note('papers-no-exchange')
  const choices = countWhere(starts, (i) => draft.paperHeads![i]!.column === CHOOSERS.column)
  if (choices === 1 || (choices > 0 && (accessOf(draft) === 'letters' || paperSetting(draft))))
    root.at('exchange').note('papers-choice')
}

function checkReturnCodes(
  draft: DraftContent,
  questions: readonly AnyQuestion[],
  root: DraftField,
  genesis?: Genesis,
): void {
  const starts = paperStarts(draft)
  for (const [i, start] of starts.entries()) {
    const fault = questionsError(questions.slice(start, starts[i + 1]))
    if (fault)
      root.at('questions', start + fault.question).add({ code: 'question-unfit', message: fault.words })
  }

  // If the draft's file names its own trustees, they are checked at publishing.
  if (!genesis || ['trustees', 'trusteeThreshold', 'mandatoryTrustees'].some((key) => key in draft)) return
  const trustees = readTrustees({}, genesis)
  const message = trustees.ok && trusteesError(trustees.value, genesis.trustees)
  if (message) root.at('returnCodes').add({ code: 'trustees-unfit', message })
}

/** Lists the texts of a draft that can be translated. */
export function translatableTexts(draft: DraftContent): readonly string[] {
  const ofQuestions = draft.questions.flatMap((question) => [
    question.question,
    ...profilesOf(question).flatMap(({ name, statement }) => [name, statement]),
    ...listIn(fieldsIn(question).categories).map((category) => textIn(fieldsIn(category).name)),
    question.document?.name,
  ])
  const names = listNames([draft, ...(draft.paperHeads ?? [])])
  const texts = [draft.organiser?.name, ...names, draft.description, ...ofQuestions]
  return without(unique(compact(texts)), [''])
}

/** Returns the translated texts that the draft no longer has. */
export function outdatedTexts(draft: DraftContent): readonly string[] {
  const originals = Object.values(draft.translations ?? {}).flatMap(Object.keys)
  return without(unique(originals), translatableTexts(draft))
}
