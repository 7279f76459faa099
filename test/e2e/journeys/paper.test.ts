import { strict as assert } from 'node:assert'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { journey } from '../../support/journeys/journey.ts'
import { AGREE, CONFIRM, type TerminalUser } from '../../support/journeys/person.ts'
import type { PromptReply } from '../../support/journeys/terminal.ts'
import { aTown, DRAFT, type JourneyTown } from '../../support/journeys/town.ts'

const TIED = ['Pool ($5,000)', 'Rob "Bo" Ek', 'Path $(touch ran)', "O'Neil!", '- none -']

const MAYOR = { question: 'Which one?', answers: [...TIED, 'Ada Roe'], method: 'instant-runoff', lot: true }

describe('two registrars of a poll with paper ballots', () => {
  journey('paper', 'put their mistakes right, draw a lot and declare, by pasted advice', async (clerk) => {
    const { computer, terminal } = clerk
    const town = await aTown(clerk, { folder: 'May vote', registrars: 2 })
    await tryOut(clerk, town)
    const { poll, north, south } = await draftPoll(clerk)
    for (const ward of [north, south]) await signRoll(clerk, ward)
    await town.reaches('frozen', north.uuid)
    await town.opens()
    clerk.uses({ UUID: poll })
    await changePlans(clerk)

    // Each tied candidate gets one ballot. Cleo also votes on paper, so hers here must not break the tie.
    turnTo(clerk, south)
    await vote(clerk, { '2-Fay': 4 })
    await strike(clerk, 'name\nEve\n')
    turnTo(clerk, north)
    await vote(clerk, { '1-Ada': 0, '2-Ben': 1, '3-Cleo': 1 })
    const marked = 'name,Voted on paper\nAda,no\nBen,yes\nCleo,no\nDan,yes\n'
    await strike(clerk, marked, ['Which lines are meant', 'yes'])
    await town.closes()

    computer.write('wrong.csv', 'name\nBen\n')
    for (const command of byBoth(clerk.looksUp('paper', 'roll unstrike')))
      await clerk.runs(command, CONFIRM, AGREE)
    const release = clerk.looksUp('ending', 'election release').replace('UUID', poll)
    await clerk.isRefused(release, 'must first agree on the paper totals')
    await countPaper(clerk, south, [4])
    await countPaper(clerk, north, [2, 3])
    terminal.type(clerk.fill(release))
    await clerk.sees('paper ballots: 2; voters struck off: 1')
    await terminal.answer(AGREE[0], 'no')
    await terminal.ends(1)
    await strike(clerk, 'name\nCleo\n')
    for (const command of byBoth(release)) assert.doesNotMatch(await clerk.runs(command, AGREE), /differ/)
    await clerk.sees(/stay sealed and are not counted[^.]*: 1\./)
    await clerk.pastes('psephos election result')
    await clerk.sees('some ballots are uncertain')

    await clerk.runs('psephos roll voted UUID --register ./letters/register.csv --out voted.csv --home DIR')
    assert.deepEqual(computer.read('voted.csv').match(/(?:Ada|Ben|Cleo|Dan)(?=.*paper)/g), ['Cleo', 'Dan'])
    clerk.uses({ UUID: poll })
    await declare(clerk)
    await clerk.runs('psephos verify UUID --home DIR')
    assert.ok(!existsSync(join(computer.home, 'ran')))
  })
})

interface Ward {
  readonly uuid: string
  readonly voters: readonly string[]
}

/** Prepares a single election, only by the advice that its draft prints. */
async function tryOut(clerk: TerminalUser, town: JourneyTown): Promise<void> {
  clerk.computer.write('voters.csv', 'name\nAda\nBen\nCleo\n')
  await town.drafts()
  const publish = clerk.terminal.advice('psephos roll publish').replace('REGISTRAR', 'registrar-1')
  clerk.uses({ './letters': '"May vote/letters"' })
  await clerk.pastes('psephos credentials generate', CONFIRM)
  await clerk.runs(publish, CONFIRM)
}

async function draftPoll(clerk: TerminalUser): Promise<{ poll: string; north: Ward; south: Ward }> {
  const terms = { paper: true, reconcile: true, leastBallots: 2, withdrawals: true, latestClosing: '+20h' }
  const draft = { ...DRAFT, ...terms, questions: [MAYOR], electorates: ['North', 'South'] }
  clerk.computer.write('election.yaml', JSON.stringify(draft))
  await clerk.follows('elections', 'election draft', CONFIRM)
  return {
    poll: await clerk.sees(/Poll (\w+) is drafted/),
    north: { uuid: await clerk.sees(/(\w{14,}) +North/), voters: ['Ada', 'Ben', 'Cleo', 'Dan'] },
    south: { uuid: await clerk.sees(/(\w{14,}) +South/), voters: ['Eve', 'Fay', 'Gus'] },
  }
}

function turnTo(clerk: TerminalUser, { uuid, voters }: Ward): void {
  clerk.computer.write('voters.csv', `name\n${voters.join('\n')}\n`)
  clerk.uses({ UUID: uuid, './letters': `"May vote/${uuid}"` })
}

async function signRoll(clerk: TerminalUser, ward: Ward): Promise<void> {
  turnTo(clerk, ward)
  await clerk.follows('elections', 'credentials generate', CONFIRM)
  await clerk.follows('elections', 'roll publish', CONFIRM)
  await clerk.runs('cp -p ./letters/roll.json ./letters/register.csv .')
  await clerk.runs('psephos roll check roll.json --voters voters.csv --register register.csv', CONFIRM)
  await clerk.follows('rolls', 'roll sign', CONFIRM, CONFIRM)
}

/** Returns a ranking that names only one candidate. */
function ranking(choice: number): readonly number[] {
  return MAYOR.answers.map((_, i) => Number(i === choice))
}

async function vote(clerk: TerminalUser, choices: Readonly<Record<string, number>>): Promise<void> {
  const command = clerk.looksUp('elections', 'psephos vote')
  for (const [voter, choice] of Object.entries(choices))
    await clerk.runs(`${command.replace('1-Ada', voter)} --answers '[[${ranking(choice)}]]'`)
}

async function strike(clerk: TerminalUser, list: string, ...answers: readonly PromptReply[]): Promise<void> {
  clerk.computer.write('station-3.csv', list)
  for (const command of byBoth(clerk.looksUp('paper', 'roll strike')))
    await clerk.runs(command, ...answers, CONFIRM, AGREE)
}

async function countPaper(clerk: TerminalUser, ward: Ward, choices: readonly number[]): Promise<void> {
  turnTo(clerk, ward)
  const names = MAYOR.answers.map((name) => `"${name.replaceAll('"', '""')}"`)
  clerk.computer.write('mayor.csv', [names, ...choices.map(ranking)].join('\n'))
  const count = { ballots: choices.length, result: [[]], invalid: [0], rankings: { 1: 'mayor.csv' } }
  clerk.computer.write('count.json', JSON.stringify(count))
  for (const command of byBoth(clerk.looksUp('paper', 'election paper'))) await clerk.runs(command, CONFIRM)
}

/** The sealed ballot could break the tie, so the registrars must accept that before they draw the lot. */
async function declare(clerk: TerminalUser): Promise<void> {
  await clerk.isRefused(clerk.looksUp('ending', 'election declare'), 'difference-open')
  const accepting = clerk.looksUp('ending', '--accept-difference')
  await clerk.isRefused(accepting, 'has a tie')
  const lot = clerk.terminal.advice('--lot')
  for (const command of byBoth(`${accepting} ${lot}`)) await clerk.runs(command, AGREE)
  await clerk.follows('ending', 'psephos records')
  await clerk.pastes('psephos verify')
  await clerk.sees(`Winner: ${TIED[0]}`)
}

function byBoth(command: string): readonly string[] {
  return [command, command.replace('registrar-1', 'registrar-2')]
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
