/**
 * Defines the errors for a list that can be read in more than one way. The user resolves such an error by
 * setting an option. Commands name the option in their error message, and pages show buttons instead.
 */
import type { Refusal } from '../../../core/base/index.ts'

export type ListOption =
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
export function unclear<C extends string>(
  code: C,
  option: ListOption,
  detail: string,
): { readonly ok: false; readonly error: Refusal<C> & { readonly option: ListOption } } {
  return { ok: false, error: { code, detail, option } }
}

/** Returns the option that resolves a refusal; undefined if the file itself must be corrected. */
export function optionOf(refusal: Refusal): ListOption | undefined {
  return 'option' in refusal ? (refusal.option as ListOption) : undefined
}
