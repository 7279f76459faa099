/** Checks the desk's drafts. */
import { TEXTS as texts } from '../../locales/compiled/desk/en.ts'
import type { Problem } from '../../office/problem.ts'
import { mistakesOf } from '../pages/draft/mistakes.ts'
import type { DraftContent } from '../store/draft.ts'

/** Returns what the clerk must correct before the draft can be published. */
export function draftProblems(draft: DraftContent, now: number): readonly Problem[] {
  return Object.entries(mistakesOf(draft, now, texts)).map(([code, text]) => ({ code, message: () => text }))
}
