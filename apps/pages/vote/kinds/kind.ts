/**
 * The interface between the screens and the special kinds of question, such as rankings. `kinds.ts`
 * implements all these kinds, and the page loads that file only if an election needs it.
 */

import type { Question } from '../../../../client/pages.ts'
import type { QuestionMethod } from '../../../../client/queries/counting-method.ts'
import { type ElementChild, element } from '../../parts/element.ts'
import type { VoterChoice } from '../choices.ts'

/** One kind of question. The first control of each answer has the id from `idOf`. */
export interface QuestionRenderer {
  /** Returns the instructions for the voter. */
  hint(question: Question): string
  /**
   * Draws the controls for the answers, above the option to vote blank. By default, each answer has a
   * checkbox.
   */
  controls?(context: QuestionContext): readonly ElementChild[]
  /** Draws the content below the answers. */
  below?(context: QuestionContext): ElementChild
  /** Draws the buttons in place of the usual ones. */
  actions?(): ElementChild
  /** Updates the elements from {@link controls} and {@link below} to show the current choice. */
  show?(context: QuestionContext, root: ParentNode): void
  /**
   * Returns the error message for a choice with too few answers, and the id of the control that the voter
   * must correct. By default, the screen shows the same message as for an ordinary question.
   */
  mistake?(
    order: QuestionContext['order'],
    choice: VoterChoice,
  ): { readonly text: string; readonly field: string }
  /**
   * Describes the choice for the screen on which voters check their answers. By default, the chosen answers
   * are listed.
   */
  words?(question: Question, choice: VoterChoice): ElementChild
  /** Encodes the choice for a ballot: one number for each answer. */
  numbers(question: Question, choice: VoterChoice): readonly number[]
}

/** The question currently on the screen, with functions to read and change the voter's choice. */
export interface QuestionContext {
  readonly question: Question
  /** Whether the voter tried to continue with a choice that is not allowed. */
  readonly isRefused: boolean
  /** The answers' indexes in the order on the screen. Choices and ids always use the draft's indexes. */
  readonly order: readonly number[]
  /** Adds an answer's picture and statement to its row. */
  withProfile(index: number, row: HTMLElement): HTMLElement
  choice(): VoterChoice
  /** Stores and shows a choice, and has screen readers read out `announcement`. */
  choose(choice: VoterChoice, announcement: string): void
}

/** Draws a row for each answer, in the order on the screen, with its picture and statement. */
export function drawRows(
  { question, order, withProfile }: QuestionContext,
  draw: (answer: string, index: number) => HTMLElement,
): readonly HTMLElement[] {
  return order.map((index) => withProfile(index, draw(question.answers[index]!, index)))
}

/** Creates the checkbox or radio button of an answer. The question's screen keeps its state up to date. */
export function drawAnswerInput(
  index: number,
  type: 'radio' | 'checkbox',
  choose: (isChosen: boolean) => void,
  id = `answer-${index + 1}`,
): HTMLInputElement {
  const input = element('input', {
    id,
    type,
    name: 'answer',
    value: index,
    onchange: () => choose(input.checked),
  })
  return input
}

/** Returns the counting method of a question; undefined if it is not known. */
export type MethodOf = (question: Question) => QuestionMethod | undefined

/** The special kinds of question. */
export interface QuestionRenderers {
  /** Returns the question with `min`, `max` and `blank` set to the values that its kind allows. */
  allowed(question: Question): Question
  /**
   * Returns a note on ballot secrecy if the election publishes each voter's answers anonymously, as it does
   * for rankings.
   */
  secrecy(questions: readonly Question[]): string | undefined
  /** Returns the kind of a question; undefined for an ordinary question. */
  of(question: Question): QuestionRenderer | undefined
}
