import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { MAX_STRIKES } from '../../../core/ledger/limits.ts'
import { loadElectionLists, loadLiveState } from '../../../core/ledger/loading/load.ts'
import { SLICE_VALUES } from '../../../core/ledger/loading/slices.ts'
import { ceremonyRoot, encodeCeremony } from '../../../core/ledger/record/ceremony-ssz.ts'
import { decodeRecord, encodeRecord } from '../../../core/ledger/record/record.ts'
import {
  encodeBoardDbKey,
  encodeCeremonyDbKey,
  encodeElectionRecordDbKey,
  encodeHeadDbKey,
  encodeStrikeDbKey,
  headCodec,
  type KeyRange,
  packBoardEntries,
} from '../../../core/ledger/state/image.ts'
import { countRecentBallots, rebuildRecentBallots } from '../../../core/ledger/state/recent-ballots.ts'
import { electionCeremony, stateRoot } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { Unsigned } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { agreed, replacing } from '../../support/ledger/changes.ts'
import { TWO_REGISTRARS } from '../../support/ledger/endings.ts'
import { evidenceAgainst } from '../../support/ledger/evidence-builders.ts'
import {
  aBallot,
  aChain,
  aDecryption,
  aDraft,
  anOpenElection,
  aPreparation,
  aRoll,
  aStrike,
  beleniosOf,
  cast,
  closeElection,
  extend,
  keyOf,
  recordOf,
  signed,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { splitRoll } from '../../support/ledger/plain-transactions.ts'
import { loadState } from '../../support/ledger/whole-state.ts'
import { openWith } from './changes/stage.ts'

/**
 * A chain with everything an image can hold: an open election with ballots, one with unfinished rolls, two
 * convictions.
 */
function aFullChain(): TestChain {
  const chain = aChain()
  const uuid = anOpenElection(chain, { weights: [1n, 2n, 3n] })
  const election = beleniosOf(chain, uuid)
  extend(chain, [cast(aBallot(election, 0)), cast(aBallot(election, 1))])
  extend(chain, [cast(aBallot(election, 1, [[1, 0]], 'second'))])
  const later = aDraft({ uuid: 'Second1Bridge2', opensAt: aDraft().opensAt + 9000, closesAt: 3e12 })
  const parts = aPreparation(chain.networkId, later, aRoll(2))
  const unfinished: Unsigned<Transaction> = {
    kind: 'rollChunk',
    uuid: later.uuid,
    registrar: keyOf('registrar 2'),
    rollHash: sha256('unfinished'),
    isWeighted: true,
    index: 4,
    count: 5,
    entries: aRoll(1, [9n]),
  }
  extend(chain, [parts.draft])
  extend(chain, [
    parts.keys[1]!,
    ...parts.chunks,
    parts.signatures[0]!,
    signed(chain.networkId, unfinished, 'registrar 2'),
  ])
  extend(chain, [evidenceAgainst(chain.networkId, 'validator 2')])
  extend(chain, [evidenceAgainst(chain.networkId, 'validator 1')])
  return chain
}

const entriesOf = (chain: TestChain): readonly (readonly [Uint8Array, Uint8Array])[] => [
  ...chain.image.values(),
]
const load = (
  chain: TestChain,
  entries: readonly (readonly [Uint8Array, Uint8Array])[],
): ReturnType<typeof loadState> => loadState(chain.genesis, chain.networkId, entries)

describe('a state loaded from its durable image', () => {
  const chain = aFullChain()

  it('is the genesis state when nothing was stored', () => {
    const empty = aChain()
    assert.deepEqual(unwrap(load(empty, [])).head, {
      height: 0,
      id: empty.networkId,
      time: empty.genesis.time,
    })
    assert.equal(toHex(stateRoot(unwrap(load(empty, [])))), toHex(stateRoot(empty.state)))
  })

  it('has the root and the head of the state that was stored, in any order of entries', () => {
    for (const entries of [entriesOf(chain), entriesOf(chain).toReversed()]) {
      const loaded = unwrap(load(chain, entries))
      assert.equal(toHex(stateRoot(loaded)), toHex(stateRoot(chain.state)))
      assert.deepEqual(loaded.head, chain.state.head)
    }
  })

  it('goes on as the stored one would', () => {
    const restarted = { ...aFullChain(), state: unwrap(load(chain, entriesOf(chain))) }
    const uuid = aDraft().uuid
    extend(restarted, [cast(aBallot(beleniosOf(restarted, uuid), 2))])
    closeElection(restarted, uuid)
    extend(restarted, [
      aDecryption(restarted, uuid, 'validator 1'),
      aDecryption(restarted, uuid, 'validator 2'),
    ])
    const same = aFullChain()
    extend(same, [cast(aBallot(beleniosOf(same, uuid), 2))])
    closeElection(same, uuid)
    extend(same, [aDecryption(same, uuid, 'validator 1'), aDecryption(same, uuid, 'validator 2')])
    assert.equal(toHex(stateRoot(restarted.state)), toHex(stateRoot(same.state)))
  })

  it('is refused when any one entry is missing', () => {
    for (const [i, [key]] of entriesOf(chain).entries()) {
      const without = entriesOf(chain).filter((_, k) => k !== i)
      const loaded = load(chain, without)
      assert.ok(!loaded.ok, `without ${toHex(key)}`)
      assert.equal(loaded.error.code, 'state-damaged')
    }
  })

  it('is refused when any one entry has a flipped bit, wherever it is', () => {
    for (const [i, [key, value]] of entriesOf(chain).entries()) {
      // The head's id is not checked here: the node compares it with the stored block.
      const isHead = key.length === 1
      const places = isHead
        ? [0, 41, 50, 79, 80]
        : [0, 17 % value.length, value.length >> 1, value.length - 1]
      for (const at of places) {
        const flipped = value.with(at, value[at]! ^ (i % 2 === 0 ? 1 : 128))
        const loaded = load(chain, entriesOf(chain).with(i, [key, flipped]))
        const isTimeOrHeight = isHead && (at === 0 || at === 41)
        // A record ends with its `votersRoot`, which the entry `u` replaces.
        const isReplaced =
          key[0] === 0x72 && at === value.length - 1 && chain.image.has(toHex(key.with(0, 0x75)))
        assert.ok(!loaded.ok || isTimeOrHeight || isReplaced, `${toHex(key)} at ${at}`)
      }
    }
  })

  it('is refused with entries that do not belong there', () => {
    const key = (text: string, ...numbers: number[]): Uint8Array =>
      Uint8Array.of(text.charCodeAt(0), ...numbers)
    const strange: readonly (readonly [Uint8Array, Uint8Array])[] = [
      [key('x', 0, 0, 0, 0), new Uint8Array()],
      [key('r', 0, 0), new Uint8Array()],
      [key('r', 0, 0, 0, 9), new Uint8Array()],
      [key('b', 0, 0, 0, 0, 0, 0, 0, 3), new Uint8Array(32)],
      [key('b', 0, 0, 0, 0, 0, 0, 0, 3), new Uint8Array()],
      [key('b', 0, 0, 0, 0, 0, 0, 0, 3), new Uint8Array(36).fill(255)],
      [key('b', 0, 0, 0, 0, 0, 0, 0, 1), new Uint8Array(36)],
      [key('b', 0, 0, 0, 0, 255, 255, 255, 255), new Uint8Array(72)],
      [key('n', 0, 0, 0, 0, 0, 0, 0, 9), new Uint8Array(32)],
      [key('h', 1), new Uint8Array()],
      [key('v', 0, 0), new Uint8Array(85)],
      [key('v', 0, 0, 0, 2), new Uint8Array(85)],
      [key('v', 0, 0, 0, 3), entriesOf(chain).find(([name]) => name[0] === 0x76)![1]],
      [new Uint8Array(), new Uint8Array()],
    ]
    for (const entry of strange) {
      const loaded = load(chain, [...entriesOf(chain), entry])
      assert.ok(!loaded.ok && loaded.error.code === 'state-damaged', toHex(entry[0]))
    }
  })

  const FALSE_RECORDS: readonly (readonly [string, (record: ElectionRecord) => ElectionRecord])[] = [
    [
      'a draft that nobody could have accepted',
      ({ draft, ...rest }) => ({
        ...rest,
        draft: { ...draft, questions: draft.questions.map((question) => ({ ...question, min: 2, max: 1 })) },
      }),
    ],
    [
      'more voters than a roll can have',
      ({ roll, ...rest }) => ({ ...rest, roll: { ...roll!, voters: 2 ** 31 } }),
    ],
  ]
  for (const [what, change] of FALSE_RECORDS)
    it(`is refused with a record of ${what}`, () => {
      const entries = entriesOf(chain).map(([key, value]) =>
        toHex(key) === '7200000000'
          ? ([key, encodeRecord(change(unwrap(decodeRecord(value))))] as const)
          : ([key, value] as const),
      )
      const loaded = load(chain, entries)
      assert.ok(!loaded.ok && loaded.error.code === 'state-damaged')
    })

  it('is refused with the same ballot at two places of a board', () => {
    const isBoard = ([key]: readonly [Uint8Array, Uint8Array]): boolean => key[0] === 0x62
    const [first, second] = entriesOf(chain).filter(isBoard)
    const doubled = entriesOf(chain).map((entry) =>
      entry === second ? ([entry[0], first![1]] as const) : entry,
    )
    const loaded = load(chain, doubled)
    assert.ok(!loaded.ok && /on the board twice/.test(loaded.error.detail))
  })

  it('is refused with a conviction of nobody, or with the same one twice', () => {
    const isConviction = ([key]: readonly [Uint8Array, Uint8Array]): boolean => key[0] === 0x76
    const [first, second] = entriesOf(chain).filter(isConviction)
    for (const [value, fault] of [
      [first![1], /conviction 1 is of a key that is convicted already/],
      [Uint8Array.of(...keyOf('nobody'), ...first![1].slice(32)), /the state root is/],
    ] as const) {
      const entries = entriesOf(chain).map((entry) =>
        entry === second ? ([entry[0], value] as const) : entry,
      )
      const loaded = load(chain, entries)
      assert.ok(!loaded.ok && fault.test(loaded.error.detail))
    }
    const headless = load(chain, [first!])
    assert.ok(!headless.ok && /no head/.test(headless.error.detail))
  })

  it('is refused without its head, or when it is another network’s', () => {
    const headless = entriesOf(chain).filter(([key]) => key.length > 1)
    assert.equal(load(chain, headless).ok, false)
    const other = loadState({ ...chain.genesis, registrars: [] }, chain.networkId, entriesOf(chain))
    assert.equal(other.ok, false)
  })

  it('keeps the chunks of the accepted roll, and forgets those of every other', () => {
    const accepted = aChain()
    const parts = aPreparation(accepted.networkId, aDraft(), aRoll(2))
    const [other] = splitRoll(aDraft().uuid, keyOf('registrar 3'), aRoll(3), false)
    extend(accepted, [parts.draft, ...parts.chunks, signed(accepted.networkId, other!, 'registrar 3')])
    const chunkKeys = (): number => entriesOf(accepted).filter(([key]) => key[0] === 0x63).length
    assert.equal(chunkKeys(), 2)
    extend(accepted, [...parts.signatures])
    assert.equal(chunkKeys(), 1)
    assert.equal(
      toHex(stateRoot(unwrap(load(accepted, entriesOf(accepted))))),
      toHex(stateRoot(accepted.state)),
    )
  })

  it('does not keep what was given up: unfinished rolls and their chunks', () => {
    const abandoned = aChain()
    const parts = aPreparation(abandoned.networkId, aDraft(), aRoll(2))
    extend(abandoned, [parts.draft, ...parts.chunks])
    const withChunks = abandoned.image.size
    extend(abandoned, [], aDraft().opensAt)
    assert.equal(abandoned.image.size, withChunks - 1)
    assert.ok(load(abandoned, entriesOf(abandoned)).ok)
  })
})

describe('the refusal of a damaged image', () => {
  type Entry = readonly [Uint8Array, Uint8Array]
  const { chain, uuid } = openWith({ spares: 2 })
  extend(chain, agreed(chain, uuid, replacing(0, 5)))
  const record = recordOf(chain, uuid)
  const head = unwrap(headCodec.decode(chain.image.get(toHex(encodeHeadDbKey()))![1]))
  const aHead = (fields: Partial<typeof head>): Entry => [
    encodeHeadDbKey(),
    headCodec.encode({ ...head, ...fields }),
  ]
  const aRecord = (fields: Partial<ElectionRecord>): Entry => [
    encodeElectionRecordDbKey(0),
    encodeRecord({ ...record, ...fields }),
  ]
  const unfinished = { ...electionCeremony(chain.state, uuid)!, step: 'keys' } as const
  const made = record.changes!.made.map((one) => ({
    ...one,
    request: { ...one.request, change: replacing(99, 5) },
  }))

  /** These entries replace the stored ones with the same keys. */
  function refusalWith(...entries: readonly Entry[]): string {
    const loaded = load(chain, [...entriesOf(chain), ...entries])
    return loaded.ok ? 'ok' : loaded.error.detail
  }

  const DAMAGES: readonly (readonly [string, RegExp, ...Entry[]])[] = [
    ['an unreadable head', /head is malformed/, [encodeHeadDbKey(), new Uint8Array(1)]],
    ['a head at height 0', /not after the genesis/, aHead({ height: 0 })],
    ['a head at the time of the genesis', /not after the genesis/, aHead({ time: chain.genesis.time })],
    ['a missing election', /election 1 is missing/, aHead({ elections: 2 })],
    ['a surplus election', /1 elections, not 0/, aHead({ elections: 0 })],
    ['another state root', /the state root is/, aHead({ stateRoot: sha256('other') })],
    [
      'a gap in the board',
      /ballot 0 is missing/,
      [encodeBoardDbKey(0, 1), packBoardEntries([sha256('id')], [0])],
    ],
    [
      'a ballot from beyond the roll',
      /^election 0: a ballot has a voter beyond/,
      [encodeBoardDbKey(0, 0), packBoardEntries([sha256('id')], [record.roll!.voters])],
    ],
    [
      'a revoked credential that is not on the roll',
      /does not fit the roll/,
      aRecord({ changes: { ...record.changes!, made } }),
    ],
    ['another ceremony', /ceremony has another root/, [encodeCeremonyDbKey(0), encodeCeremony(unfinished)]],
    [
      'a key without a finished ceremony',
      /frozen without all keys/,
      [encodeCeremonyDbKey(0), encodeCeremony(unfinished)],
      aRecord({ ceremonyRoot: ceremonyRoot(unfinished) }),
    ],
    ['another election hash', /another election hash/, aRecord({ electionHash: sha256('other') })],
  ]
  for (const [what, detail, ...entries] of DAMAGES)
    it(`names ${what}`, () => assert.match(refusalWith(...entries), detail))

  it('comes without a second reading if there is no start cache', async () => {
    let reads = 0
    const loaded = await loadLiveState(chain.genesis, chain.networkId, async function* () {
      assert.equal(++reads, 1, 'the image is read again')
      yield [encodeHeadDbKey(), new Uint8Array(1)] as const
    })
    assert.match(loaded.ok ? 'ok' : loaded.error.detail, /head is malformed/)
  })

  it('names a strike that the record does not count', () => {
    const { paper: _, ...bare } = record
    assert.match(
      refusalWith(
        [encodeElectionRecordDbKey(0), encodeRecord(bare)],
        [encodeStrikeDbKey(0, 0), Uint8Array.of(1, 0, 0, 0)],
      ),
      /strikes are stored/,
    )
  })

  it('names a key of any kind that is a byte too short or too long', () => {
    for (const [kinds, length] of Object.entries({ hga: 1, vrok: 5, bsntm: 9, p: 13, c: 41 }))
      for (const kind of kinds)
        for (const wrong of [length - 1, length + 1]) {
          const key = new Uint8Array(wrong).fill(kind.charCodeAt(0), 0, 1)
          assert.equal(refusalWith([key, new Uint8Array(4)]), `an unknown key ${toHex(key)}`)
        }
  })
})

describe("the loading of an election's lists", () => {
  async function pausesOf({ state, image }: TestChain, uuid: string): Promise<number> {
    async function* read({ from, to }: KeyRange) {
      for (const [key, entry] of image)
        if (key >= toHex(from) && (to === undefined || key < toHex(to))) yield entry
    }
    let pauses = 0
    unwrap(await loadElectionLists(state, uuid, read, async () => void pauses++))
    return pauses
  }

  it('pauses once more for a whole slice of struck-off voters', async () => {
    const chain = aChain()
    const uuid = anOpenElection(chain, { voters: SLICE_VALUES })
    const without = await pausesOf(chain, uuid)
    for (let from = 0; from < SLICE_VALUES; from += MAX_STRIKES) {
      const voters = Array.from({ length: MAX_STRIKES }, (_, i) => from + i)
      for (const name of TWO_REGISTRARS) extend(chain, [aStrike(chain, uuid, name, voters)])
    }
    assert.equal(await pausesOf(chain, uuid), without + 1)
  })
})

describe("the count of each voter's recent ballots", () => {
  it('is rebuilt exactly from the ballots of the last minute', () => {
    const voters = [2, 0, 1, 0]
    const recent = rebuildRecentBallots(7, 1, voters.length, (position) => voters[position]!)
    assert.deepEqual(
      [0, 1, 2].map((voter) => countRecentBallots(recent, voter, 7 * 60_000)),
      [2, 1, 0],
    )
  })
})
