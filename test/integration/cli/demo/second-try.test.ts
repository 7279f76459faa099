import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import type { CommandContext } from '../../../../apps/cli/context.ts'
import { holdInTime } from '../../../../apps/cli/demo/prepare.ts'
import { DEFAULT_DEMO_ELECTION as election } from '../../../../apps/cli/demo/questions.ts'
import { createVoters } from '../../../../apps/cli/demo/voters.ts'
import { createTestnet } from '../../../../apps/cli/founding/testnet.ts'
import { OfficeError } from '../../../../apps/office/base/error.ts'
import { withClient } from '../../../../apps/office/network/connection.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { seededRandom } from '../../../support/ledger/ledger-builders.ts'
import { reservePorts } from '../../../support/processes/ports.ts'
import { HERE, startNode } from '../../../support/processes/processes.ts'

describe('a demo whose time runs out', () => {
  it('gives each further election exactly twice the time, as it says', () =>
    inTemporaryDirectory(async (directory) => {
      const founding = { validators: 1, registrars: 1, name: 'demo', basePort: await reservePorts(2) }
      const testnet = await createTestnet(join(directory, 'network'), founding)
      const { signal } = new AbortController()
      const context = { show() {}, warn() {}, signal: () => signal } as unknown as CommandContext
      const voters = createVoters(3, election.questions, undefined, seededRandom('voters'))
      const { home, address } = testnet.nodes[0]!

      const durations: number[] = []
      const node = await startNode(home, [], HERE)
      await withClient(testnet, [address], context, (connection) =>
        // With this slowness, no draft arrives after its opening.
        holdInTime(
          { context, connection, testnet, directory, election, voters },
          { slowness: 1000 },
          async (draft) => {
            durations.push(draft.closesAt - draft.opensAt)
            if (durations.length < 3) throw new OfficeError('not-final-in-time', 'too slow')
          },
        ),
      ).finally(node.stop)

      assert.deepEqual(
        durations,
        [1, 2, 4].map((factor) => factor * durations[0]!),
      )
    }))
})
