/** The forms of a roll's file, and which of its codes are valid. */
import { strict as assert } from 'node:assert'
import { formHash, isRollOf, rollParts, rollText } from '../../../../apps/office/register/codes/roll-forms.ts'
import {
  givesCodes,
  isFromSpareLetter,
  isValidCode,
} from '../../../../apps/office/register/codes/validity.ts'
import { memberFor } from '../../../../client/group/member.ts'
import { sha256Hex } from '../../../../core/base/sha256.ts'
import {
  agreed,
  atSecond,
  credentialOf,
  frozenWith,
  replacing,
  rollIndexesOf,
} from '../../../support/ledger/changes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import { aChain, closeElection, extend, recordOf } from '../../../support/ledger/ledger-builders.ts'

const [A, B] = ['a'.repeat(64), 'b'.repeat(64)]
const BARE = `["${A}","${B}"]`
const weighted = (first: number, second: number): string => `["${A},${first}","${B},${second}"]`

describe('the file of a roll', () => {
  it('is the same roll with and without weights of 1, but with no other weights or voters', () => {
    for (const [one, other, isSame] of [
      [BARE, BARE, true],
      [BARE, weighted(1, 1), true],
      [BARE, weighted(1, 2), false],
      [BARE, weighted(1, 11), false],
      [weighted(1, 2), `["${A}","${B},2"]`, false],
      [BARE, `["${A}"]`, false],
    ] as const)
      assert.deepEqual(
        [isRollOf(one, sha256Hex(other)), isRollOf(other, sha256Hex(one))],
        [isSame, isSame],
        other,
      )
  })

  it('keeps its spares and its scale outside of the hash', () => {
    for (const parts of [
      { spares: [] },
      { spares: [0, 1] },
      { spares: [], weightScale: 100n },
      { spares: [1], weightScale: 100n },
    ]) {
      const text = `${rollText(BARE, parts.spares, parts.weightScale)}\n`
      assert.deepEqual(rollParts(text), { json: BARE, ...parts })
      assert.equal(formHash(text), sha256Hex(BARE))
    }
    assert.equal(rollText(BARE, []), BARE)
  })
})

describe('a spare code', () => {
  it('becomes valid in place of the code that it replaces, and none is given after the closing', () => {
    const chain = aChain()
    const uuid = frozenWith(chain, aDraftWith({ provisions: { spares: 1 } }), [6])
    const standing = () => {
      const member = memberFor(recordOf(chain, uuid))
      return {
        valid: [0, 1, 6].filter((voter) =>
          isValidCode(member.record, credentialOf(voter), rollIndexesOf([voter])[0]!),
        ),
        given: [0, 1, 6].filter((voter) => isFromSpareLetter(member.record, credentialOf(voter))),
        hasLetters: member.hasLettersLeft,
      }
    }
    assert.deepEqual(standing(), { valid: [0, 1], given: [], hasLetters: true })

    extend(chain, [], atSecond(10))
    extend(chain, agreed(chain, uuid, replacing(0, 6)))
    assert.deepEqual(standing(), { valid: [1, 6], given: [6], hasLetters: false })

    assert.equal(givesCodes(memberFor(recordOf(chain, uuid))), true)
    closeElection(chain, uuid)
    assert.equal(givesCodes(memberFor(recordOf(chain, uuid))), false)
  })
})
