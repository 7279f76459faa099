/**
 * Outlines of records: whatever fields are asked for in whatever phase, those are proved, and nothing that
 * was changed is taken.
 */
import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import {
  merkleizeFieldRoots,
  type OutlineField,
  type OutlineProof,
  proveOutline,
  verifyOutline,
} from '../../../core/ledger/proofs/outline.ts'
import { proveRecord } from '../../../core/ledger/proofs/proofs.ts'
import { decodeSummaryProof, encodeSummaryProof } from '../../../core/ledger/proofs/queries-ssz.ts'
import {
  computeElectionRecordRoot,
  DRAFT_FIELDS,
  decodeRecord,
  draftCodec,
  RECORD_FIELDS,
} from '../../../core/ledger/record/record.ts'
import { type State, stateRoot } from '../../../core/ledger/state/state.ts'
import {
  aBallot,
  aChain,
  aDecryption,
  aDraft,
  aPreparation,
  aRoll,
  beleniosOf,
  cast,
  closeElection,
  extend,
  recordOf,
} from '../../support/ledger/ledger-builders.ts'

const FIELDS: readonly OutlineField[] = Object.keys({ ...RECORD_FIELDS, ...DRAFT_FIELDS }) as OutlineField[]
const { uuid } = aDraft({ administratorName: 'Ada' })

/** One election beside another, in each phase and with a roll half published. */
const STATES: readonly State[] = (() => {
  const chain = aChain()
  const states: State[] = []
  const parts = aPreparation(
    chain.networkId,
    aDraft({ administratorName: 'Ada' }),
    aRoll(3, [1n, 2n, 3n]),
    true,
  )
  const doomed = aPreparation(chain.networkId, aDraft({ uuid: 'Second1Bridge2' }), aRoll(3))
  const keep = (): unknown => states.push(chain.state)
  extend(chain, [doomed.draft, parts.draft])
  keep()
  extend(chain, parts.chunks)
  keep()
  extend(chain, [...parts.keys, ...parts.signatures])
  keep()
  extend(chain, [], recordOf(chain, uuid).draft.opensAt)
  keep()
  extend(
    chain,
    [0, 1].map((voter) => cast(aBallot(beleniosOf(chain, uuid), voter))),
  )
  keep()
  closeElection(chain, uuid)
  keep()
  extend(chain, [aDecryption(chain, uuid, 'validator 1')])
  keep()
  extend(chain, [aDecryption(chain, uuid, 'validator 2')])
  keep()
  return states
})()

const PHASES = ['draft', 'draft', 'frozen', 'open', 'open', 'decrypting', 'decrypting', 'tallied']
const ANY_STATE = fc.constantFrom(...STATES)
const ANY_UUID = fc.constantFrom(uuid, 'Second1Bridge2')
const ANY_FIELDS = fc.subarray([...FIELDS])

/** The fields of the whole record, read and proved by other means. */
function expected(state: State, of: string, fields: readonly OutlineField[]): Record<string, unknown> {
  const record = unwrap(decodeRecord(proveRecord(state, of)!.record))
  const all: Record<string, unknown> = { ...record.draft, ...record }
  return Object.fromEntries(fields.filter((name) => all[name] !== undefined).map((name) => [name, all[name]]))
}

const flipped = (bytes: Uint8Array, at: number): Uint8Array => {
  const place = at % bytes.length
  return bytes.with(place, bytes[place]! ^ (1 << (Math.floor(at / bytes.length) % 8)))
}

/** The proof with one bit of one of its parts flipped, or a part missing or too much. */
function tampered(proof: OutlineProof, part: number, at: number): OutlineProof | undefined {
  const name = (['roots', 'draftRoots', 'values', 'branch'] as const)[part % 4]!
  const list = proof[name]
  if (part >= 8) return { ...proof, index: proof.index ^ (1 << (at % 20)) }
  if (list.length === 0) return undefined
  const place = at % list.length
  if (part >= 4)
    return { ...proof, [name]: at % 2 === 0 ? list.toSpliced(place, 1) : [...list, list[place]!] }
  // An empty value has no bit; one byte more will do.
  const value = list[place]!.length === 0 ? new Uint8Array(1) : flipped(list[place]!, at)
  return { ...proof, [name]: list.with(place, value) }
}

describe('an outline', () => {
  it('has states of every phase to be tried on', () => {
    assert.deepEqual(
      STATES.map((state) => expected(state, uuid, ['phase']).phase),
      PHASES,
    )
    assert.equal(expected(STATES[3]!, 'Second1Bridge2', ['phase']).phase, 'abandoned')
  })

  it('proves exactly the fields that are asked for, in any phase', async () => {
    await fc.assert(
      fc.property(ANY_STATE, ANY_UUID, ANY_FIELDS, (state, of, fields) => {
        const proof = unwrap(
          decodeSummaryProof(encodeSummaryProof({ outline: proveOutline(state, of, fields)! })),
        ).outline!
        const proved = unwrap(verifyOutline(stateRoot(state), proof, fields))
        assert.deepEqual(proved, expected(state, of, fields))
      }),
      { numRuns: 150 },
    )
  })

  it('of each field alone is there in each phase', () => {
    for (const state of STATES)
      for (const field of FIELDS) {
        const proof = proveOutline(state, uuid, [field])!
        assert.deepEqual(
          unwrap(verifyOutline(stateRoot(state), proof, [field])),
          expected(state, uuid, [field]),
        )
      }
  })

  it('has the reason of an abandoned election, although the state has only its cause', () => {
    const state = STATES[3]!
    const proof = proveOutline(state, 'Second1Bridge2', ['reason'])!
    assert.match(unwrap(verifyOutline(stateRoot(state), proof, ['reason'])).reason ?? '', /^not ready/)
  })

  it("makes the record's root out of its fields' roots", () => {
    for (const state of STATES) {
      const { roots, draftRoots } = proveOutline(state, uuid, ['uuid'])!
      const record = unwrap(decodeRecord(proveRecord(state, uuid)!.record))
      assert.equal(toHex(merkleizeFieldRoots(roots)), toHex(computeElectionRecordRoot(record)))
      assert.equal(toHex(merkleizeFieldRoots(draftRoots)), toHex(draftCodec.root(record.draft)))
    }
  })

  it('T26 with anything changed proves nothing', async () => {
    await fc.assert(
      fc.property(
        ANY_STATE,
        ANY_FIELDS.filter((fields) => fields.length > 0),
        fc.nat(8),
        fc.nat(1 << 16),
        (state, fields, part, at) => {
          const changed = tampered(proveOutline(state, uuid, fields)!, part, at)
          if (changed !== undefined) assert.equal(verifyOutline(stateRoot(state), changed, fields).ok, false)
        },
      ),
      { numRuns: 300 },
    )
  })

  it('T26 of other fields, another state or no election is refused', () => {
    const [before, after] = [STATES[4]!, STATES[5]!]
    const proof = proveOutline(before, uuid, ['phase', 'ballots'])!
    assert.equal(verifyOutline(stateRoot(after), proof, ['phase', 'ballots']).ok, false)
    assert.equal(verifyOutline(stateRoot(before), proof, ['phase']).ok, false)
    assert.equal(verifyOutline(stateRoot(before), proof, ['phase', 'votedWeight']).ok, false)
    assert.equal(verifyOutline(stateRoot(before), proof, ['phase', 'ballots', 'uuid']).ok, false)
    assert.equal(proveOutline(before, 'nobody', ['phase']), undefined)
  })

  it('stays small, however large the record is', () => {
    const proof = proveOutline(STATES.at(-1)!, uuid, [
      'uuid',
      'phase',
      'ballotsRoot',
      'ballots',
      'countingRoot',
    ])!
    const { length } = encodeSummaryProof({ outline: proof })
    assert.ok(length < 2500, `${length} bytes`)
  })
})
