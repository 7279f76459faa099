/** Exports and recounts tell the faults of a peer from those of the election. */

import { strict as assert } from 'node:assert'
import { exportArchive } from '../../../../client/archive/export.ts'
import { createRecount } from '../../../../client/archive/recount.ts'
import type { Client } from '../../../../client/connection/client.ts'
import { createReader } from '../../../../client/connection/connect.ts'
import { asResult, PsephosError } from '../../../../client/error.ts'
import { equalBytes, toHex, utf8 } from '../../../../core/base/bytes.ts'
import { ok, unwrap } from '../../../../core/base/result.ts'
import { sha256 } from '../../../../core/crypto/hash.ts'
import { writeArchive } from '../../../../core/election/archive/archive.ts'
import { nextEvent } from '../../../../core/election/archive/events.ts'
import {
  type ArchivePart,
  arrivingParts,
  readArchive,
} from '../../../../core/election/archive/read-archive.ts'
import { ballotId } from '../../../../core/election/ballots/tracker.ts'
import { anyBallotJson } from '../../../../core/election/formats/ballot-json.ts'
import type { Ballot } from '../../../../core/election/types.ts'
import { electionCeremony, electionRecord } from '../../../../core/ledger/state/state.ts'
import { encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { BoardCounter, type TallyCheck } from '../../../../core/ledger/trustee/board-counter.ts'
import { decodeIds } from '../../../../network/messages/transactions.ts'
import { createManualClock } from '../../../support/basics/manual-clock.ts'
import {
  aHub,
  aPeer,
  archiveOf,
  electionResponse,
  type PeerLies,
  viewOf,
} from '../../../support/client/certified-peers.ts'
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
  recordOf,
} from '../../../support/ledger/ledger-builders.ts'
import { ALL_TYPES, anAnyBallot } from '../../../support/ledger/mixing-builders.ts'
import { aClientOf } from '../../../support/liars/scene.ts'
import { createInlineVerifier } from '../../../support/node/inline-verifier.ts'

/** A closed election. The first voter cast four ballots, and then voted on paper. */
function aClosedElection() {
  const chain = aChain(aGenesis({ validators: 4 }))
  const uuid = anOpenElection(chain)
  const election = beleniosOf(chain, uuid)
  const ballots = [0, 0, 0, 0, 1, 2].map((voter, i) => aBallot(election, voter, [[1, 0]], `${i}`))
  for (const ballot of ballots) extend(chain, [cast(ballot)])
  const open = viewOf(chain)
  extend(
    chain,
    ['registrar 1', 'registrar 3'].map((name) => aStrike(chain, uuid, name, [0])),
  )
  closeElection(chain, uuid)
  const view = viewOf(chain)
  const earlier = { uuid, ballotsRoot: new Uint8Array(32), ballots: 0, height: 1 }
  const clientWith = async (...all: readonly PeerLies[]): Promise<Client> => {
    const peers = all.map((lies) => ({ view, lies }))
    return (await aClientOf({ chain, view, earlier }, peers)).client
  }
  return { uuid, election, ballots, open, view, clientWith }
}

describe('the check of an export: one peer, in an election with paper voters', () => {
  let scene: ReturnType<typeof aClosedElection>
  before(() => {
    scene = aClosedElection()
  })

  it('cannot pass off the longer board from before the closing as the export', async () => {
    const { uuid, open, view, clientWith } = scene
    const old = [electionResponse(open, uuid), await archiveOf(open, uuid)] as const
    const exported = await (await clientWith({ archive: () => old }, {})).export(uuid)
    assert.equal(exported.record.phase, 'decrypting')
    assert.deepEqual(exported.archive, await archiveOf(view, uuid))
  })

  it('cannot have the validators blamed for an archive with a repeated or moved file, or another time', async () => {
    const { uuid, view, clientWith } = scene
    const honest = await archiveOf(view, uuid)
    const { timestamp, entries } = unwrap(readArchive(honest))
    const [first, second, ...rest] = entries
    for (const forged of [
      writeArchive(timestamp, [first!, ...entries]),
      writeArchive(timestamp, [second!, first!, ...rest]),
      writeArchive(timestamp + 1, entries),
    ]) {
      const client = await clientWith({ archive: (answer) => [answer, forged] }, {})
      assert.ok(equalBytes((await client.export(uuid)).archive, honest))
    }
  })

  it('cannot have the validators blamed, or the check fail, by invented or missing ballots', async () => {
    const { uuid, election, clientWith } = scene
    const invented = (voter: number): NonNullable<PeerLies['leftOut']> => {
      const transaction = encodeTransaction(cast(aBallot(election, voter, [[0, 1]], 'invented')))
      return (all) => all.map((one) => ({ ...one, transaction }))
    }
    for (const leftOut of [
      invented(1),
      invented(0),
      (all) => all.slice(-1),
    ] satisfies PeerLies['leftOut'][]) {
      const client = await clientWith({ leftOut }, {})
      const urn = await client.urn(await client.export(uuid))
      assert.deepEqual(urn, { ballots: 6, leftOut: 4, struck: 1 })
    }
  })

  it('is not needed to expose a receipt that joins a ballot to a struck-off credential', async () => {
    const { uuid, ballots, clientWith } = scene
    const said = await asResult(
      (await clientWith({})).ballotStatus(uuid, ballotId(ballots[4]!), ballots[0]!.credential),
    )
    assert.equal(said.ok || said.error.code, 'bad-proof')
  })
})

describe('the choice of a source: a peer that sends an archive', () => {
  const chain = aChain()
  let uuid = ''
  let now = 0
  before(() => {
    uuid = anOpenElection(chain)
    closeElection(chain, uuid)
  })

  async function sourcesOf(...lies: readonly PeerLies[]) {
    now = 0
    const view = viewOf(chain)
    const { hub, transport } = await aHub()
    const peers: string[] = []
    for (const [i, one] of lies.entries())
      peers.push((await aPeer(hub, `peer ${i}`, () => view, one)).address)
    const clock = { monotonic: () => now, pause: async () => {} }
    const recount = createRecount({
      networkId: chain.networkId,
      transport,
      peers,
      clock,
      client: { transaction: () => assert.fail() },
      startVerifier: () => createInlineVerifier({ clock: createManualClock(0) }),
      checkShuffle: () => assert.fail(),
    })
    const record = electionRecord(chain.state, uuid)!
    const ceremony = electionCeremony(chain.state, uuid)!
    const options = { signal: new AbortController().signal, onProgress: () => {} }
    return {
      recount: (ballots = 0) => recount({ record: { ...record, ballots }, ceremony }, options),
      exported: () =>
        exportArchive(createReader({ trust: chain, peers }, { transport, now: () => now }), uuid),
    }
  }

  /** Sends the bytes in pieces, at a speed in bytes a millisecond. */
  function* sent(bytes: Uint8Array, size: number, speed: number): Generator<Uint8Array> {
    for (let at = 0; at < bytes.length; at += size) {
      now += size / speed
      yield bytes.subarray(at, at + size)
    }
  }

  it('is left soon if a file is larger than the certified record allows', async () => {
    const huge = writeArchive(0, [{ kind: 'data', json: '0'.repeat(2 ** 24) }])
    const junk: PeerLies = { pieces: () => sent(huge, 2 ** 20, 64) }
    unwrap(await (await sourcesOf(junk, {})).recount())
    assert.ok(now < 150_000, `${now} ms`)
    await (await sourcesOf(junk, {})).exported()
    assert.ok(now < 150_000, `${now} ms`)
  })

  it('is left at its first invalid ballot, and read to the end only if no other has a valid board', async () => {
    let times = 0
    const junk: PeerLies = {
      pieces: function* (archive) {
        times++
        const { timestamp, entries } = unwrap(readArchive(archive))
        const setup = entries.slice(0, entries.findIndex(({ kind }) => kind === 'event') + 1)
        const head = { height: 0, hash: sha256(utf8(setup.at(-1)!.json)) }
        const { json } = nextEvent(head, 'Ballot', sha256(utf8(toHex(head.hash))))
        yield writeArchive(timestamp, [
          ...setup,
          { kind: 'data', json: toHex(head.hash) },
          { kind: 'event', json },
        ])
      },
    }
    unwrap(await (await sourcesOf(junk, {})).recount(1))
    assert.equal(times, 1)
    const alone = await (await sourcesOf(junk)).recount(1)
    assert.match(alone.ok ? '' : alone.error.detail, /is invalid.*ends before the certified head/)
  })

  it('is left by an export if it drips, but not if the line is slow', async () => {
    await (await sourcesOf({ pieces: (archive) => sent(archive, 1, 1 / 9000) }, {})).exported()
    assert.ok(now < 300_000, `${now} ms`)
    const slow: PeerLies = {
      pieces: function* (archive) {
        now += 120_000
        yield* sent(archive, 512, 2)
      },
    }
    await (await sourcesOf(slow)).exported()
  })
})

describe('a recount blames the peer, and not the tally,', () => {
  async function counted(change: (parts: readonly ArchivePart[]) => readonly ArchivePart[]): Promise<void> {
    const chain = aChain()
    const uuid = anOpenElection(chain)
    closeElection(chain, uuid)
    const archive = await archiveOf(viewOf(chain), uuid)
    const chunks = (async function* () {
      yield archive
    })()
    const parts: ArchivePart[] = []
    for await (const part of arrivingParts(chunks)) parts.push(part.ok ? part.value : assert.fail())
    const verifier = createInlineVerifier({ clock: createManualClock(0) })
    const count = new BoardCounter(
      { record: recordOf(chain, uuid), ceremony: electionCeremony(chain.state, uuid)! },
      {
        networkId: chain.networkId,
        verifier,
        checkShuffle: () => assert.fail('nothing is shuffled'),
        clock: { pause: async () => {} },
        signal: new AbortController().signal,
        onProgress: () => {},
      },
    )
    for (const part of change(parts)) await count.take(part)
  }
  const isRoll = (part: ArchivePart): boolean =>
    part.kind === 'data' && Buffer.compare(part.content.subarray(0, 2), utf8('["')) === 0

  it('if the archive lacks the roll', async () => {
    await counted((parts) => parts)
    await assert.rejects(
      counted((parts) => parts.filter((part) => !isRoll(part))),
      /lacks the roll/,
    )
  })

  it('if the archive repeats a file, which could go on without end', async () => {
    const roll = (parts: readonly ArchivePart[]) => [...parts.filter(isRoll), ...parts.filter(isRoll)]
    await assert.rejects(counted(roll), /no event names/)
  })
})

function anOversizedBallot(uuid: string): string {
  const zero = new Uint8Array(32)
  const proof = { challenge: 1n, response: 1n }
  const answer = {
    choices: Array(512).fill({ alpha: zero, beta: zero }),
    individualProofs: Array(512).fill([proof, proof]),
    overallProof: [proof],
  }
  const answers = [answer, answer, answer]
  return anyBallotJson({ uuid, electionHash: zero, credential: zero, answers, signature: proof } as Ballot)
}

describe('an oversized ballot in an archive', () => {
  it('is a fault of the archive before it reaches the threads that verify', async () => {
    const chain = aChain()
    const uuid = anOpenElection(chain)
    closeElection(chain, uuid)
    const closed = recordOf(chain, uuid)
    const record = { ...closed, ballots: 2, board: { ...closed.board!, height: 5 } }
    const clock = { pause: async () => {} }
    const count = new BoardCounter({ record, ceremony: electionCeremony(chain.state, uuid)! }, {
      clock,
    } as never)
    const take = (kind: 'data' | 'event', json: string): Promise<boolean> =>
      count.take({ kind, hash: toHex(sha256(utf8(json))), content: utf8(json) } as ArchivePart)

    const { entries } = unwrap(readArchive(await archiveOf(viewOf(chain), uuid)))
    const setup = entries.findIndex(({ kind }) => kind === 'event')
    for (const { kind, json } of entries.slice(0, setup + 1)) await take(kind, json)
    const ballot = anOversizedBallot(uuid)
    const head = { height: 0, hash: sha256(utf8(entries[setup]!.json)) }
    await take('data', ballot)
    await take('event', nextEvent(head, 'Ballot', sha256(utf8(ballot))).json)
    assert.match(count.flaw ?? '', /bytes, at most/)
  })
})

/** Recounts 5 ballots of one voter. `serve` answers a batch; `fails` is asked at each single read. */
async function recount(
  serve: (asked: readonly Uint8Array[]) => readonly Uint8Array[],
  fails: (read: number) => boolean,
): Promise<{ readonly check: TallyCheck; readonly requests: number }> {
  const chain = aChain()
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
      transaction: async (id: Uint8Array) =>
        fails(reads++) ? Promise.reject(new PsephosError('no-peer', '')) : stored(id),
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
  const never = (): boolean => false

  it('reads many of them in one request', async () => {
    assert.deepEqual(await recount((asked) => asked, never), { check: ok([]), requests: 1 })
  })

  const cases: readonly (readonly [string, ...Parameters<typeof recount>, unknown])[] = [
    ['goes on after requests that fail', busy, (read) => read % 3 < 2, []],
    [
      'asks other peers for the ballots that a peer omits, repeats or garbles',
      ([one]) => [one!, one!, new Uint8Array(3)],
      never,
      [],
    ],
    ['is put off if no peer shows one of them', busy, () => true, 'later'],
  ]

  for (const [title, serve, fails, expected] of cases)
    it(title, async () => {
      const { check } = await recount(serve, fails)
      assert.deepEqual(check.ok ? check.value : check.error.code, expected)
    })
})
