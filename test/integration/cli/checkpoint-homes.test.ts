/** How a home gets and keeps its checkpoint, and what its present id stands for. */
import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { giveCheckpoint } from '../../../apps/office/founding/checkpoint.ts'
import { trustOf } from '../../../apps/office/network/connection.ts'
import { encodeCheckpointFile, parseAndVerifyCheckpoint } from '../../../client/light/checkpoint-file.ts'
import { presentId } from '../../../client/light/present-id.ts'
import type { Checkpoint } from '../../../client/types.ts'
import { unwrap } from '../../../core/base/result.ts'
import { checkpointPath, saveCheckpoint } from '../../../node/home/checkpoint.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { aWebPeer } from '../../support/client/web-peers.ts'
import { aChain, extend, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { aPuppetChain, aTrueChain, checkpointOf, seat } from '../../support/light/old-keys.ts'
import { runCommand } from '../../support/processes/command-line.ts'

let real: TestChain

function arrange(): void {
  real ??= aTrueChain()
}

/** Returns the true checkpoint after this many changes. */
const upTo = (count: number): Checkpoint => ({
  changes: checkpointOf(real).changes.slice(0, count),
  addresses: [],
})

const changesIn = async (home: string): Promise<number | undefined> =>
  (await trustOf({ home })).checkpoint?.changes.length

/** Calls `use` with the home of a trustee that has no checkpoint. */
function withHome(use: (home: string, path: (name: string) => string) => Promise<void>): Promise<void> {
  return withChainCommands(real, async ({ path }) => {
    const init = ['trustee', 'init', '--home', path('notary'), '--name', 'Notary', '--unencrypted']
    assert.equal((await runCommand([...init, '--genesis', path('genesis.json')])).exitCode, 0)
    await use(path('notary'), path)
  })
}

describe('the present id', () => {
  before(arrange)

  it('differs if the founder puts a false change before the true last one', () => {
    const other = aChain(real.genesis)
    extend(other, [])
    seat(other, 2)
    const changes = [...checkpointOf(other).changes, upTo(2).changes[1]!]
    const spliced = unwrap(
      parseAndVerifyCheckpoint(encodeCheckpointFile(real.networkId, { changes, addresses: [] }), real),
    )
    assert.notDeepEqual(
      presentId({ ...real, checkpoint: spliced }),
      presentId({ ...real, checkpoint: upTo(2) }),
    )
  })
})

describe('the checkpoint in a home', () => {
  before(arrange)

  it('is extended by a given one, and neither shortened nor silently contradicted', () =>
    withHome(async (home) => {
      const give = async (checkpoint: Checkpoint): Promise<number | undefined> => {
        await giveCheckpoint(home, { ...real, checkpoint })
        return changesIn(home)
      }
      assert.deepEqual([await give(upTo(1)), await give(upTo(3)), await give(upTo(2))], [1, 3, 3])
      await assert.rejects(give(checkpointOf(aPuppetChain())), { code: 'checkpoint-conflict' })
      writeFileSync(checkpointPath(home), 'damaged')
      assert.equal(await give(upTo(2)), 2)
    }))

  it('comes back with a backup', () =>
    withHome(async (home, path) => {
      await saveCheckpoint(home, real.networkId, upTo(3))
      for (const words of [
        ['backup', '--home', home, '--out', path('backup')],
        ['restore', path('backup'), '--home', path('restored')],
      ]) {
        const { exitCode, stderr } = await runCommand(words)
        assert.equal(exitCode, 0, stderr)
      }
      assert.equal(await changesIn(path('restored')), 3)
    }))

  it('does not stop a trustee that was set up with the one address of a lone founder', () =>
    withHome(async (home) => {
      const founder = await aWebPeer(real.networkId, () => viewOf(real))
      await saveCheckpoint(home, real.networkId, upTo(3))
      const run = ['trustee', 'run', '--home', home, '--stop-with-stdin', '--log-level', 'silent']
      const { exitCode, stderr } = await runCommand([...run, '--peer', founder.address]).finally(founder.stop)
      assert.equal(exitCode, 0, stderr)
    }))
})
