/** Chooses the form of a word that goes with a number, for languages with more than two forms. */

/** A text for each form that a language has. The names are those of CLDR. */
export type Forms = { readonly other: string } & Readonly<Partial<Record<Intl.LDMLPluralRule, string>>>

/** Returns a function that chooses the form for a number in a language. */
export function pluralsOf(language: string): (count: number, forms: Forms) => string {
  const rules = new Intl.PluralRules(language)
  return (count, forms) => forms[rules.select(count)] ?? forms.other
}
