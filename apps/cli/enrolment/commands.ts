/** Defines the commands `enrolment key`, `check`, `run`, `status`, `export`, `roll` and `forget`. */

import type { Command } from '../command.ts'
import { LOG_LEVELS } from '../command.ts'

export function defineEnrolment(program: Command): void {
  const enrolment = program
    .subcommand(
      'enrolment',
      'run an enrolment server, at which voters log in to get onto the roll',
      'let voters log in to get onto the roll',
    )
    .explain(HELP)

  enrolment
    .subcommand('key', 'make the key of an enrolment server, signed by its registrar for one election')
    .networkWithKey("the registrar's private key")
    .argument('<uuid>')
    .requiredOption('--out <file>', 'the new key of the server')
    .option('--until <time>', 'until when the server may sign receipts; by default until the election opens')
    .explain(`
Do this on the registrar's own machine, and copy only the new file to the server. With it, the server signs
receipts for voters. This key cannot sign a roll.`)
    .examples(
      'psephos enrolment key UUID --key registrar-1.key --out desk.key --genesis genesis.json',
      'psephos enrolment key UUID --key registrar-1.key ' +
        '--out desk.key --home ./town --until "2027-05-01 18:00 +02:00"',
    )
    .runs(async () => (await import('./prepare.ts')).runKey)

  addConfigOption(enrolment.subcommand('check', 'try the settings of an enrolment server before voters come'))
    .option('--log-in', 'also log in once, and show the claims and whether a server would accept them')
    .explain(`
Reads every file, asks the network, the identity provider, the mail server and the other servers, and names
people who match no log-in. It changes nothing, and sends no e-mail. Exit code 1 if there is a problem.

With --log-in, you open an address in a browser on any device, log in, and paste the address at which the
browser ends. The server need not run. The trial enrols no one.`)
    .examples(
      'psephos enrolment check --config enrolment.yaml',
      'psephos enrolment check --config enrolment.yaml --log-in',
    )
    .runs(async () => (await import('./prepare.ts')).runCheck)

  addConfigOption(enrolment.subcommand('run', 'run the enrolment server until SIGINT or SIGTERM'))
    .choice('--log-level <level>', 'how much to log', LOG_LEVELS)
    .explain(`
When the server is open, it prints one line. Logs go to stderr: starts, stops, troubles, and once a day how
many entries and refusals there were. They never name anybody. If you put a proxy before the server, switch
off its logs.

You can stop and start the server at any time. Devices try again, and the other servers have the entries \
meanwhile.`)
    .examples('psephos enrolment run --config enrolment.yaml')
    .runs(async () => (await import('./run.ts')).runEnrolmentServer)

  addConfigOption(
    enrolment.subcommand(
      'status',
      'say how many voters have enrolled at this server, and write lists of people',
    ),
  )
    .option(
      '--missing <file>',
      'write who has not enrolled, for reminders; the name must end in .csv or .xlsx',
    )
    .option('--letters <file>', 'write who has enrolled, for letters that confirm it')
    .option('--unconfirmed <file>', 'write whose confirmation by e-mail failed or still waits')
    .explain(`
It works while the server runs. Another server can have entries that this one has not: psephos enrolment roll
merges them. The lists are confidential.`)
    .examples('psephos enrolment status --config enrolment.yaml --missing remind.xlsx')
    .runs(async () => (await import('./run.ts')).runStatus)

  addConfigOption(
    enrolment.subcommand('export', "write the enrolment server's evidence for the other registrars"),
  )
    .requiredOption('--out <file>', 'the new file')
    .explain(`
The file has every entry with its log-in, as the identity provider has signed it. So each registrar can check
all of them. It is as confidential as the list of voters. Export more than 15 minutes after the end of
enrolment, when no late entries can come. It works while the server runs.`)
    .examples('psephos enrolment export --config enrolment.yaml --out athens.evidence')
    .runs(async () => (await import('./roll.ts')).runExport)

  defineRoll(enrolment)

  addConfigOption(
    enrolment.subcommand(
      'forget',
      'delete the entries of a stopped enrolment server, after the deadline for complaints',
    ),
  )
    .yes()
    .explain(`
Delete the exported evidence and the registers, too: they say who has enrolled, and without an exchange also
who has voted.`)
    .examples('psephos enrolment forget --config enrolment.yaml')
    .runs(async () => (await import('./roll.ts')).runForget)
}

function defineRoll(enrolment: Command): void {
  enrolment
    .subcommand('roll', 'check the evidence of all enrolment servers, and make the roll from it')
    .argument('<files...>', 'the evidence of the servers, as `enrolment export` wrote it')
    .requiredOption('--voters <file>', 'the list of voters')
    .listOfPeople()
    .requiredOption('--out <dir>', 'the directory for the new files')
    .option(
      '--letters <dir...>',
      'the letters of voters who did not log in, as `credentials generate` wrote them',
    )
    .choice('--format <format>', 'the format of the lists with names', ['csv', 'xlsx'])
    .explain(`
Every registrar does this with the same files and the same list, and gets the same roll. An entry counts if
it has a valid log-in, whichever server has it. So a server that was away or leaves voters out changes nothing
while another one has the entry, and no server can add a voter. What differs between the servers is reported
with names.

Voters who did not log in are in missing.csv. Make letters for them with \`psephos credentials generate
--voters missing.csv\`, then make the roll again, with --letters DIR. The other registrars need only
register.csv and roll.json of that directory.

If the election has exchanges, there is a roll for each of them. \`credentials tickets\` makes letters for
all of them. For letters of a single exchange, write --letters EXCHANGE=DIR. One registrar publishes each
roll, and the others sign it: psephos roll publish --help.`)
    .examples('psephos enrolment roll athens.evidence sparta.evidence --voters voters.csv --out ./roll')
    .runs(async () => (await import('./roll.ts')).runRoll)
}

function addConfigOption(command: Command): Command {
  return command.requiredOption('--config <file>', 'the settings of the enrolment server')
}

const HELP = `
Each registrar runs an enrolment server. Voters log in there with an account that they have, such as that of
their university or town. Their device makes the credential, and hands its public part in at all servers.
docs/guides/log-in.md has the settings and the whole way.`
