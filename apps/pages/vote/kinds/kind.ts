/**
 * What the screens need to know of a question that is no ordinary choice. `kinds.ts` has all kinds; the page
 * loads it only for an election with such a question.
 */
import type { QuestionMethod } from '../../../../client/index.ts'
import type { Question } from '../../../../client/pages.ts'
import type { Child } from '../../parts/element.ts'
import type { Choice } from '../choices.ts'

/** One kind of question. The first control of each question has the id `answer-1`. */
export interface Kind {
  /** What the voter has to do. */
  hint(question: Question): string
  /** The answers, before the blank vote. Without it, there is a box to tick for each. */
  controls?(asking: Asking): readonly Child[]
  /** What stands below all answers. */
  below?(asking: Asking): readonly Child[]
  /** Makes what {@link controls} and {@link below} have drawn show the current choice. */
  show?(asking: Asking, root: ParentNode): void
  /**
   * What is wrong with a choice that has too few answers, and the id of the control that corrects it. Without
   * it, no answer is chosen.
   */
  mistake?(question: Question, choice: Choice): { readonly text: string; readonly field: string }
  /** The choice in words, for the check screen. Without it, the chosen answers. */
  words?(question: Question, choice: Choice): Child
  /** The choice as a ballot has it: a number for each answer. */
  numbers(question: Question, choice: Choice): readonly number[]
}

/** A question on the screen. */
export interface Asking {
  readonly question: Question
  /** Whether the voter wanted to continue with a choice that is not allowed. */
  readonly isRefused: boolean
  choice(): Choice
  /** Keeps a choice, shows it, and tells people who listen to the page what has changed. */
  choose(choice: Choice, news: string): void
}

/** Returns the counting method of a question; undefined if it is not known. */
export type MethodOf = (question: Question) => QuestionMethod | undefined

/** All kinds. */
export interface Kinds {
  /** Returns a question with the number of answers and the blank vote that its kind allows. */
  allowed(question: Question): Question
  /** How secret the choices are, if some answers are published without names. */
  secrecy(questions: readonly Question[]): string | undefined
  /** Undefined for an ordinary choice. */
  of(question: Question): Kind | undefined
}
