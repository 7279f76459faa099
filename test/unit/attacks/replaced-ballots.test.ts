/**
 * A voter votes again and again, and a trustee without a validator has to take each replaced ballot out of
 * the sum.
 */
import { strict as assert } from 'node:assert'
import { createRecount, type TallyCheck } from '../../../client/index.ts'
import { ok, refuse, toHex, unwrap } from '../../../core/base/index.ts'
import { ballotId } from '../../../core/election/index.ts'
import { electionCeremony, encodeTransaction } from '../../../core/ledger/index.ts'
import { decodeIds } from '../../../network/index.ts'
import { archiveOf, viewOf } from '../../support/client/certified-peers.ts'
import {
  anOpenElection,
  cast,
  closeElection,
  extend,
  recordOf,
} from '../../support/ledger/ledger-builders.ts'
import { ALL_TYPES, anAnyBallot } from '../../support/ledger/mixing-builders.ts'
import { aNewestChain } from '../../support/ledger/newest-chain.ts'

/** Recounts 5 ballots of one voter. `serve` answers a batch; `fails` is asked at each single read. */
async function recount(
  serve: (asked: readonly Uint8Array[]) => readonly Uint8Array[],
  fails: (read: number) => boolean,
): Promise<{ readonly check: TallyCheck; readonly requests: number }> {
  const chain = aNewestChain()
  const uuid = anOpenElection(chain, { draft: { questions: ALL_TYPES.slice(0, 1) } })
  const ballots = [0, 1, 2, 3, 4].map((i) => anAnyBallot(chain, uuid, 0, [[0, 1, 0]], `ballot ${i}`))
  for (const ballot of ballots) extend(chain, [cast(ballot)])
  closeElection(chain, uuid)
  const stored = (id: Uint8Array) => cast(ballots.find((ballot) => toHex(ballotId(ballot)) === toHex(id))!)
  let [batches, reads] = [0, 0]
  async function* request(_peer: string, protocol: string, bytes: Uint8Array): AsyncGenerator<Uint8Array> {
    if (protocol === 'archive') return yield* [new Uint8Array(1), await archiveOf(viewOf(chain), uuid)]
    batches++
    yield* serve(unwrap(decodeIds(bytes)).map((id) => encodeTransaction(stored(id))))
  }
  const verify = async (jobs: readonly unknown[]) => jobs.map(() => ({ verdict: ok(undefined) }))
  const check = await createRecount({
    networkId: chain.networkId,
    peers: ['peer'],
    transport: { dial: async () => 'peer', peers: () => [], request },
    client: {
      transaction: async (id: Uint8Array) => (fails(reads++) ? refuse('unreachable', '') : ok(stored(id))),
    },
    clock: { monotonic: () => 0, pause: async () => {} },
    startVerifier: () => ({ verify, stop: async () => {} }),
  } as never)(
    { record: recordOf(chain, uuid), ceremony: electionCeremony(chain.state, uuid)! },
    { signal: new AbortController().signal, onProgress: () => {} },
  )
  return { check, requests: batches + reads }
}

function busy(): never {
  throw new Error('busy')
}

describe('a recount with replaced ballots', () => {
  it('reads many of them in one request', async () => {
    assert.deepEqual(
      await recount(
        (asked) => asked,
        () => false,
      ),
      { check: ok([]), requests: 1 },
    )
  })

  it('goes on after requests that fail', async () => {
    assert.deepEqual((await recount(busy, (read) => read % 3 < 2)).check, ok([]))
  })

  it('asks other peers for the ballots that a peer omits, repeats or garbles', async () => {
    const { check } = await recount(
      ([one]) => [one!, one!, new Uint8Array(3)],
      () => false,
    )
    assert.deepEqual(check, ok([]))
  })

  it('is put off if no peer shows one of them', async () => {
    const { check } = await recount(busy, () => true)
    assert.equal(check.ok || check.error.code, 'later')
  })
})
