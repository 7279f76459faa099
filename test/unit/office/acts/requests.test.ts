/** The requests that `psephos election show` lists. */
import { strict as assert } from 'node:assert'
import { isoTime } from '../../../../core/base/iso-time.ts'
import { succeeded } from '../../../support/desk/ballot-papers.ts'
import { withSpares } from '../../../support/desk/spares.ts'
import { runCommand } from '../../../support/processes/command-line.ts'

describe('the requests of an election', () => {
  it('say who has signed, who must sign, and by when', () =>
    withSpares(async ({ uuid, folder, peer, publish, record }) => {
      await publish('registrar 1')
      const show = ['election', 'show', uuid, '--genesis', `${folder}/genesis.json`, '--peer', peer]
      assert.match(
        succeeded(await runCommand(show)),
        /needs 1 more signature before .* Can sign: registrar 2\./,
      )
      assert.deepEqual(JSON.parse(succeeded(await runCommand([...show, '--json']))).requests, [
        {
          kind: 'roll',
          id: `roll-${uuid}`,
          signed: ['registrar 1'],
          awaited: ['registrar 2'],
          missing: 1,
          deadline: isoTime(record().draft.opensAt),
        },
      ])
    }))
})
