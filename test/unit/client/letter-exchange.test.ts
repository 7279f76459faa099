/**
 * A letter whose code a voter's device exchanges for a credential, against a peer whose chain is the test's.
 */
import { strict as assert } from 'node:assert'
import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import { toHex } from '../../../core/base/bytes.ts'
import type { RollEntry } from '../../../core/election/types.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
} from '../../../core/election/voters/credentials.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import {
  aHub,
  aPeer,
  aSleepClock,
  holding,
  type TestPeer,
  viewOf,
} from '../../support/client/certified-peers.ts'
import { createClient } from '../../support/client/client.ts'
import {
  aChainWithExchanges,
  anExchangeDraft,
  ENROLLED,
  exchangedBy,
} from '../../support/ledger/exchange-builders.ts'
import {
  aPreparation,
  aRoll,
  extend,
  seededRandom,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'

const CODE = createCredential(seededRandom('a letter'))
const FIRST = anExchangeDraft(0)
const RESERVE = anExchangeDraft(1, { isReserve: true })

/** Freezes an exchange whose roll has the ticket of the letter. */
function freeze(chain: TestChain, draft: ElectionDraft): void {
  const ticket = { credential: publicCredential(credentialSecret(draft.uuid, CODE)), weight: 1n }
  const roll = [...aRoll(2), ticket].sort((a, b) => (toHex(a.credential) < toHex(b.credential) ? -1 : 1))
  const { chunks, signatures } = aPreparation(chain.networkId, draft, roll satisfies RollEntry[])
  extend(chain, [...chunks, ...signatures])
}

/** A client whose ballots are in the next block. */
async function withClient<T>(chain: TestChain, use: (client: Client) => Promise<T>): Promise<T> {
  const { hub, transport } = await aHub()
  const known = new Set<Transaction>()
  const clock = aSleepClock(() => {
    const fresh = peer.submitted.filter((one) => !known.has(one)).slice(0, 1)
    for (const one of peer.submitted) known.add(one)
    if (fresh.length > 0) extend(chain, fresh)
  })
  const peer: TestPeer = await aPeer(hub, 'peer', () => viewOf(chain), holding(clock))
  try {
    return await use(
      createClient(
        { trust: { genesis: chain.genesis, networkId: chain.networkId }, peers: [peer.address] },
        { transport, ...clock },
      ),
    )
  } finally {
    await Promise.all([transport.stop(), peer.transport.stop()])
  }
}

const refusal = (chain: TestChain, uuid: string, code = CODE): Promise<string> =>
  withClient(chain, async (client) => {
    const prepared = await asResult(client.prepareExchange(uuid, code))
    assert(!prepared.ok, 'an exchange was prepared')
    return `${prepared.error.code}: ${prepared.error.detail}`
  })

describe('a letter for an exchange', () => {
  it('is exchanged for a credential of the election, and again, which the device then says', async () => {
    const chain = aChainWithExchanges([FIRST])
    freeze(chain, FIRST)
    extend(chain, [], FIRST.opensAt)
    for (const wasExchanged of [false, true])
      await withClient(chain, async (client) => {
        const prepared = await client.prepareExchange(FIRST.uuid, CODE)
        assert.equal(prepared.election, ENROLLED.uuid)
        assert.equal(prepared.wasExchanged, wasExchanged)
        await prepared.cast(10_000)
        const own = publicCredential(credentialSecret(ENROLLED.uuid, prepared.credential))
        assert.equal(exchangedBy(chain, [...chain.ballots.values()].at(-1)!), toHex(own))
      })
  })

  it('says from when to when, and what is possible afterwards', async () => {
    const chain = aChainWithExchanges([FIRST])
    freeze(chain, FIRST)
    assert.match(await refusal(chain, FIRST.uuid), /^not-open: letters can be exchanged from .* to /)
    extend(chain, [], FIRST.opensAt)
    const other = createCredential(seededRandom('another letter'))
    assert.match(await refusal(chain, FIRST.uuid, other), /^unknown-credential: /)
    extend(chain, [], FIRST.closesAt)
    assert.match(await refusal(chain, FIRST.uuid), /^not-open: .*vote with the credential .*on paper/)
    assert.match(await refusal(chain, ENROLLED.uuid), /^exchange-invalid: .*give the id of the exchange/)
  })

  it('is valid for the exchange in reserve, if the first one was abandoned', async () => {
    const chain = aChainWithExchanges([FIRST, RESERVE])
    freeze(chain, RESERVE)
    extend(chain, [], RESERVE.opensAt)
    await withClient(chain, async (client) => {
      const prepared = await client.prepareExchange(FIRST.uuid, CODE)
      await prepared.cast(10_000)
      assert.equal([...chain.ballots.values()].at(-1)?.uuid, RESERVE.uuid)
    })
  })
})
