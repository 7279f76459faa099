import { strict as assert } from 'node:assert'
import { toHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { loadLiveState } from '../../../../core/ledger/loading/load.ts'
import { stateRoot } from '../../../../core/ledger/state/state.ts'
import { aNodeChain, ballotOn, type NodeChain, openElectionsOn } from '../../../support/node/node-chain.ts'

describe('the stored state of elections that get ballots', () => {
  it("changes by each ballot's turnout and board entry, and not by its record", async () => {
    const { on, before } = await afterBallots()
    const changed = [...(await entriesOf(on))].filter(([key, value]) => before.get(key) !== value)
    const kinds = changed.map(([key]) => String.fromCharCode(Number.parseInt(key.slice(0, 2), 16)))
    assert.deepEqual(kinds, ['b', 'b', 'h', 'u', 'u'])
    await assertLoads(on)
  })
})

/** Opens three elections, and adds a block with a ballot for each of the first two. */
async function afterBallots() {
  const on = await aNodeChain()
  const uuids = (await openElectionsOn(on, [2, 2, 2])).slice(0, 2).map(({ uuid }) => uuid)
  const before = await entriesOf(on)
  await on.extend(uuids.map((uuid) => ballotOn(on, uuid, 0).transaction))
  return { on, uuids, before }
}

async function entriesOf({ store }: NodeChain): Promise<ReadonlyMap<string, string>> {
  const entries = new Map<string, string>()
  for await (const [key, value] of store.stateEntries()) entries.set(toHex(key), toHex(value))
  return entries
}

async function assertLoads({ genesis, networkId, store, chain }: NodeChain): Promise<void> {
  const state = unwrap(await loadLiveState(genesis, networkId, (range) => store.stateEntries(range)))
  assert.equal(toHex(stateRoot(state)), toHex(stateRoot(chain.state())))
}
