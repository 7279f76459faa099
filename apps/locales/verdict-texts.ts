/** Loads the three parts of a language that a result needs. */
import { type Texts as CountTexts, loadTexts as loadCounting } from './compiled/counting.ts'
import { loadTexts as loadRules, type Texts as RuleTexts } from './compiled/rules.ts'
import { loadTexts as loadVerdict, type Texts as VerdictTexts } from './compiled/verdict.ts'
import type { Language } from './languages.ts'

interface Parts {
  readonly counting: CountTexts
  readonly rules: RuleTexts
  readonly verdict: VerdictTexts
}

export async function loadVerdictTexts(language: Language): Promise<Parts> {
  const [counting, rules, verdict] = await Promise.all([
    loadCounting(language),
    loadRules(language),
    loadVerdict(language),
  ])
  return { counting, rules, verdict }
}
