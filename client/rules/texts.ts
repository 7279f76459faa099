/** The texts of rules. The build compiles the English ones from `apps/locales/en/rules.json`. */

import type { ElectionRules } from '../../core/election/rules/types.ts'
import { TEXTS, type Texts } from '../compiled/rules.ts'
import { createFormat, type LocaleFormat } from '../format/format.ts'
import { votesText } from '../format/votes.ts'

export type RuleTexts = Texts

/** The texts of rules in one language, with that language's formatter. */
export interface RuleLocale {
  readonly rules: RuleTexts
  readonly format: LocaleFormat
  /** Prepares an answer for use inside a sentence, for example so that it keeps its writing direction. */
  readonly name: (name: string) => string
  /** The `weightScale` of the election's rules. */
  readonly weightScale?: number | undefined
}

/** Returns words that write numbers of votes in the unit of these rules. */
export function localeForRules<Words extends RuleLocale>(
  rules: ElectionRules | undefined,
  locale: Words,
): Words {
  return { ...locale, weightScale: rules?.weightScale }
}

/** Writes a weight, or a sum of weights, as a number of votes. */
export function weightText(weight: number | bigint, { weightScale, format }: RuleLocale): string {
  return votesText(weight, weightScale, format)
}

/** The English words. */
export const ENGLISH_RULES: RuleLocale = {
  rules: TEXTS,
  format: /* @__PURE__ */ createFormat('en'),
  name: (name) => name,
}
