/**
 * Checks the rules for a draft that do not depend on the ledger state.
 * `new-draft.ts` checks the other rules.
 */

import { fromUtf8, toHex, utf8 } from '../../base/bytes.ts'
import { sumOf } from '../../base/collections.ts'
import { refuse } from '../../base/result.ts'
import { PUBLIC_KEY_BYTES } from '../../crypto/signatures.ts'
import { anyQuestionsJson, parseAnyQuestions } from '../../election/formats/questions-json.ts'
import { type AnyQuestion, isNumbers } from '../../election/question-types.ts'
import { isUuid } from '../../election/setup/election.ts'
import { choiceCount } from '../../election/setup/questions.ts'
import { isIntegerIn, PASSED } from '../checks.ts'
import * as limits from '../limits.ts'
import { isListsOrNumbers } from '../record/questions-ssz.ts'
import { draftCodec } from '../record/record.ts'
import { allTrustees } from '../record/trustees.ts'
import type { Checked } from '../transactions/transaction.ts'
import type { ElectionDraft } from '../types.ts'

/**
 * Checks a draft by the rules of protocol versions 1 to 3. The outcome can differ between JavaScript engines,
 * because they disagree on which characters are allowed in a trustee's name, and on how deeply a question's
 * `extra` may be nested.
 */
export function checkDraft(draft: ElectionDraft): Checked {
  const checked = checkDraftFields(draft, draft.questions)
  return checked.ok && allTrustees(draft).some(({ name }) => /\p{C}/u.test(name))
    ? refuse('draft-invalid', NAME_ERROR)
    : checked
}

const NAME_ERROR =
  `a trustee's name must be a text of 1 to ${limits.MAX_NAME_LENGTH} characters ` +
  'without control characters'

/**
 * Checks a draft using only the rules that give the same outcome on every JavaScript engine. Ignores a
 * question's `extra` if it is nested deeper than `MAX_EXTRA_DEPTH`, because drafts stored under older
 * protocol versions may be nested that deeply.
 */
export function checkDraftForm(draft: ElectionDraft): Checked {
  const shallow = draft.questions.map((question) =>
    hasTooDeepExtra(question) ? { ...question, extra: '0' } : question,
  )
  return checkDraftFields(draft, shallow)
}

/**
 * Checks that no question's `extra` is nested too deeply. Runs in linear time, and does not parse the
 * `extra`.
 */
export function checkExtraDepth({ questions }: ElectionDraft): Checked {
  const index = questions.findIndex(hasTooDeepExtra)
  return index < 0
    ? PASSED
    : refuse(
        'draft-invalid',
        `question ${index + 1}: its extra has more than ${limits.MAX_EXTRA_DEPTH} levels`,
      )
}

function hasTooDeepExtra(question: AnyQuestion): boolean {
  const json = isListsOrNumbers(question) ? (question.extra ?? '') : ''
  let depth = 0
  let isInText = false
  for (let offset = 0; offset < json.length && depth <= limits.MAX_EXTRA_DEPTH; offset++) {
    const character = json[offset]
    if (character === '\\') offset += 1
    else if (character === '"') isInText = !isInText
    else if (!isInText && (character === '[' || character === '{')) depth += 1
    else if (!isInText && (character === ']' || character === '}')) depth -= 1
  }
  return depth > limits.MAX_EXTRA_DEPTH
}

function checkDraftFields(draft: ElectionDraft, questions: readonly AnyQuestion[]): Checked {
  const error =
    findIdentityError(draft) ??
    findQuestionsError(questions) ??
    findOfficerKeysError('registrar', draft.registrars, limits.MAX_REGISTRARS) ??
    findRegistrarThresholdError(draft) ??
    findTrusteesError(draft) ??
    findVotingTimesError(draft) ??
    findDraftSizeError(draft)
  return error === undefined ? PASSED : refuse('draft-invalid', error)
}

function findIdentityError(draft: ElectionDraft): string | undefined {
  if (draft.uuid.length > limits.MAX_UUID_LENGTH || !isUuid(draft.uuid))
    return `the uuid must be 14 to ${limits.MAX_UUID_LENGTH} base58 characters`
  if (draft.name.length === 0) return 'the name is empty'
  return (
    findTextError('the name', draft.name) ??
    findTextError('the description', draft.description, limits.MAX_DESCRIPTION_BYTES) ??
    findTextError("the administrator's name", draft.administratorName ?? '') ??
    findTextError("the credential authority's name", draft.credentialAuthorityName ?? '')
  )
}

function findTextError(label: string, text: string, maxBytes = limits.MAX_TEXT_BYTES): string | undefined {
  if (!fitsInUtf8(text, maxBytes)) return `${label} must be a text of at most ${maxBytes} bytes in UTF-8`
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern searches for them
  if (/[\u0000-\u0008\u000b-\u001f\u007f]/.test(text)) return `${label} has control characters`
  return undefined
}

/** Whether a string can be encoded as UTF-8 (it has no lone surrogates) in at most `maxBytes` bytes. */
function fitsInUtf8(text: string, maxBytes: number): boolean {
  if (text.length > maxBytes) return false
  const bytes = utf8(text)
  return bytes.length <= maxBytes && fromUtf8(bytes) === text
}

function findQuestionsError(questions: readonly AnyQuestion[]): string | undefined {
  if (questions.length === 0 || questions.length > limits.MAX_QUESTIONS)
    return `${questions.length} questions, allowed are 1 to ${limits.MAX_QUESTIONS}`
  for (const [i, question] of questions.entries()) {
    const error = findQuestionError(question, `question ${i + 1}`)
    if (error !== undefined) return error
  }

  const parsed = parseAnyQuestions(JSON.parse(anyQuestionsJson(questions)))
  if (!parsed.ok) return parsed.error.detail

  if (estimateJsonBallotBytes(questions) > limits.MAX_BALLOT_BYTES)
    return 'a ballot with so many lists is too large'
  const choices = sumOf(questions, choiceCount)
  return choices > limits.MAX_CHOICES
    ? `${choices} choices over all questions, at most ${limits.MAX_CHOICES}`
    : undefined
}

/**
 * Finds a fault that Belenios allows in a question, but that would keep voters from reading or answering the
 * question.
 */
function findQuestionError(question: AnyQuestion, label: string): string | undefined {
  const answers = question.answers.flat()
  const maxAnswers = isNumbers(question) ? limits.MAX_NUMBERS : limits.MAX_ANSWERS
  if (answers.length === 0 || answers.length > maxAnswers)
    return `${label} has ${answers.length} answers, allowed are 1 to ${maxAnswers}`

  const error =
    findTextError(label, question.question) ??
    answers
      .map((answer, k) => findTextError(`${label}, answer ${k + 1}`, answer))
      .find((found) => found !== undefined)
  if (error !== undefined) return error

  if (isListsOrNumbers(question))
    return fitsInUtf8(question.extra ?? '', limits.MAX_EXTRA_BYTES)
      ? undefined
      : `${label}: its extra has more than ${limits.MAX_EXTRA_BYTES} bytes in UTF-8`

  const { min, max } = question
  if (!Number.isSafeInteger(max) || !isIntegerIn(min, 0, max))
    return `${label}: min and max must be whole numbers, 0 <= min <= max`
  return max > answers.length ? `${label}: max is above the number of answers` : undefined
}

/**
 * Returns an upper bound on the size of a ballot with lists, rankings or grades, and 0 for other ballots.
 * Ballots of those three kinds are encoded as JSON, in which one ciphertext with its proofs takes 550 bytes.
 */
function estimateJsonBallotBytes(questions: readonly AnyQuestion[]): number {
  if (!questions.some(isListsOrNumbers)) return 0
  const ciphertexts = sumOf(questions, (question) => Math.max(1, choiceCount(question)))
  const proofs = sumOf(questions, ({ answers }) => 2 + answers.length)
  return 1024 + 560 * ciphertexts + 400 * proofs
}

function findOfficerKeysError(office: string, keys: readonly Uint8Array[], max: number): string | undefined {
  if (keys.length === 0 || keys.length > max) return `${keys.length} ${office}s, allowed are 1 to ${max}`
  if (keys.some((key) => key.length !== PUBLIC_KEY_BYTES))
    return `a ${office}'s key must have ${PUBLIC_KEY_BYTES} bytes`
  return new Set(keys.map(toHex)).size < keys.length ? `a ${office} is named twice` : undefined
}

function findRegistrarThresholdError({ registrars, registrarThreshold }: ElectionDraft): string | undefined {
  return isIntegerIn(registrarThreshold, 1, registrars.length)
    ? undefined
    : `registrarThreshold must be a whole number from 1 to ${registrars.length}`
}

function findTrusteesError(draft: ElectionDraft): string | undefined {
  const { mandatoryTrustees, trustees, trusteeThreshold: threshold } = draft
  const names = allTrustees(draft).map(({ name }) => name)
  const isValidName = (name: string): boolean =>
    name !== '' && name.length <= limits.MAX_NAME_LENGTH && fitsInUtf8(name, limits.MAX_NAME_BYTES)
  if (!names.every(isValidName)) return NAME_ERROR
  if (new Set(names).size < names.length) return 'two trustees have the same name'

  const keys = allTrustees(draft).map(({ publicKey }) => publicKey)
  const error = findOfficerKeysError('trustee', keys, limits.MAX_TRUSTEES)
  if (error !== undefined) return error

  if (trustees.length === 0)
    return threshold === 0
      ? undefined
      : `trusteeThreshold is ${threshold}, and all ${mandatoryTrustees.length} trustees are mandatory; it must be 0`
  if (!isIntegerIn(threshold, 1, trustees.length))
    return (
      `trusteeThreshold is ${threshold}; it must be a whole number from 1 to ${trustees.length}, the ` +
      'number of trustees'
    )
  return threshold * trustees.length > limits.MAX_COEFFICIENTS
    ? `${threshold} of ${trustees.length} trustees is too much: threshold times trustees may be ${limits.MAX_COEFFICIENTS}`
    : undefined
}

function findVotingTimesError({ opensAt, closesAt }: ElectionDraft): string | undefined {
  if (!Number.isSafeInteger(opensAt) || !Number.isSafeInteger(closesAt) || opensAt < 0)
    return 'opensAt and closesAt must be milliseconds since 1970'
  return closesAt > opensAt ? undefined : 'closesAt must be after opensAt'
}

function findDraftSizeError(draft: ElectionDraft): string | undefined {
  const bytes = draftCodec.encode(draft).length
  return bytes > limits.MAX_DRAFT_BYTES
    ? `${bytes} bytes altogether, at most ${limits.MAX_DRAFT_BYTES}`
    : undefined
}
