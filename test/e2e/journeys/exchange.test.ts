import { strict as assert } from 'node:assert'
import { stringify } from 'yaml'
import { answersFile } from '../../support/basics/answers-file.ts'
import { journey } from '../../support/journeys/journey.ts'
import { AGREE, choosing } from '../../support/journeys/person.ts'
import { DRAFT, DRAFTED } from '../../support/journeys/town.ts'

describe('the guide to exchanges', () => {
  journey(
    'exchange',
    'leads from tickets to ballots with anonymous keys, and strikes a voter off by name',
    async (clerk, colleague) => {
      const town = await colleague.startsTown()
      clerk.computer.write('voters.csv', 'name\nAda\nBen\nCleo\n')
      clerk.computer.write(
        'election.yaml',
        stringify({ ...DRAFT, opensAt: '+5d', closesAt: '+6d', exchange: true }),
      )
      await clerk.follows('exchange', 'election draft', AGREE, AGREE)
      clerk.uses({ UUID: await clerk.sees(DRAFTED) })
      await colleague.follows('exchange', 'election show')
      clerk.uses({ EXCHANGE: JSON.parse(clerk.computer.read('show.json')).exchanges[0].uuid })
      await clerk.follows('exchange', 'credentials tickets', AGREE)
      await colleague.follows('exchange', 'roll publish')
      await colleague.follows('exchange', 'credentials letters')
      await town.opens('EXCHANGE')
      for (const name of ['Ada', 'Ben', 'Cleo']) {
        clerk.uses({
          'letter.txt': clerk.fill(`tickets/EXCHANGE/voters/*${name}.txt`),
          'credential.txt': `${name}.txt`,
        })
        await (name === 'Ada' ? clerk : colleague).follows('voting-by-command', 'credentials exchange')
      }
      await town.closes('EXCHANGE')
      await town.reaches('tallied', 'EXCHANGE')
      await clerk.follows('exchange', 'roll exchange', AGREE)
      await clerk.sees('3 eligible >= 3 tickets >= 3 ballots >= 3 credentials')
      await colleague.runs('psephos roll publish UUID roll/roll.json --key registrar-1.key --home DIR')
      await town.opens()
      await colleague.runs(
        'psephos vote UUID --credential Ada.txt --genesis genesis.json',
        ...choosing('Yes'),
      )
      await colleague.sees('Your ballot is final')
      await colleague.runs(
        `psephos vote UUID --credential Ben.txt --genesis genesis.json --answers ${answersFile('[[0,1]]')}`,
      )

      clerk.computer.write('paper.csv', 'name\nAda\n')
      const register = '--register tickets/EXCHANGE/register.csv'
      await colleague.runs(`psephos roll strike UUID paper.csv ${register} --key registrar-1.key --home DIR`)
      await town.closes()
      await town.reaches('tallied')
      await colleague.runs('psephos verify UUID --home DIR')
      await colleague.sees(/Yes 0 .*No 1 |No 1 .*Yes 0 /)
      assert.deepEqual(clerk.skipped('exchange'), [])
    },
  )
})
