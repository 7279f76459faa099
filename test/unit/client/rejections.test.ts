/** When a client believes that a transaction is refused. */

import { strict as assert } from 'node:assert'
import { send, UnconfirmedRejectionError } from '../../../apps/office/network/transactions.ts'
import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import { RESUBMIT_AFTER_MS } from '../../../client/limits.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import {
  aHub,
  aPeer,
  aSleepClock,
  holding,
  type PeerLies,
  viewOf,
} from '../../support/client/certified-peers.ts'
import { createClient } from '../../support/client/client.ts'
import {
  aBallot,
  beleniosOf,
  cast,
  closeElection,
  extend,
  seededRandom,
} from '../../support/ledger/ledger-builders.ts'
import { aVotersElection, CREDENTIALS, VOTERS_UUID as uuid } from '../../support/ledger/voters-election.ts'

/**
 * Peers that give these answers in turn, and then repeat the last. All but the first peer put what they take
 * in a block.
 */
async function aScene(...answers: readonly (readonly string[])[]) {
  const chain = aVotersElection()
  const { hub, transport } = await aHub()
  const taken: Transaction[] = []
  const clock = aSleepClock(() => void extend(chain, taken.splice(0).slice(0, 1)))
  const peers: string[] = []
  for (const [i, codes] of answers.entries()) {
    let turn = 0
    const submit: PeerLies['submit'] = (batch) => {
      const code = codes[Math.min(turn++, codes.length - 1)]!
      if (code === 'silent') throw new Error('no answer')
      if (code === 'garbage') return []
      if (code === 'accepted' && i > 0) taken.push(...batch)
      return batch.map(() => ({ code, detail: 'so it says' }))
    }
    peers.push(
      (await aPeer(hub, `peer-${i + 1}`, () => viewOf(chain), { ...holding(clock), submit })).address,
    )
  }
  const client: Client = createClient(
    { trust: { genesis: chain.genesis, networkId: chain.networkId }, peers },
    { transport, random: seededRandom('voter'), now: clock.now, sleep: clock.sleep },
  )
  const vote = async (before = (): unknown => undefined): Promise<string> => {
    const prepared = await asResult(client.prepare(uuid, CREDENTIALS[0]!, [[1, 0]]))
    assert.ok(prepared.ok)
    before()
    const voted = await asResult(prepared.value.cast(2 * RESUBMIT_AFTER_MS))
    return voted.ok ? 'final' : voted.error.code
  }
  return {
    chain,
    client,
    clock,
    taken,
    vote,
    send: () => send({ client }, [cast(aBallot(beleniosOf(chain, uuid), 1))]),
  }
}

describe('refusals: a peer that lies about a ballot', () => {
  for (const lie of ['struck-off', 'ballot-invalid', 'garbage'])
    for (const first of ['busy', 'silent'])
      it(`does not end the cast with ${lie} while the honest peer is ${first}`, async () => {
        assert.equal(await (await aScene([lie], [first, 'accepted'])).vote(), 'final')
      })

  it('cannot make the client state what certified state does not show, even as the only peer', async () => {
    for (const lie of ['struck-off', 'not-open', 'unknown-credential'])
      assert.equal(await (await aScene([lie])).vote(), 'not-final-in-time')
  })

  it('cannot hide that a ballot came too late, which the voter is told in these words', async () => {
    const { client, chain } = await aScene(['accepted'], ['not-open'])
    const prepared = await client.prepare(uuid, CREDENTIALS[0]!, [[1, 0]])
    closeElection(chain, uuid)
    await assert.rejects(prepared.cast(), { code: 'not-open', message: /^this ballot came too late/ })
    await assert.rejects(client.prepare(uuid, CREDENTIALS[1]!, [[1, 0]]), {
      code: 'not-open',
      message: /^it is too late to vote: .* closed at /,
    })
  })

  it('is not assumed if a refusal is proved or most peers give it, although one peer is dead', async () => {
    const closed = await aScene(['not-open'], ['silent'])
    assert.equal(await closed.vote(() => closeElection(closed.chain, uuid)), 'not-open')
    const full = await aScene(['board-full'], ['board-full'], ['silent'])
    assert.equal(await full.vote(), 'board-full')
    for (const { clock } of [closed, full]) assert.ok(clock.now() < RESUBMIT_AFTER_MS)
  })
})

describe("refusals: a peer that lies about an office's transaction", () => {
  for (const [lie, first] of [
    ['already-struck', 'busy'],
    ['wrong-phase', 'silent'],
    ['known', 'busy'],
  ] as const)
    it(`does not keep it from an honest peer that is ${first} by saying ${lie}`, async () => {
      const scene = await aScene([lie], [first, 'accepted'])
      await scene.send()
      assert.equal(scene.taken.length, 1)
    })

  it('is not believed that voters are struck off already, if the other peer stays silent', async () => {
    await assert.rejects((await aScene(['already-struck'], ['silent'])).send(), UnconfirmedRejectionError)
  })

  it('does not choose the reason of a refusal, which comes at once although one peer is dead', async () => {
    const refusing = ['wrong-phase', 'accepted']
    const scene = await aScene(['already-struck'], refusing, refusing, refusing, ['silent'])
    await assert.rejects(scene.send(), { code: 'wrong-phase' })
  })
})
