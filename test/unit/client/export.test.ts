import { strict as assert } from 'node:assert'
import { asResult } from '../../../client/error.ts'
import { concatAll, toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { type ArchiveEntry, writeArchive } from '../../../core/election/archive/archive.ts'
import { nextEvent, payloadHash } from '../../../core/election/archive/events.ts'
import { readArchive } from '../../../core/election/archive/read-archive.ts'
import type { BoardHead, EventType } from '../../../core/election/types.ts'
import { NetworkError } from '../../../network/network-error.ts'
import {
  aCopy,
  aHub,
  aPeer,
  archiveOf,
  aSleepClock,
  electionResponse,
  type PeerLies,
  viewOf,
} from '../../support/client/certified-peers.ts'
import { createClient } from '../../support/client/client.ts'
import {
  aBallot,
  aChain,
  aDecryption,
  aFrozenElection,
  aGenesis,
  anOpenElection,
  beleniosOf,
  cast,
  closeElection,
  extend,
  seededRandom,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'

/** More than the stack holds as arguments, and less than the protocol allows. */
const PIECES = 130_000

interface Tallied {
  readonly chain: TestChain
  /** The same chain as it stood after the first ballot. */
  readonly early: TestChain
  readonly uuid: string
}

const aTalliedElection = (() => {
  let made: Tallied | undefined
  return (): Tallied => {
    if (made === undefined) {
      const chain = aChain(aGenesis({ validators: 4 }))
      const uuid = anOpenElection(chain)
      const election = beleniosOf(chain, uuid)
      extend(chain, [cast(aBallot(election, 0))])
      const early = aCopy(chain)
      extend(chain, [cast(aBallot(election, 1)), cast(aBallot(election, 2))])
      closeElection(chain, uuid)
      extend(chain, [aDecryption(chain, uuid, 'validator 1'), aDecryption(chain, uuid, 'validator 2')])
      made = { chain, early, uuid }
    }
    return { ...made, chain: aCopy(made.chain), early: aCopy(made.early) }
  }
})()

/** A client of as many peers as there are lies; a peer without lies is honest. */
async function aClient(chain: TestChain, lies: readonly PeerLies[]) {
  const { hub, transport } = await aHub()
  const peers: string[] = []
  for (const [i, lie] of lies.entries())
    peers.push((await aPeer(hub, `peer-${i + 1}`, () => viewOf(chain), lie)).address)
  return createClient(
    { trust: { genesis: chain.genesis, networkId: chain.networkId }, peers },
    { transport, random: seededRandom('client'), ...aSleepClock() },
  )
}

/** The archive with its entries changed. */
function rewritten(
  archive: Uint8Array,
  change: (entries: readonly ArchiveEntry[]) => readonly ArchiveEntry[],
): Uint8Array {
  const { timestamp, entries } = unwrap(readArchive(archive))
  return writeArchive(timestamp, change(entries))
}

/** The same events without those that `drop` names, chained anew, so that every hash fits. */
function rechained(
  entries: readonly ArchiveEntry[],
  drop: (type: string, n: number) => boolean,
): readonly ArchiveEntry[] {
  const kept: ArchiveEntry[] = []
  const dropped = new Set<string>()
  let head: BoardHead | undefined
  let n = 0
  for (const entry of entries) {
    if (entry.kind === 'data') {
      kept.push(entry)
      continue
    }
    const { type, payload } = JSON.parse(entry.json) as { type: EventType; payload?: string }
    if (drop(type, n++)) {
      if (payload !== undefined) dropped.add(payload)
      continue
    }
    const bytes = payload === undefined ? undefined : Uint8Array.from(Buffer.from(payload, 'hex'))
    const next = nextEvent(head, type, bytes)
    head = next.head
    kept.push({ kind: 'event', json: next.json })
  }
  return kept.filter((entry) => entry.kind === 'event' || !dropped.has(toHex(payloadHash(entry.json))))
}

/** The entries with all data first and then other events. */
function withEvents(
  entries: readonly ArchiveEntry[],
  change: (events: string[]) => void,
): readonly ArchiveEntry[] {
  const events = entries.filter(({ kind }) => kind === 'event').map(({ json }) => json)
  change(events)
  const data = entries.filter(({ kind }) => kind === 'data')
  return [...data, ...events.map((json): ArchiveEntry => ({ kind: 'event', json }))]
}

function withoutPayload(event: string): string {
  const { payload: _, ...rest } = JSON.parse(event) as Readonly<Record<string, unknown>>
  return JSON.stringify(rest)
}

describe('exports', () => {
  it('are taken when their last event is the certified head of the board', async () => {
    const { chain, uuid } = aTalliedElection()
    const client = await aClient(chain, [{}, {}])
    const { archive, record } = await client.export(uuid)
    assert.deepEqual(archive, await archiveOf(viewOf(chain), uuid))
    assert.equal(record.phase, 'tallied')
  })

  it('T32 are read in however many pieces a peer sends them', async () => {
    const { chain, uuid } = aTalliedElection()
    const inPieces: PeerLies = {
      pieces: function* (archive) {
        yield archive
        for (let i = 0; i < PIECES; i++) yield new Uint8Array(0)
      },
    }
    const taken = await asResult((await aClient(chain, [inPieces])).export(uuid))
    assert.deepEqual(unwrap(taken).archive, await archiveOf(viewOf(chain), uuid))
  })

  it('come again by themselves when all peers are too busy', async () => {
    const { chain, uuid } = aTalliedElection()
    let refusals = 0
    const busy: PeerLies = {
      archive: (answer, archive) => {
        if (++refusals < 6) throw new NetworkError('refused', 'busy: others are reading archives, come again')
        return [answer, archive]
      },
    }
    const exported = await asResult((await aClient(chain, [busy, busy])).export(uuid))
    assert.deepEqual(unwrap(exported).archive, await archiveOf(viewOf(chain), uuid))
  })

  it('go on to their reader while they come, and begin anew where a peer has lied in the middle', async () => {
    const { chain, uuid } = aTalliedElection()
    const expected = await archiveOf(viewOf(chain), uuid)
    const inPieces = (archive: Uint8Array): readonly Uint8Array[] =>
      Array.from({ length: Math.ceil(archive.length / 1000) }, (_, i) =>
        archive.subarray(1000 * i, 1000 * (i + 1)),
      )
    const liar: PeerLies = {
      pieces: function* (archive) {
        const pieces = inPieces(archive)
        yield* pieces.slice(0, -8)
        yield new Uint8Array(8000)
        assert.fail('nothing more is read of a lie')
      },
    }
    const written: (Uint8Array | 'restart')[] = []
    const client = await aClient(chain, [liar, { pieces: inPieces }])
    const exported = await asResult(
      client.exportTo(uuid, {
        write: (piece) => void written.push(piece.slice()),
        restart: () => void written.push('restart'),
      }),
    )
    assert.equal(unwrap(exported).bytes, expected.length)
    const again = written.indexOf('restart')
    assert.ok(again > 1, 'the first bytes of the lie had come by then')
    const pieces = written.slice(again + 1) as Uint8Array[]
    assert.ok(pieces.length > 10)
    assert.deepEqual(concatAll(pieces), expected)
  })

  it('end with the failure of whoever writes them, or when they are given up, and blame no peer', async () => {
    const { chain, uuid } = aTalliedElection()
    const client = await aClient(chain, [{}, {}])
    const full = new Error('the disk is full')
    const fail = (): never => {
      throw full
    }
    await assert.rejects(asResult(client.exportTo(uuid, { write: fail, restart: fail })), full)
    const stop = new AbortController()
    const stopped = asResult(
      client.exportTo(uuid, { write: () => stop.abort(), restart: fail }, { signal: stop.signal }),
    )
    await assert.rejects(stopped, { name: 'AbortError' })
    assert.ok((await asResult(client.export(uuid))).ok)
  })

  it('are taken while the election is open, too', async () => {
    const { early, uuid } = aTalliedElection()
    const { record } = await (await aClient(early, [{}])).export(uuid)
    assert.equal(record.ballots, 1)
  })

  const attacks: Record<string, (tallied: Tallied, archive: Uint8Array) => Uint8Array | Promise<Uint8Array>> =
    {
      'a ballot dropped, all hashes made right again': (_, archive) =>
        rewritten(archive, (entries) => rechained(entries, (type, n) => type === 'Ballot' && n === 2)),
      'the newest events held back': ({ early, uuid }) => archiveOf(viewOf(early), uuid),
      'a ballot rewritten': (_, archive) =>
        rewritten(archive, (entries) =>
          entries.map((entry) =>
            entry.json.includes('"signature"')
              ? { ...entry, json: entry.json.replace(/"response":"\d/, '"response":"1') }
              : entry,
          ),
        ),
      'a ballot whose data is missing': (_, archive) =>
        rewritten(archive, (entries) =>
          entries.filter((entry) => entry.kind === 'event' || !entry.json.includes('"signature"')),
        ),
      'data that no event names': (_, archive) =>
        rewritten(archive, (entries) => [{ kind: 'data', json: '"surplus"' }, ...entries]),
      'two ballots in another order': (_, archive) =>
        rewritten(archive, (entries) => {
          const places = entries.flatMap((entry, i) =>
            entry.kind === 'event' && entry.json.includes('"Ballot"') ? [i] : [],
          )
          const [a = 0, b = 0] = places
          return entries.map((entry, i) => (i === a ? entries[b]! : i === b ? entries[a]! : entry))
        }),
      'bytes that are no archive': () => new Uint8Array(1024).fill(7),
      'no archive at all': () => new Uint8Array(0),
    }
  for (const [attack, forge] of Object.entries(attacks)) {
    it(`T25 are refused with ${attack}`, async () => {
      const tallied = aTalliedElection()
      const { chain, uuid } = tallied
      const forged = await forge(tallied, await archiveOf(viewOf(chain), uuid))
      const lie: PeerLies = { archive: (answer) => [answer, forged] }
      const alone = await asResult((await aClient(chain, [lie])).export(uuid))
      assert.ok(!alone.ok && alone.error.code === 'untrusted-answer', JSON.stringify(alone))
      assert.match(alone.error.detail, /peer-1/)
      const { archive } = await (await aClient(chain, [lie, {}])).export(uuid)
      assert.deepEqual(archive, await archiveOf(viewOf(chain), uuid), 'an honest peer is asked next')
    })
  }

  const FALSE_EVENTS: readonly (readonly [string, (events: string[]) => void])[] = [
    ['an event without its payload', (events) => events.splice(1, 1, withoutPayload(events[1]!))],
    ['a second beginning', (events) => events.splice(1, 1, events[1]!.replace('"Ballot"', '"Setup"'))],
    ['no beginning', (events) => events.shift()],
  ]
  for (const [what, change] of FALSE_EVENTS)
    it(`T25 T32 are refused when there is ${what} in the archive`, async () => {
      const { chain, uuid } = aTalliedElection()
      const lie: PeerLies = {
        archive: (answer, archive) => [answer, rewritten(archive, (entries) => withEvents(entries, change))],
      }
      const exported = await asResult((await aClient(chain, [lie])).export(uuid))
      assert.ok(!exported.ok)
    })

  it('T25 are refused when the archive belongs to an older certified head than the record', async () => {
    const { chain, early, uuid } = aTalliedElection()
    const old = await archiveOf(viewOf(early), uuid)
    const lie: PeerLies = { archive: () => [electionResponse(viewOf(chain), uuid), old] }
    const exported = await asResult((await aClient(chain, [lie])).export(uuid))
    assert.ok(!exported.ok && exported.error.code === 'untrusted-answer')
  })

  it('T25 are taken from a peer that has the whole board, where another withholds its end', async () => {
    const { chain, early, uuid } = aTalliedElection()
    const late = viewOf(early)
    const archive = await archiveOf(late, uuid)
    const withheld: PeerLies = { archive: () => [electionResponse(late, uuid), archive] }
    const whole = await asResult((await aClient(chain, [withheld, {}])).export(uuid))
    assert.ok(whole.ok && whole.value.record.phase === 'tallied')
    const none = await asResult((await aClient(chain, [withheld, withheld])).export(uuid))
    assert.ok(!none.ok && none.error.code === 'untrusted-answer', 'a certified but older board')
  })

  it('say that an election has no board before it opens, and that one is unknown', async () => {
    const chain = aChain(aGenesis({ validators: 4 }))
    const uuid = aFrozenElection(chain)
    const client = await aClient(chain, [{}])
    const frozen = await asResult(client.export(uuid))
    assert.ok(!frozen.ok && frozen.error.code === 'not-open')
    const unknown = await asResult(client.export('NoSuchVote1234'))
    assert.ok(!unknown.ok && unknown.error.code === 'unknown-election')
  })
})
