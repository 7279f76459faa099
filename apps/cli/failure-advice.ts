/** Tells a person at a terminal what to do about a failure whose message cannot know the command. */

import type { Command } from 'commander'
import { adviseStatus } from '../../node/home/advice.ts'
import type { CommandFailure } from '../../node/system/process/failure.ts'

/** The file that a reader expects, by the code with which it refuses another. */
const EXPECTED_FILES: Readonly<Record<string, string>> = {
  'roll-malformed': 'A roll is the file roll.json in the folder of the voting codes.',
  'archive-malformed': 'An archive is the .bel file that psephos export writes.',
  'declaration-malformed': 'A declaration is the page that psephos records --declaration writes.',
  'challenge-malformed': 'A challenge is the file that psephos vote --challenge writes.',
  'fork-malformed':
    'The proof of a fork is the file that psephos light sync or watch writes when it finds one.',
}

/** Returns the line that follows an error, if there is one. */
export function adviceFor(failure: CommandFailure, command: Command): string | undefined {
  if (failure.code === 'disposed')
    return 'A saved dossier still passes psephos verify, and a receipt psephos receipt verify.'
  const { home, peer } = command.opts()
  // A trustee can run without a node.
  const hasOwnNode = home !== undefined && peer === undefined && command.parent?.name() !== 'trustee'
  const isPreset = command.getOptionValueSource('home') === 'env'
  return EXPECTED_FILES[failure.code] ?? (hasOwnNode ? adviseStatus(failure, home, isPreset) : undefined)
}
