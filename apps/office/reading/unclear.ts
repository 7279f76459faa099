/**
 * Refusals of lists that an option of the reader settles. Commands name the option in their text; pages ask
 * with buttons instead.
 */
import type { Refusal } from '../../../core/base/index.ts'

export type ListOption = 'encoding' | 'sheet' | 'nameColumn' | 'weightColumn' | 'hiddenRows'

/** Refuses a list, and names the option that would settle it. */
export function unclear<C extends string>(
  code: C,
  option: ListOption,
  detail: string,
): { readonly ok: false; readonly error: Refusal<C> & { readonly option: ListOption } } {
  return { ok: false, error: { code, detail, option } }
}

/** The option that settles a refusal; undefined if the file itself must be corrected. */
export function optionOf(refusal: Refusal): ListOption | undefined {
  return 'option' in refusal ? (refusal.option as ListOption) : undefined
}
