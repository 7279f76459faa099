/** Assembles the command line: all commands and their help. Each folder defines its own commands. */

import { defineAuditing } from './auditing/commands.ts'
import { defineChange } from './change/commands.ts'
import { Command, fullName, type Invoke, withInner } from './command.ts'
import { defineCompletion } from './completion/commands.ts'
import { defineCounting } from './counting/commands.ts'
import { defineCredentials } from './credentials/commands.ts'
import { defineDemo } from './demo/commands.ts'
import { defineDesk } from './desk/commands.ts'
import { defineDoctor } from './doctor/commands.ts'
import { defineElection } from './election/commands.ts'
import { defineEnrolment } from './enrolment/commands.ts'
import { defineFounding, defineKeys, defineTestnet } from './founding/commands.ts'
import { defineGovernance } from './governance/commands.ts'
import { defineLight } from './light/commands.ts'
import { defineLoad } from './load/commands.ts'
import { defineMail } from './mail/commands.ts'
import { defineMeeting } from './meeting/commands.ts'
import {
  defineBackup,
  defineConfig,
  defineConfirmClock,
  defineNode,
  defineRepair,
} from './operating/commands.ts'
import { definePages } from './pages/commands.ts'
import { defineRoll } from './roll/commands.ts'
import { defineSetup } from './setup/commands.ts'
import { defineSupport } from './support/commands.ts'
import { defineTrustee } from './trustee/commands.ts'
import { defineVoting } from './voting/commands.ts'

/** A function that defines commands, followed by the names of these commands. */
type Definition = readonly [define: (program: Command) => void, ...names: readonly string[]]

const GROUPS: Readonly<Record<string, readonly Definition[]>> = {
  'Try it:': [
    [defineDemo, 'demo'],
    [defineTestnet, 'testnet'],
    [defineLoad, 'load'],
  ],
  'Found a network:': [
    [defineSetup, 'setup', 'invite', 'admit'],
    [defineFounding, 'genesis', 'init'],
    [defineKeys, 'keys'],
  ],
  'Run a node:': [
    [defineNode, 'start', 'status', 'top'],
    [defineConfig, 'config'],
    [defineDoctor, 'doctor'],
    [defineSupport, 'support'],
    [defineConfirmClock, 'confirm-clock'],
    [defineGovernance, 'governance'],
    [defineTrustee, 'trustee'],
    [definePages, 'pages'],
  ],
  "Keep a node's data:": [
    [defineBackup, 'backup', 'restore', 'db'],
    [defineRepair, 'repair'],
  ],
  'Hold an election:': [
    [defineDesk, 'desk'],
    [defineElection, 'election'],
    [defineCredentials, 'credentials'],
    [defineEnrolment, 'enrolment'],
    [defineRoll, 'roll'],
    [defineMail, 'mail'],
    [defineChange, 'change'],
    [defineMeeting, 'meeting'],
  ],
  'Vote:': [[defineVoting, 'vote', 'receipt', 'challenge']],
  'Check an election:': [
    [defineAuditing, 'export', 'records', 'audit', 'verify', 'compare'],
    [defineCounting, 'count', 'print'],
    [defineLight, 'light'],
  ],
  'Learn more:': [[(program) => defineCompletion(program, describeProgram), 'completion']],
}

/**
 * Creates the command-line program. When a command starts, `invoke` is called with that command's options.
 *
 * If `wanted` is the name of a command, the other commands may be left undefined. This saves time: defining
 * them all can take longer than running a short command.
 */
export function createProgram(version: string, invoke: Invoke, wanted?: string): Command {
  const program = new Command('psephos', invoke)
    .description('A verifiable voting network: Belenios ballots on a Byzantine fault tolerant ledger.')
    .version(version, '-V, --version', 'print the version')
    .option('--json', 'print exactly one JSON object on stdout, progress on stderr')
    .option('--debug', 'print the stack of an unexpected error')
    .showHelpAfterError(false)
    .configureHelp({ showGlobalOptions: true, subcommandTerm: (command) => command.name() })
    .explain(OVERVIEW)

  const isWanted = ([, ...names]: Definition): boolean => wanted !== undefined && names.includes(wanted)
  const isKnown = Object.values(GROUPS).flat().some(isWanted)
  for (const [heading, definitions] of Object.entries(GROUPS)) {
    program.commandsGroup(heading)
    for (const definition of definitions) if (!isKnown || isWanted(definition)) definition[0](program)
  }
  for (const command of withInner(program).slice(1)) {
    // A group of commands without an example borrows that of its first command.
    const first = withInner(command)
      .flatMap(({ exampleLines }) => exampleLines)
      .find((line) => line.includes(`${fullName(command)} `))
    if (command.exampleLines.length === 0 && first !== undefined)
      command.addHelpText('after', `\nExamples:\n  $ ${first}`)
  }
  program.commandsGroup('Learn more:').helpCommand('help [command]', 'what a command does, with examples')
  return program
}

/** Returns the program with all commands, for readers of their definitions. Its commands cannot run. */
export function describeProgram(): Command {
  return createProgram('', () => Promise.reject(new Error('a described program runs no command')))
}

const OVERVIEW = `
Start with a whole election on this machine. Then try the command for your role:
  $ psephos demo
  $ psephos status --home DIR                    operator: see whether a node works, and what it waits for
  $ psephos desk                                 clerk: hold an election in your browser
  $ psephos vote UUID --credential FILE ...      voter: cast a ballot
  $ psephos verify UUID --genesis FILE ...       auditor: recount an election without trusting anybody

Each command has examples: psephos COMMAND --help

Exit codes: 0 success; 1 refused, or a check failed; 2 wrong usage; 75, only from a daemon: start it again.`
