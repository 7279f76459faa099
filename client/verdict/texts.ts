/** The texts of verdicts. The build compiles the English ones from `apps/locales/en/verdict.json`. */
import { TEXTS, type Texts } from '../compiled/verdict.ts'
import { type CountLocale, type CountTexts, PLAIN_ENGLISH } from '../counting/texts.ts'
import { ENGLISH_RULES, type RuleLocale } from '../rules/texts.ts'

export type VerdictTexts = Texts

/** All texts that a result needs, in one language. */
export interface VerdictLocale extends RuleLocale {
  readonly verdict: VerdictTexts
  readonly counting: CountTexts
  /** The zone in which the time of a declaration is written. The default is this device's own. */
  readonly timeZone?: string | undefined
}

/** English for terminals and spreadsheets: numbers are not grouped, and names get no direction marks. */
export const ENGLISH_VERDICTS: VerdictLocale = /* @__PURE__ */ ((): VerdictLocale => ({
  ...ENGLISH_RULES,
  format: {
    ...ENGLISH_RULES.format,
    number: (value, decimals) => PLAIN_ENGLISH.number(Number(value), decimals),
    all: PLAIN_ENGLISH.all,
  },
  verdict: TEXTS,
  counting: PLAIN_ENGLISH.texts,
}))()

/** Returns the words that explain a count of rankings or grades. */
export function countLocaleOf({ counting, format, name }: VerdictLocale): CountLocale {
  return { texts: counting, number: format.number, name, all: format.all }
}
