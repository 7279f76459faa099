/** Completes the errors about a home. Commands and the validator word them alike. */
import { shell } from '../../core/base/shell.ts'
import { NodeError } from '../system/error.ts'
import type { CommandFailure } from '../system/process/failure.ts'
import { KEYS_LOCKED } from './key-lock.ts'
import { detectStartStopCommands } from './service.ts'

/**
 * The commands that create a home, or give up its keys for good. PSEPHOS_HOME can be left over from other work,
 * so the user must type the home.
 */
export const NEEDING_TYPED_HOME: ReadonlySet<string> = new Set([
  'psephos setup',
  'psephos init',
  'psephos restore',
  'psephos keys unprotect',
  'psephos trustee init',
  'psephos trustee restore',
  'psephos trustee forget',
])

/** The errors that a wrong home causes. */
const HOME_ERRORS: ReadonlySet<string> = new Set([
  'home-missing',
  'home-in-use',
  'wrong-user',
  'wrong-network',
  'genesis-invalid',
  'settings-invalid',
])

/** The failures that a node causes by running, or by not running. */
const NODE_FAILURES: ReadonlySet<string> = new Set(['no-peer', 'home-in-use'])

/** Leaves out the home of PSEPHOS_HOME in the commands of a text, except in those that need it typed. */
export function omitHome(text: string, home: string): string {
  const option = shell` --home ${home}`
  return text.replace(/psephos [a-z](?:(?!psephos [a-z]).)*/g, (command) => {
    const isNeeded = [...NEEDING_TYPED_HOME].some((name) => command.startsWith(`${name} `))
    return isNeeded ? command : `${command} `.replace(`${option} `, ' ').slice(0, -1)
  })
}

/** Returns a failure's message. If PSEPHOS_HOME gave `presetHome`, it names that source of a bad home. */
export function namePresetHome({ code, detail }: CommandFailure, presetHome: string | undefined): string {
  if (presetHome === undefined) return detail
  const text = omitHome(detail, presetHome)
  // The note comes first, because a message may end with a command to paste.
  return HOME_ERRORS.has(code) ? `the home comes from PSEPHOS_HOME: ${text}` : text
}

/** Adds the command that stops the node to an error which says that the node uses its home. */
export function adviseStopping(error: unknown, home: string): void {
  const isInUse = error instanceof NodeError && error.code === 'home-in-use'
  if (!isInUse || error.message.startsWith(KEYS_LOCKED)) return
  const { stop } = detectStartStopCommands(home)
  if (stop !== undefined) error.message += `. To stop the node: ${stop}`
}

/** Returns the line that follows a failure at a terminal, if the cause may be that the node runs or does not. */
export function adviseStatus(
  { code, detail }: CommandFailure,
  home: string,
  isPreset: boolean,
): string | undefined {
  if (!NODE_FAILURES.has(code) || /psephos (start|status)\b/.test(detail)) return undefined
  return shell`To see whether your node runs: psephos status ${isPreset ? [] : ['--home', home]}`
}
