/** Daemons answer requests for the envelopes of return codes. */

import { strict as assert } from 'node:assert'
import { unwrap } from '../../../core/base/result.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { recorded } from '../../../core/election/ballots/opening.ts'
import { openEnvelopes, verifyEnvelopes } from '../../../core/election/return-codes/envelopes.ts'
import { verifyShare } from '../../../core/election/return-codes/key.ts'
import type { PlanChange } from '../../../core/ledger/types.ts'
import { encodeEnvelopesRequest } from '../../../network/messages/queries.ts'
import { NetworkError } from '../../../network/network-error.ts'
import { derivePeerName } from '../../../network/peers/peer-id.ts'
import type { Transport } from '../../../network/types.ts'
import type { Sealer } from '../../../node/keys/trustee/sealer.ts'
import { MAX_OLDER_HOST_REQUESTS, MAX_OLDER_REQUESTS } from '../../../node/trustee/limits.ts'
import { aRequest, aSignature, credentialOf } from '../../support/ledger/changes.ts'
import { aStrike, cast, secretOf, seededRandom } from '../../support/ledger/ledger-builders.ts'
import {
  aDisk,
  aNodeNetwork,
  chainViewIn,
  electionAt,
  minHeight,
  type NodeNetwork,
  nameOf,
} from '../../support/node/node-network.ts'
import { aNewestNetwork, anElectionWithReturnCodes } from '../../support/node/return-codes.ts'
import { createInlineSealer } from '../../support/trustees/inline-sealer.ts'

const ALL = [0, 1, 2, 3]
const [YES, NO] = [0, 1]

/** Opens an election with four voters on four nodes. Three of them suffice for digits. */
async function aScene(network: NodeNetwork, openMs = 60_000) {
  const opensAt = network.clock.now() + 6000
  const { uuid, letterOf } = await anElectionWithReturnCodes(network, {
    voters: 4,
    draft: { opensAt, closesAt: opensAt + openMs },
    provisions: { spares: 1 },
  })
  const { networkId } = network
  const [election, key] = [electionAt(network, 0, uuid), network.record(0, uuid)!.returnKey!]
  const device = await aClient(network, 'device')
  /** Returns a node's answer, or the text of its refusal. */
  const ask = async (index: number, voter?: number, from = device): Promise<Uint8Array | string> => {
    const request = encodeEnvelopesRequest({
      uuid,
      ...(voter !== undefined && { credential: credentialOf(voter) }),
    })
    try {
      for await (const chunk of from.request(nameOf(index), 'envelopes', request)) return chunk
    } catch (error) {
      if (error instanceof NetworkError) return error.message
    }
    return assert.fail('neither an answer nor a refusal')
  }
  const aBallotFor = (voter: number, choice: number) => {
    const answers = [[Number(choice === YES), Number(choice === NO)]]
    const { random, drawn } = recorded(seededRandom(`${voter} ${choice}`))
    const asked = {
      networkId,
      election,
      key,
      ballot: unwrap(createBallot(election, secretOf(voter), answers, random)),
    }
    /** Whether the answers of these nodes give the digits that the letter has beside the choice. */
    const isConfirmedBy = async (nodes: readonly number[]): Promise<boolean> => {
      const sent = await Promise.all(nodes.map((index) => ask(index, voter)))
      const verified = sent.flatMap((one) => {
        const checked = typeof one === 'string' ? undefined : verifyEnvelopes(asked, one)
        return checked?.ok ? [checked.value] : []
      })
      if (verified.length === 0) return false
      const digits = openEnvelopes(asked, verified, { answers, randomness: drawn() })
      assert.deepEqual([verified.length, digits], [nodes.length, [[letterOf(credentialOf(voter))[choice]]]])
      return true
    }
    return { transaction: cast(asked.ballot), isConfirmedBy }
  }
  const untilAll = (holds: (record: NonNullable<ReturnType<NodeNetwork['record']>>) => boolean) =>
    network.runUntil(() => ALL.every((index) => holds(network.record(index, uuid)!)), 120_000, `${holds}`)
  const vote = async (voter: number) => {
    const [before, ballot] = [network.record(0, uuid)!.ballots, aBallotFor(voter, YES)]
    assert.equal(await network.submit(0, ballot.transaction), 'accepted')
    await untilAll(({ ballots }) => ballots > before)
    return ballot
  }
  const change = async (change: PlanChange): Promise<void> => {
    const request = aRequest(change)
    for (const registrar of [1, 2])
      assert.equal(
        await network.submit(0, aSignature(chainViewIn(network), uuid, registrar, request)),
        'accepted',
      )
    await untilAll(({ changes }) => changes?.made.at(-1)?.request.change.kind === change.kind)
  }
  return { uuid, key, ask, aBallotFor, untilAll, vote, change }
}

async function aClient({ hub }: NodeNetwork, name: string): Promise<Transport> {
  const transport = hub.transport(name)
  await transport.start()
  return transport
}

describe('a sentry', () => {
  it('takes ballots and gives the return codes of the validator that has published its address', async () => {
    const [hidden, sentry] = [derivePeerName(new Uint8Array(32).fill(1)), ALL.length]
    const published = ['7000', '443/https'].map((port) => `/dns/vote.example/tcp/${port}/p2p/${hidden}`)
    const network = aNodeNetwork(4, undefined, undefined, { addresses: { [nameOf(3)]: published } })
    for (const other of ['device', ...ALL.map(nameOf)]) network.hub.cut(hidden, other)
    for (const index of [0, 1, 2]) await network.start(index)
    await network.start(3, { transport: network.hub.transport(hidden) })
    await network.start(sentry, aDisk(), { keys: {}, pages: { address: 'https://vote.example' } })
    await network.runUntil(() => minHeight(network) > 0, 10_000, 'the first block')
    const { aBallotFor, untilAll, ask } = await aScene(network)
    const ballot = aBallotFor(0, YES)
    assert.equal(await network.submit(sentry, ballot.transaction), 'accepted')
    await untilAll(({ ballots }) => ballots > 0)
    assert.ok(await ballot.isConfirmedBy([0, 1, sentry]))
    const crowd = await Promise.all(Array.from({ length: 8 }, () => ask(sentry, 0)))
    assert.ok(crowd.every((answer) => answer instanceof Uint8Array))
    assert.match(`${await ask(sentry, 1)}`, /no ballot of this credential counts/)
    await network.stopAll()
  })
})

describe('the trustees of an election with return codes', () => {
  let network: NodeNetwork
  beforeEach(async () => {
    network = await aNewestNetwork(4)
  })
  afterEach(async () => {
    const failures = [...network.running.values()].flatMap(({ failures }) => failures)
    await network.stopAll()
    assert.deepEqual(failures, [])
  })

  it('answer none of two ballots until one is final, also across a round change and a restart', async () => {
    const { uuid, ask, aBallotFor, untilAll } = await aScene(network)
    const links = [0, 1].flatMap((a) => [2, 3].map((b) => [nameOf(a), nameOf(b)] as const))
    for (const link of links) network.hub.cut(...link)
    const [yes, no] = [aBallotFor(0, YES), aBallotFor(0, NO)]
    assert.equal(await network.submit(0, yes.transaction), 'accepted')
    assert.equal(await network.submit(2, no.transaction), 'accepted')
    const rounds: number[] = []
    network.running.get(0)!.node.chain.onCommit(({ round }) => rounds.push(round))
    // Each half has its ballot in the pools, and one of them also in a proposal.
    await network.run(10_000)
    for (const index of ALL) assert.match(String(await ask(index, 0)), /no ballot of this credential counts/)
    await network.stop(1)
    await network.start(1)
    for (const link of links) network.hub.heal(...link)
    await untilAll(({ ballots }) => ballots > 0)
    await network.run(5000)
    assert.ok(rounds[0]! > 0)
    const confirmed = [await yes.isConfirmedBy(ALL), await no.isConfirmedBy(ALL)]
    assert.deepEqual([confirmed.toSorted(), network.record(0, uuid)!.ballots], [[false, true], 1])
    await network.stop(2)
    await network.start(2)
    assert.deepEqual([await yes.isConfirmedBy(ALL), await no.isConfirmedBy(ALL)], confirmed)
  })

  it('answer after the result, but not for a voter who is removed or struck off', async () => {
    const { uuid, ask, untilAll, vote, change } = await aScene(network, 4000)
    const ballots = [await vote(0), await vote(1), await vote(2)]
    for (const ballot of ballots) assert.ok(await ballot.isConfirmedBy([0, 1, 3]))
    await change({ kind: 'remove', credential: credentialOf(1) })
    for (const name of ['registrar 1', 'registrar 2'])
      await network.submit(0, aStrike(chainViewIn(network), uuid, name, [2]))
    await untilAll(({ phase }) => phase === 'tallied')
    assert.ok(await ballots[0]!.isConfirmedBy([1, 2, 3]))
    for (const voter of [1, 2, 3, 99])
      assert.match(String(await ask(0, voter)), /no ballot of this credential/)
  })

  it('prove their shares, and answer nothing without the seed or after a cancellation', async () => {
    const { uuid, key, ask, vote, change } = await aScene(network)
    const ballot = await vote(0)
    const place = { networkId: network.networkId, uuid }
    for (const index of ALL)
      assert.equal(unwrap(verifyShare(key, place, (await ask(index)) as Uint8Array)), index + 1)
    await network.stop(3)
    await network.start(3, {}, { keys: {} })
    assert.match(String(await ask(3, 0)), /has no share/)
    assert.ok(await ballot.isConfirmedBy([0, 1, 2]))
    await change({ kind: 'cancel' })
    assert.match(String(await ask(0, 0)), /cancelled/)
  })

  it('agree on blocks and serve a new ballot while a flood for an old one waits for their thread', async () => {
    const { ask, vote } = await aScene(network)
    await vote(0)
    const inline = createInlineSealer('held')
    const held: (() => void)[] = []
    let isHolding = true
    const sealer: Sealer = {
      ...inline,
      seal: async (job) => {
        if (isHolding) await new Promise<void>((resolve) => held.push(resolve))
        return inline.seal(job)
      },
    }
    // After a restart, each ballot is an old one.
    await network.stop(1)
    await network.start(1, { sealer })
    const flood: Promise<Uint8Array | string>[] = []
    for (let host = 0; host <= MAX_OLDER_REQUESTS / MAX_OLDER_HOST_REQUESTS; host++) {
      const from = await aClient(network, `stranger ${host}`)
      for (let i = 0; i <= MAX_OLDER_HOST_REQUESTS; i++) flood.push(ask(1, 0, from))
    }
    await vote(1)
    const own = [ask(1, 1), ask(1, 1), ask(1, 1)]
    await network.run(100)
    assert.equal(held.length, 2, 'one job of the flood, and one for the new ballot')
    held[1]!()
    const answers = await Promise.all(own)
    assert.ok(answers[0] instanceof Uint8Array)
    assert.deepEqual(answers, Array(3).fill(answers[0]))
    isHolding = false
    held[0]!()
    const served = (await Promise.all(flood)).filter((answer) => !/busy/.test(String(answer)))
    assert.equal(served.length, MAX_OLDER_REQUESTS)
  })
})
