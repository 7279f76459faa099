/** One validator tries to have an honest one forward messages that the other honest ones reject. */
import { strict as assert } from 'node:assert'
import { encodeMessage } from '../../../consensus/message.ts'
import { statementBytes } from '../../../consensus/statement.ts'
import type { Message, Signed, Statement } from '../../../consensus/types.ts'
import { unwrap } from '../../../core/base/result.ts'
import { arithmetic } from '../../../core/crypto/points.ts'
import { accelerateBallot } from '../../../core/election/batch-verification/accelerate.ts'
import {
  type SentBallot,
  verifySentBallots,
} from '../../../core/election/batch-verification/verify-accelerated.ts'
import { awaitedSeat } from '../../../core/ledger/state/amendments.ts'
import { governance, type State } from '../../../core/ledger/state/state.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { encodeEnvelope } from '../../../network/messages/blocks.ts'
import type { BallotVerifier } from '../../../node/chain/verifier/verifier.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { aChange, aMotionFor, anAcceptance, anApproval } from '../../support/ledger/governance-builders.ts'
import { aBallot, cast, keyOf, signAs } from '../../support/ledger/ledger-builders.ts'
import { encodeWithId } from '../../support/ledger/plain-transactions.ts'
import {
  aNodeNetwork,
  anOpenElection,
  electionAt,
  minHeight,
  nameOf,
} from '../../support/node/node-network.ts'

const HONEST = [0, 1, 2]
/** More than a peer's points allow. */
const REPEATS = 8

/** Checks accelerators, as the verifier's threads do. */
const VERIFIER: BallotVerifier = {
  verify: async (jobs) =>
    verifySentBallots(jobs as readonly SentBallot[], {
      withBatch: arithmetic().withBatch,
      random: systemRandom,
    }),
  countPending: () => 0,
  waitForRoom: async () => {},
  stop: async () => {},
}

describe('T30 a validator that frames an honest one', () => {
  it('cannot have a known round change forwarded with a false justification', async () => {
    const net = aNodeNetwork(4, undefined, () => 10)
    for (const index of HONEST) await net.start(index)
    await net.hub.transport('cheat').start()
    const haveReached = (height: number) => (): boolean =>
      HONEST.every((index) => net.height(index) >= height)
    await net.runUntil(haveReached(1), 60_000, 'the first block')
    const signed = <S extends Statement>(statement: S): Signed & { readonly statement: S } => ({
      statement,
      validator: 3,
      signature: signAs(nameOf(3), statementBytes(net.networkId, statement)),
    })
    const height = net.height(0) + 2
    const send = (prepares: readonly Signed[]): void => {
      const message = {
        kind: 'roundChange',
        signed: signed({ kind: 'roundChange', height, round: 5 }),
        prepares,
      }
      const payload = encodeEnvelope({ message: encodeMessage(message as Message) })
      net.hub.whisper('cheat', nameOf(0), 'consensus', payload)
    }
    // The node keeps a message for the next height, and counts it later without forwarding it.
    send([])
    await net.runUntil(haveReached(height - 1), 60_000, 'the next height')
    await net.run(20)
    for (let round = 0; round < REPEATS; round++)
      send([signed({ kind: 'prepare', height, round, blockId: '11'.repeat(32) })])
    await net.runUntil(haveReached(height + 3), 120_000, 'further blocks')
    for (const index of HONEST) await net.stop(index)
  })

  it('cannot have a ballot of a refused block forwarded with a wrong accelerator', async () => {
    const net = aNodeNetwork(1)
    await net.start(0, { verifier: VERIFIER })
    await net.runUntil(() => net.height(0) > 0, 60_000, 'the first block')
    const { uuid } = await anOpenElection(net, 1, 1, 120_000)
    const election = electionAt(net, 0, uuid)
    const ballot = cast(aBallot(election, 0, [[0, 1]]))
    const accelerator = unwrap(accelerateBallot(election, aBallot(election, 0, [[1, 0]], 'other')))
    const { chain, mempool } = net.running.get(0)!.node
    chain.markTransactionVerified(encodeWithId(ballot).id)
    const [outcome] = await mempool.addMany(
      [{ bytes: encodeTransaction(ballot), accelerator }],
      'cheat',
      false,
    )
    assert.equal(outcome?.hasWrongAccelerator, true)
    await net.stop(0)
  })
})

describe('T30 a validator that replaces its key', () => {
  it('cannot halt the others with a message that it signed early with the old key', async () => {
    const net = aNodeNetwork(4, undefined, undefined, { noticeBlocks: 8 })
    const [cheat, honest] = [nameOf(2), [0, 1, 3]]
    // The cheat proposes round 0 of this height, and stays silent.
    const from = 18
    for (const index of honest) await net.start(index)
    await net.hub.transport('cheat').start()
    const state = (index = 0): State => net.running.get(index)!.node.chain.state()
    const reach = (height: number): Promise<void> =>
      net.runUntil(() => minHeight(net) >= height, 120_000, `height ${height}`)
    await reach(1)
    const changes = [aChange('validator', { leaving: cheat, joining: 'new key' })]
    const motion = aMotionFor({ networkId: net.networkId, state: state() }, cheat, {
      kind: 'offices',
      changes,
      from,
    })
    await net.submit(0, motion)
    await net.runUntil(
      () => honest.every((index) => governance(state(index)).motions.length === 1),
      120_000,
      'the motion',
    )
    for (const index of [0, 1]) await net.submit(index, anApproval(net, nameOf(index), motion))
    await reach(from - 3)
    const statement = { kind: 'roundChange', height: from, round: 1 } as const
    const signed = {
      statement,
      validator: 2,
      signature: signAs(cheat, statementBytes(net.networkId, statement)),
    }
    const payload = encodeEnvelope({ message: encodeMessage({ kind: 'roundChange', signed, prepares: [] }) })
    for (const index of honest) net.hub.whisper('cheat', nameOf(index), 'consensus', payload)
    await net.run(1)
    const acceptance = anAcceptance(net, 'new key', awaitedSeat(state(), keyOf('new key'))!.decided)
    for (const index of honest) await net.submit(index, acceptance)
    await reach(from + 1)
    for (const index of honest) await net.stop(index)
  })
})
