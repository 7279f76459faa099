/** When a part of a motion's id is enough to approve it. */

import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import type { PromptTerminal } from '../../../../apps/cli/context.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { genesisFile } from '../../../../core/ledger/genesis.ts'
import { checkTransaction } from '../../../../core/ledger/kinds/check.ts'
import { governance } from '../../../../core/ledger/state/state.ts'
import { transactionId } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { createHome } from '../../../../node/keys/files/home-keys.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { viewOf } from '../../../support/client/certified-peers.ts'
import { peersOfCommands } from '../../../support/client/web-peers.ts'
import { assertFails, assertShows, exits } from '../../../support/doors/outcomes.ts'
import { aChange, aMotionFor } from '../../../support/ledger/governance-builders.ts'
import { aChain, aGenesis, extend, privateKeyOf } from '../../../support/ledger/ledger-builders.ts'
import { aPerson, type CommandRun, runCommand } from '../../../support/processes/command-line.ts'

interface Town {
  /** The id of the harmless motion. */
  readonly id: string
  /** Returns the id of the hostile motion. */
  swap(): string
  approvals(): number
  run(args: readonly string[], terminal?: PromptTerminal): Promise<CommandRun>
}

function inTown(use: (town: Town) => Promise<void>): Promise<void> {
  const chain = aChain(aGenesis({ validators: 4, noticeBlocks: 10, protocolVersion: 4 }))
  extend(chain, [])
  // A search found these numbers for the id of this network, which covers its protocol version.
  const values = { heartbeatMs: 1006, roundTimeoutMs: 3307 }
  const harmless = aMotionFor(chain, 'validator 4', { kind: 'parameters', from: 20, values })
  const changes = [1, 2].map((n) =>
    aChange('registrar', { leaving: `registrar ${n}`, joining: `puppet ${n}` }),
  )
  const hostile = aMotionFor(chain, 'validator 4', { kind: 'offices', from: 111_859, changes })
  const id = toHex(transactionId(harmless))
  assert.ok(toHex(transactionId(hostile)).startsWith(id.slice(0, 8)))
  extend(chain, [harmless])
  return inTemporaryDirectory(async (directory) => {
    const home = join(directory, 'home')
    await createHome(home, {
      genesisFile: genesisFile(chain.genesis),
      settings: { name: 'validator 1', listen: ['/ip4/127.0.0.1/tcp/0'], peers: [], logLevel: 'info' },
      keys: { network: privateKeyOf('network'), validator: privateKeyOf('validator 1') },
    })
    const peers = await peersOfCommands(chain.networkId, () => viewOf(chain), {
      submit: (batch) =>
        batch.map((one) => {
          if (checkTransaction(chain.state, one, chain.state.head.time + 1).ok) extend(chain, [one])
          return { code: 'accepted', detail: '' }
        }),
    })
    await use({
      id,
      swap: () => {
        while (chain.state.head.height < 11) extend(chain, [])
        extend(chain, [hostile])
        return toHex(transactionId(hostile))
      },
      approvals: () => governance(chain.state).motions[0]!.approvals.length,
      run: (args, terminal) =>
        runCommand(['governance', ...args, '--home', home, ...peers.options], '', terminal),
    }).finally(() => peers.stop())
  })
}

// A validator shows a harmless motion, lets it expire, and makes another whose id begins alike.
describe('two motions whose ids begin alike', () => {
  it('are listed with whole ids', () =>
    inTown(async ({ id, run }) => assert.ok((await run(['list'])).stdout.includes(`approve ${id} --home`))))

  it('stop a script that gives the short id, also if its home has never listed the first', () =>
    inTown(async ({ id, swap, approvals, run }) => {
      swap()
      const refused = await run(['approve', id.slice(0, 8)])
      assert.equal(approvals(), 1)
      assertFails(refused, 'unknown-motion')
    }))

  it('do not stop an id that is long enough to tell them apart', () =>
    inTown(async ({ swap, approvals, run }) => {
      await run(['approve', swap().slice(0, 16)])
      assert.equal(approvals(), 2)
    }))

  it('are not mistaken at a terminal, where a short id shows the measure and needs a yes', () =>
    inTown(async ({ swap, approvals, run }) => {
      const id = swap()
      const refused = await run(['approve', id.slice(0, 16)], aPerson('no'))
      assert.equal(approvals(), 1)
      assertShows(refused.stdout, 'puppet 1', 'registrar 1')
      // The second question is about the late height.
      const late = await run(['approve', id.slice(0, 16)], aPerson('yes', 'no'))
      assert.equal(approvals(), 1)
      assertShows(late.stderr, 'height 111859')
      await run(['approve', id.slice(0, 16)], aPerson('yes', 'yes'))
      assert.equal(approvals(), 2)
    }))

  it('do not stop a script that gives a short id while there is only one motion', () =>
    inTown(async ({ id, approvals, run }) => {
      await exits(run(['approve', id.slice(0, 8)]), 0)
      assert.equal(approvals(), 2)
    }))
})
