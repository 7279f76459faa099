import { strict as assert } from 'node:assert'
import { type IdentityClaims, type PersonRule, VoterIndex } from '../../../apps/enrolment/entries/people.ts'
import { readVoterList } from '../../../apps/office/importing/voters/voter-list.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'

const LIST = unwrap(readVoterList(utf8('Name;Vorname;Nummer\nRot;Ada Lu;1\n\nLu Rot;Ada;2\nBlau;;3\n')))
const PARTS = { given_name: 'Vorname', family_name: 'Name' }

function numberOf(rule: PersonRule, claims: IdentityClaims): string | undefined {
  const people = new VoterIndex(LIST, rule)
  const found = people.find(claims)
  return typeof found === 'object' ? found.id : found
}

describe('a list with first and last names in two columns', () => {
  it('fits the claims for these parts of a name', () => {
    assert.equal(numberOf(PARTS, { given_name: 'Ada Lu', family_name: 'ROT' }), '1')
    assert.equal(numberOf(PARTS, { given_name: 'Ada', family_name: 'Lu Rot' }), '2')
    assert.equal(numberOf(PARTS, { given_name: 'Ada', family_name: 'Rot' }), undefined)
  })

  it('reports a voter who lacks a part', () => {
    assert.deepEqual(new VoterIndex(LIST, PARTS).unfindable(), [
      { lines: [5], names: ['Blau'], reason: 'empty' },
    ])
  })

  it('gives the whole name to all other claims', () => {
    assert.equal(numberOf({ name: 'Name' }, { name: 'Ada Lu Rot' }), 'several')
    assert.equal(numberOf({ display_name: 'Vorname' }, { display_name: 'Blau' }), '3')
  })
})
