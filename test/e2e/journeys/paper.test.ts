import { strict as assert } from 'node:assert'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { answersFile } from '../../support/basics/answers-file.ts'
import type { Colleague } from '../../support/journeys/colleague.ts'
import { journey } from '../../support/journeys/journey.ts'
import { AGREE, type Clerk, type TerminalUser } from '../../support/journeys/person.ts'
import type { PromptReply } from '../../support/journeys/terminal.ts'
import { DRAFT, type JourneyTown } from '../../support/journeys/town.ts'

const TIED = ['Pool ($5,000)', 'Rob "Bo" Ek', 'Path $(touch ran)', "O'Neil!", '- none -']

const MAYOR = { question: 'Which one?', answers: [...TIED, 'Ada Roe'], method: 'instant-runoff', lot: true }

describe('two registrars of a poll with paper ballots', () => {
  journey(
    'paper',
    'put their mistakes right, draw a lot and declare, by pasted advice',
    async (clerk, colleague) => {
      const { computer, terminal } = clerk
      const office = { clerk, colleague }
      const town = await colleague.startsTown({ folder: 'May vote', registrars: 2 })
      await tryOut(office, town)
      const { poll, north, south } = await draftPoll(office)
      await signRoll(office, north, clerk)
      await signRoll(office, south, colleague)
      await town.reaches('frozen', north.uuid)
      await town.opens()
      clerk.uses({ UUID: poll })
      await changePlans(clerk)

      // Each tied candidate gets one ballot, and Fay chooses the withdrawn one. Cleo also votes on paper, so hers
      // here must not break the tie.
      turnTo(clerk, south)
      await vote(office, { '2-Fay': 5 })
      await strike(office, colleague, 'name\nEve\n')
      turnTo(clerk, north)
      await vote(office, { '1-Ada': 0, '2-Ben': 1, '3-Cleo': 1 })
      const marked = 'name,Voted on paper\nAda,no\nBen,yes\nCleo,no\nDan,yes\n'
      await strike(office, clerk, marked, ['Which lines are meant', 'yes'])
      await town.closes()

      computer.write('wrong.csv', 'name\nBen\n')
      await signByBoth(office, clerk, clerk.looksUp('paper', 'roll unstrike'), AGREE, AGREE)
      const release = clerk.looksUp('ending', 'election release').replace('UUID', poll)
      await colleague.isRefused(release, 'must first agree on the paper totals')
      await countPaper(office, colleague, south, [4])
      await countPaper(office, clerk, north, [2, 3])
      terminal.type(clerk.fill(release))
      await clerk.sees('paper ballots: 2; voters struck off: 1')
      await terminal.answer(AGREE[0], 'no')
      await terminal.ends(1)
      await strike(office, colleague, 'name\nCleo\n')
      assert.doesNotMatch(await colleague.runs(bySecond(release)), /differ/)
      assert.doesNotMatch(await clerk.runs(release, AGREE), /differ/)
      await colleague.runs(terminal.advice('psephos election result'))
      await colleague.sees('provisional')

      await clerk.runs('psephos roll voted UUID --register ./letters/register.csv --out voted.csv --home DIR')
      assert.deepEqual(computer.read('voted.csv').match(/(?:Ada|Ben|Cleo|Dan)(?=.*paper)/g), ['Cleo', 'Dan'])
      clerk.uses({ UUID: poll })
      await declare(office)
      await colleague.runs('psephos verify UUID --home DIR')
      assert.ok(!existsSync(join(computer.home, 'ran')))
    },
  )
})

/** The clerk types each command once, and the colleague repeats it for the other ward or registrar. */
interface Office {
  readonly clerk: TerminalUser
  readonly colleague: Colleague
}

interface Ward {
  readonly uuid: string
  readonly voters: readonly string[]
}

/** Prepares a single election, only by the advice that its draft prints. */
async function tryOut({ clerk, colleague }: Office, town: JourneyTown): Promise<void> {
  clerk.computer.write('voters.csv', 'name\nAda\nBen\nCleo\n')
  await town.drafts()
  clerk.uses({ './letters': '"May vote/letters"' })
  const made = await colleague.runs(clerk.terminal.advice('psephos credentials generate'))
  const [publish = ''] = /psephos roll publish .*/.exec(made) ?? []
  await colleague.runs(publish.replace('REGISTRAR', 'registrar-1'))
}

async function draftPoll({ clerk, colleague }: Office): Promise<{ poll: string; north: Ward; south: Ward }> {
  const terms = { paper: true, reconcile: true, leastBallots: 2, withdrawals: true, latestClosing: '+20h' }
  const draft = { ...DRAFT, ...terms, questions: [MAYOR], electorates: ['North', 'South'] }
  clerk.computer.write('election.yaml', JSON.stringify(draft))
  await colleague.follows('elections', 'election draft')
  return {
    poll: await colleague.sees(/Poll (\w+) is drafted/),
    north: { uuid: await colleague.sees(/(\w{14,}) +North/), voters: ['Ada', 'Ben', 'Cleo', 'Dan'] },
    south: { uuid: await colleague.sees(/(\w{14,}) +South/), voters: ['Eve', 'Fay', 'Gus'] },
  }
}

function turnTo(clerk: TerminalUser, { uuid, voters }: Ward): void {
  clerk.computer.write('voters.csv', `name\n${voters.join('\n')}\n`)
  clerk.uses({ UUID: uuid, './letters': `"May vote/${uuid}"` })
}

async function signRoll({ clerk, colleague }: Office, ward: Ward, checker: Clerk): Promise<void> {
  turnTo(clerk, ward)
  await colleague.follows('elections', 'credentials generate')
  const publish = clerk.looksUp('elections', 'roll publish')
  await colleague.isRefused(publish, 'reveals-votes')
  await colleague.runs(`${publish} --accept-disclosure`)
  await clerk.runs('cp -p ./letters/roll.json ./letters/register.csv .')
  await checker.runs('psephos roll check roll.json --voters voters.csv --register register.csv', AGREE)
  await checker.runs(`${clerk.looksUp('rolls', 'roll sign')} --accept-disclosure`, AGREE, AGREE)
}

/** Returns a ranking that names only one candidate. */
function ranking(choice: number): readonly number[] {
  return MAYOR.answers.map((_, i) => Number(i === choice))
}

async function vote({ clerk, colleague }: Office, choices: Readonly<Record<string, number>>): Promise<void> {
  const command = clerk.looksUp('elections', 'psephos vote')
  for (const [voter, choice] of Object.entries(choices))
    await colleague.runs(
      `${command.replace('1-Ada', voter)} --answers ${answersFile(`[[${ranking(choice)}]]`)}`,
    )
}

async function strike(
  office: Office,
  first: Clerk,
  list: string,
  ...answers: readonly PromptReply[]
): Promise<void> {
  office.clerk.computer.write('station-3.csv', list)
  await signByBoth(office, first, office.clerk.looksUp('paper', 'roll strike'), ...answers, AGREE, AGREE)
}

async function countPaper(
  office: Office,
  first: Clerk,
  ward: Ward,
  choices: readonly number[],
): Promise<void> {
  const { clerk } = office
  turnTo(clerk, ward)
  const names = MAYOR.answers.map((name) => `"${name.replaceAll('"', '""')}"`)
  clerk.computer.write('mayor.csv', [names, ...choices.map(ranking)].join('\n'))
  const count = { ballots: choices.length, result: [[]], invalid: [0], rankings: { 1: 'mayor.csv' } }
  clerk.computer.write('count.json', JSON.stringify(count))
  await signByBoth(office, first, clerk.looksUp('paper', 'election paper'), AGREE)
}

async function declare(office: Office): Promise<void> {
  const { clerk, colleague } = office
  const command = clerk.looksUp('ending', 'election declare')
  await clerk.isRefused(command, 'has a tie')
  await signByBoth(office, clerk, `${command} ${clerk.terminal.advice('--lot')}`, AGREE)
  await clerk.follows('ending', 'psephos records')
  await colleague.runs(clerk.terminal.advice('psephos verify'))
  await colleague.sees(`Winner: ${TIED[0]}`)
}

/** Lets `first` run a command as the first registrar, and the colleague as the second. */
async function signByBoth(
  { colleague }: Office,
  first: Clerk,
  command: string,
  ...answers: readonly PromptReply[]
): Promise<void> {
  await first.runs(command, ...answers)
  await colleague.runs(bySecond(command), ...answers)
}

function bySecond(command: string): string {
  return command.replace('registrar-1', 'registrar-2')
}

async function changePlans(clerk: TerminalUser): Promise<void> {
  clerk.uses({ '2027-05-02 22:00': new Date(clerk.computer.now() + 8 * 3_600_000).toISOString() })
  await clerk.follows('changes', 'change closing', AGREE)
  await clerk.follows('changes', 'change list')
  clerk.uses({ REQUEST: await clerk.sees(/Request (\w+)/) })
  await clerk.runs('psephos change retract UUID REQUEST --key registrar-1.key --home DIR', AGREE)
  await clerk.follows('changes', 'change withdraw', AGREE)
  clerk.uses({ REQUEST: await clerk.sees(/Request (\w+)/) })
  await clerk.follows('changes', 'change sign', AGREE)
  await clerk.sees('The change is made')
}
