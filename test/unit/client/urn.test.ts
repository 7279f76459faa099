import { strict as assert } from 'node:assert'
import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import type { TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import { type PeerLies, type PeerView, viewOf } from '../../support/client/certified-peers.ts'
import {
  aBallot,
  aChain,
  aGenesis,
  anOpenElection,
  aStrike,
  beleniosOf,
  cast,
  closeElection,
  extend,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { aClientOf } from '../../support/liars/scene.ts'

type Strike = TransactionOf<'rollStrike'>

/**
 * A closed election in which one voter of three, who had voted twice, was struck off; by lists that
 * validators took unseen, where they are changed.
 */
function aClosedElection(change: (strike: Strike) => Strike = (same) => same): {
  readonly chain: TestChain
  readonly uuid: string
} {
  const chain = aChain(aGenesis({ validators: 4 }))
  const uuid = anOpenElection(chain)
  for (const [i, voter] of [0, 1, 2, 0].entries())
    extend(chain, [cast(aBallot(beleniosOf(chain, uuid), voter, [[1, 0]], `${i}`))])
  extend(
    chain,
    ['registrar 1', 'registrar 3'].map((name) => change(aStrike(chain, uuid, name, [0]) as Strike)),
    chain.state.head.time + 1,
    () => true,
  )
  closeElection(chain, uuid)
  return { chain, uuid }
}

const { chain, uuid } = aClosedElection()
const view = viewOf(chain)

async function aClient(lies: PeerLies = {}, seen: PeerView = view): Promise<Client> {
  const scene = { chain, view, earlier: { uuid, ballotsRoot: new Uint8Array(32), ballots: 0, height: 1 } }
  const peer = { view: seen, lies }
  return (await aClientOf(scene, [peer, peer])).client
}

describe('all ballots of an election', () => {
  it('are those of the archive and those of voters struck off', async () => {
    const client = await aClient()
    assert.deepEqual(await client.urn(await client.export(uuid)), {
      ballots: 4,
      leftOut: 2,
      struck: 1,
    })
  })

  it('are those of the archive where nobody was struck off', async () => {
    const client = await aClient()
    const certified = await client.export(uuid)
    const { paper: _, ...record } = certified.record
    assert.equal(await client.urn({ ...certified, record }), undefined)
  })

  it('T25 are not others on the word of peers that keep some back, move them or show others', async () => {
    for (const leftOut of [
      () => [],
      ([first]) => [first!, first!],
      ([first, second]) => [first!, { ...second!, position: 2 }],
      ([first, second]) => [
        { ...first!, transaction: second!.transaction },
        { ...second!, transaction: first!.transaction },
      ],
      ([first]) => [{ ...first!, transaction: new Uint8Array(3) }],
    ] satisfies PeerLies['leftOut'][]) {
      const client = await aClient({ leftOut })
      const said = await asResult(client.urn(await client.export(uuid)))
      assert.ok(!said.ok && said.error.code === 'untrusted-answer', leftOut.toString())
    }
  })

  it('T12 do not add up where validators certified a list that its registrar has not signed', async () => {
    const { chain: forged, uuid: of } = aClosedElection((strike) => ({
      ...strike,
      signature: strike.signature.map((byte) => byte ^ 1),
    }))
    const peer = { view: viewOf(forged) }
    const earlier = { uuid: of, ballotsRoot: new Uint8Array(32), ballots: 0, height: 1 }
    const { client } = await aClientOf({ chain: forged, view: peer.view, earlier }, [peer, peer])
    const said = await asResult(client.urn(await client.export(of)))
    assert.ok(!said.ok && said.error.code === 'urn-wrong')
    assert.match(said.error.detail, /not signed by its registrar/)
  })

  it('T12 T25 do not add up where validators certified that a ballot is left out whose voter nobody has struck off', async () => {
    const client = await aClient()
    const certified = await client.export(uuid)
    const { draft, paper } = certified.record
    // As if one more signature had been needed than there is.
    const record = {
      ...certified.record,
      draft: { ...draft, registrarThreshold: 3 },
      paper: { ...paper!, struck: 0 },
    }
    const said = await asResult(client.urn({ ...certified, record }))
    assert.ok(!said.ok && said.error.code === 'urn-wrong')
    assert.match(said.error.detail, /was left out, although too few registrars/)
    const other = await asResult(
      client.urn({
        ...certified,
        record: { ...certified.record, paper: { ...paper!, struck: 2 } },
      }),
    )
    assert.ok(!other.ok && other.error.code === 'urn-wrong')
  })
})
