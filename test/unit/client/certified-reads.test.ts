import { strict as assert } from 'node:assert'
import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import { unwrap } from '../../../core/base/result.ts'
import { encodePoint, GENERATOR, multiply } from '../../../core/crypto/group.ts'
import { randomScalar } from '../../../core/crypto/random.ts'
import { createTrusteeKey, encodeTrusteeKey } from '../../../core/election/dkg/trustee-keys.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import { proveNoElection } from '../../../core/ledger/proofs/absence.ts'
import { verifyCeremony } from '../../../core/ledger/proofs/verify-proofs.ts'
import { encodeCeremony } from '../../../core/ledger/record/ceremony-ssz.ts'
import { encodeRecord } from '../../../core/ledger/record/record.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { NetworkError } from '../../../network/network-error.ts'
import {
  aCopy,
  aHub,
  aPeer,
  aSleepClock,
  certify,
  type ElectionResponse,
  electionResponse,
  flipped,
  type PeerLies,
  type PeerView,
  type TestPeer,
  viewOf,
} from '../../support/client/certified-peers.ts'
import { createClient } from '../../support/client/client.ts'
import {
  aBallot,
  aChain,
  aDecryption,
  aDraft,
  aGenesis,
  anOpenElection,
  beleniosOf,
  cast,
  closeElection,
  extend,
  recordOf,
  seededRandom,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'

/**
 * A client of peers that each hold a view and lie as they are told; the chain's network has four validators.
 */
async function aClient(
  chain: TestChain,
  peers: readonly { readonly view: PeerView; readonly lies?: PeerLies }[],
): Promise<{ readonly client: Client; readonly warnings: string[]; readonly peers: readonly TestPeer[] }> {
  const { hub, transport } = await aHub()
  const started: TestPeer[] = []
  for (const [i, { view, lies }] of peers.entries())
    started.push(await aPeer(hub, `peer-${i + 1}`, () => view, lies))
  const warnings: string[] = []
  const client = createClient(
    {
      trust: { genesis: chain.genesis, networkId: chain.networkId },
      peers: started.map(({ address }) => address),
    },
    {
      transport,
      random: seededRandom('client'),
      ...aSleepClock(),
      onWarning: (warning) => warnings.push(warning),
    },
  )
  return { client, warnings, peers: started }
}

/** A tallied election, made once: each caller gets a chain of its own that begins with it. */
const anElectionWithResult = (() => {
  let made: { readonly chain: TestChain; readonly uuid: string } | undefined
  return (): { readonly chain: TestChain; readonly uuid: string } => {
    made ??= makeElectionWithResult()
    return { uuid: made.uuid, chain: aCopy(made.chain) }
  }
})()

function makeElectionWithResult(): { readonly chain: TestChain; readonly uuid: string } {
  const chain = aChain(aGenesis({ validators: 4 }))
  const uuid = anOpenElection(chain)
  const election = beleniosOf(chain, uuid)
  extend(chain, [cast(aBallot(election, 0)), cast(aBallot(election, 1))])
  closeElection(chain, uuid)
  extend(chain, [aDecryption(chain, uuid, 'validator 1'), aDecryption(chain, uuid, 'validator 2')])
  return { chain, uuid }
}

/** A lie that rewrites the record and keeps everything around it. */
function withRecord(
  chain: TestChain,
  uuid: string,
  change: (record: ElectionRecord) => ElectionRecord,
): PeerLies {
  return {
    election: (answer) => ({
      ...answer,
      record: { ...answer.record!, record: encodeRecord(change(recordOf(chain, uuid))) },
    }),
  }
}

async function expectLeftOut(chain: TestChain, uuid: string, lies: PeerLies): Promise<void> {
  const view = viewOf(chain)
  const { client, warnings } = await aClient(chain, [{ view, lies }, { view }, { view }])
  const read = await client.election(uuid)
  assert.deepEqual(encodeRecord(read.record), encodeRecord(recordOf(chain, uuid)))
  assert.equal(warnings.length, 1)
  assert.match(warnings[0]!, /^peer peer-1 is left out: /)
  await client.election(uuid)
  assert.equal(warnings.length, 1, 'a peer that lied is not asked again')
  const alone = await aClient(chain, [{ view, lies }])
  const refused = await asResult(alone.client.election(uuid))
  assert.ok(!refused.ok)
  assert.equal(refused.error.code, 'untrusted-answer')
  assert.match(refused.error.detail, /peer-1/)
}

describe('certified reads', () => {
  it('believes a record under a head that a quorum signed', async () => {
    const { chain, uuid } = anElectionWithResult()
    const view = viewOf(chain)
    const { client, warnings } = await aClient(chain, [{ view }, { view }])
    const read = await client.election(uuid)
    assert.equal(read.height, chain.state.head.height)
    assert.equal(read.time, chain.state.head.time)
    assert.deepEqual(read.ceremony, electionCeremony(chain.state, uuid))
    assert.deepEqual(read.record.result, recordOf(chain, uuid).result)
    assert.deepEqual(warnings, [])
  })

  it('takes the newest head of the peers it asked', async () => {
    const chain = aChain(aGenesis({ validators: 4 }))
    const uuid = anOpenElection(chain)
    const old = viewOf(chain)
    extend(chain, [cast(aBallot(beleniosOf(chain, uuid), 0))])
    const { client, warnings } = await aClient(chain, [{ view: old }, { view: viewOf(chain) }])
    assert.equal((await client.election(uuid)).record.ballots, 1)
    assert.deepEqual(warnings, [], 'to be behind is no lie')
  })

  it('T26 leaves out a peer that shows another election key', async () => {
    const { chain, uuid } = anElectionWithResult()
    const electionKey = encodePoint(multiply(GENERATOR, 5n))
    await expectLeftOut(
      chain,
      uuid,
      withRecord(chain, uuid, (record) => ({ ...record, electionKey })),
    )
  })

  it('T26 leaves out a peer that shows another result', async () => {
    const { chain, uuid } = anElectionWithResult()
    await expectLeftOut(
      chain,
      uuid,
      withRecord(chain, uuid, (record) => ({ ...record, result: [[2n, 0n]] })),
    )
  })

  it('T24 T26 leaves out a peer that shows another ceremony, or none', async () => {
    const { chain, uuid } = anElectionWithResult()
    const ceremony = electionCeremony(chain.state, uuid) ?? assert.fail('no ceremony')
    const other = encodeCeremony({ ...ceremony, attempt: ceremony.attempt + 1 })
    await expectLeftOut(chain, uuid, { election: (answer) => ({ ...answer, ceremony: other }) })
    await expectLeftOut(chain, uuid, {
      election: ({ head, record }) => ({ head, ...(record === undefined ? {} : { record }) }),
    })
    const { client } = await aClient(chain, [{ view: viewOf(chain) }])
    assert.deepEqual((await client.election(uuid)).ceremony, ceremony)
  })

  it('T26 leaves out a peer that hides an election, with a proof that is none', async () => {
    const { chain, uuid } = anElectionWithResult()
    const view = viewOf(chain)
    const absence = proveNoElection(chain.state, 'NoSuchVote1234')!
    await expectLeftOut(chain, uuid, { election: ({ head }) => ({ head }) })
    await expectLeftOut(chain, uuid, { election: ({ head }) => ({ head, absence }) })
    await expectLeftOut(chain, uuid, { election: () => electionResponse(view, 'NoSuchVote1234') })
  })

  it('does not call a peer a liar that stands below the height of the proof', async () => {
    const chain = aChain(aGenesis({ validators: 4 }))
    extend(chain, [])
    const before = viewOf(chain)
    const uuid = anOpenElection(chain)
    const { client, warnings } = await aClient(chain, [{ view: before }, { view: viewOf(chain) }])
    assert.ok((await asResult(client.election(uuid))).ok)
    assert.deepEqual(warnings, [])
  })

  it('T26 leaves out a peer that answers with another election', async () => {
    const { chain, uuid } = anElectionWithResult()
    const other = anOpenElection(chain, {
      draft: {
        uuid: createUuid(seededRandom('another')),
        opensAt: chain.state.head.time + 10_000,
        closesAt: chain.state.head.time + 20_000,
      },
    })
    const view = viewOf(chain)
    const lies: PeerLies = { election: () => electionResponse(view, other) }
    await expectLeftOut(chain, uuid, lies)
  })

  for (const [lie, change] of Object.entries<
    (chain: TestChain, answer: ElectionResponse) => ElectionResponse
  >({
    'a certificate of too few validators': (chain, answer) => ({
      ...answer,
      head: certify(chain, chain.blocks.at(-1)!.header, [0, 1]),
    }),
    'a certificate with a forged signature': (_, answer) => ({
      ...answer,
      head: { ...answer.head, certificate: flipped(answer.head.certificate) },
    }),
    'the certificate of another block': (chain, answer) => ({
      ...answer,
      head: { ...answer.head, certificate: certify(chain, chain.blocks.at(-2)!.header).certificate },
    }),
    'a header that nobody signed': (_, answer) => ({
      ...answer,
      head: { ...answer.head, header: flipped(answer.head.header, 40) },
    }),
    'a header of another network, signed by the same validators': (chain, answer) => ({
      ...answer,
      head: certify(chain, { ...chain.blocks.at(-1)!.header, networkId: new Uint8Array(32) }),
    }),
    'a header that names other validators': (chain, answer) => ({
      ...answer,
      head: certify(chain, { ...chain.blocks.at(-1)!.header, validatorsRoot: new Uint8Array(32) }),
    }),
    'a branch that leads elsewhere': (_, answer) => ({
      ...answer,
      record: { ...answer.record!, branch: answer.record!.branch.map((hash) => flipped(hash)) },
    }),
    'a record without its ceremony': (_, { head, record }) => ({ head, record: record! }),
    'a ceremony that cannot be read': (_, answer) => ({ ...answer, ceremony: new Uint8Array(3) }),
    'a ceremony with another key of a trustee': (chain, { head, record, ceremony: bytes }) => {
      const ceremony = unwrap(verifyCeremony(recordOf(chain, aDraft().uuid), bytes!))
      const random = seededRandom('another key')
      const key = encodeTrusteeKey(createTrusteeKey(randomScalar(random), random))
      const mandatory = ceremony.mandatory.with(0, { ...ceremony.mandatory[0], key })
      const forged = encodeCeremony({ ...ceremony, mandatory })
      return { head, record: record!, ceremony: forged }
    },
    'a record at another place': (_, answer) => ({
      ...answer,
      record: { ...answer.record!, index: answer.record!.index + 1 },
    }),
  }))
    it(`T26 leaves out a peer that brings ${lie}`, async () => {
      const { chain, uuid } = anElectionWithResult()
      await expectLeftOut(chain, uuid, { election: (answer) => change(chain, answer) })
    })

  it('reports a fork when a quorum signed two blocks at one height', async () => {
    const chain = aChain(aGenesis({ validators: 4 }))
    const uuid = anOpenElection(chain)
    const twin = aCopy(chain)
    const election = beleniosOf(chain, uuid)
    extend(chain, [cast(aBallot(election, 0))])
    extend(twin, [cast(aBallot(election, 1))])
    const { client } = await aClient(chain, [{ view: viewOf(chain) }, { view: viewOf(twin) }])
    const read = await asResult(client.election(uuid))
    assert.ok(!read.ok)
    assert.equal(read.error.code, 'fork')
    assert.match(read.error.detail, /peer-1.*peer-2/)
  })

  it('T29 reports a fork between heads of different heights, whichever peer is asked first', async () => {
    const chain = aChain(aGenesis({ validators: 4 }))
    const uuid = anOpenElection(chain)
    const twin = aCopy(chain)
    const election = beleniosOf(chain, uuid)
    extend(chain, [cast(aBallot(election, 0))])
    for (const voter of [1, 2]) extend(twin, [cast(aBallot(election, voter))])
    const views = [{ view: viewOf(chain) }, { view: viewOf(twin) }]
    for (const peers of [views, [...views].reverse()]) {
      const { client } = await aClient(chain, peers)
      const read = await asResult(client.election(uuid))
      assert.ok(!read.ok && read.error.code === 'fork')
      const again = await asResult(client.election(uuid))
      assert.ok(!again.ok && again.error.code === 'fork', 'and it stays so')
      const exported = await asResult(client.export(uuid))
      assert.ok(!exported.ok && exported.error.code === 'fork')
    }
  })

  it('T26 does not believe the higher head of a peer that does not show what lies below it', async () => {
    const chain = aChain(aGenesis({ validators: 4 }))
    const uuid = anOpenElection(chain)
    const twin = aCopy(chain)
    const election = beleniosOf(chain, uuid)
    extend(chain, [cast(aBallot(election, 0))])
    for (const voter of [1, 2]) extend(twin, [cast(aBallot(election, voter))])
    const honest = { view: viewOf(chain) }
    const refuses: PeerLies = {
      light: () => {
        throw new NetworkError('refused', 'not for you')
      },
    }
    const forges: PeerLies = {
      light: (blocks) => blocks.map((block) => ({ ...block, certificate: new Uint8Array(3) })),
    }
    for (const lies of [refuses, forges])
      for (const peers of [
        [{ view: viewOf(twin), lies }, honest, honest],
        [honest, { view: viewOf(twin), lies }, honest],
      ]) {
        const { client } = await aClient(chain, peers)
        assert.equal((await client.election(uuid)).record.ballots, 1)
      }
  })

  it('notices a fork between two reads, too', async () => {
    const chain = aChain(aGenesis({ validators: 4 }))
    const uuid = anOpenElection(chain)
    const twin = aCopy(chain)
    const election = beleniosOf(chain, uuid)
    extend(chain, [cast(aBallot(election, 0))])
    extend(twin, [cast(aBallot(election, 1))])
    let view = viewOf(chain)
    const { hub, transport } = await aHub()
    const peer = await aPeer(hub, 'peer-1', () => view)
    const client = createClient(
      { trust: { genesis: chain.genesis, networkId: chain.networkId }, peers: [peer.address] },
      { transport, random: seededRandom('client'), ...aSleepClock() },
    )
    assert.ok((await asResult(client.election(uuid))).ok)
    view = viewOf(twin)
    const read = await asResult(client.election(uuid))
    assert.ok(!read.ok && read.error.code === 'fork')
  })

  it('says which election is unknown, and that no peer answers', async () => {
    const { chain } = anElectionWithResult()
    const view = viewOf(chain)
    const known = await asResult(
      (await aClient(chain, [{ view }, { view }])).client.election('NoSuchVote1234'),
    )
    assert.ok(!known.ok && known.error.code === 'unknown-election')
    for (const text of ['', 'a'.repeat(300), '../..', 'with space 1234']) {
      const read = await asResult((await aClient(chain, [{ view }, { view }])).client.election(text))
      assert.ok(!read.ok && read.error.code === 'unknown-election', text)
    }
    const silent = await aClient(chain, [{ view }])
    await silent.peers[0]!.transport.stop()
    const read = await asResult(silent.client.election('NoSuchVote1234'))
    assert.ok(!read.ok && read.error.code === 'no-peer')
  })

  it('believes one peer that there is no election, whoever it is: it is proved', async () => {
    const { chain, uuid } = anElectionWithResult()
    const view = viewOf(chain)
    const { client, warnings } = await aClient(chain, [
      { view, lies: { election: ({ head }) => ({ head }) } },
      { view },
    ])
    const read = await asResult(client.election('NoSuchVote1234'))
    assert.ok(!read.ok && read.error.code === 'unknown-election')
    assert.equal(warnings.length, 1)
    assert.ok((await asResult(client.election(uuid))).ok)
  })

  it('waits until a record fulfils the condition, and no longer than it was told', async () => {
    const chain = aChain(aGenesis({ validators: 4 }))
    const uuid = anOpenElection(chain)
    const { hub, transport } = await aHub()
    const peer = await aPeer(hub, 'peer-1', () => viewOf(chain))
    const clock = aSleepClock((now) => {
      if (now === 1000) extend(chain, [cast(aBallot(beleniosOf(chain, uuid), 0))])
    })
    const client = createClient(
      { trust: { genesis: chain.genesis, networkId: chain.networkId }, peers: [peer.address] },
      { transport, random: seededRandom('client'), ...clock },
    )
    assert.ok((await asResult(client.waitFor(uuid, (record) => record.ballots === 1, 5000))).ok)
    const late = await asResult(client.waitFor(uuid, (record) => record.ballots === 2, 5000))
    assert.ok(!late.ok && late.error.code === 'not-final-in-time')
    assert.equal(clock.now(), 1000 + 5000)
  })
})
