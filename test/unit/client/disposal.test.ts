/** What clients read after a disposal or a removal, from honest peers and from peers that cut too much. */
import { strict as assert } from 'node:assert'
import { type Client, wrapReader } from '../../../client/connection/client.ts'
import { loadApiElection } from '../../../client/queries/api-election.ts'
import type { RecordedAct } from '../../../client/records/types.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import { isStub } from '../../../core/ledger/blocks/cut-block.ts'
import type { Measure } from '../../../core/ledger/state/measure.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { DISPOSED_OF, LACKING_HISTORY, NetworkError } from '../../../network/network-error.ts'
import { cutCertified, type PeerLies } from '../../support/client/certified-peers.ts'
import { RecordedChain } from '../../support/client/listeners.ts'
import { aCouncil, aCouncilDraft, aPortrait } from '../../support/ledger/appearance.ts'
import * as disposals from '../../support/ledger/disposals.ts'
import { agreeOn, declaring, decryptBy } from '../../support/ledger/endings.ts'
import * as build from '../../support/ledger/ledger-builders.ts'
import { aTalliedMix } from '../../support/ledger/mixing-builders.ts'
import { aClosedCount, workInTurn } from '../../support/ledger/review-builders.ts'

const { extend, recordOf } = build
const DAY = 86_400_000
const MIDNIGHT = Date.UTC(2025, 0, 3)
const uuidOf = (seed: string): string => createUuid(build.seededRandom(seed))
const kindsOf = (acts: readonly RecordedAct[]): readonly string[] => acts.map(({ kind }) => kind)

function aRecording(chain = build.aChainOfVersion(7)): RecordedChain {
  return Object.assign(new RecordedChain(chain), { erases: true })
}

async function aClient(recorded: RecordedChain, ...peers: readonly PeerLies[]): Promise<Client> {
  return wrapReader(await recorded.connect(...peers))
}

/** A peer that also cuts these transactions. */
function cutting(isCut: (transaction: Transaction) => boolean): PeerLies {
  const isChosen = (bytes: Uint8Array): boolean => isCut(unwrap(decodeTransaction(bytes)))
  return { blocks: (blocks) => blocks.map((block) => cutCertified(block, isChosen)) }
}

function refusing(reason: string): () => never {
  return () => {
    throw new NetworkError('refused', reason)
  }
}

/** Two elections of three days that share all their blocks. The first one is then disposed of. */
function twoElections() {
  const recorded = aRecording()
  const { chain } = recorded
  const times = { opensAt: MIDNIGHT + DAY / 2, closesAt: MIDNIGHT + 2.75 * DAY }
  const uuids = [uuidOf('gone'), uuidOf('kept')] as const
  const prepared = uuids.map((uuid) =>
    build.aPreparation(chain.networkId, build.aDraft({ uuid, ...times }), build.aRoll(66)),
  )
  extend(
    chain,
    prepared.map(({ draft }) => draft),
  )
  extend(
    chain,
    prepared.flatMap(({ keys, chunks, signatures }) => [...keys, ...chunks, ...signatures]),
  )
  extend(chain, [], times.opensAt)

  for (const day of [0, 1, 2]) {
    const votes = (uuid: string, from: number, to: number) =>
      Array.from({ length: to - from }, (_, i) =>
        build.cast(build.aBallot(build.beleniosOf(chain, uuid), 22 * day + from + i, [[1, 0]])),
      )
    extend(chain, [...votes(uuids[0], 0, 6), ...votes(uuids[1], 0, 22)], MIDNIGHT + (day + 0.6) * DAY)
    extend(chain, votes(uuids[0], 6, 7))
  }
  build.closeElection(chain, uuids[0])
  for (const uuid of uuids) {
    decryptBy(chain, uuid)
    agreeOn(chain, uuid, declaring())
  }

  const before = chain.blocks.length
  disposals.disposeOf(chain, uuids[0])
  const ballotOf = (uuid: string) => [...chain.ballots.values()].find((ballot) => ballot.uuid === uuid)!
  return { recorded, before, gone: uuids[0], kept: uuids[1], ballotOf }
}

describe('a client, after a disposal', () => {
  let scene: ReturnType<typeof twoElections>
  let earlier: Record<'gone' | 'kept', Awaited<ReturnType<Client['records']>>>
  let receipt: string
  before(async () => {
    scene = twoElections()
    scene.recorded.shown = scene.before
    const client = await aClient(scene.recorded, {})
    earlier = { gone: await client.records(scene.gone), kept: await client.records(scene.kept) }
    receipt = (await client.receipt(ballotId(scene.ballotOf(scene.gone)))).receipt
    scene.recorded.shown = undefined
  })

  it('reads the acts, result and declaration, and says when and by whom it was disposed of', async () => {
    const client = await aClient(scene.recorded, {}, {})
    const { acts, read } = await client.records(scene.gone)
    assert.deepEqual(
      acts.slice(0, -4),
      earlier.gone.acts.filter(({ kind }) => kind !== 'rollChunk'),
    )
    assert.deepEqual(kindsOf(acts.slice(-4)), ['request', 'request', 'disposalScheduled', 'disposed'])
    assert.deepEqual((await client.result(scene.gone)).record.result, earlier.gone.read.record.result)
    assert.equal((await client.declarationProof([scene.gone])).elections.length, 1)

    const { disposal } = await loadApiElection(read)
    assert.equal(disposal?.doneAt, scene.recorded.chain.state.head.time)
    assert.deepEqual(
      disposal?.decision?.signers,
      ['registrar 1', 'registrar 2'].map((name) => ({ registrar: toHex(build.keyOf(name)) })),
    )
    assert.deepEqual(scene.recorded.warnings, [])
  })

  it('fails with `disposed` for ballots, voters and the archive, but finds a receipt valid', async () => {
    const client = await aClient(scene.recorded, {}, {})
    const ballot = scene.ballotOf(scene.gone)
    const reads = [
      () => client.ballotStatus(scene.gone, ballotId(ballot)),
      () => client.voter(scene.gone, ballot.credential),
      () => client.voters(scene.gone, [ballot.credential]),
      () => client.export(scene.gone),
    ]
    for (const read of reads) await assert.rejects(read(), { code: 'disposed' })
    await assert.rejects(client.receiptStatus(receipt), { code: 'disposed', tracker: /^.{43}$/ })
  })

  it('reads a kept election in the same blocks as before', async () => {
    const { acts, days, blocks } = await (await aClient(scene.recorded, {}, {})).records(scene.kept)
    assert.deepEqual(
      days.map(({ ballots }) => ballots),
      [22, 22, 22],
    )
    assert.deepEqual([acts, days, blocks], [earlier.kept.acts, earlier.kept.days, earlier.kept.blocks])
  })

  it('does not believe a peer that calls a kept election disposed, and passes over one without history', async () => {
    const { credential } = scene.ballotOf(scene.kept)
    const liar = { ballot: refusing(`election ${scene.kept} ${DISPOSED_OF}`) }
    await assert.rejects((await aClient(scene.recorded, liar)).voter(scene.kept, credential), {
      code: 'no-peer',
    })

    const lack = refusing(LACKING_HISTORY)
    const joined = { ballot: lack, blocks: lack, acts: lack, transaction: lack }
    const client = await aClient(scene.recorded, liar, joined, {})
    assert.ok((await client.voter(scene.kept, credential)).isOnRoll)
    assert.deepEqual((await client.records(scene.kept)).acts, earlier.kept.acts)
    assert.deepEqual(scene.recorded.warnings, [])
  })

  const CUTS: Record<string, (transaction: Transaction) => boolean> = {
    'a roll': ({ kind }) => kind === 'rollChunk',
    'the declaration': ({ kind }) => kind === 'request',
    'all ballots': ({ kind }) => kind === 'ballot',
    'half of the ballots': (one) => one.kind === 'ballot' && ballotId(one.ballot)[0]! >= 128,
  }
  for (const [name, isCut] of Object.entries(CUTS))
    it(`notices peers that cut ${name} of a kept election, and needs only one honest peer`, async () => {
      const liar = cutting(isCut)
      await assert.rejects((await aClient(scene.recorded, liar)).records(scene.kept), {
        code: 'records-incomplete',
      })
      const { acts, days } = await (await aClient(scene.recorded, liar, liar, {})).records(scene.kept)
      assert.deepEqual([acts, days], [earlier.kept.acts, earlier.kept.days])
      assert.deepEqual(scene.recorded.warnings, [])
    })

  it('gets each transaction of a block that one of two peers has', async () => {
    const client = await aClient(
      scene.recorded,
      cutting(() => true),
      {},
    )
    const { transactions } = await client.block(4)
    assert.deepEqual([transactions.length, transactions.filter(isStub).length], [28, 6])
  })

  const COUNTS = {
    rankings: async () => aTalliedMix(2),
    'a large count': async () => workInTurn(aClosedCount(), [1, 2, 1, 2]),
  }
  for (const [name, count] of Object.entries(COUNTS))
    it(`has the votes, records and events of ${name}`, async () => {
      const { chain, uuid } = await count()
      const recorded = aRecording(chain)
      agreeOn(chain, uuid, declaring())
      const events = await (await recorded.listen())()
      const { result } = await (await aClient(recorded, {})).result(uuid)
      disposals.disposeOf(chain, uuid)

      const client = await aClient(recorded, {})
      assert.deepEqual((await client.result(uuid)).result, result)
      assert.deepEqual((await (await recorded.listen())()).slice(0, -2), events)
      const kinds = kindsOf((await client.records(uuid)).acts)
      assert.ok(['decrypted', 'tallied', 'declared', 'disposed'].every((kind) => kinds.includes(kind)))
      assert.ok(!kinds.includes('mixingPart'))
    })
})

describe('the course of a disposal', () => {
  it('has the same events for every listener, and is listed only while it is scheduled', async () => {
    const recorded = aRecording()
    const { chain } = recorded
    const uuid = disposals.aDeclaredElection(chain, { draft: aCouncilDraft(aCouncil(2, { blank: false })) })
    const listScheduled = async () =>
      (await (await aClient(recorded, {}, {})).scheduledDisposals()).map(({ record }) => record.draft.uuid)
    disposals.enact(chain, disposals.aFileRemoval(chain, uuid))
    disposals.scheduleDisposal(chain, uuid)
    extend(chain, [disposals.aHold(chain, uuid, 'registrar 3')])
    assert.deepEqual(await listScheduled(), [])
    disposals.enact(chain, disposals.aHoldLifting(chain, uuid, 'registrar 3'))
    disposals.scheduleDisposal(chain, uuid)
    const opensAt = chain.state.head.time + 90 * DAY
    build.aFrozenElection(chain, { draft: { uuid: uuidOf('later'), opensAt, closesAt: opensAt + DAY } })
    assert.deepEqual(await listScheduled(), [uuid])
    // An outage moves the day, but no event.
    extend(chain, [], chain.state.head.time + 3 * DAY)
    disposals.finishDisposal(chain, uuid)

    const heard = await recorded.replay(
      () => 1,
      () => true,
      { election: uuid },
    )
    assert.deepEqual(
      heard.map(({ type }) => type).join(' '),
      'drafted opened closed counted declared file-removed disposal-scheduled held hold-lifted disposal-scheduled disposed',
    )
    assert.deepEqual(await (await recorded.listen({ election: uuid }))(), heard)
    const kinds = kindsOf((await (await aClient(recorded, {})).records(uuid)).acts)
    assert.deepEqual(
      kinds.slice(kinds.indexOf('declared') + 1).filter((kind) => kind !== 'request'),
      ['disposalScheduled', 'hold', 'holdOverruled', 'disposalScheduled', 'disposed'],
    )
  })
})

describe('a removal', () => {
  /** Removes a part of a council's files. Returns the indexes of the candidates that have lost something. */
  async function remove(candidates: number, separatesPictures: boolean, kind: string, answer?: number) {
    const recorded = aRecording()
    const { chain } = recorded
    const uuid = build.anOpenElection(chain, {
      draft: aCouncilDraft({ ...aCouncil(candidates), separatesPictures }),
    })
    const record = recordOf(chain, uuid)
    const findPart = async () =>
      (await (await aClient(recorded, {})).removableFiles(record)).find(
        (part) => part.kind === kind && part.answer === answer,
      )!
    const { file, pieces } = await findPart()
    disposals.enact(chain, { ...disposals.aFileRemoval(chain, uuid), file, pieces } as Measure)
    assert.ok(!separatesPictures || (await findPart()).isRemoved)

    const client = await aClient(recorded, { transaction: () => undefined }, {})
    const [profiles = []] = (await client.booklet(record))!.profiles
    for (const [i, { picture }] of profiles.entries())
      if (picture) assert.deepEqual(picture.bytes, aPortrait(i))
    const listLost = (part: 'picture' | 'statement', mark: 'isPictureRemoved' | 'isStatementRemoved') =>
      profiles.flatMap((profile, i) => {
        assert.equal(profile[mark] === true, profile[part] === undefined)
        return profile[mark] ? i : []
      })
    const pictures = listLost('picture', 'isPictureRemoved')
    return { client, record, pictures, statements: listLost('statement', 'isStatementRemoved') }
  }

  it('of a picture leaves all other pictures and all statements', async () => {
    const { pictures, statements, record } = await remove(20, true, 'picture', 7)
    assert.deepEqual([pictures, statements], [[7], []])
    assert.ok(record.pieces!.own < 10, 'small pieces cost no more than large ones')
  })

  it('of the statements leaves all pictures', async () => {
    const { pictures, statements } = await remove(3, true, 'statements')
    assert.deepEqual([pictures, statements], [[], [0, 1, 2]])
  })

  it('of a picture in an older booklet takes only its neighbours', async () => {
    const { pictures, statements } = await remove(30, false, 'picture', 29)
    assert.ok(pictures.includes(29) && pictures.length < 15)
    assert.deepEqual(statements, [])
  })

  it('of the first piece of an older booklet takes the statements, and leaves the later pictures', async () => {
    const { pictures, statements } = await remove(20, false, 'statements')
    assert.ok(pictures.includes(0) && pictures.length < 15)
    assert.equal(statements.length, 20)
  })

  it('of a document leaves the other files', async () => {
    const { client, record, pictures } = await remove(2, true, 'document')
    assert.deepEqual([await client.document(record, 0), pictures], [undefined, []])
    assert.ok(await client.logo(record))
  })

  it('is not believed of peers that only withhold a piece', async () => {
    const recorded = aRecording()
    const uuid = build.anOpenElection(recorded.chain, { draft: aCouncilDraft(aCouncil(2)) })
    const client = await aClient(recorded, { transaction: () => undefined })
    await assert.rejects(client.booklet(recordOf(recorded.chain, uuid)), { code: 'no-peer' })
  })
})
