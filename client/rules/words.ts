/** The texts of rules. The build compiles the English ones from `apps/locales/en/rules.json`. */
import { TEXTS, type Texts } from '../compiled/rules.ts'
import { createFormat, type Format } from '../format/index.ts'

export type RuleTexts = Texts

/** The texts of rules in one language, with that language's formatter. */
export interface RuleWords {
  readonly rules: RuleTexts
  readonly format: Format
  /** Prepares an answer for use inside a sentence, for example so that it keeps its writing direction. */
  readonly name: (name: string) => string
}

/** The English words. */
export const ENGLISH_RULES: RuleWords = { rules: TEXTS, format: createFormat('en'), name: (name) => name }
