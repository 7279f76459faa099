/** What the parts of a budget's screen share. */
import type { ElementChild } from '../../parts/element.ts'
import type { VoterChoice } from '../choices.ts'
import type { QuestionContext } from '../kinds/kind.ts'
import type { VoterSession } from '../session.ts'
import type { ShownBudget } from './choice.ts'
import type { BudgetWords } from './words.ts'

export interface BudgetView {
  readonly session: VoterSession
  readonly context: QuestionContext
  readonly budget: ShownBudget
  readonly words: BudgetWords
  /** Stores and shows a choice that exceeds no limit. Screen readers hear `news`, then what is left. */
  choose(choice: VoterChoice, news?: string): void
}

/** A part of the screen that follows the voter's choice. */
export interface LivePart<Content = ElementChild> {
  readonly content: Content
  show(choice: VoterChoice): void
}
