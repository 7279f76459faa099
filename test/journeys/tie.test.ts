import { strict as assert } from 'node:assert'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { journey } from './support/journey.ts'
import { AGREE, CONFIRM, choosing, type Person } from './support/person.ts'
import { aTown } from './support/town.ts'

const TIED = ['Pool ($5,000)', 'Rob "Bo" Ek', 'Path $(touch ran)', "O'Neil!", '- none -']

describe('printed advice', () => {
  journey('tie', 'works as pasted, whatever folders and tied candidates are called', async (clerk) => {
    const { computer, terminal } = clerk
    const town = await aTown(clerk, { folder: 'May vote', registrars: 2 })
    const questions = [{ question: 'Which one?', answers: [...TIED, 'Ada Roe'], min: 1, max: 1, seats: 1 }]
    computer.write('voters.csv', 'name\nAda\nBen\nCleo\nDan\nEve\n')
    await town.drafts({ questions, paper: true, withdrawals: true, latestClosing: '+20h' })
    clerk.uses({ './letters': '"May vote/letters"' })
    const publish = terminal.advice('psephos roll publish').replace('REGISTRAR', 'registrar-1')
    await clerk.pastes('psephos credentials generate', CONFIRM)
    await clerk.runs(publish, CONFIRM)
    await clerk.runs('cp -p ./letters/roll.json ./letters/register.csv .')
    await clerk.runs('psephos roll check roll.json --voters voters.csv --register register.csv', CONFIRM)
    await clerk.follows('rolls', 'roll sign', CONFIRM, CONFIRM)
    await town.opens()
    await changePlans(clerk)

    // Cleo also votes on paper, so her ballot here must not break the tie.
    for (const [voter, choice] of Object.entries({ '1-Ada': '1', '2-Ben': '2', '3-Cleo': '2' }))
      await clerk.runs(
        clerk.looksUp('elections', 'psephos vote').replace('1-Ada', voter),
        ...choosing(choice),
      )
    computer.write('station-3.csv', 'name\nEve\nCleo\nDan\n')
    for (const strike of byBoth(clerk.looksUp('paper', 'roll strike')))
      await clerk.runs(strike, CONFIRM, AGREE)
    await town.closes()
    computer.write('count.json', '{"ballots": 3, "result": [[0, 0, 1, 1, 1, 0]]}')
    for (const totals of byBoth(clerk.looksUp('paper', 'election paper'))) await clerk.runs(totals, CONFIRM)
    for (const release of byBoth(clerk.looksUp('ending', 'election release')))
      await clerk.runs(release, AGREE)
    await clerk.follows('ending', 'election result')

    const declare = clerk.looksUp('ending', 'election declare')
    await clerk.isRefused(declare, 'has a tie')
    const lot = terminal.advice('--lot')
    for (const command of byBoth(`${declare} ${lot}`)) await clerk.runs(command, AGREE)
    await clerk.follows('ending', 'psephos records')
    await clerk.pastes('psephos verify')
    await clerk.sees(`${TIED[0]} is elected`)
    await clerk.runs('psephos roll voted UUID --register register.csv --out voted.csv --home DIR')
    assert.match(computer.read('voted.csv'), /Cleo.*paper/)
    assert.ok(!existsSync(join(computer.home, 'ran')))
  })
})

function byBoth(command: string): readonly string[] {
  return [command, command.replace('registrar-1', 'registrar-2')]
}

async function changePlans(clerk: Person): Promise<void> {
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
