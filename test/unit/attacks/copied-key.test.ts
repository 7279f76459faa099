/** A desk makes a voter's first entry count, and gives the latest key to a helper. */
import { strict as assert } from 'node:assert'
import { type Found, standingEntries } from '../../../enrolment/standing.ts'

const NAMES = ['Ada', 'Max', 'Eve']
const PEOPLE = NAMES.map((name, place) => ({ name, place, weight: 1n }) as Found['person'])

function entry(name: string, key: string, at: number, files: readonly number[]): Found {
  return {
    person: PEOPLE[NAMES.indexOf(name)]!,
    nonce: key,
    at,
    issuedAt: at,
    client: 'c',
    tickets: [{ election: 'x', credential: key }],
    listed: [key],
    isProven: true,
    files: new Set(files),
  }
}

const pairsIn = (...all: Found[]): readonly (readonly string[])[] =>
  standingEntries(all, 3)
    .faults.filter(({ code }) => code === 'key-shared')
    .map(({ people }) => people)

describe('a key on the roll that an older log-in of another person lists', () => {
  const first = entry('Ada', 'first', 2000, [1, 2])
  const latest = entry('Ada', 'latest', 5000, [0])
  const copy = entry('Max', 'latest', 6000, [2])

  it('is reported with both names, also if the older entry is outvoted, disputed or unusable', () => {
    const disputed = entry('Ada', 'first', 2000, [1])
    const unusable = { ...latest, tickets: [], problem: 'no ballot' }
    for (const own of [[first, latest], [disputed, latest], [unusable]])
      assert.deepEqual(pairsIn(...own, copy), [['Max', 'Ada']])
  })

  it('has one note for each pair, so further helpers cannot hide a name', () => {
    const others = [entry('Eve', 'latest', 5500, [2]), entry('Eve', 'other', 5600, [2])]
    assert.deepEqual(pairsIn(...others, first, latest, copy), [
      ['Max', 'Ada'],
      ['Max', 'Eve'],
    ])
  })

  it('is not reported if the person on the roll logged in first', () => {
    assert.deepEqual(pairsIn(latest, copy), [])
  })
})
