/** Defines the commands with which registrars change a published election. */
import type { Command } from '../command.ts'

const ID = 'the election, or the id of a poll or series for all its elections'

export function defineChange(program: Command): void {
  const change = program
    .subcommand(
      'change',
      'change a published election, as a registrar',
      'cancel an election, move its closing, or change its voters, as a registrar',
    )
    .explain(CHANGE_HELP)
    .examples(
      'psephos change cancel UUID --reason "A name is misspelt" --key registrar-1.key --home DIR',
      'psephos change list UUID --home DIR',
      'psephos change sign UUID REQUEST --key registrar-2.key --home DIR',
    )

  const addSigningCommand = (name: string, description: string): Command =>
    change
      .subcommand(name, description)
      .networkWithKey("a registrar's private key")
      .argument('<uuid>', ID)
      .signs()
  const addRequestCommand = (name: string, description: string): Command =>
    addSigningCommand(name, description).option(
      '--reason <text>',
      'the public reason; leave it out to join a request that waits',
    )

  addRequestCommand(
    'cancel',
    'cancel an election before its count, give up a count after a day, or void an uncertain result',
  )
    .examples('psephos change cancel UUID --reason "A name is misspelt" --key registrar.key --home DIR')
    .runs(async () => (await import('./requests.ts')).runCancel)
  addRequestCommand(
    'closing',
    'move the closing within the times that the draft allows, or reopen a closed election',
  )
    .option('--to <time>', 'the new closing, such as "2027-05-02 22:00" in the draft\'s time zone')
    .option('--now', 'close at once; if the election is closed already, release its count')
    .disclosure()
    .examples(
      'psephos change closing UUID --to "2027-05-02 22:00" --reason Outage --key registrar.key --home DIR',
    )
    .runs(async () => (await import('./requests.ts')).runClosing)
  addRequestCommand('withdraw', 'give notice that a candidate or a list has withdrawn')
    .argument('<name>', 'the candidate or list, as on the ballot')
    .question('the number of the question, if several have this name')
    .examples('psephos change withdraw UUID "Ada Roe" --reason "Own wish" --key registrar.key --home DIR')
    .runs(async () => (await import('./requests.ts')).runWithdraw)
  defineVoterChanges(change)
  addSigningCommand(
    'successor',
    "give the seat of a removed registrar's, administrator's or trustee's key to a successor",
  )
    .option('--leaving <name>', 'the holder who has left, by name or key, if several seats are vacant')
    .option('--joining <name>', 'the successor, by name or key, if several are possible')
    .option('--reason <text>', 'a public reason')
    .option(
      '--as-administrator',
      "sign with the administrator's key, if no registrar of the election remains",
    )
    .explain(SUCCESSOR_HELP)
    .examples('psephos change successor UUID --joining "New clerk" --key registrar.key --home DIR')
    .runs(async () => (await import('./requests.ts')).runSuccessor)
  change
    .subcommand('list', 'list the changes that are made, and the requests that wait for signatures')
    .network()
    .argument('<uuid>', ID)
    .examples('psephos change list UUID --home DIR')
    .runs(async () => (await import('./requests.ts')).runList)
  addSigningCommand(
    'sign',
    "sign another registrar's request: a change, paper totals, a release, a declaration or a successor",
  )
    .argument('<request>', 'the id that psephos change list shows')
    .disclosure()
    .examples('psephos change sign UUID REQUEST --key registrar.key --home DIR')
    .runs(async () => (await import('./requests.ts')).runSign)
  addSigningCommand('retract', 'take your signature back, as long as the request is not made')
    .argument(
      '<request>',
      'the id that psephos change list shows, or "roll" for your signature under the roll',
    )
    .examples('psephos change retract UUID REQUEST --key registrar.key --home DIR')
    .runs(async () => (await import('./requests.ts')).runRetract)
}

const SUCCESSOR_HELP = `
A key that the validators have removed signs nothing. Its seat stays vacant until two things have happened:
  1. The validators admit the successor (\`psephos governance --help\`). A trustee's successor is the one that
     they put in its place, such as the same trustee with new keys.
  2. The election's registrars give this command: as many as must sign the roll, or all the others if those
     are fewer. Those who remain in office are enough to seat a registrar. If
     none remains, the election's administrator gives the command.
The seat changes in the whole poll, series or meeting. Later motions and corrected copies then have the
successor. Keys that are made already stay with their trustees.`

const CHANGE_HELP = `
A change needs the signatures of as many registrars as must sign the roll. The first registrar asks for it
with a reason. The others give the same command, or \`change sign\`. Until then nothing changes, and the
command names the missing registrars. Each change stays public with its reason and its signers.

A poll or series changes as a whole or not at all, and a request expires after three days. \`list\`, \`sign\` and
\`retract\` also work for paper totals, releases, declarations and successors.

Registrars can cancel any election. The draft must allow all other
changes (\`psephos election draft --help\`). Without a terminal, a command signs only with --yes.`

const FILES = '--register register.csv --key registrar.key --home DIR'
const VOTERS_ID = "the election, the id of several ballot papers, or a meeting's roster"
const REGISTER = 'the register with which you signed the roll; for ballot papers, registers.zip'

/** Defines the commands with which registrars change the voters of an accepted roll. */
function defineVoterChanges(change: Command): void {
  const addVoterCommand = (
    name: 'replace' | 'proxy' | 'add' | 'remove',
    description: string,
    reason: string,
  ): Command =>
    change
      .subcommand(name, description)
      .networkWithKey("a registrar's private key")
      .argument('<uuid>', VOTERS_ID)
      .argument(
        '<voter>',
        name === 'add' ? "the new voter's name" : "the voter's name, number or e-mail address",
      )
      .requiredOption('--register <file...>', REGISTER)
      .option(
        '--reason <text>',
        `the public reason, without names: "${reason}"; leave it out to join a request`,
      )
      .signs()
      .examples(`psephos change ${name} UUID "Ada Roe" --reason "${reason}" ${FILES}`)
      .runs(async () => (await import('./voters.ts')).createRunner(name))

  addVoterCommand(
    'replace',
    'revoke a lost or stolen code with its ballot, and give the voter a spare',
    'Lost',
  )
  addVoterCommand('proxy', "revoke a code with its ballot, and give the voter's proxy a spare", 'Proxy')
  addVoterCommand('add', 'give a spare code to a person who is missing on the list of voters', 'Forgotten')
    .option('--number <text>', 'the voter number; all registrars must type the same name and number')
    .option('--weight <n>', "the voter's number of votes, as on the list of voters (default: 1)")
    .option('--paper <name...>', 'for several ballot papers: the names of all that the voter gets')

  addVoterCommand('remove', "revoke a voter's code with its ballot, for good", 'Ineligible').option(
    '--motions <file>',
    "while a meeting's motion is open: motions.json (default: beside the register)",
  )

  change
    .subcommand('voters', 'list the changes of voters with their names, and the spare letters to hand out')
    .network()
    .argument('<uuid>', VOTERS_ID)
    .requiredOption('--register <file...>', REGISTER)
    .examples('psephos change voters UUID --register register.csv --home DIR')
    .runs(async () => (await import('./voters.ts')).runVoters)
}
