/**
 * What trustees refuse to decrypt, whoever certified it (T22). A trustee's own chain, in the tests of
 * `trustee-alone`, shows that it decrypts what it should.
 */

import { strict as assert } from 'node:assert'
import { addToTally, emptyTally, encodeTally } from '../../../core/election/tally/encrypted-tally.ts'
import type { Ballot } from '../../../core/election/types.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionWithCeremony } from '../../../core/ledger/types.ts'
import { createMemoryDecryptionRecords } from '../../../node/safety/trustee-decryptions.ts'
import { createManualClock, type ManualClock } from '../../support/basics/manual-clock.ts'
import { aBallot, aGenesis, aStrike, cast } from '../../support/ledger/ledger-builders.ts'
import { choiceElectionOf } from '../../support/ledger/whole-state.ts'
import { aCollectedLog } from '../../support/node/collected-log.ts'
import { aNodeChain, chainViewOf, type NodeChain } from '../../support/node/node-chain.ts'
import {
  type AloneOptions,
  revealed,
  type ShownChain,
  showChain,
  startAloneOn,
} from '../../support/trustees/alone.ts'
import { heldBy } from '../../support/trustees/material.ts'
import {
  aDraftOn,
  finaliseWaiting,
  passTo,
  recordOn,
  startTrusteeOn,
} from '../../support/trustees/on-chain.ts'

const NAMES = ['City', 'Bar', 'Paper']
const HOUR_MS = 3_600_000

/**
 * An open election on two chains: the network's, and one that begins in the same way and goes on as faulty
 * validators like.
 */
interface Stage {
  readonly network: NodeChain
  readonly other: NodeChain
  readonly uuid: string
  readonly closesAt: number
  /** Of two voters with different votes, and another ballot of the first one. */
  readonly ballots: readonly [Ballot, Ballot, Ballot]
}

/**
 * `signers`: the first validators, of four, that go on with the other chain; two of them show it as if nobody
 * else were there.
 */
async function aStage(signers: readonly number[]): Promise<Stage> {
  const genesis = aGenesis({ validators: 4 })
  const network = await aNodeChain({ genesis, signers: [0, 1, 2] })
  const { networkId } = network
  const own =
    signers.length < 3 ? genesis.validators.filter((_, i) => signers.includes(i)) : genesis.validators
  const other = await aNodeChain({
    genesis: { ...genesis, validators: own },
    networkId,
    signers: own.map((_, i) => i),
  })
  const both: NodeChain = {
    ...network,
    extend: async (transactions, time) => {
      await network.extend(transactions, time)
      await other.extend(transactions, network.chain.state().head.time)
    },
  }
  const trustees = NAMES.map((name) => startTrusteeOn(network, name))
  const { draft, registrars } = await aDraftOn(both, heldBy(2, NAMES))
  const { uuid, opensAt, closesAt } = draft
  await both.extend(registrars)
  for (let i = 0; i < 8 && recordOn(both, uuid).phase === 'draft'; i++) await finaliseWaiting(both)
  for (const trustee of trustees) await trustee.stop()
  await passTo(both, opensAt)
  const election = choiceElectionOf(recordOn(both, uuid)) ?? assert.fail('the election is not open')
  const ballots = [
    aBallot(election, 0, [[0, 1]]),
    aBallot(election, 1, [[1, 0]]),
    aBallot(election, 0, [[1, 0]], 'again'),
  ] as const
  return { network, other, uuid, closesAt, ballots }
}

const casts = (ballots: readonly Ballot[]): readonly Transaction[] => ballots.map((ballot) => cast(ballot))

/** Three trustees look at what is shown, for a while; what they logged, errors and warnings. */
async function look(
  shown: ShownChain,
  { network }: Stage,
  clock: ManualClock,
  options: Partial<AloneOptions> = {},
): Promise<readonly string[]> {
  const { genesis, networkId } = network
  const log = aCollectedLog()
  for (const name of NAMES) {
    const trustee = await startAloneOn(shown, name, {
      genesis,
      networkId,
      clock,
      logger: log.logger,
      ...options,
    })
    for (let i = 0; i < 8; i++) await clock.advance(1000)
    await trustee.stop()
  }
  return log.lines.filter((line) => /"level":"(warn|error)"/.test(line))
}

describe('trustees that run alone', () => {
  it('T22 decrypt a tally that they have recounted, without ballots that were replaced or whose voters were struck off', async () => {
    const stage = await aStage([0, 1, 2])
    const { network, uuid, closesAt, ballots } = stage
    for (const one of casts(ballots)) await network.extend([one])
    await network.extend(
      ['registrar 1', 'registrar 2'].map((name) => aStrike(chainViewOf(network), uuid, name, [1])),
    )
    await passTo(network, closesAt)
    const shown = await showChain(network)
    assert.deepEqual(await look(shown, stage, createManualClock(closesAt)), [])
    assert.deepEqual(revealed(shown, network, uuid), [[1n, 0n]])
  })

  it('T22 do not decrypt one vote on a chain that two of four validators have made up, though they start anew', async () => {
    const stage = await aStage([0, 1])
    const { other, closesAt, ballots } = stage
    await other.extend(casts([ballots[0]]))
    await passTo(other, closesAt)
    const shown = await showChain(other)
    await look(shown, stage, createManualClock(closesAt + HOUR_MS))
    assert.equal(shown.decryptions.length, 0, 'the vote of one voter is revealed')
  })

  it('T22 do not decrypt before the closing by their own clock, say so once, and do it then', async () => {
    const stage = await aStage([0, 1, 2])
    const { network, uuid, closesAt, ballots } = stage
    await network.extend(casts([ballots[0]]))
    await passTo(network, closesAt)
    const shown = await showChain(network)
    const clock = createManualClock(closesAt - HOUR_MS)
    const said = await look(shown, stage, clock)
    assert.equal(shown.decryptions.length, 0, 'decrypted an hour before the closing')
    assert.equal(said.length, NAMES.length)
    for (const line of said)
      assert.match(line, /waits until the election is closed by the clock of this machine/)
    await clock.advance(HOUR_MS)
    await look(shown, stage, clock)
    assert.deepEqual(revealed(shown, network, uuid), [[0n, 1n]])
  })

  it('T22 do not decrypt a certified tally that is not the sum of the ballots on the board', async () => {
    const stage = await aStage([0, 1, 2])
    const { network, closesAt, ballots } = stage
    await network.extend(casts(ballots.slice(0, 2)))
    await passTo(network, closesAt)
    const shown = await showChain(network)
    const certified = ({ record, ceremony }: ElectionWithCeremony): ElectionWithCeremony => {
      const single = addToTally(emptyTally(record.draft.questions), ballots[0], 1n)
      return { ceremony, record: { ...record, tally: encodeTally(single) } }
    }
    const said = await look(shown, stage, createManualClock(closesAt), { certified })
    assert.equal(shown.decryptions.length, 0, 'the vote of one voter is revealed')
    assert.equal(said.length, NAMES.length)
    for (const line of said)
      assert.match(line, /the certified tally is not the sum of the ballots on the board/)
  })

  it('T22 do not decrypt a second tally after a restart, and name both in the log', async () => {
    const stage = await aStage([0, 1, 2])
    const { network, other, uuid, closesAt, ballots } = stage
    await network.extend(casts(ballots.slice(0, 2)))
    await other.extend(casts([ballots[0]]))
    await passTo(network, closesAt)
    await passTo(other, closesAt)
    const decryptions = createMemoryDecryptionRecords()
    const clock = createManualClock(closesAt)
    const first = await showChain(network)
    assert.deepEqual(await look(first, stage, clock, { decryptions }), [])
    assert.deepEqual(revealed(first, network, uuid), [[1n, 1n]])
    const again = await showChain(network)
    assert.deepEqual(
      await look(again, stage, clock, { decryptions }),
      [],
      'the same tally is decrypted again',
    )
    assert.equal(again.decryptions.length, NAMES.length)
    const second = await showChain(other)
    const said = await look(second, stage, clock, { decryptions })
    assert.equal(second.decryptions.length, 0, 'the difference of two tallies is a vote')
    assert.equal(said.length, NAMES.length)
    for (const line of said)
      assert.match(line, /"decrypted":"[0-9a-f]{64}".*"refused":"[0-9a-f]{64}".*second tally/)
  })

  it('T22 ask their operator about a sum of fewer voters than the settings name, and go on when it is allowed', async () => {
    const stage = await aStage([0, 1, 2])
    const { network, uuid, closesAt, ballots } = stage
    await network.extend(casts(ballots.slice(0, 2)))
    await passTo(network, closesAt)
    const decryptions = createMemoryDecryptionRecords()
    const clock = createManualClock(closesAt)
    const shown = await showChain(network)
    const said = await look(shown, stage, clock, { decryptions, minVoters: 3 })
    assert.equal(shown.decryptions.length, 0)
    assert.equal(said.length, NAMES.length)
    for (const line of said)
      assert.match(
        line,
        new RegExp(`"voters":2,"minVoters":3,"command":"psephos trustee allow ${uuid} --home memory"`),
      )
    const [waiting, ...others] = await decryptions.loadAwaitingPermission()
    assert.ok(waiting && others.length === NAMES.length - 1, 'each trustee asks for itself')
    assert.deepEqual([waiting.election, waiting.voters, waiting.reason], [uuid, 2, 'few-voters'])
    await decryptions.allow(waiting, waiting.hash)
    await look(shown, stage, clock, { decryptions, minVoters: 3 })
    assert.equal(shown.decryptions.length, 1, 'one trustee was allowed to')
  })

  it('T22 ask about elections that closed before their home was restored, whatever its clock showed then', async () => {
    const stage = await aStage([0, 1, 2])
    const { network, closesAt, ballots } = stage
    await network.extend(casts(ballots.slice(0, 2)))
    await passTo(network, closesAt)
    const shown = await showChain(network)
    const decryptions = createMemoryDecryptionRecords()
    await decryptions.markRestored(closesAt - 7_200_000)
    await look(shown, stage, createManualClock(closesAt - 7_200_000), { decryptions })

    const lines = await look(shown, stage, createManualClock(closesAt + 1), { decryptions })
    assert.equal(lines.length, NAMES.length)
    for (const line of lines) assert.match(line, /may have forgotten that it has decrypted/)
    assert.equal(shown.decryptions.length, 0)
  })
})

describe('trustees inside daemons', () => {
  it('T22 wait for the closing by their own clock, and decrypt one tally of an election', async () => {
    const { network, other, closesAt, ballots } = await aStage([0, 1, 2])
    await network.extend(casts(ballots.slice(0, 2)))
    await other.extend(casts([ballots[0]]))
    await passTo(network, closesAt)
    await passTo(other, closesAt)
    const decryptions = createMemoryDecryptionRecords()
    /** What one of them hands in. */
    const handedIn = async (on: NodeChain): Promise<number> => {
      const log = aCollectedLog()
      const trustee = startTrusteeOn(on, 'City', { decryptions, logger: log.logger })
      await on.clock.advance(10_000)
      await trustee.stop()
      return log.lines.filter((line) => line.includes('submitted its transaction')).length
    }
    network.clock.jump(-HOUR_MS)
    assert.equal(await handedIn(network), 0)
    network.clock.jump(HOUR_MS)
    assert.equal(await handedIn(network), 1)
    assert.equal(await handedIn(other), 0, 'a second tally')
  })
})
