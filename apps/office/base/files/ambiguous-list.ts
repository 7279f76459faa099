/**
 * Defines the errors for a list that can be read in more than one way. The user resolves such an error by
 * setting an option. Commands name the option in their error message, and pages show buttons instead.
 */
import type { CodedError } from '../../../../core/base/index.ts'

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
  detail: string,
): { readonly ok: false; readonly error: CodedError<C> & { readonly option: ReadingOption } } {
  return { ok: false, error: { code, detail, option } }
}

/** Returns the option that resolves a refusal; undefined if the file itself must be corrected. */
export function optionOf(refusal: CodedError): ReadingOption | undefined {
  return 'option' in refusal ? (refusal.option as ReadingOption) : undefined
}
