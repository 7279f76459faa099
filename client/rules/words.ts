/** The texts of rules. The build compiles the English ones from `apps/locales/en/rules.json`. */

import type { Rules } from '../../core/election/rules/index.ts'
import { TEXTS, type Texts } from '../compiled/rules.ts'
import { createFormat, type Format, votesText } from '../format/index.ts'

export type RuleTexts = Texts

/** The texts of rules in one language, with that language's formatter. */
export interface RuleWords {
  readonly rules: RuleTexts
  readonly format: Format
  /** Prepares an answer for use inside a sentence, for example so that it keeps its writing direction. */
  readonly name: (name: string) => string
  /** The `weightScale` of the election's rules. */
  readonly weightScale?: number | undefined
}

/** Returns words that write numbers of votes in the unit of these rules. */
export function wordsFor<Words extends RuleWords>(rules: Rules | undefined, words: Words): Words {
  return { ...words, weightScale: rules?.weightScale }
}

/** Writes a weight, or a sum of weights, as a number of votes. */
export function weightText(weight: number | bigint, { weightScale, format }: RuleWords): string {
  return votesText(weight, weightScale, format)
}

/** The English words. */
export const ENGLISH_RULES: RuleWords = { rules: TEXTS, format: createFormat('en'), name: (name) => name }
