/** Tells a person at a terminal what to do about a failure whose message cannot know the command. */
import type { Command } from 'commander'
import { shell } from '../../core/base/index.ts'
import type { CommandFailure } from './error.ts'

/** The file that a reader expects, by the code with which it refuses another. */
const EXPECTED_FILES: Readonly<Record<string, string>> = {
  'roll-malformed': 'A roll is the file roll.json in the folder of the voting codes.',
  'archive-malformed': 'An archive is the .bel file that psephos export writes.',
  'declaration-malformed': 'A declaration is the page that psephos records --declaration writes.',
  'challenge-malformed': 'A challenge is the file that psephos vote --challenge writes.',
  'fork-malformed':
    'The proof of a fork is the file that psephos light sync or watch writes when it finds one.',
}

/** The failures that a node causes by running, or by not running. */
const NODE_FAILURES: ReadonlySet<string> = new Set(['no-peer', 'home-in-use'])

/** Returns the line that follows an error, if there is one. */
export function adviceFor({ code, detail }: CommandFailure, command: Command): string | undefined {
  const { home, peer } = command.opts()
  const isAboutOwnNode = NODE_FAILURES.has(code) && home !== undefined && peer === undefined
  // A trustee can run without a node.
  if (!isAboutOwnNode || command.parent?.name() === 'trustee') return EXPECTED_FILES[code]
  if (/psephos (start|status)\b/.test(detail)) return undefined

  const homeArgs = command.getOptionValueSource('home') === 'env' ? [] : ['--home', home]
  return shell`To see whether your node runs: psephos status ${homeArgs}`
}
