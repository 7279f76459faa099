/**
 * Lets the environment variable PSEPHOS_HOME stand in for `--home`. A command then gets the same options as if
 * the user had typed the home. Child processes and systemd units always get `--home`, so they never depend on
 * the variable.
 */

import type { Command, OptionValues } from 'commander'
import { NEEDING_TYPED_HOME } from '../../node/home/advice.ts'
import { fullName } from './command.ts'

/** Says for some commands whether the user has named another subject than a home. */
const HAS_OTHER_SUBJECT: Readonly<Record<string, (command: Command) => boolean>> = {
  'psephos config check': ({ args }) => args.length > 0,
  'psephos doctor': ({ args }) => args.length > 0,
  'psephos keys protect': (command) => (command.opts().key ?? command.opts().office) !== undefined,
  'psephos roll check': (command) => command.opts().election === undefined,
  'psephos support': ({ args }) => args.length > 0,
}

/** Says whether PSEPHOS_HOME can stand in for an option `--home` of this command. */
export function readsHomeVariable(command: Command): boolean {
  return command.options.some(({ long }) => long === '--home') && !NEEDING_TYPED_HOME.has(fullName(command))
}

/** Gives a command the variable's home before parsing, so that a required `--home` is not missed. */
export function presetHome(command: Command, home: string): void {
  if (readsHomeVariable(command)) command.setOptionValueWithSource('home', home, 'env')
}

/**
 * Takes the preset home back after parsing, if the user has named a genesis file or another subject. Sets the
 * option `usesHomeVariable` if advised commands need no `--home`.
 */
export function settleHome(command: Command): void {
  const { home, genesis }: OptionValues = command.opts()
  const isPreset = command.getOptionValueSource('home') === 'env'
  if (genesis === undefined && (isPreset || home === undefined))
    command.setOptionValue('usesHomeVariable', true)

  if (!isPreset || (genesis === undefined && !HAS_OTHER_SUBJECT[fullName(command)]?.(command))) return
  command.setOptionValue('home', undefined)
  if (command.options.some(({ long, mandatory }) => long === '--home' && mandatory))
    command.error("required option '--home <dir>' not specified", {
      code: 'commander.missingMandatoryOptionValue',
    })
}
