import { strict as assert } from 'node:assert'
import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import {
  GRACE_MS,
  POLL_INTERVAL_MS,
  RESUBMIT_AFTER_MS,
  SUBMIT_BATCH_MAX,
  SUBMIT_PEERS_MAX,
} from '../../../client/limits.ts'
import { type BallotStore, memoryBallotStore } from '../../../client/voting/ballot-store.ts'
import { verifyChallenge } from '../../../client/voting/challenge.ts'
import { toBase64, toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { ballotId, tracker } from '../../../core/election/ballots/tracker.ts'
import { ballotCommitment } from '../../../core/election/formats/ballot-json.ts'
import { createCredential, credentialSecret } from '../../../core/election/voters/credentials.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import {
  aHub,
  aPeer,
  aSleepClock,
  holding,
  type PeerLies,
  type SleepClock,
  type TestPeer,
  viewOf,
} from '../../support/client/certified-peers.ts'
import { createClient } from '../../support/client/client.ts'
import {
  aBallot,
  beleniosOf,
  cast,
  closeElection,
  extend,
  recordOf,
  seededRandom,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { aVotersElection, CREDENTIALS, VOTERS_UUID } from '../../support/ledger/voters-election.ts'

const uuid = VOTERS_UUID

interface Scene {
  readonly chain: TestChain
  readonly client: Client
  readonly clock: SleepClock
  readonly peers: readonly TestPeer[]
  readonly warnings: readonly string[]
  /** Another run of the same device, which asks these peers, by index. */
  readonly again: (...indices: readonly number[]) => Client
  /** Names of the ballots that the device keeps. */
  readonly kept: () => Promise<readonly string[]>
  /** Ends what a silent peer keeps waiting. */
  readonly close: () => Promise<void>
}

/**
 * Peers that take ballots; whenever the client sleeps, a block is made of what the peers of `honest` took.
 */
async function aScene(options: {
  readonly lies: readonly PeerLies[]
  /** By index: whose ballots get into blocks. */
  readonly honest?: readonly number[]
  readonly blockAfterMs?: number
  readonly shelf?: BallotStore
  readonly version?: number
}): Promise<Scene> {
  const chain = aVotersElection(options.version)
  const { hub, transport } = await aHub()
  const peers: TestPeer[] = []
  const clock = aSleepClock((now) => {
    if (now < (options.blockAfterMs ?? 0)) return
    const taken = (options.honest ?? [...peers.keys()]).flatMap((i) => peers[i]?.submitted ?? [])
    const fresh = new Map<string, Transaction>()
    for (const transaction of taken)
      if (transaction.kind === 'ballot') {
        const id = toHex(ballotId(transaction.ballot))
        if (!chain.ballots.has(id)) fresh.set(id, transaction)
      }
    extend(chain, [...fresh.values()])
  })
  for (const [i, lies] of options.lies.entries())
    peers.push(await aPeer(hub, `peer-${i + 1}`, () => viewOf(chain), { ...holding(clock), ...lies }))
  const warnings: string[] = []
  const shelf = options.shelf ?? memoryBallotStore()
  let runs = 0
  const again: Scene['again'] = (...indices) =>
    createClient(
      {
        trust: { genesis: chain.genesis, networkId: chain.networkId },
        peers: indices.flatMap((i) => peers[i]?.address ?? []),
      },
      {
        transport,
        random: seededRandom(`client ${runs++}`),
        ...clock,
        shelf,
        onWarning: (warning) => warnings.push(warning),
      },
    )
  const kept = async (): Promise<readonly string[]> => (await shelf.entries('', 100)).map(([name]) => name)
  const close = async (): Promise<void> => {
    await Promise.all([transport, ...peers.map((peer) => peer.transport)].map((one) => one.stop()))
  }
  return { chain, client: again(...peers.keys()), clock, peers, warnings, again, kept, close }
}

const YES = [[1, 0]]
/** An answer that never comes. */
const SILENCE = new Promise<never>(() => {})

describe('casting a ballot', () => {
  it('returns when the ballot is proved to be on the board, and hands it to all peers in the last minute', async () => {
    const { chain, client, peers } = await aScene({ lies: [{}, {}, {}] })
    const voted = await client.vote(uuid, CREDENTIALS[0]!, YES, 10_000)
    assert.equal(recordOf(chain, uuid).ballots, 1)
    assert.deepEqual(
      peers.map(({ submitted }) => submitted.length),
      [1, 1, 1],
    )
    const [ballot] = chain.ballots.values()
    assert.equal(voted.tracker, tracker(ballotId(ballot!)))
    const isCast = (bytes: Uint8Array): boolean => unwrap(decodeTransaction(bytes)).kind === 'ballot'
    const castAt = chain.blocks.find(({ transactions }) => transactions.some(isCast))!.header.height
    assert.ok(voted.height >= castAt && voted.height <= chain.state.head.height)
  })

  it('T26 gets its proof from an honest peer while another says that there is no such ballot', async () => {
    const lies: PeerLies = {
      ballot: ({ head, outline }) => ({ head, ...(outline === undefined ? {} : { outline }) }),
    }
    const { client, warnings } = await aScene({ lies: [lies, {}, {}] })
    assert.ok((await asResult(client.vote(uuid, CREDENTIALS[0]!, YES, 10_000))).ok)
    assert.match(
      warnings.join(),
      /peer-1 is left out: roll: neither a credential nor a proof that it is not there/,
    )
  })

  it('T26 does not believe a peer that claims finality without proof', async () => {
    const lies: PeerLies = {
      ballot: (answer, { ballotId: id }) =>
        id === undefined ? answer : { ...answer, onBoard: { ballotId: id, position: 0, branch: [] } },
    }
    const { client, warnings, clock } = await aScene({ lies: [lies, {}], honest: [1], blockAfterMs: 2000 })
    assert.ok((await asResult(client.vote(uuid, CREDENTIALS[0]!, YES, 10_000))).ok)
    assert.ok(clock.now() >= 2000, 'nothing was final before')
    assert.match(warnings.join(), /peer-1 is left out: board: /)
  })

  it('T27 the ballot gets through although one peer swallows it', async () => {
    const { client, chain } = await aScene({ lies: [{}, {}], honest: [1] })
    assert.ok((await asResult(client.vote(uuid, CREDENTIALS[0]!, YES, 10_000))).ok)
    assert.equal(recordOf(chain, uuid).ballots, 1)
  })

  it('T27 warns when the ballot is not final in time, and names the peers that took it', async () => {
    const busy: PeerLies = { submit: (batch) => batch.map(() => ({ code: 'busy', detail: 'no room' })) }
    const { client, clock } = await aScene({ lies: [{}, busy, {}], honest: [] })
    const voted = await asResult(client.vote(uuid, CREDENTIALS[0]!, YES, 3000))
    assert.ok(!voted.ok)
    assert.equal(voted.error.code, 'not-final-in-time')
    assert.match(voted.error.detail, /accepted by peer-1, peer-3\)/)
    assert.ok(clock.now() < 3000 + GRACE_MS)
  })

  it('hands the ballot in again when it is not final after a while', async () => {
    const { client, peers } = await aScene({ lies: [{}], blockAfterMs: RESUBMIT_AFTER_MS + 1000 })
    assert.ok((await asResult(client.vote(uuid, CREDENTIALS[0]!, YES, 60_000))).ok)
    assert.equal(peers[0]!.submitted.length, 2)
    assert.deepEqual(peers[0]!.submitted[0], peers[0]!.submitted[1], 'the same ballot, not a second one')
  })

  it('ends at once with the reason when every peer refuses the ballot', async () => {
    const no: PeerLies = {
      submit: (batch) => batch.map(() => ({ code: 'ballot-invalid', detail: 'bad proof' })),
    }
    const { client, clock } = await aScene({ lies: [no, no] })
    const voted = await asResult(client.vote(uuid, CREDENTIALS[0]!, YES, 60_000))
    assert.ok(!voted.ok && voted.error.code === 'refused')
    assert.match(voted.error.detail, /ballot-invalid: bad proof/)
    assert.ok(clock.now() <= 4 * POLL_INTERVAL_MS)
  })

  it('T27 does not wait for a peer that never says whether it took the ballot', async () => {
    const { client, chain, close } = await aScene({ lies: [{}, { submit: () => SILENCE }], honest: [0] })
    assert.ok((await asResult(client.vote(uuid, CREDENTIALS[0]!, YES, 10_000))).ok)
    assert.equal(recordOf(chain, uuid).ballots, 1)
    await close()
  })

  it('T27 names the peer that took the ballot while another never answers', async () => {
    const { client, close } = await aScene({ lies: [{}, { submit: () => SILENCE }], honest: [] })
    const voted = await asResult(client.vote(uuid, CREDENTIALS[0]!, YES, 3000))
    assert.ok(!voted.ok && voted.error.code === 'not-final-in-time')
    assert.match(voted.error.detail, /accepted by peer-1\)/)
    await close()
  })

  it('refuses a credential that is none, and one that is not on the roll', async () => {
    const { client, peers } = await aScene({ lies: [{}, {}] })
    for (const credential of ['not a credential', createCredential(seededRandom('a stranger'))]) {
      const voted = await asResult(client.vote(uuid, credential, YES, 1000))
      assert.ok(!voted.ok && voted.error.code === 'unknown-credential', credential)
    }
    assert.equal(peers[0]!.submitted.length, 0, 'nothing was sent')
  })

  it('refuses answers that break the rules of the question before anything is sent', async () => {
    const { client, peers } = await aScene({ lies: [{}, {}] })
    for (const answers of [
      [[1, 1]],
      [[0, 0]],
      [[2, -1]],
      [[1]],
      [[1, 0, 0]],
      [],
      [
        [1, 0],
        [1, 0],
      ],
    ]) {
      const voted = await asResult(client.vote(uuid, CREDENTIALS[0]!, answers, 1000))
      assert.ok(!voted.ok && voted.error.code === 'answers-invalid', JSON.stringify(answers))
    }
    assert.equal(peers[0]!.submitted.length, 0)
  })

  it('says when an election opens, and that it has closed', async () => {
    const { client, chain } = await aScene({ lies: [{}, {}] })
    closeElection(chain, uuid)
    const voted = await asResult(client.vote(uuid, CREDENTIALS[0]!, YES, 1000))
    assert.ok(!voted.ok && voted.error.code === 'not-open')
    assert.match(voted.error.detail, /closed at 2025-01-01T00:00:20.000Z/)
  })
})

describe('changing a vote', () => {
  const NO = [[0, 1]]

  it('T27 in version 4 first gets a ballot final that peers held back, so that nobody can publish it after the new one', async () => {
    const { chain, again, peers, kept } = await aScene({ lies: [{}, {}], honest: [1], version: 4 })
    const late = await asResult(again(0).vote(uuid, CREDENTIALS[0]!, YES, 1000))
    assert.ok(!late.ok && late.error.code === 'not-final-in-time')
    const steps: string[] = []
    const voted = await asResult(
      again(1).vote(uuid, CREDENTIALS[0]!, NO, 10_000, {
        onProgress: ({ step }) => steps.push(step),
      }),
    )
    const [first] = peers[0]!.submitted
    assert.ok(first?.kind === 'ballot')
    assert.ok(chain.ballots.has(toHex(ballotId(first.ballot))), 'the peers can still publish it')
    assert.deepEqual(steps, ['earlier', 'earlier-final', 'sent', 'accepted', 'final'])
    const counting = await again(1).counting(uuid, first.ballot.credential)
    assert.equal(tracker(ballotId(counting!)), unwrap(voted).tracker)
    assert.deepEqual(await kept(), [])
  })

  it('T27 in version 4 does not cast the new ballot while the earlier one is not final, unless the voter accepts that', async () => {
    const { again, peers, kept } = await aScene({ lies: [{}, {}], honest: [1], version: 4 })
    await asResult(again(0).vote(uuid, CREDENTIALS[0]!, YES, 1000))
    const refused = await asResult(again(0).vote(uuid, CREDENTIALS[0]!, NO, 1000))
    assert.ok(!refused.ok && refused.error.code === 'earlier-not-final')
    assert.match(refused.error.detail, /still not final, and the new one was not cast: .* count in its place/)
    const ids = new Set(
      peers[0]!.submitted.map((one) => one.kind === 'ballot' && toHex(ballotId(one.ballot))),
    )
    assert.equal(ids.size, 1, 'no second ballot was handed to anybody')
    const options = { ignoreEarlier: true }
    await again(1).vote(uuid, CREDENTIALS[0]!, NO, 10_000, options)
    assert.equal((await kept()).length, 1, 'the earlier one is still kept')
  })

  it('T27 gives up the ballot of a device that was stopped between signing and sending', async () => {
    const { again, kept, chain } = await aScene({ lies: [{}] })
    const killed = (): never => {
      throw new Error('killed')
    }
    await assert.rejects(
      asResult(again(0).vote(uuid, CREDENTIALS[0]!, YES, 1000, { onProgress: killed })),
      /killed/,
    )
    assert.equal((await kept()).length, 1)
    await again(0).vote(uuid, CREDENTIALS[0]!, NO, 10_000)
    assert.equal(recordOf(chain, uuid).ballots, 1)
    assert.deepEqual(await kept(), [])
  })

  it('can be finished without the credential, by the device that was closed too early', async () => {
    const { again, peers, kept } = await aScene({ lies: [{}, {}], honest: [1] })
    await asResult(again(0).vote(uuid, CREDENTIALS[0]!, YES, 1000))
    const [first] = peers[0]!.submitted
    assert.ok(first?.kind === 'ballot')
    const id = tracker(ballotId(first.ballot))
    assert.equal(await again(1).resume(uuid, tracker(new Uint8Array(32)), 10_000), undefined)
    const resumed = await again(1).resume(uuid, id, 10_000)
    assert.equal(resumed?.tracker, id)
    assert.deepEqual(await kept(), [])
    assert.equal(await again(1).resume(uuid, id, 10_000), undefined, 'the device no longer keeps it')
  })

  it('sees that the earlier ballot became final meanwhile, and hands it to nobody again', async () => {
    const { again, peers, chain } = await aScene({ lies: [{}], blockAfterMs: 2000 })
    await asResult(again(0).vote(uuid, CREDENTIALS[0]!, YES, 1000))
    const [first] = peers[0]!.submitted
    extend(chain, [first!])
    await again(0).vote(uuid, CREDENTIALS[0]!, NO, 10_000)
    assert.equal(peers[0]!.submitted.filter((one) => one === first).length, 1)
    assert.equal(peers[0]!.submitted.length, 2)
  })

  it('is no matter of other voters at the same device', async () => {
    const { again } = await aScene({ lies: [{}, {}], honest: [1] })
    await asResult(again(0).vote(uuid, CREDENTIALS[0]!, YES, 1000))
    const steps: string[] = []
    await again(1).vote(uuid, CREDENTIALS[1]!, NO, 10_000, { onProgress: ({ step }) => steps.push(step) })
    assert.deepEqual(steps, ['sent', 'accepted', 'final'])
  })

  it('T27 hands a ballot to other peers when the first ones held it back', async () => {
    const lies = Array.from({ length: SUBMIT_PEERS_MAX + 1 }, () => ({}))
    const { client } = await aScene({ lies, honest: [SUBMIT_PEERS_MAX] })
    await client.vote(uuid, CREDENTIALS[0]!, YES, 3 * RESUBMIT_AFTER_MS)
  })

  it('warns a voter whose device can keep nothing, and casts the ballot', async () => {
    const full = async (): Promise<never> => {
      throw new Error('no space left')
    }
    const shelf = { entries: full, put: full, remove: full }
    const { client, warnings } = await aScene({ lies: [{}], shelf })
    await client.vote(uuid, CREDENTIALS[0]!, YES, 10_000)
    assert.equal(warnings.length, 1)
    assert.match(warnings.join(), /cannot keep ballots until they are final \(no space left\)/)
  })
})

describe('a prepared ballot', () => {
  it('is cast as it was committed to, and tells how far it has come', async () => {
    const { chain, client } = await aScene({ lies: [{}, {}] })
    const prepared = await client.prepare(uuid, CREDENTIALS[0]!, YES)
    const steps: string[] = []
    await prepared.cast(10_000, { onProgress: (progress) => steps.push(progress.step) })
    assert.deepEqual(steps, ['sent', 'accepted', 'final'])
    const [ballot] = chain.ballots.values()
    assert.equal(toBase64(ballotCommitment(ballot!)), prepared.commitment)
  })

  it('T39 is challenged without anything being sent, and opens to what was asked for', async () => {
    const { chain, client, peers } = await aScene({ lies: [{}, {}] })
    const prepared = await client.prepare(uuid, CREDENTIALS[0]!, YES)
    const file = prepared.challenge()
    const trust = { genesis: chain.genesis, networkId: chain.networkId }
    const { commitment } = prepared
    const opened = unwrap(verifyChallenge(file, { trust, commitment, election: beleniosOf(chain, uuid) }))
    assert.deepEqual(opened.choices, [{ question: 'Shall it be built?', chosen: ['Yes'] }])
    assert.equal(opened.uuid, uuid)
    assert.ok(peers.every(({ submitted }) => submitted.length === 0))
    const secret = credentialSecret(uuid, CREDENTIALS[0]!)
    for (const hidden of [CREDENTIALS[0]!, secret.toString(), secret.toString(16), 'signature"'])
      assert.ok(!file.includes(hidden), 'T38 nothing of the credential is in the file')
  })

  it('T39 is either cast or challenged, never both', async () => {
    const { client } = await aScene({ lies: [{}, {}] })
    const first = await client.prepare(uuid, CREDENTIALS[0]!, YES)
    first.challenge()
    assert.throws(() => asResult(first.cast(1000)), /never cast/)
    const second = await client.prepare(uuid, CREDENTIALS[0]!, YES)
    await second.cast(10_000)
    assert.throws(() => second.challenge(), /never opened/)
  })

  it('T27 that was not final in time is cast again as the same ballot', async () => {
    const { client, peers, clock } = await aScene({ lies: [{}], blockAfterMs: 3000 })
    const prepared = await client.prepare(uuid, CREDENTIALS[0]!, YES)
    const late = await asResult(prepared.cast(1000))
    assert.ok(!late.ok && late.error.code === 'not-final-in-time')
    assert.match(late.error.detail, /may still become final\. Vote again, .* cannot override a later one/)
    const still = await asResult(prepared.cast(500))
    assert.ok(!still.ok && still.error.code === 'not-final-in-time', 'it is no earlier ballot than itself')
    await prepared.cast(10_000)
    assert.ok(clock.now() >= 3000)
    const ids = new Set(
      peers[0]!.submitted.map((one) => (one.kind === 'ballot' ? toHex(ballotId(one.ballot)) : '')),
    )
    assert.equal(ids.size, 1)
  })
})

describe('submission', () => {
  it('goes to a bounded number of peers', async () => {
    const { client, peers, chain } = await aScene({
      lies: Array.from({ length: SUBMIT_PEERS_MAX + 1 }, () => ({})),
    })
    const submitted = await client.submit([cast(aBallot(beleniosOf(chain, uuid), 1))])
    assert.equal(submitted.length, SUBMIT_PEERS_MAX)
    assert.equal(peers.filter((peer) => peer.submitted.length > 0).length, SUBMIT_PEERS_MAX)
  })

  it('is cut into requests of bounded size, and has an outcome for each transaction in order', async () => {
    const sizes: number[] = []
    const count: PeerLies = {
      submit: (batch) => {
        sizes.push(batch.length)
        return batch.map((_, i) => ({ code: i === 0 ? 'known' : 'accepted', detail: '' }))
      },
    }
    const { client, chain } = await aScene({ lies: [count] })
    const ballot = aBallot(beleniosOf(chain, uuid), 1)
    for (const [length, expected] of [
      [SUBMIT_BATCH_MAX, [SUBMIT_BATCH_MAX]],
      [SUBMIT_BATCH_MAX + 1, [SUBMIT_BATCH_MAX, 1]],
    ] as const) {
      sizes.length = 0
      const [submission] = await client.submit(Array.from({ length }, () => cast(ballot)))
      assert.deepEqual(sizes, expected)
      assert.deepEqual(
        submission!.outcomes.map(({ code }) => code),
        Array.from({ length }, (_, i) => (i % SUBMIT_BATCH_MAX === 0 ? 'known' : 'accepted')),
      )
    }
  })

  it('leaves out a peer that answers with another number of outcomes', async () => {
    const { client, chain, warnings } = await aScene({ lies: [{ submit: () => [] }, {}] })
    const submitted = await client.submit([cast(aBallot(beleniosOf(chain, uuid), 1))])
    assert.deepEqual(
      submitted.map(({ peer }) => peer),
      ['peer-2'],
    )
    assert.match(warnings.join(), /0 outcomes for 1 transactions/)
  })
})
