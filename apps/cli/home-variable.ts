/**
 * Lets the environment variable PSEPHOS_HOME stand in for `--home`. A command then gets the same options as if
 * the user had typed the home. Child processes and systemd units always get `--home`, so they never depend on
 * the variable.
 */
import type { Command, OptionValues } from 'commander'
import { shell } from '../../core/base/index.ts'
import { fullName } from './command.ts'
import type { CommandFailure } from './error.ts'

/**
 * The commands that create a home, or give up its keys for good. A variable can be left over from other work,
 * so the user must type the home.
 */
const NEEDING_TYPED_HOME: ReadonlySet<string> = new Set([
  'psephos setup',
  'psephos init',
  'psephos restore',
  'psephos keys unprotect',
  'psephos trustee init',
  'psephos trustee restore',
  'psephos trustee forget',
])

/** Says for some commands whether the user has named another subject than a home. */
const HAS_OTHER_SUBJECT: Readonly<Record<string, (command: Command) => boolean>> = {
  'psephos config check': ({ args }) => args.length > 0,
  'psephos doctor': ({ args }) => args.length > 0,
  'psephos keys protect': (command) => (command.opts().key ?? command.opts().office) !== undefined,
  'psephos roll check': (command) => command.opts().election === undefined,
}

/** The errors that a wrong home causes. */
const HOME_ERRORS: ReadonlySet<string> = new Set([
  'home-missing',
  'home-in-use',
  'wrong-user',
  'wrong-network',
  'genesis-invalid',
  'settings-invalid',
])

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

/** Leaves out the variable's home in the commands of a text, except in those that need it typed. */
export function omitHome(text: string, home: string): string {
  const option = shell` --home ${home}`
  return text.replace(/psephos [a-z](?:(?!psephos [a-z]).)*/g, (command) => {
    const isNeeded = [...NEEDING_TYPED_HOME].some((name) => command.startsWith(`${name} `))
    return isNeeded ? command : `${command} `.replace(`${option} `, ' ').slice(0, -1)
  })
}

/** Returns a failure's message. It names the variable if that is the source of a bad home. */
export function nameHomeVariable({ code, detail }: CommandFailure, command: Command): string {
  if (command.getOptionValueSource('home') !== 'env') return detail
  const text = omitHome(detail, command.opts().home)
  // The note comes first, because a message may end with a command to paste.
  return HOME_ERRORS.has(code) ? `the home comes from PSEPHOS_HOME: ${text}` : text
}
