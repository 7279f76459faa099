/** Parses a draft from JSON, for clients. */

import { checkedJson, list, object, text, throwJsonError } from '../../base/json/strict.ts'
import type { Result } from '../../base/result.ts'
import { parseAnyQuestions } from '../../election/formats/questions-json.ts'
import { parseParty, parsePublicKey } from '../genesis.ts'
import * as limits from '../limits.ts'
import type { Rejection } from '../transactions/transaction.ts'
import type { ElectionDraft } from '../types.ts'
import { checkDraft } from './draft.ts'

/**
 * Parses and checks a draft from untrusted JSON: questions in Belenios' form, keys in hexadecimal, times in
 * milliseconds since 1970.
 */
export function parseDraft(json: unknown): Result<ElectionDraft, Rejection> {
  const draft = checkedJson('draft-invalid', () => parseDraftFields(json))
  if (!draft.ok) return draft
  const checked = checkDraft(draft.value)
  return checked.ok ? draft : checked
}

const TEXTS = ['uuid', 'name', 'description'] as const
const OPTIONAL_TEXTS = ['administratorName', 'credentialAuthorityName'] as const
const NUMBERS = ['registrarThreshold', 'trusteeThreshold', 'opensAt', 'closesAt'] as const

function parseDraftFields(json: unknown): ElectionDraft {
  const listKeys = ['questions', 'registrars', 'mandatoryTrustees', 'trustees']
  const fields = object(json, 'draft', [...TEXTS, ...NUMBERS, ...listKeys], OPTIONAL_TEXTS)
  const questions = parseAnyQuestions(fields.questions)
  const readFields = <K extends string, V>(keys: readonly K[], read: (value: unknown, where: string) => V) =>
    Object.fromEntries(keys.map((key) => [key, read(fields[key], key)])) as Record<K, V>

  return {
    ...readFields(TEXTS, text),
    ...readFields(
      OPTIONAL_TEXTS.filter((key) => fields[key] !== undefined),
      text,
    ),
    ...readFields(NUMBERS, (value, where) =>
      typeof value === 'number' ? value : throwJsonError(where, 'must be a number'),
    ),
    questions: questions.ok ? questions.value : throwJsonError('questions', questions.error.detail),
    registrars: list(fields.registrars, 'registrars', [0, limits.MAX_REGISTRARS], parsePublicKey),
    mandatoryTrustees: list(
      fields.mandatoryTrustees,
      'mandatoryTrustees',
      [0, limits.MAX_TRUSTEES],
      parseParty,
    ),
    trustees: list(fields.trustees, 'trustees', [0, limits.MAX_TRUSTEES], parseParty),
  }
}
