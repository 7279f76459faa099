/** An election with return codes on real daemons, by commands alone. */

import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { succeeded } from '../support/desk/ballot-papers.ts'
import { codesIn } from '../support/desk/spares.ts'
import { CONTACT, rowsIn, YES_NO } from '../support/office/check-numbers.ts'
import { runCommand } from '../support/processes/command-line.ts'
import { HERE, psephosJson, requireBuild, until } from '../support/processes/processes.ts'
import { aStartedTown, draft, publish, someOffices } from '../support/processes/town.ts'

const COUNCIL = { question: 'Who?', answers: ['Ada', 'Bo', 'Cy'], blank: true, min: 0, max: 2 }

describe('an election with return codes', () => {
  before(requireBuild)

  it("shows a voter the numbers that stand beside her answers in the letter, after the printer's secret is deleted", () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const offices = await someOffices(join(directory, 'town'), 2)
      // One trustee makes its share with a month key, and the other with its seed.
      const backup = ['--out', join(directory, 'backup'), '--backup-passphrase-file', '-']
      await psephosJson(['trustee', 'month-keys', '--home', offices.homes[0]!, ...backup], {
        stdin: 'for the safe',
      })
      const town = await aStartedTown(offices, [HERE, HERE])
      const path = (name: string): string => join(directory, name)
      const save = (name: string, text: string): string => {
        writeFileSync(path(name), text)
        return path(name)
      }
      const [codes, home] = [path('codes'), ['--home', town.homes[0]!]]
      try {
        const uuid = await draft(town, {
          name: 'The bridge',
          questions: [YES_NO, COUNCIL],
          opensAt: '+1h',
          closesAt: '+2h',
          returnCodes: true,
          spares: 1,
        })
        const shown = [
          '--draft',
          save('show.json', succeeded(await runCommand(['election', 'show', uuid, '--json', ...home]))),
        ]
        const voters = ['--voters', save('voters.csv', 'name\nDora\nEmil\n')]
        const generate = ['credentials', 'generate', '--election', uuid, '--out', codes]
        succeeded(await runCommand([...generate, ...voters, ...shown]))
        const letters = ['--out', path('letters.html'), '--where', 'here', ...CONTACT]
        await psephosJson(['credentials', 'letters', codes, ...shown, ...letters, ...home])
        await publish(town, uuid, join(codes, 'roll.json'))
        const { record } = await until('the key ceremony ends', async () => {
          const read = await town.client.election(uuid)
          return read.ceremony.step === 'done' ? read : undefined
        })
        await psephosJson(['roll', 'return-key', codes, '--key', town.registrarKeys[0], ...home])
        await psephosJson(['credentials', 'forget', codes, '--yes', ...home])
        skipTo(record.draft.opensAt)
        await town.client.waitFor(uuid, ({ phase }) => phase === 'open', MAX_WAIT_MS)
        const { returnCodes } = await psephosJson<{ returnCodes: readonly { digits: readonly string[] }[] }>([
          ...['vote', uuid, '--answers', '[[0,1],[0,1,0,1]]', '--keep', path('kept'), ...home],
          ...[
            '--credential',
            save('code.txt', codesIn(path('letters.html'))[0]!),
            '--receipt',
            path('receipt.json'),
          ],
        ])
        const beside = new Map(rowsIn(readFileSync(path('letters.html'), 'utf8'))[0])
        assert.deepEqual(
          returnCodes.map(({ digits }) => digits),
          [['No'], ['Ada', 'Cy', '2 crosses in all']].map((labels) =>
            labels.map((one) => beside.get(one)).sort(),
          ),
        )
      } finally {
        await town.close()
      }
    }))
})
