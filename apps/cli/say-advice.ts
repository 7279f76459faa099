/** Fits advice to a person at a terminal. Pipes keep the released text. */

import { omitHome } from '../../node/home/advice.ts'
import { FOR_PERSON } from '../office/base/format/wording.ts'
import type { CommandContext } from './context.ts'
import type { OutputPassage } from './layout/layout.ts'

/**
 * Prints lines that name commands. At a terminal, these lose a `--home` that PSEPHOS_HOME gave, and `--help`
 * becomes `psephos help`, because only that shows the details there. The node's times in UTC become local.
 */
export function sayAdvice(context: CommandContext, ...lines: readonly OutputPassage[]): void {
  const { presetHome } = context.given
  const fit = (line: OutputPassage): OutputPassage => {
    if (typeof line !== 'string') return line
    const text = line
      .replace(/psephos((?: [a-z][a-z-]*){1,3}) --help/g, 'psephos help$1')
      .replace(/(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d) UTC/g, (_, day, time) =>
        FOR_PERSON.time(Date.parse(`${day}T${time}Z`)),
      )
    return presetHome === undefined ? text : omitHome(text, presetHome)
  }
  context.say(...(context.isForPerson ? lines.map(fit) : lines))
}
