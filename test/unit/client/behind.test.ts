/** An honest copy has missed two ballots, and the validator is down for a moment. */
import { strict as assert } from 'node:assert'
import { ReachedHeights } from '../../../client/light/reached-heights.ts'
import { BEHIND_WAIT_MS, POLL_INTERVAL_MS } from '../../../client/limits.ts'
import { memoize } from '../../../core/base/memoize.ts'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import { aCopy, type PeerView, viewOf } from '../../support/client/certified-peers.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { someLaggingPeers } from '../../support/client/lagging-peers.ts'
import {
  ADA,
  aVoterOn,
  aVotingDay,
  BEN,
  change,
  openWithCodes,
} from '../../support/client/voters-with-codes.ts'
import { aChain, aGenesis, extend } from '../../support/ledger/ledger-builders.ts'
import { seat } from '../../support/light/old-keys.ts'

const BEHIND = {
  code: 'untrusted-answer',
  message: /^the peers are behind; .*answers at height \d+, below \d+/,
}

const sceneOf = memoize(async (_: object) => {
  const chain = aChain()
  const election = openWithCodes(chain, { timeZone: 'UTC' })
  const voter = await aVoterOn(chain)
  const first = await voter.cast({ election, credential: ADA, answers: [[1, 0]] })
  const early = aCopy(chain)
  const second = await voter.cast({ election, credential: ADA, answers: [[0, 1]] })
  await voter.cast({ election, credential: BEN, answers: [[0, 1]] }).finally(voter.close)
  return { chain, early, election, first, second, old: viewOf(early), present: viewOf(chain) }
})
const aScene = () => sceneOf(BEHIND)

describe('a client whose only working peer is behind', () => {
  it('fails instead of denying a ballot that it has seen, and answers once the peer has caught up', async () => {
    const { chain, election, first, second, old, present } = await aScene()
    let [validator, copy]: [PeerView | undefined, PeerView] = [present, old]
    const { voter, sleptMs } = await someLaggingPeers(chain, [() => validator, () => copy])
    const { height } = await voter.election(election)
    validator = undefined

    await assert.rejects(voter.check(second.receipt), BEHIND)
    assert.equal(sleptMs(), BEHIND_WAIT_MS)
    await assert.rejects(voter.check(first.receipt), BEHIND)
    await assert.rejects(voter.ballotOf({ election, credential: BEN }), BEHIND)
    await assert.rejects(voter.light.transactions(height), BEHIND)
    copy = present
    assert.equal((await voter.check(first.receipt)).replacedBy, second.tracker)
  })

  it("asks for a receipt's height, but only in that call", async () => {
    const { chain, election, first, second, old } = await aScene()
    const { voter } = await someLaggingPeers(chain, [() => old])
    await assert.rejects(voter.check(second.receipt), BEHIND)
    assert.equal((await voter.election(election)).height, first.height)
  })

  it('does not advise to vote again in `receipt check`', async () => {
    const { early, second } = await aScene()
    await withChainCommands(aCopy(early), async ({ run, write }) => {
      const { exitCode, stdout, stderr } = await run(
        'receipt',
        'check',
        write('receipt.json', second.receipt),
      )
      assert.notEqual(exitCode, 0)
      assert.match(stderr, /untrusted-answer: the peers are behind; try again/)
      assert.doesNotMatch(stdout + stderr, /vote again|not on the/)
    })
  })

  it('does not go below the heights that it shares with another client', async () => {
    const { chain, election, old, present } = await aScene()
    let view = present
    const { openClient } = await someLaggingPeers(chain, [() => view])
    const reached = new ReachedHeights()
    await openClient({ reached }).turnout(election)
    view = old
    await assert.rejects(openClient({ reached }).turnout(election), BEHIND)
  })
})

/** The operators confirm an old block, and the network goes on below the height of a receipt. */
const restoreOf = memoize(async (_: object) => {
  const chain = aChain()
  const election = openWithCodes(chain, { timeZone: 'UTC' })
  const restored = aCopy(chain)
  for (let i = 0; i < 3; i++) extend(chain, [], chain.state.head.time + 100)
  const voter = await aVoterOn(chain)
  const { receipt } = await voter.cast({ election, credential: ADA, answers: [[1, 0]] }).finally(voter.close)
  extend(restored, [], chain.state.head.time + 20_000)
  return { chain, restored, election, receipt }
})
const aRestore = () => restoreOf(BEHIND)

describe('a network that has lost blocks in a restore', () => {
  it('shows a new client that the ballot of a receipt is missing', async () => {
    const { restored, receipt } = await aRestore()
    const { voter, sleptMs } = await someLaggingPeers(restored, [() => viewOf(restored)])
    assert.deepEqual([(await voter.check(receipt)).isOnBoard, sleptMs()], [false, 0])
    await withChainCommands(aCopy(restored), async ({ run, write }) => {
      const { stderr } = await run('receipt', 'check', write('receipt.json', receipt))
      assert.match(stderr, /ballot-missing: .*restored from backups.*vote again/s)
    })
  })

  it('stops the clients that have seen a lost block, even after it has passed that height', async () => {
    const { chain, restored, election } = await aRestore()
    let view = viewOf(chain)
    const { openClient } = await someLaggingPeers(chain, [() => view, () => view])
    const reached = new ReachedHeights()
    const [reading, following] = [openClient({ reached }), openClient()]
    await reading.turnout(election)
    await following.light.sync()

    view = viewOf(restored)
    await assert.rejects(reading.turnout(election), { code: 'fork' })
    const followed = await following.light.sync()
    assert.equal(followed.ok || followed.error.code, 'fork')

    const longer = aCopy(restored)
    while (longer.state.head.height <= chain.state.head.height) extend(longer, [])
    view = viewOf(longer)
    await assert.rejects(openClient({ reached }).turnout(election), { code: 'fork' })
  })
})

describe('clients that share their heights across a change of validators', () => {
  it('do not go back, and former validators cannot stop them with a lower and later head', async () => {
    const chain = aChain(aGenesis({ validators: 4, noticeBlocks: 2 }))
    const election = openWithCodes(chain, { timeZone: 'UTC' })
    const forged = aCopy(chain)
    extend(chain, [])
    extend(chain, [])
    const founders = viewOf(aCopy(chain))
    seat(chain, 5)
    extend(chain, [])
    const between = viewOf(aCopy(chain))
    seat(chain, 6)
    extend(chain, [])
    extend(forged, [], chain.state.head.time + 1000)

    let view = founders
    const { openClient } = await someLaggingPeers(chain, [() => view])
    const reached = new ReachedHeights()
    const read = async (shown: PeerView): Promise<number> => {
      view = shown
      return (await openClient({ reached }).turnout(election)).height
    }
    await read(founders)
    const height = await read(viewOf(chain))
    for (const old of [founders, between, viewOf(forged)])
      await assert.rejects(read(old), { code: 'untrusted-answer', message: /validators have changed since/ })
    assert.equal(await read(viewOf(chain)), height)
  })
})

describe('a client among peers that are a moment late', () => {
  it('asks no third peer if one of two has the height, and otherwise asks on without a pause', async () => {
    const { chain, election, old, present } = await aScene()
    const views = [present, old, present, present]
    const asked = new Set<number>()
    const noting = (i: number) => (): PeerView | undefined => asked.add(i) && views[i]
    const { openClient, sleptMs } = await someLaggingPeers(chain, [0, 1, 2, 3].map(noting))
    const client = openClient()
    const read = async (): Promise<unknown> => [(await client.turnout(election)).ballots, asked.size]
    assert.deepEqual(
      [await read(), await read()],
      [
        [3, 2],
        [3, 2],
      ],
    )

    views[0] = old
    assert.deepEqual([await read(), sleptMs()], [[3, 3], 0])
  })

  it('waits for its only peer', async () => {
    const { chain, election, old, present } = await aScene()
    let view = present
    const { voter, sleptMs } = await someLaggingPeers(chain, [() => view], () => (view = present))
    const { height } = await voter.election(election)
    view = old
    assert.deepEqual([(await voter.election(election)).height, sleptMs()], [height, POLL_INTERVAL_MS])
  })

  it('does not list an election as open because only the late peer names it', async () => {
    const chain = aChain()
    const election = memberUuid(aVotingDay(chain), 0)
    const old = viewOf(chain)
    change(chain, election, { kind: 'cancel' })
    const { voter } = await someLaggingPeers(chain, [() => viewOf(chain), () => old])
    const listed = await voter.currentElections()
    assert.deepEqual(
      listed.filter(({ uuid, status }) => uuid === election && status !== 'cancelled'),
      [],
    )
  })
})
