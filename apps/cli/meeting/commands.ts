/** Defines the commands of `psephos meeting`. */
import type { Command } from '../command.ts'
import { addDeclaring } from '../election/commands.ts'

const ID = ['<id>', 'the id of the meeting'] as const
const NUMBER = ['<number>', 'the number of the motion'] as const
const MOTIONS = ['--motions <file>', 'the motions.json that `meeting prepare` wrote'] as const
const REGISTRAR = "a registrar's private key"
const ADMINISTRATOR = "the administrator's private key"
const NETWORK = '--home ./town/node-1'

export function defineMeeting(program: Command): void {
  const meeting = program.subcommand(
    'meeting',
    'set up a meeting, and word, open and close its motions',
    'hold a meeting: many motions with one set of codes',
  )
  defineSetup(meeting)

  meeting
    .subcommand('word', 'publish the next motion, in place of any motion that registrars have not signed yet')
    .networkWithKey(ADMINISTRATOR)
    .argument(...ID)
    .argument('<question>', 'the wording')
    .option('--description <text>', 'what members should also read')
    .option('--majority <share>', 'such as "more than 1/2 of valid votes"; optional only with --seats')
    .option('--quorum <share>', 'such as "at least 1/2 of eligible voters"')
    .option('--answers <text...>', 'the candidates, or other words for Yes, No and Abstain')
    .number('--seats <n>', 'elect so many of the answers', { max: 1000 })
    .option('--cannot-win <answer...>', 'with --seats: answers such as Abstain, which get no seat')
    .signs()
    .examples(
      'psephos meeting word ID "Raise the dues?" --majority "at least 2/3 of valid votes" --key KEY --home HOME',
      'psephos meeting word ID "Treasurer" --seats 1 --answers Ada Ben --key KEY --home HOME',
    )
    .runs(async () => (await import('./motions.ts')).runMotion)

  defineActs(meeting)

  meeting
    .subcommand('end', 'end a meeting before its time; counted motions stand')
    .networkWithKey(REGISTRAR)
    .argument(...ID)
    .option('--reason <text>', 'the public reason; leave it out to join a request that waits')
    .signs()
    .examples(`psephos meeting end ID --reason "Agenda done" --key registrar.key ${NETWORK}`)
    .runs(async () => (await import('./motions.ts')).runEnd)
  addDeclaring(
    meeting
      .command('declare')
      .networkWithKey(REGISTRAR)
      .argument(...ID)
      .signs(),
  )
    .description('make the results of all counted motions final')
    .examples(`psephos meeting declare ID --key registrar.key ${NETWORK}`)
  meeting
    .subcommand('show', 'list the motions of a meeting, with the turnout or verdict of the current one')
    .network()
    .argument(...ID)
    .examples(`psephos meeting show ID ${NETWORK}`)
    .runs(async () => (await import('./motions.ts')).runShow)
}

function defineSetup(meeting: Command): void {
  meeting
    .subcommand('draft', 'publish a meeting, whose list of members then gets codes like any election')
    .networkWithKey(ADMINISTRATOR)
    .argument('<file>', 'the meeting as YAML or JSON')
    .signs()
    .explain(`
The file needs the first three fields:

  name: General meeting 2031
  opensAt: 2031-05-02 18:00     # the list of members must be signed by then
  closesAt: 2031-05-02 23:30    # the latest end, which cannot be moved
  motions: 50                   # at most so many; a reworded motion counts again
  leastVoters: 3                # ballots that a motion needs before it can be closed or counted
  spares: 20                    # for lost letters, new members and proxies (default: 20 or more)

It may also have description, timeZone, oneBallot, countEveryBallot, weightScale, and the registrars, maker and
trustees of an election's draft.`)
    .examples(`psephos meeting draft meeting.yaml --key administrator.key ${NETWORK}`)
    .runs(async () => (await import('./setup.ts')).runDraft)
  meeting
    .subcommand('prepare', 'write motions.json, from which each registrar computes the roll of each motion')
    .network()
    .argument(...ID)
    .argument('<dir>', 'the directory that `credentials generate` wrote')
    .explain(`
Run it after the roll is accepted, and before \`credentials forget\`. Give the file to the other registrars.
It has no names and no codes, but it shows which ballots of different motions come from the same member.`)
    .examples(`psephos meeting prepare ID ./letters ${NETWORK}`)
    .runs(async () => (await import('./setup.ts')).runPrepare)
}

function defineActs(meeting: Command): void {
  const addAct = (name: 'sign' | 'open' | 'close' | 'cancel', description: string, more: string): Command =>
    meeting
      .subcommand(name, description)
      .networkWithKey(REGISTRAR)
      .argument(...ID)
      .argument(...NUMBER)
      .signs()
      .explain('\nIt takes effect when as many registrars have run it as the roll of the meeting needed.')
      .examples(`psephos meeting ${name} ID 1 ${more}--key registrar.key ${NETWORK}`)
      .runs(async () => (await import('./motions.ts')).createRunner(name))

  addAct('sign', "show a motion's wording, and sign its roll", '--motions motions.json ').requiredOption(
    ...MOTIONS,
  )

  addAct('open', 'sign a motion if necessary, and open its vote', '--motions motions.json ').requiredOption(
    ...MOTIONS,
  )

  addAct('close', 'close the vote on a motion, and wait for the verdict', '').disclosure()

  addAct(
    'cancel',
    'cancel a motion, so that its ballots are never counted',
    '--reason Amended ',
  ).requiredOption('--reason <text>', 'the public reason, which each registrar must give in the same words')
}
