/** The first read of a network with many ended elections. */
import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ListedElection } from '../../../client/api.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { encodeListingFilter, LIVE_FROM } from '../../../core/ledger/proofs/listing.ts'
import { NEWEST_MAX, RECENT_MS, SHORT_LIST_MAX } from '../../../core/ledger/proofs/selection.ts'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import { NetworkError } from '../../../network/network-error.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { listResponse, type PeerLies, viewOf } from '../../support/client/certified-peers.ts'
import { aClosedMayor, countMayor, declareMayor } from '../../support/client/declared.ts'
import { ADA, aVoterOn, aVotingDay, COPY, change, correct } from '../../support/client/voters-with-codes.ts'
import { peersOfCommands } from '../../support/client/web-peers.ts'
import { aChain, extend, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { addOldElections, fill, numberedDrafts } from '../../support/ledger/many-drafts.ts'
import { runCommand } from '../../support/processes/command-line.ts'

const OLD = 60
const HIDING: PeerLies = {
  elections: (answer, from) => (from >= LIVE_FROM ? { ...answer, proofs: answer.proofs.slice(-1) } : answer),
}
const refusingFrom = (limit: number): PeerLies => ({
  elections: (answer, from) => {
    if (from >= limit) throw new NetworkError('refused', `there are fewer than ${from + 1} elections`)
    return answer
  },
})
const RELEASED = refusingFrom(encodeListingFilter(0))

async function listed(
  chain: TestChain,
  newest?: number,
  lies?: readonly PeerLies[],
): Promise<readonly ListedElection[]> {
  const voter = await aVoterOn(chain, lies)
  return voter.currentElections(newest).finally(voter.close)
}

function addTwoDrafts(chain: TestChain): void {
  const { time } = chain.state.head
  fill(chain, numberedDrafts(1000, 2, { name: 'live', opensAt: time + 100_000, closesAt: time + 200_000 }))
}

function anOldChain(ended = OLD): TestChain {
  const chain = aChain()
  addOldElections(chain, ended)
  addTwoDrafts(chain)
  return chain
}

describe('the current elections of an old network', () => {
  it('are the live ones, and ended ones come on demand, newest first', async () => {
    const chain = anOldChain()
    const all = await listed(chain, NEWEST_MAX + 1)
    assert.equal(all.length, OLD + 2)
    assert.deepEqual(await listed(chain), all.slice(-2))
    assert.deepEqual(await listed(chain, 10), all.slice(-10))
    assert.deepEqual(await listed(chain, NEWEST_MAX), all)
    assert.equal((await listed(anOldChain(SHORT_LIST_MAX - 2), 1)).length, SHORT_LIST_MAX)
    assert.equal((await listed(anOldChain(SHORT_LIST_MAX - 1), 1)).length, 2)
  })

  it('cannot be hidden by one peer, even if the other is older, silent, behind or missing', async () => {
    const chain = aChain()
    addOldElections(chain, OLD)
    const before = viewOf(chain)
    const behind: PeerLies = { elections: (_, from) => listResponse(before, from) }
    addTwoDrafts(chain)
    const others = [[{}], [RELEASED], [refusingFrom(0)], [behind], []]
    for (const [i, lies] of [...others.map((other) => [HIDING, ...other]), [RELEASED, RELEASED]].entries())
      assert.equal(
        (await listed(chain, 0, lies)).filter(({ name }) => name === 'live').length,
        2,
        `case ${i}`,
      )
  })

  it('keep a corrected paper in its series, and a recent vote whole', async () => {
    const chain = aChain()
    const id = aVotingDay(chain)
    for (const number of [0, 1, 2, 3]) change(chain, memberUuid(id, number), { kind: 'cancel' })
    correct(chain, memberUuid(id, 1), [ADA])
    assert.deepEqual(
      (await listed(chain)).map(({ seriesId }) => seriesId),
      [id, id],
    )
    change(chain, COPY, { kind: 'cancel' })
    addOldElections(chain, OLD)
    assert.equal((await listed(chain, OLD)).length, OLD)
    assert.equal((await listed(chain, OLD + 1)).length, OLD + 5)
  })

  it('include a result until 30 days after its declaration', async () => {
    const chain = aChain()
    const { uuid } = aClosedMayor(chain)
    countMayor(chain, uuid)
    addOldElections(chain, OLD)
    const isListed = async (): Promise<boolean> => (await listed(chain, 1)).some((one) => one.uuid === uuid)
    assert.ok(await isListed())
    declareMayor(chain, uuid)
    for (const [later, expected] of [
      [RECENT_MS, true],
      [1, false],
    ] as const) {
      extend(chain, [], chain.state.head.time + later)
      assert.equal(await isListed(), expected)
    }
  })

  it('are what `election list` shows, unless it gets --all or --json', () =>
    inTemporaryDirectory(async (directory) => {
      const [chain, genesis] = [anOldChain(), join(directory, 'genesis.json')]
      writeFileSync(genesis, genesisFile(chain.genesis))
      const peers = await peersOfCommands(chain.networkId, () => viewOf(chain))
      const list = async (...more: readonly string[]): Promise<string> =>
        (await runCommand(['election', 'list', '--genesis', genesis, ...more, ...peers.options])).stdout
      try {
        assert.match(await list(), /leaves out 12 older.*--all/s)
        assert.match(await list('--all'), /is complete/)
        assert.equal(JSON.parse(await list('--json')).elections.length, OLD + 2)
      } finally {
        await peers.stop()
      }
    }))
})
