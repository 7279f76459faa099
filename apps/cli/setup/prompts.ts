/** Asks for a missing option at the terminal. Without a terminal, the error names the option. */

import { OfficeError, usageError } from '../../office/base/error.ts'
import { indent, pairs } from '../../office/base/format/text.ts'
import { type DictationMismatch, mismatchOf } from '../../office/founding/dictation.ts'
import type { CommandContext } from '../context.ts'

export interface SetupPrompt {
  readonly option: string
  readonly text: string
  /** Says what is wrong with an answer, or returns undefined. */
  readonly faultOf?: (answer: string) => string | undefined | Promise<string | undefined>
}

export function canPrompt({ terminal, isJson }: CommandContext): boolean {
  return terminal !== undefined && !isJson
}

/** Returns the given value, or asks until the answer is valid. */
export async function promptFor(
  { option, text, faultOf }: SetupPrompt,
  optionValue: string | undefined,
  context: CommandContext,
): Promise<string> {
  if (optionValue !== undefined) {
    const fault = await faultOf?.(optionValue)
    if (fault !== undefined) throw usageError(`${option}: ${fault}`)
    return optionValue
  }

  if (!canPrompt(context)) throw usageError(`give ${option}. ${text}`)
  context.say('', text)
  for (;;) {
    const answer = (await context.terminal!.ask('> ', 'shown')).trim()
    const fault = answer === '' ? 'type an answer, or stop with Ctrl+C' : await faultOf?.(answer)
    if (fault === undefined) return answer
    context.warn(fault)
  }
}

/** Asks for one of the keys of `meanings`. */
export function promptChoice<T extends string>(
  { option, text }: SetupPrompt,
  meanings: Readonly<Record<T, string>>,
  context: CommandContext,
): Promise<T> {
  const words = Object.keys(meanings)
  const faultOf = (answer: string): string | undefined =>
    words.includes(answer) ? undefined : `type one of ${words.join(', ')}`
  return promptFor(
    { option, text: `${text}\n${indent(pairs(Object.entries(meanings)))}`, faultOf },
    undefined,
    context,
  ) as Promise<T>
}

/**
 * Fails with `number-differs` unless the operator gives the expected number, or one that `compare` accepts.
 * Never shows that number.
 */
export async function requireDictated(
  question: SetupPrompt,
  expected: string,
  optionValue: string | undefined,
  context: CommandContext,
  compare: (typed: string) => Promise<DictationMismatch | undefined> = async (typed) =>
    mismatchOf(typed, expected),
): Promise<void> {
  const faultOf = async (typed: string): Promise<string | undefined> => {
    const mismatch = await compare(typed)
    if (mismatch === undefined) return undefined
    return 'count' in mismatch
      ? `it has ${expected.replaceAll(' ', '').length} digits and letters, and you typed ${mismatch.count}`
      : `group ${mismatch.group} differs. Have it read to you again. ` +
          'If it still differs, you two do not have the same files: do not go on'
  }

  if (optionValue === undefined) return void (await promptFor({ ...question, faultOf }, undefined, context))
  const fault = await faultOf(optionValue)
  if (fault !== undefined) throw new OfficeError('number-differs', `${question.option}: ${fault}`)
}

/** Shows a preview, and fails unless the operator agrees. */
export async function requireAgreement(
  lines: readonly string[],
  question: string,
  context: CommandContext,
): Promise<void> {
  const preview = lines.join('\n')
  if (context.isJson) context.show(preview)
  if (await context.agrees(preview, question)) return
  const outcome = context.ask
    ? 'nothing was changed'
    : 'this was only a preview; to do it, answer yes or add --yes'
  throw new OfficeError('not-confirmed', outcome)
}
