import { strict as assert } from 'node:assert'
import { journey } from '../../support/journeys/journey.ts'
import { AGREE, choosing } from '../../support/journeys/person.ts'

const GUIDE = 'voting-by-command'

describe('the guide to voting with commands', () => {
  journey('voter', 'leads from an own credential to a checked ballot (T27, T39)', async (ada, colleague) => {
    const town = await colleague.startsTown()
    await town.drafts(
      { questions: [{ question: 'Chair', answers: ['Bo', 'Cy'], method: 'instant-runoff' }] },
      colleague,
    )
    ada.uses({ Ada: '"Ada Maria Lovelace"' })
    await ada.follows(GUIDE, '--name Ada')
    ada.computer.write('entries/Ada.csv', ada.terminal.text.split('\n').at(-1)!)
    ada.computer.write('voters.csv', 'name\nAda Maria Lovelace\n')
    await ada.follows('rolls', 'credentials collect', AGREE)
    await colleague.follows('rolls', 'roll publish')
    await town.opens()
    await ada.follows(GUIDE, 'credentials check')
    await ada.sees('This credential is on the roll')
    await colleague.runs(ada.looksUp(GUIDE, 'psephos export').replace('today', 'yesterday'))

    ada.uses({ 'letter.txt': 'credential.txt' })
    await ada.follows(GUIDE, '--challenge', ...choosing('Bo'), ['type cast or challenge:', 'challenge'])
    ada.uses({ COMMITMENT: await ada.sees(/commitment is (\S+)/) })
    await ada.follows(GUIDE, 'challenge check')
    await ada.sees(/the device told the truth.*Chair.*Bo/)
    await ada.follows(GUIDE, '--receipt', ...choosing('Bo'))
    ada.uses({ TRACKER: await ada.sees(/Its tracker: (\S+)/) })
    await ada.follows(GUIDE, 'receipt verify')
    await ada.sees('The receipt is genuine')
    await ada.follows(GUIDE, 'receipt check')
    await ada.sees('This ballot counts')
    await colleague.runs(ada.looksUp(GUIDE, 'check TRACKER'))
    await ada.runs('psephos vote UUID --credential letter.txt --genesis genesis.json', ...choosing('Cy, Bo'))
    await ada.pastes('psephos receipt check receipt-2.json')
    await colleague.isRefused(ada.looksUp(GUIDE, 'receipt check'), 'ballot-replaced')

    await colleague.follows(GUIDE, 'psephos verify')
    await colleague.sees('All checks passed: 2 ballots, 1 counted')
    await colleague.follows(GUIDE, 'psephos export')
    await ada.follows(GUIDE, 'psephos compare')
    await ada.sees('today.bel extends yesterday.bel')
    await ada.follows(GUIDE, 'light sync')
    await ada.follows(GUIDE, 'light block')
    await ada.sees(/height +1\b.*signed by +\d of \d/)
    const watch = await ada.starts('psephos light watch --genesis genesis.json --store ./light', /\d\d:\d\d/)
    await watch.interrupt()
    await (await ada.starts('psephos light events --genesis genesis.json', /"type":"turnout"/)).interrupt()

    await town.closes()
    await colleague.follows('ending', 'election result')
    await colleague.follows('auditors', 'psephos export')
    await ada.runs('psephos count election.bel')
    await ada.sees('Winner: Cy')
    await ada.runs('psephos print election.bel --out ballots.html')
    // These two have journeys of their own.
    for (const words of ['--log-in', 'credentials exchange']) ada.looksUp(GUIDE, words)
    assert.deepEqual(ada.skipped(GUIDE), [])
  })
})
