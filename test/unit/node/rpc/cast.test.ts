/** A node's responses to voters who cast a ballot and wait for its proof. */
import { strict as assert } from 'node:assert'
import { unwrap } from '../../../../core/base/result.ts'
import { ballotId } from '../../../../core/election/ballots/tracker.ts'
import { decodeHeader } from '../../../../core/ledger/blocks/block.ts'
import { decodeBallotProof } from '../../../../core/ledger/proofs/queries-ssz.ts'
import { verifyBallot } from '../../../../core/ledger/proofs/verify-queries.ts'
import { encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { decodeCertifiedResponse } from '../../../../network/messages/queries.ts'
import { decodeOutcomes } from '../../../../network/messages/transactions.ts'
import { encodeCastRequest } from '../../../../network/messages/voting.ts'
import { CAST_LOOK_MS } from '../../../../node/rpc/limits.ts'
import { aBallot, named } from '../../../support/ledger/ledger-builders.ts'
import { anOpenElection, aRunningNetwork, electionAt } from '../../../support/node/node-network.ts'

/**
 * A request. `answer` appears when the node has answered: the outcome, and whether a valid proof followed.
 */
interface Asked {
  answer?: readonly [code: string, isProved: boolean]
}

/** Starts two validators with an open election of three voters. */
async function aScene() {
  const network = await aRunningNetwork(2)
  const { uuid } = await anOpenElection(network, 3)
  const client = network.hub.transport('client')
  await client.start()
  const { self } = network.running.get(0)!.transport
  const cast = (voter: number, waitMs: number, bytes?: Uint8Array, seed?: string): Asked => {
    const ballot = aBallot(electionAt(network, 0, uuid), voter, undefined, seed)
    const about = { uuid, ballotId: ballotId(ballot), credential: ballot.credential }
    const request = encodeCastRequest({
      ...about,
      waitMs,
      bytes:
        bytes ??
        encodeTransaction(named(network.running.get(0)!.node.chain.state(), { kind: 'ballot', ballot })),
    })
    const isProof = (chunk: Uint8Array): boolean => {
      const { head, proof } = unwrap(decodeCertifiedResponse(chunk))
      const { stateRoot } = unwrap(decodeHeader(head.header))
      return unwrap(verifyBallot(stateRoot, about, unwrap(decodeBallotProof(proof))))?.onBoard !== undefined
    }
    const asked: Asked = {}
    void (async () => {
      const chunks: Uint8Array[] = []
      for await (const chunk of client.request(self, 'cast', request)) chunks.push(chunk)
      asked.answer = [unwrap(decodeOutcomes(chunks[0]!))[0]!.code, chunks.length === 2 && isProof(chunks[1]!)]
    })().catch(() => undefined)
    return asked
  }
  return { network, cast, stop: () => network.stopAll().then(() => client.stop()) }
}

describe('the response to cast', () => {
  it('has the proof of a ballot, also if it is sent again, and the reason for a refusal', async () => {
    const { network, cast, stop } = await aScene()
    const [first, stranger] = [cast(0, 20_000), cast(7, 20_000)]
    await network.run(1000)
    const again = cast(0, 20_000)
    await network.run(100)
    assert.deepEqual(
      [first, again, stranger].map(({ answer }) => answer),
      [
        ['accepted', true],
        ['known', true],
        ['unknown-credential', false],
      ],
    )
    await stop()
  })

  it('waits for the proof of a ballot that replaces another one', async () => {
    const { network, cast, stop } = await aScene()
    cast(0, 20_000)
    await network.run(1000)
    const second = cast(0, 20_000, undefined, 'second')
    await network.run(1000)
    assert.deepEqual(second.answer, ['accepted', true])
    await stop()
  })

  it('comes without a proof after the time that the voter named, if the network stands still', async () => {
    const { network, cast, stop } = await aScene()
    await network.stop(1)
    const [short, long] = [cast(0, 2000), cast(1, 20_000)]
    await network.run(1900)
    assert.equal(short.answer, undefined)
    const onlyId = cast(1, 20_000, new Uint8Array(1))
    await network.run(200 + CAST_LOOK_MS)
    assert.deepEqual([short.answer, long.answer], [['accepted', false], undefined])
    assert.deepEqual(onlyId.answer, ['malformed', false], 'the id of a waiting ballot holds no request')
    await stop()
    await network.run(CAST_LOOK_MS)
    assert.equal(network.clock.nextTimer(), undefined)
  })
})
