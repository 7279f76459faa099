/** Ada's number of votes is corrected, so her entry is unusable. Max helps the third desk, which cheats. */
import { strict as assert } from 'node:assert'
import type { Listed } from '../../../apps/enrolment/entries/people.ts'
import { type Found, standingEntries } from '../../../apps/enrolment/evidence/standing.ts'

const ADA = { name: 'Ada', place: 0, weight: 1n } as Listed
const MAX = { name: 'Max', place: 1, weight: 5n } as Listed
const UNUSABLE = { problem: 'no ballot', tickets: [], isProven: false }

function entry(person: Listed, at: number, files: number[], more: Partial<Found> = {}): Found {
  return {
    person,
    nonce: 'nonce',
    at,
    issuedAt: at,
    client: 'desk',
    tickets: [{ election: 'exchange', credential: `ticket ${person.weight}` }],
    listed: ['ticket 1', 'ticket 5'],
    isProven: true,
    files: new Set(files),
    ...more,
  }
}

const onRoll = (...all: Found[]) => standingEntries(all, 3).standing.map(({ person }) => person.name)

describe('an unusable entry', () => {
  const ada = entry(ADA, 2000, [0, 1], UNUSABLE)

  it('keeps a helper from taking its nonce', () => {
    assert.deepEqual(onRoll(ada, entry(MAX, 6000, [2])), [])
    assert.deepEqual(onRoll(ada, entry(MAX, 6000, [0, 1, 2], { isProven: false })), [])
  })

  it('keeps a helper from copying its ticket, whatever his number of votes', () => {
    const copy = { nonce: 'other', isProven: false }
    for (const weight of [1n, 5n])
      assert.deepEqual(onRoll(ada, entry({ ...MAX, weight }, 6000, [2], copy)), [])
  })

  it('does so also if one desk alone holds it', () => {
    assert.deepEqual(onRoll(entry(ADA, 2000, [0], UNUSABLE), entry(MAX, 6000, [1, 2])), [])
  })

  it('removes no good entry if it is later, or if that has a proof for another nonce', () => {
    const late = ['nonce', 'other'].map((nonce) => entry(MAX, 6000, [0, 1, 2], { ...UNUSABLE, nonce }))
    const early = entry(MAX, 1000, [0, 1, 2], { ...UNUSABLE, nonce: 'other', listed: ['ticket 1'] })
    for (const bad of [...late, early]) assert.deepEqual(onRoll(entry(ADA, 2000, [0]), bad), ['Ada'])
  })

  it('removes a later entry whose ticket for other votes it lists, and the report names both people', () => {
    const early = entry(MAX, 1000, [0, 1, 2], { ...UNUSABLE, nonce: 'other' })
    const { standing, faults } = standingEntries([entry(ADA, 2000, [0]), early], 3)
    assert.deepEqual(standing, [])
    assert.deepEqual(faults.find(({ code }) => code === 'key-shared')?.people, ['Ada', 'Max'])
  })
})
