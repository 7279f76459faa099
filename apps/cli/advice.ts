/**
 * Repeats the user's options in the commands that psephos advises, so that these work when they are pasted. A
 * placeholder in capitals stands for an option that the user did not give.
 */

import { join } from 'node:path'
import { optionArgs, shell } from '../../core/base/shell.ts'
import type { ConnectionOptions } from '../office/network/connection.ts'

/** The options that advice repeats. */
export interface RepeatedOptions extends ConnectionOptions {
  readonly key?: string
  readonly passphraseFile?: string
  /** Whether PSEPHOS_HOME names the network, so that a command in the same shell needs no `--home`. */
  readonly usesHomeVariable?: boolean
}

/**
 * Options as arguments for the tag `shell`. Put them after the arguments, because `--peer` takes many values.
 */
export interface GivenArgs {
  readonly network: readonly string[]
  /** The network, with a placeholder for any registrar's key. */
  readonly registrar: readonly string[]
  /** The network for a command that works offline. */
  readonly genesis: readonly string[]
  /** The key. Use it only in a registrar's command, and for the same registrar. */
  readonly key: readonly string[]
  /** The home, if PSEPHOS_HOME gave it. */
  readonly presetHome: string | undefined
}

/** Returns the arguments that repeat these options. */
export function repeatOptions({
  home,
  genesis,
  checkpoint,
  peer,
  key,
  passphraseFile,
  usesHomeVariable,
}: RepeatedOptions): GivenArgs {
  const file = genesis ?? (home === undefined ? 'FILE' : join(home, 'genesis.json'))
  const homeArgs = usesHomeVariable ? [] : optionArgs('--home', home ?? 'DIR')
  const source = genesis === undefined ? homeArgs : optionArgs('--genesis', file)
  const changes = optionArgs('--checkpoint', checkpoint)
  const network = [...source, ...changes, ...optionArgs('--peer', peer)]
  return {
    network,
    registrar: ['--key', 'REGISTRAR.key', ...network],
    genesis: [...optionArgs('--genesis', file), ...changes],
    key: [
      ...optionArgs('--key', key ?? 'REGISTRAR.key'),
      ...optionArgs('--passphrase-file', passphraseFile === '-' ? 'FILE' : passphraseFile),
    ],
    presetHome: usesHomeVariable ? home : undefined,
  }
}

/** Completes the commands in a text of the office, which knows no options and ends them with `--home DIR`. */
export function completeCommands(text: string, { network }: GivenArgs): string {
  return text.replace(/ --home DIR$(?<=psephos .*)/gm, () => shell` ${network}`)
}

/** Returns the command with which the maker of a roll publishes it. */
export function publishCommand(election: string, roll: string, { key, network }: GivenArgs): string {
  return shell`psephos roll publish ${election} ${roll} ${key} ${network}`
}
