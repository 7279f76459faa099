/** Defines the commands with which registrars change the voters of an accepted roll. */
import type { Command } from '../command.ts'

const FILES = '--register register.csv --key registrar.key --home DIR'
const ID = "the election, the id of several ballot papers, or a meeting's roster"
const REGISTER = 'the register with which you signed the roll; for ballot papers, registers.zip'

export function defineVoterChanges(change: Command): void {
  const addVoterCommand = (
    name: 'replace' | 'proxy' | 'add' | 'remove',
    description: string,
    reason: string,
  ): Command =>
    change
      .subcommand(name, description)
      .networkWithKey("a registrar's private key")
      .argument('<uuid>', ID)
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
    .argument('<uuid>', ID)
    .requiredOption('--register <file...>', REGISTER)
    .examples('psephos change voters UUID --register register.csv --home DIR')
    .runs(async () => (await import('./voters.ts')).runVoters)
}
