/** A desk makes a voter's first entry count, and gives the latest key to a helper. */
import { strict as assert } from 'node:assert'
import { type Found, standingEntries } from '../../../apps/enrolment/evidence/standing.ts'
import { withFewKeyNotes } from '../../../apps/enrolment/rolls/notes.ts'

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

const onRoll = (...all: Found[]): readonly string[] =>
  standingEntries(all, 3).standing.map(({ person, nonce }) => `${person.name} ${nonce}`)

const pairsIn = (...all: Found[]): readonly (readonly string[])[] =>
  standingEntries(all, 3)
    .faults.filter(({ code }) => code === 'key-shared')
    .map(({ people }) => people)

describe('a key that an older log-in of another person lists', () => {
  const first = entry('Ada', 'first', 2000, [1, 2])
  const latest = entry('Ada', 'latest', 5000, [0])
  const copy = entry('Max', 'latest', 6000, [2])

  it("does not get on the roll under the helper's name, however many desks hold his entry", () => {
    for (const files of [[2], [0, 1, 2]])
      assert.deepEqual(onRoll(first, latest, entry('Max', 'latest', 6000, files)), ['Ada first'])
  })

  it('is reported with both names, also if the older entry is outvoted, disputed or unusable', () => {
    const disputed = entry('Ada', 'first', 2000, [1])
    const unusable = { ...latest, tickets: [], problem: 'no ballot' }
    for (const own of [[first, latest], [disputed, latest], [unusable]])
      assert.deepEqual(pairsIn(...own, copy), [['Max', 'Ada']])
  })

  it('has one note for each helper, so further helpers cannot hide a name', () => {
    assert.deepEqual(pairsIn(entry('Eve', 'latest', 5500, [2]), first, latest, copy), [
      ['Max', 'Ada'],
      ['Eve', 'Ada'],
    ])
  })

  it('has at most 101 notes, which name every pair, however many keys a desk has copied @long', () => {
    const notes = Array.from({ length: 200_000 }, (_, i) => ({
      code: 'key-shared' as const,
      detail: 'shared',
      people: [`Max ${i}`, 'Ada'],
    }))
    const few = withFewKeyNotes(notes)
    assert.deepEqual(few.slice(0, -1), notes.slice(0, 100))
    assert.equal(few.at(-1)!.people.length, 199_900)
    assert.equal(few.at(-1)!.people[0], 'Max 100 / Ada')
  })

  it('stays with that person if the older entry counts', () => {
    assert.deepEqual(onRoll(latest, copy), ['Ada latest'])
  })
})
