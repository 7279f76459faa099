import { strict as assert } from 'node:assert'
import { journey } from '../../support/journeys/journey.ts'
import { choosing } from '../../support/journeys/person.ts'
import { BRIDGE } from '../../support/journeys/town.ts'

const COUNCIL = { question: 'Who?', answers: ['Al', 'Bo', 'Cy'], blank: true, min: 0, max: 2 }

describe('the guide to check numbers', () => {
  journey(
    'return-codes',
    'leads to the numbers that the letter has beside the answers',
    async (clerk, colleague) => {
      const town = await colleague.startsTown({ validators: 2 })
      await town.drafts({ questions: [BRIDGE, COUNCIL], returnCodes: true, paper: true }, colleague)
      clerk.computer.write('voters.csv', 'name\nAda\nBen\n')
      clerk.uses({ '...': '--home town/node-1', 'printer.key': 'registrar-1.key', URL: town.page })
      await colleague.follows('return-codes', 'election show')
      await colleague.follows('return-codes', 'credentials generate')
      await colleague.follows('return-codes', 'roll publish')
      await clerk.follows('return-codes', 'roll return-key')
      await colleague.follows('return-codes', 'credentials letters')
      await colleague.follows('return-codes', '--spares')
      const letters = clerk.computer.read('letters/letters.html').replace(/(?:<[^>]*>|\s)+/g, ' ')
      clerk.computer.write('letter.txt', /\w{5}-\w{6}-\w{5}-\w{6}/.exec(letters)?.[0] ?? assert.fail(letters))
      await town.opens()
      await colleague.follows('return-codes', 'credentials forget')
      await clerk.runs(
        'psephos vote UUID --credential letter.txt --genesis genesis.json',
        ['Numbers or names', 'No'],
        ...choosing('Al, Cy'),
      )
      for (const label of ['No', 'Al', 'Cy', '2 crosses in all'])
        await clerk.sees(new RegExp(`(\\d+) ${label} `).exec(letters)?.[1] ?? assert.fail(letters))
      assert.deepEqual(clerk.skipped('return-codes'), [])
    },
  )
})
