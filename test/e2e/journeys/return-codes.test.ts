import { strict as assert } from 'node:assert'
import { journey } from '../../support/journeys/journey.ts'
import { AGREE, CONFIRM, choosing } from '../../support/journeys/person.ts'
import { aTown } from '../../support/journeys/town.ts'

describe('the guide to check numbers', () => {
  journey('return-codes', 'leads to the number that the letter has beside the answer', async (clerk) => {
    const town = await aTown(clerk, { validators: 2 })
    await town.drafts({ returnCodes: true, paper: true })
    clerk.computer.write('voters.csv', 'name\nAda\nBen\n')
    clerk.uses({ '...': '--home town/node-1', 'printer.key': 'registrar-1.key', URL: town.page })
    await clerk.follows('return-codes', 'election show')
    await clerk.follows('return-codes', 'credentials generate', CONFIRM)
    await clerk.follows('return-codes', 'roll publish', CONFIRM)
    for (const words of ['roll return-key', 'credentials letters']) await clerk.follows('return-codes', words)
    const letters = clerk.computer.read('letters/letters.html').replace(/(?:<[^>]*>|\s)+/g, ' ')
    clerk.computer.write('letter.txt', /\w{5}-\w{6}-\w{5}-\w{6}/.exec(letters)?.[0] ?? assert.fail(letters))
    await town.opens()
    await clerk.follows('return-codes', 'credentials forget', AGREE)
    await clerk.runs('psephos vote UUID --credential letter.txt --genesis genesis.json', ...choosing('No'))
    await clerk.sees(/(\d+) No /.exec(letters)?.[1] ?? assert.fail(letters))
    assert.deepEqual(clerk.skipped('return-codes'), [])
  })
})
