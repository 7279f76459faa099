import { strict as assert } from 'node:assert'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Colleague } from '../../support/journeys/colleague.ts'
import { journey } from '../../support/journeys/journey.ts'
import { AGREE, type Clerk, choosing, type TerminalUser } from '../../support/journeys/person.ts'
import { DRAFTED, JourneyTown } from '../../support/journeys/town.ts'
import { aMailServer } from '../../support/office/mail-server.ts'

const RESULT = /Yes 1 .*No 2 |No 2 .*Yes 1 /

describe('the guides to elections and for auditors', () => {
  journey('elections', 'lead to a declared result, with every command', async (clerk, colleague) => {
    // The README's journey has four validators. With hours for minutes, no command is late on a slow machine.
    clerk.uses({ '--validators 4': '--validators 1', 'node-2': 'node-1', '+5m': '+5h', '+30m': '+30h' })
    await clerk.starts(clerk.looksUp('elections', 'testnet'), 'is running')
    const town = new JourneyTown(clerk, 'town/node-1')
    await town.hasBlock()

    await clerk.follows('elections', 'cat > election.yaml')
    await clerk.follows('elections', '> voters.csv')
    await prepare(clerk, clerk)
    await colleague.follows('elections', '> show.json')
    await clerk.follows('elections', 'credentials letters')
    assert.match(clerk.computer.read('letters/letters.html'), /Ada.*Ben/s)
    await town.opens()
    await clerk.follows('elections', 'election show')
    await clerk.follows('elections', 'psephos vote', ...choosing('No'))
    await clerk.sees('Your ballot is final')
    for (const [voter, choice] of Object.entries({ '2-Ben': 'Yes', '3-Cy': 'No' }))
      await colleague.runs(
        clerk.looksUp('elections', 'psephos vote').replace('1-Ada', voter),
        ...choosing(choice),
      )
    await clerk.follows('elections', 'credentials forget', AGREE)
    assert.ok(!existsSync(join(clerk.computer.home, 'letters/credentials.csv')))
    await town.closes()
    await town.reaches('tallied')
    await clerk.follows('elections', 'election result')
    await clerk.sees(RESULT)
    await colleague.follows('elections', 'psephos verify')
    clerk.uses({ DIR: 'town/node-1' })
    await clerk.runs('cp -p town/registrar-1.key .')
    await clerk.follows('ending', 'election declare', AGREE)
    assert.ok(existsSync(join(clerk.computer.home, 'letters/register.csv')))
    await clerk.follows('elections', 'forget ./letters --election', AGREE)
    assert.ok(!existsSync(join(clerk.computer.home, 'letters/register.csv')))

    await audit(clerk, colleague, town)
    await rehearse(clerk, colleague, town)
    assert.deepEqual([...clerk.skipped('elections'), ...clerk.skipped('auditors')], [])
  })
})

async function prepare(person: TerminalUser, clerk: Clerk): Promise<void> {
  await clerk.follows('elections', 'election draft', AGREE)
  person.uses({ UUID: await clerk.sees(DRAFTED) })
  await clerk.follows('elections', 'credentials generate', AGREE)
  await clerk.follows('elections', 'roll publish', AGREE)
}

async function audit(auditor: TerminalUser, colleague: Colleague, town: JourneyTown): Promise<void> {
  auditor.computer.write('genesis.json', await (await fetch(`${town.page}genesis.json`)).text())
  await auditor.follows('auditors', 'psephos export')
  await auditor.follows('auditors', 'psephos records')
  for (const words of ['verify UUID', 'psephos audit', 'verify declaration.html']) {
    await auditor.follows('auditors', words)
    await auditor.sees(RESULT)
  }
  await auditor.runs("sed -i 's/be rebuilt/be closed/' declaration.html")
  await colleague.isRefused(auditor.looksUp('auditors', 'verify declaration.html'), 'error:')
}

async function rehearse(clerk: TerminalUser, colleague: Colleague, town: JourneyTown): Promise<void> {
  clerk.uses({ './letters': './rehearsal', '--rate 100 --seconds 30': '--rate 2 --seconds 1' })
  await clerk.runs("(echo name,email; seq 24 | sed 's/.*/Voter &,v&@club.example/') > voters.csv")
  await prepare(clerk, colleague)
  await mailNotice(clerk, town)
  await town.opens()
  await clerk.follows('elections', 'load prepare')
  await clerk.follows('elections', 'load run')
  const crowd = `--skip 12 --rate 12 --seconds 1 --warm-up 0 --pages ${town.page}`
  await clerk.runs(`psephos load crowd UUID --ballots load.ballots ${crowd} --home DIR`)
  await colleague.follows('elections', 'election show')
  await colleague.sees('ballots 24')
}

async function mailNotice(clerk: TerminalUser, { page }: JourneyTown): Promise<void> {
  const smtp = await aMailServer()
  try {
    clerk.computer.write('mail.yaml', JSON.stringify({ ...smtp.settings, pace: 6000 }))
    await clerk.runs(
      `psephos mail notice UUID ./rehearsal --server mail.yaml --page ${page} --home DIR`,
      AGREE,
    )
    assert.equal(smtp.mails.length, 24)
  } finally {
    await smtp.stop()
  }
}
