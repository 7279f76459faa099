/** The loader names the part of a stored state that is damaged, before it compares any root. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { MAX_COMPANION_BYTES } from '../../../core/election/rules/limits.ts'
import { CHUNK_ENTRIES } from '../../../core/ledger/limits.ts'
import { BoardParts } from '../../../core/ledger/loading/image-parts.ts'
import { extendPartsHash } from '../../../core/ledger/mixing/mixing.ts'
import { encodeRecord } from '../../../core/ledger/record/record.ts'
import * as image from '../../../core/ledger/state/image.ts'
import { ENTRY_BYTES } from '../../../core/ledger/state/roll.ts'
import { encodeNamedTicket } from '../../../core/ledger/state/ticket-book.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import {
  aChain,
  aFrozenElection,
  aStrike,
  cast,
  closeElection,
  extend,
  keyOf,
  recordOf,
} from '../../support/ledger/ledger-builders.ts'
import { ALL_TYPES, anAnyBallot } from '../../support/ledger/mixing-builders.ts'
import { loadState } from '../../support/ledger/whole-state.ts'

/** An entry without a value is deleted. */
type Edit = readonly [key: Uint8Array, value?: Uint8Array]

const zeros = (length: number): Uint8Array => new Uint8Array(length)

describe('the image of an election that is being mixed', () => {
  const chain = aChain()
  const uuid = aFrozenElection(chain, { draft: { questions: ALL_TYPES } })
  const whileFrozen = new Map(chain.image)
  extend(chain, [], recordOf(chain, uuid).draft.opensAt)
  extend(chain, [
    ...['registrar 1', 'registrar 2'].map((name) => aStrike(chain, uuid, name, [2])),
    ...[0, 1].map((voter) => cast(anAnyBallot(chain, uuid, voter))),
  ])
  const whileOpen = new Map(chain.image)
  closeElection(chain, uuid)
  const record = recordOf(chain, uuid)

  function outcomeOf(edits: readonly Edit[], stored = chain.image): string {
    const entries = new Map(stored)
    for (const [key, value] of edits)
      if (value === undefined) entries.delete(toHex(key))
      else entries.set(toHex(key), [key, value])
    const loaded = loadState(chain.genesis, chain.networkId, entries.values())
    return loaded.ok ? 'ok' : loaded.error.detail
  }

  const junk = Uint8Array.of(255)
  const hash = sha256(junk)
  const chunk = (index: number, registrar = 1): Uint8Array =>
    image.encodeRollChunkDbKey(0, keyOf(`registrar ${registrar}`), index)
  const roll = chain.image.get(toHex(chunk(0)))![1]
  const ticket = encodeNamedTicket({ ticket: hash, exchange: 0, standing: 'named', by: [] })
  const aRecord = (fields: Partial<ElectionRecord>): Edit => [
    image.encodeElectionRecordDbKey(0),
    encodeRecord({ ...record, ...fields }),
  ]
  const shuffled = aRecord({
    mixing: { ...record.mixing!, shuffles: [{ owner: 1, hash, signature: zeros(64) }] },
  })
  const digest = extendPartsHash(extendPartsHash(undefined, junk), junk)
  const twoParts = aRecord({
    mixing: { ...record.mixing!, publications: [{ owner: 1, hash, parts: 2, digest }] },
  })
  const part = (index: number, bytes: Uint8Array = junk): Edit => [
    image.encodeMixingPartDbKey(0, 1, index),
    bytes,
  ]

  const DAMAGES: Readonly<Record<string, readonly [RegExp, ...Edit[]]>> = {
    'unreadable amendments': [/^amendments: /, [image.encodeAmendmentsDbKey(), junk]],
    'unreadable motions': [/^governance: /, [image.encodeGovernanceDbKey(), junk]],
    'an unreadable conviction': [/^conviction 0: /, [image.encodeConvictionDbKey(0), junk]],
    'a gap in the convictions': [/^conviction 0 is missing/, [image.encodeConvictionDbKey(1), junk]],
    'no record': [/no record/, [image.encodeElectionRecordDbKey(0)]],
    'an unreadable record': [/: record: /, [image.encodeElectionRecordDbKey(0), junk]],
    'a draft without questions': [/the draft: /, aRecord({ draft: { ...record.draft, questions: [] } })],
    'an unreadable tally': [/the tally: /, aRecord({ tally: zeros(64) })],
    'another number of ballots': [/does not follow from the lists/, aRecord({ ballots: 3 })],
    'no ceremony': [/no ceremony/, [image.encodeCeremonyDbKey(0)]],
    'an unreadable ceremony': [/the ceremony: /, [image.encodeCeremonyDbKey(0), junk]],
    'a companion that is no text': [
      /not UTF-8/,
      [image.encodeCompanionDbKey(0), zeros(MAX_COMPANION_BYTES).fill(255)],
    ],
    'too long a companion': [/unknown key/, [image.encodeCompanionDbKey(0), zeros(MAX_COMPANION_BYTES + 1)]],
    'no roll': [/0 rolls, not 1/, [chunk(0)]],
    'a second roll': [/2 rolls, not 1/, [chunk(0, 2), roll]],
    'the roll of another registrar': [/: the roll is missing/, [chunk(0)], [chunk(0, 2), roll]],
    'a gap in the roll': [/chunk 1 of the roll is missing/, [chunk(2), roll]],
    'a short chunk before the last': [/chunk 0 of 2 of a roll/, [chunk(1), roll]],
    'an empty chunk': [/has 0 bytes/, [chunk(0), zeros(0)]],
    'a part of a voter': [/chunk 0 of 1 of a roll/, [chunk(0), roll.slice(1)]],
    'an overfull chunk': [/chunk 0 of 1 of a roll/, [chunk(0), zeros((CHUNK_ENTRIES + 1) * ENTRY_BYTES)]],
    'a full chunk without weights': [/a weight of 0 /, [chunk(0), zeros(CHUNK_ENTRIES * ENTRY_BYTES)]],
    'a heavy first voter': [/a weight of 2 /, [chunk(0), roll.with(32, 2)]],
    'a heavy last voter': [/a weight of 2 /, [chunk(0), roll.with(2 * ENTRY_BYTES + 32, 2)]],
    'a lost voter': [/the roll has another root/, [chunk(0), roll.slice(ENTRY_BYTES)]],
    'an empty entry of the board': [/board of 0 bytes/, [image.encodeBoardDbKey(0, 2), zeros(0)]],
    'a part of a ballot': [/board of 37 bytes/, [image.encodeBoardDbKey(0, 2), zeros(37)]],
    'overlapping ballots': [/two ballots at position 1/, [image.encodeBoardDbKey(0, 1), zeros(36)]],
    'a strike beyond the roll': [/a strike has a voter beyond/, [image.encodeStrikeDbKey(0, 3), zeros(4)]],
    'too long a strike': [/unknown key/, [image.encodeStrikeDbKey(0, 0), zeros(5)]],
    'a ranking beyond the roll': [
      /a ranking has a voter beyond/,
      [image.encodeCiphertextsDbKey(0, 9), image.packVoterCiphertexts([[3, junk]])],
    ],
    'a short ranking': [
      /differ in size/,
      [image.encodeCiphertextsDbKey(0, 9), image.packVoterCiphertexts([[0, junk]])],
    ],
    'a part of a ranking': [
      /are malformed/,
      [image.encodeCiphertextsDbKey(0, 9), image.packVoterCiphertexts([[0, junk]]).subarray(0, -1)],
    ],
    'rankings beyond the board': [
      /rankings beyond the board/,
      [image.encodeCiphertextsDbKey(0, 2), chain.image.get(toHex(image.encodeCiphertextsDbKey(0, 0)))![1]],
    ],
    'an unreadable ticket': [/named ticket 0: /, [image.encodeTicketDbKey(0, 0), junk]],
    'a gap in the tickets': [/named ticket 0 is missing/, [image.encodeTicketDbKey(0, 1), ticket]],
    'an uncounted ticket': [/tickets are stored/, [image.encodeTicketDbKey(0, 0), ticket]],
    'a ticket twice': [
      /ticket 1 is there twice/,
      [image.encodeTicketDbKey(0, 0), ticket],
      [image.encodeTicketDbKey(0, 1), ticket],
    ],
    'a lost shuffle': [/0 is missing or changed/, shuffled],
    'a changed shuffle': [/0 is missing or changed/, shuffled, [image.encodeMixnetOutputDbKey(0, 0), hash]],
    'an unreadable shuffle': [/a shuffle: /, shuffled, [image.encodeMixnetOutputDbKey(0, 0), junk]],
    'an unreadable decryption': [
      /a decryption: /,
      aRecord({ decryptions: [{ owner: 1, decryption: hash }] }),
      [image.encodeMixnetOutputDbKey(0, 0), junk],
    ],
    'an unannounced part': [/parts of no shuffle/, part(0)],
    'a lost part': [/a part is missing/, twoParts, part(0)],
    'the part of another trustee': [
      /a part is missing/,
      twoParts,
      [image.encodeMixingPartDbKey(0, 2, 0), junk],
    ],
    'a changed part': [/another digest/, twoParts, part(0, hash), part(1)],
    'a surplus part': [/another digest/, twoParts, part(0), part(1), part(2)],
    'sound parts that the head does not cover': [/^the state root is/, twoParts, part(0), part(1)],
  }

  it('loads without damage', () => assert.deepEqual([outcomeOf([]), outcomeOf([], whileOpen)], ['ok', 'ok']))

  for (const [what, [detail, ...edits]] of Object.entries(DAMAGES))
    it(`is refused with ${what}`, () => assert.match(outcomeOf(edits), detail))

  it('has no shuffle and no part before the closing', () => {
    for (const key of [image.encodeMixnetOutputDbKey(0, 0), image.encodeMixingPartDbKey(0, 1, 0)])
      assert.match(outcomeOf([[key, junk]], whileOpen), /shuffles of no mixnet/)
  })

  it('has no ranking before the opening, when no root covers it', () => {
    const edit = [image.encodeVoterCiphertextsDbKey(0, 0), zeros(64)] as const
    assert.match(outcomeOf([edit], whileFrozen), /rankings are stored, but the record has none/)
  })

  it('has no entry of any kind without a head', () => {
    for (const key of [
      image.encodeElectionRecordDbKey(0),
      image.encodeConvictionDbKey(0),
      image.encodeGovernanceDbKey(),
      image.encodeAmendmentsDbKey(),
    ])
      assert.match(outcomeOf([[key, junk]], new Map()), /no head/)
  })
})

describe('a board that is being loaded', () => {
  it('keeps ballots on both sides of the end of a page, and knows its gaps', () => {
    const board = new BoardParts()
    const ids = [zeros(32).fill(1), zeros(32).fill(2)]
    board.putBallots(1023, image.packBoardEntries(ids, [70_000, 0]))
    assert.deepEqual(
      [board.findBallotAt(1023), board.findBallotAt(1024)],
      [
        { id: ids[0], rollIndex: 70_000 },
        { id: ids[1], rollIndex: 0 },
      ],
    )
    for (const position of [0, 1022, 1025, 2048]) assert.equal(board.findBallotAt(position), undefined)
  })
})
