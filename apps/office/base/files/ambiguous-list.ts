/**
 * Defines the errors for a list that can be read in more than one way. The user resolves such an error by
 * setting an option. Commands word its remedy, and pages ask a question instead.
 */
import type { CodedError } from '../../../../core/base/result.ts'
import { type RefusalWords, refusal } from '../diagnostics/refusal.ts'

export type ReadingOption =
  | 'encoding'
  | 'sheet'
  | 'separator'
  | 'hiddenRows'
  | 'headingRow'
  | 'skipRows'
  | 'only'
  | 'decimalSign'
  | `${'name' | 'id' | 'email' | 'weight' | 'address' | 'city' | 'postcode'}Column`

/** Returns an error for an ambiguous list, with the option that would resolve the ambiguity. */
export function ambiguousListError<C extends string>(
  code: C,
  option: ReadingOption,
  ...words: RefusalWords
): { readonly ok: false; readonly error: CodedError<C> & { readonly option: ReadingOption } } {
  return { ok: false, error: { ...refusal(code, ...words).error, option } }
}

/** Returns the option that resolves a refusal; undefined if the file itself must be corrected. */
export function optionOf(refusal: CodedError): ReadingOption | undefined {
  return 'option' in refusal ? (refusal.option as ReadingOption) : undefined
}
