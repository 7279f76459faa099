/** A registrar leaves a stray chunk under the hash of the roll that is accepted later. */
import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { splitRoll, withStep } from '../../../core/ledger/index.ts'
import type { Stepped } from '../../../core/ledger/transactions/steps.ts'
import { atADesk } from '../../support/desk/desk.ts'
import {
  aDraft,
  aPreparation,
  aRoll,
  extend,
  keyOf,
  recordOf,
  signed,
} from '../../support/ledger/ledger-builders.ts'
import { runCommand } from '../cli/command-line.ts'

const HONEST = ['registrar 1', 'registrar 2']
const CHEAT = 'registrar 3'

describe('a registrar that sends a stray chunk before the right roll', () => {
  it('does not make the records of the election unreadable', async () => {
    const draft = aDraft({ registrars: [...HONEST, CHEAT].map((name) => keyOf(name)), registrarThreshold: 2 })
    const { uuid } = draft
    const chunkOf = (voters: number) => splitRoll(uuid, keyOf(CHEAT), aRoll(voters), false)[0]!
    await atADesk(
      async ({ chain, folder, peer }) => {
        const send = (name: string, body: Stepped): void => {
          extend(chain, [signed(chain.networkId, withStep(recordOf(chain, uuid), body), name)])
        }
        extend(chain, [aPreparation(chain.networkId, draft, aRoll(4), false).draft])
        const right = chunkOf(4)
        send(CHEAT, { ...right, index: 1, count: 2, entries: right.entries.slice(0, 1) })
        send(CHEAT, chunkOf(1))
        send(CHEAT, right)
        for (const name of HONEST)
          send(name, { kind: 'rollSignature', uuid, registrar: keyOf(name), rollHash: right.rollHash })
        assert.equal(recordOf(chain, uuid).roll?.voters, 4)

        const run = await runCommand([
          'records',
          uuid,
          '--genesis',
          join(folder, 'genesis.json'),
          '--peer',
          peer,
        ])
        assert.equal(run.exitCode, 0, run.stderr)
      },
      { protocolVersion: 4, registrars: 3 },
    )
  })
})
