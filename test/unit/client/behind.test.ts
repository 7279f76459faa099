/** An honest copy has missed two ballots, and the validator is down for a moment. */
import { strict as assert } from 'node:assert'
import { ReachedHeights } from '../../../client/index.ts'
import { BEHIND_WAIT_MS, POLL_INTERVAL_MS } from '../../../client/limits.ts'
import { memoize } from '../../../core/base/index.ts'
import { memberUuid } from '../../../core/ledger/index.ts'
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
import { aChain } from '../../support/ledger/ledger-builders.ts'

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
