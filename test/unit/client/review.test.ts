/** What clients and trustees without a validator read of a count that validators reviewed. */
import { strict as assert } from 'node:assert'
import { asResult } from '../../../client/error.ts'
import { ok } from '../../../core/base/result.ts'
import { encodeRecord } from '../../../core/ledger/record/record.ts'
import { resultOf } from '../../../core/ledger/record/result.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import { ReviewedShuffles } from '../../../core/ledger/trustee/reviewed-shuffles.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { createShuffleVerifier } from '../../../node/trustee/shuffle-verifier.ts'
import { aHub, aPeer, type PeerLies, viewOf } from '../../support/client/certified-peers.ts'
import { createClient } from '../../support/client/client.ts'
import { extend, recordOf } from '../../support/ledger/ledger-builders.ts'
import { answersOf } from '../../support/ledger/mixing-builders.ts'
import {
  aClosedCount,
  aFinding,
  aWork,
  pieceLoader,
  reviewOf,
  type TestCount,
  workInTurn,
} from '../../support/ledger/review-builders.ts'
import { createInlineMixer } from '../../support/trustees/inline-mixer.ts'

const spoilt = (bytes: Uint8Array): Uint8Array => bytes.with(-1, bytes.at(-1)! ^ 1)

describe('a client that reads a reviewed count', () => {
  let count: TestCount
  before(async () => {
    count = await workInTurn(aClosedCount(), [1, 2, 3, 1])
  })

  async function clientWith(...lies: readonly PeerLies[]) {
    const { hub, transport } = await aHub()
    const view = viewOf(count.chain)
    const peers = await Promise.all(lies.map((lie, i) => aPeer(hub, `peer ${i}`, () => view, lie)))
    return createClient({ trust: count.chain, peers: peers.map(({ address }) => address) }, { transport })
  }
  const FALSE_PIECE: PeerLies = { transaction: (honest) => honest && spoilt(honest) }

  it('gets the votes from the honest peer, and takes no false piece', async () => {
    const { record } = await (await clientWith(FALSE_PIECE, {})).result(count.uuid)
    assert.deepEqual(resultOf(record)![2]!.toSorted(), [0, 1, 2].map((i) => answersOf(i)[2]).sort())
    const refused = await asResult((await clientWith(FALSE_PIECE)).result(count.uuid))
    assert.match(refused.ok ? '' : refused.error.detail, /other votes than the certified ones/)
  })

  it('has the votes in an election and in an export, and encodes the record as certified', async () => {
    const client = await clientWith({})
    for (const { record } of [await client.election(count.uuid), await client.export(count.uuid)]) {
      assert.equal(resultOf(record)![2]!.length, 3)
      assert.deepEqual(encodeRecord(record), encodeRecord(recordOf(count.chain, count.uuid)))
    }
  })

  it('lists each shuffle and decryption as one act', async () => {
    const { acts } = await (await clientWith({})).records(count.uuid)
    const kinds = acts
      .map(({ kind }) => kind)
      .filter((kind) => /shuffled|decrypted|mixing|finding/.test(kind))
    assert.deepEqual(kinds, ['shuffled', 'shuffled', 'decrypted', 'decrypted'])
  })
})

describe('a trustee without a validator, in a reviewed count', () => {
  it('T22 counts the ballots once, and refuses false, unsigned and too few shuffles that a quorum accepted', async () => {
    const count = aClosedCount()
    const { chain, uuid } = count
    const tally = await reviewOf(count)
    const checkShuffle = createShuffleVerifier(createInlineMixer('check'))
    const shuffles = new ReviewedShuffles({
      networkId: chain.networkId,
      checkShuffle,
      piece: pieceLoader(chain),
    })
    let recounts = 0
    const recount = async () => {
      recounts += 1
      return ok(tally.output)
    }
    const check = async (changes: Partial<ElectionRecord> = {}): Promise<string> => {
      const shown = {
        record: { ...recordOf(chain, uuid), ...changes },
        ceremony: electionCeremony(chain.state, uuid)!,
      }
      const checked = await shuffles.check(shown, recount, new AbortController().signal)
      return checked.ok ? 'ok' : checked.error.detail
    }
    await workInTurn(count, [1])
    assert.equal(await check(), 'ok')
    const [mixing, review] = [recordOf(chain, uuid).mixing!, recordOf(chain, uuid).review!]
    assert.match(await check({ mixing: { ...mixing, turn: 0 } }), /too few trustees/)
    const accepted = review.accepted.with(1, { ...review.accepted[1]!, owner: 3 })
    assert.match(await check({ review: { ...review, accepted } }), /trustee 3 has not signed/)
    extend(chain, await aWork(count, 2, spoilt))
    extend(
      chain,
      [1, 2, 3].map((number) => aFinding(count, number, tally.outcome)),
    )
    assert.match(await check(), /shuffle of trustee 2 on the board is false/)
    assert.equal(recounts, 1)
    await check({ voted: 100 })
    assert.equal(recounts, 2)
  })
})
