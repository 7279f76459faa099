/** Each condition of the verifiers for absence, growth, outlines and lists, broken alone. */
import { strict as assert } from 'node:assert'
import { type CodedError, type Result, unwrap } from '../../../core/base/result.ts'
import { MAX_BALLOTS } from '../../../core/ledger/limits.ts'
import * as absence from '../../../core/ledger/proofs/absence.ts'
import { proveExtends } from '../../../core/ledger/proofs/consistency.ts'
import { LIVE_FROM, proveListing } from '../../../core/ledger/proofs/listing.ts'
import { type OutlineProof, proveOutline, verifyOutline } from '../../../core/ledger/proofs/outline.ts'
import {
  verifyNoElection,
  verifyNoElections,
  verifyNotOnBoard,
  verifyNotOnRoll,
} from '../../../core/ledger/proofs/verify-absence.ts'
import { verifyExtends } from '../../../core/ledger/proofs/verify-proofs.ts'
import { verifyListed } from '../../../core/ledger/proofs/verify-queries.ts'
import { buildRollBranch, rollEntryAt } from '../../../core/ledger/state/roll.ts'
import { requireElectionLists, stateRoot } from '../../../core/ledger/state/state.ts'
import { draftBy } from '../../support/ledger/companions.ts'
import {
  aBallot,
  aChain,
  aDraft,
  anOpenElection,
  beleniosOf,
  cast,
  extend,
  keyOf,
  recordOf,
} from '../../support/ledger/ledger-builders.ts'

const LOWEST = new Uint8Array(32)
const HIGHEST = new Uint8Array(32).fill(255)
const [SECOND, THIRD, UNKNOWN] = ['Second1Bridge2', 'Third11Bridge3', 'Fourth1Bridge4'] as const

function assertBad(verified: Result<unknown, CodedError>, detail: RegExp): void {
  assert.ok(!verified.ok, 'the proof was accepted')
  assert.equal(verified.error.code, 'bad-proof')
  assert.match(verified.error.detail, detail)
}

describe('in a state with an open election and two drafts', () => {
  const chain = aChain()
  const empty = chain.state
  const uuid = anOpenElection(chain)
  const earlier = recordOf(chain, uuid)
  const drafts = [SECOND, THIRD].map((id) =>
    draftBy(chain, aDraft({ uuid: id, opensAt: earlier.draft.opensAt + 9000 })),
  )
  extend(chain, [...drafts, cast(aBallot(beleniosOf(chain, uuid), 0))])
  const { state } = chain
  const root = stateRoot(state)
  const record = recordOf(chain, uuid)

  it('nothing is proved about the content of an unknown election', () => {
    assert.equal(absence.proveNotOnRoll(state, UNKNOWN, LOWEST), undefined)
    assert.equal(absence.proveNotOnBoard(state, UNKNOWN, LOWEST), undefined)
    assert.equal(proveExtends(state, UNKNOWN, 0), undefined)
    assert.equal(proveOutline(state, UNKNOWN, ['phase']), undefined)
  })

  it('no absence is proved of an election or a ballot that exists', () => {
    const { ballotId } = proveExtends(state, uuid, 0)!
    assert.equal(absence.proveNoElection(state, uuid), undefined)
    assert.equal(absence.proveNotOnBoard(state, uuid, ballotId), undefined)
    assertBad(
      verifyNoElection(root, uuid, absence.proveNoElection(state, UNKNOWN)!),
      /absence of this election/,
    )
    assertBad(
      verifyNotOnBoard(record, ballotId, absence.proveNotOnBoard(state, uuid, LOWEST)!),
      /absence of this ballot/,
    )
  })

  describe('absence from a roll', () => {
    const roll = requireElectionLists(state, uuid)!.roll!
    const entry = (place: number): absence.RollEntryProof => ({
      ...rollEntryAt(roll, place),
      branch: buildRollBranch(roll, place),
    })
    const [a, b, c] = [entry(0), entry(1), entry(2)]
    // A byte in the middle is too insignificant to pass a neighbour.
    const afterA = a.credential.with(16, a.credential[16]! + 1)
    type Cases = Readonly<Record<string, readonly [Uint8Array, absence.NotOnRollProof]>>
    const TRUE: Cases = {
      'before the first voter': [LOWEST, { place: 0, behind: a }],
      'between two voters': [afterA, { place: 1, before: a, behind: b }],
      'after the last voter': [HIGHEST, { place: 3, before: c }],
    }
    const FALSE: Cases = {
      'the voter before': [a.credential, { place: 1, before: a, behind: b }],
      'the voter behind': [b.credential, { place: 1, before: a, behind: b }],
      'a skipped voter behind': [b.credential, { place: 1, before: a, behind: c }],
      'a skipped voter before': [b.credential, { place: 2, before: a, behind: c }],
      'no entry before': [afterA, { place: 1, behind: b }],
      'no entry behind': [afterA, { place: 1, before: a }],
      'an entry before the first': [LOWEST, { place: 0, before: a, behind: a }],
      'an entry behind the last': [HIGHEST, { place: 3, before: c, behind: c }],
      'another weight': [LOWEST, { place: 0, behind: { ...a, weight: 2n } }],
      'a long credential': [new Uint8Array(33), { place: 0, behind: a }],
      'a place beyond the roll': [HIGHEST, { place: 4, before: c }],
    }
    for (const [where, [credential, proof]] of Object.entries(TRUE))
      it(`is proved ${where}`, () => {
        assert.deepEqual(absence.proveNotOnRoll(state, uuid, credential), proof)
        assert.ok(verifyNotOnRoll(record, credential, proof).ok)
      })
    for (const [what, [credential, proof]] of Object.entries(FALSE))
      it(`is refused for ${what}`, () =>
        assertBad(verifyNotOnRoll(record, credential, proof), /absence of this credential/))

    it('has only the empty proof if there is no roll', () => {
      assert.ok(verifyNotOnRoll({}, LOWEST, absence.proveNotOnRoll(state, SECOND, LOWEST)!).ok)
      for (const proof of [{ place: 1 }, { place: 0, before: a }, { place: 0, behind: a }])
        assertBad(verifyNotOnRoll({}, LOWEST, proof), /absence/)
    })
  })

  describe('the growth of a board', () => {
    it('is proved only from a size that the board has passed', () => {
      assert.deepEqual(
        [-1, 0, 0.5, 1, 2].filter((size) => proveExtends(state, uuid, size)),
        [0],
      )
    })

    it('needs a possible size, the next ballot and the earlier root', () => {
      const proof = proveExtends(state, uuid, 0)!
      for (const ballots of [-1, 0.5, MAX_BALLOTS + 1])
        assertBad(verifyExtends({ ...earlier, ballots }, record, proof), /so many ballots/)
      for (const wrong of [undefined, { ...proof, ballotId: HIGHEST }])
        assertBad(verifyExtends(earlier, record, wrong), /does not commit/)
      for (const ballots of [0, 1, MAX_BALLOTS])
        assert.equal(unwrap(verifyExtends({ ballots, ballotsRoot: HIGHEST }, record, proof)), false)
      assert.equal(unwrap(verifyExtends(earlier, record, proof)), true)
    })
  })

  describe('an outline', () => {
    const fields = ['phase', 'reason', 'name'] as const
    const proof = proveOutline(state, uuid, fields)!
    const { roots, draftRoots, values } = proof
    const FALSE: Readonly<Record<string, readonly [RegExp, Partial<OutlineProof>]>> = {
      'a padding root': [/has not the fields/, { roots: [...roots, LOWEST] }],
      'too many roots': [/has not the fields/, { roots: [...roots, ...roots] }],
      'too few roots': [/has not the fields/, { roots: [HIGHEST], values: values.slice(2) }],
      'a short root': [/has not the fields/, { roots: roots.with(1, LOWEST.slice(1)) }],
      'a padding root in the draft': [/has not the fields/, { draftRoots: [...draftRoots, LOWEST] }],
      'a surplus value': [/has not the fields/, { values: [...values, LOWEST] }],
      'another draft': [/do not make the draft/, { draftRoots: draftRoots.with(0, HIGHEST) }],
      'another index': [/state root does not commit/, { index: 1 }],
      'an unreadable phase': [/phase is malformed/, { values: values.with(0, HIGHEST) }],
      'another name': [/commit to this name/, { values: values.with(-1, Uint8Array.of(65)) }],
    }
    it('has the chosen fields that are present', () =>
      assert.deepEqual(unwrap(verifyOutline(root, proof, fields)), { phase: 'open', name: 'The bridge' }))
    for (const [what, [detail, change]] of Object.entries(FALSE))
      it(`is refused with ${what}`, () =>
        assertBad(verifyOutline(root, { ...proof, ...change }, fields), detail))
  })

  describe('the list of elections', () => {
    it('begins at the given place, and ends with the last election even if that is not live', () => {
      for (const [live, from, places] of [
        [[], 0, [0, 1, 2]],
        [[], 2, [2]],
        [[], 3, []],
        [[], LIVE_FROM, [2]],
        [[0], LIVE_FROM, [0, 2]],
        [[0, 1, 2], LIVE_FROM + 1, [1, 2]],
        [[0, 1, 2], LIVE_FROM + 3, []],
      ] as const) {
        const listed = [...proveListing({ ...state, inside: { ...state.inside, live } }, from)]
        assert.deepEqual(
          listed.map(({ outline }) => outline?.index),
          places,
        )
      }
    })

    it('proves its length, and an election only at its place', () => {
      const [last] = proveListing(state, 2)
      const { length, election, administrator } = unwrap(verifyListed(root, 2, last!))
      assert.deepEqual([length, election?.uuid, administrator], [3, THIRD, keyOf('administrator 1')])
      assertBad(verifyListed(root, 1, last!), /place 2 in place of 1/)
      assertBad(verifyListed(HIGHEST, 2, last!), /does not commit/)
    })

    it('is empty only by a proof about an empty state, at place 0', () => {
      const [none] = proveListing(empty, 0)
      assert.deepEqual(unwrap(verifyListed(stateRoot(empty), 0, none!)), { length: 0 })
      assertBad(verifyListed(stateRoot(empty), 1, none!), /neither/)
      assertBad(verifyListed(root, 0, {}), /neither/)
      assertBad(verifyListed(root, 0, none!), /does not commit/)
      assertBad(verifyListed(root, 0, { absence: absence.proveNoElection(state, '')! }), /not empty/)
      assertBad(verifyNoElections(root, { ...none!.absence!, siblings: [HIGHEST] }), /not empty/)
    })
  })
})
