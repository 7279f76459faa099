/**
 * Tries all orders of acts on the real ledger, for a poll of two electorates with three registrars, of whom
 * two must sign (orders/poll.ts). Equal states are merged (orders/key.ts).
 *
 * Each of these is one act: a ballot; any registrar's signature; its retraction; a standstill over the next
 * closing or deadline; time that passes until then while the network runs; the validators' replacement of a
 * registrar. Removed keys and newcomers without a seat try to sign, too. The trustee decrypts as soon as it
 * may.
 *
 * After every step, orders/checkers.ts demands that no person counts twice, no part of a cancelled poll is
 * decrypted, a declared result stays, a removed key signs nothing, and exactly the acts of two registrars are
 * made. From every state, orders/explore.ts also follows one way to an end.
 *
 * All ballots and subjects together give too many states for eight acts. So each of `ALPHABETS` has all six
 * kinds of act, but only some ballots and subjects. All of them together are tried in orders of three acts.
 *
 * Not covered:
 * - More than two acts that wait during a standstill. Otherwise each transaction has a block of its own.
 * - Signatures that reach the mempool in the last heartbeat before a count begins, and a standstill that
 *   begins in the last heartbeat before the deadline of a closed poll. The count then begins without them.
 * - A voter on paper whom no registrar strikes off, or whose half-signed strike a release overrules.
 * - Copies, tickets, late trustees, a second succession, and requests that expire before the count.
 */
import { strict as assert } from 'node:assert'
import { type ActAlphabet, type ExplorationReport, explore } from './orders/explore.ts'

const ALPHABETS = {
  'a cancellation and a later closing': {
    draft: 'plain',
    ballots: ['Ben votes'],
    subjects: ['cancellation', 'later closing'],
    removals: 1,
  },
  'a strike, paper totals and a declaration': {
    draft: 'plain',
    ballots: ['Ben votes'],
    subjects: ['strike', 'totals', 'declaration'],
    removals: 1,
  },
  'a new code and a strike': {
    draft: 'plain',
    ballots: ['Ann votes again', 'Ann votes with the spare code'],
    subjects: ['new code', 'strike'],
    removals: 1,
  },
  'a release and a cancellation': {
    draft: 'careful',
    ballots: ['Ben votes'],
    subjects: ['release', 'cancellation'],
    removals: 1,
  },
  'a release and a strike': {
    draft: 'plain',
    ballots: ['Ben votes'],
    subjects: ['release', 'strike'],
    removals: 1,
  },
  'a succession and paper totals': {
    draft: 'plain',
    ballots: ['Ann votes again'],
    subjects: ['succession', 'totals'],
    removals: 2,
  },
} as const satisfies Record<string, ActAlphabet>

const EVERYTHING: Omit<ActAlphabet, 'draft'> = {
  ballots: ['Ben votes', 'Ann votes again', 'Ann votes with the spare code'],
  subjects: [
    ...new Set(Object.values(ALPHABETS).flatMap(({ subjects }) => subjects)),
    'strike by the spare code',
  ],
  removals: 2,
}

function counted(findings: ExplorationReport): ExplorationReport {
  process.stdout.write(`      ${findings.states.size} states\n`)
  return findings
}

function assertSound({ faults }: ExplorationReport): void {
  const orders = [...faults].map(([fault, order]) => [`${fault}:`, ...order].join('\n  '))
  assert.ok(faults.size === 0, orders.join('\n'))
}

describe('every order of acts in a poll', () => {
  it('keeps all promises for three acts of any kind', () => {
    assertSound(counted(explore(5, { ...EVERYTHING, draft: 'plain' }, 3)))
  })

  it('keeps all promises for three acts of any kind if the draft asks for a release', () => {
    assertSound(counted(explore(5, { ...EVERYTHING, draft: 'careful' }, 3)))
  })

  for (const [name, alphabet] of Object.entries(ALPHABETS))
    it(`keeps all promises for eight acts with ${name}`, () => {
      const findings = counted(explore(5, alphabet, 8))
      assertSound(findings)
      const subjects: readonly string[] = alphabet.subjects
      assert.ok(findings.statuses.has('closed') && findings.statuses.has('tallied'))
      assert.equal(findings.statuses.has('cancelled'), subjects.includes('cancellation'))
      assert.equal(findings.statuses.has('declared'), subjects.includes('declaration'))
      assert.equal(findings.statuses.has('failed'), alphabet.draft === 'careful')
    })

  it('reaches the same states if it merges neither states nor registrars', () => {
    const alphabet = ALPHABETS['a cancellation and a later closing']
    assert.deepEqual(explore(5, alphabet, 3).states, explore(5, alphabet, 3, false).states)
  })
})

describe('every order of acts under the rules of version 4', () => {
  const closings = ALPHABETS['a cancellation and a later closing']

  it('finds that a standstill lets the trustee decrypt a cancelled poll', () => {
    const { faults } = counted(explore(4, closings, 3))
    assert.deepEqual(faults.get('all of a cancelled poll is decrypted'), [
      'registrar 1 signs the cancellation',
      'the network stops',
      'registrar 2 signs the cancellation',
      'the network resumes',
    ])
  })

  it('finds that the cancellation of one electorate begins the count of the other', () => {
    const { faults } = counted(explore(4, closings, 5))
    assert.deepEqual(faults.get('half of a cancelled poll is decrypted'), [
      'registrar 1 signs the cancellation',
      'registrar 1 signs the later closing',
      'registrar 2 signs the later closing',
      'time passes',
      'registrar 2 signs the cancellation',
    ])
  })

  it('finds that a removed key turns the verdict, and that no result is final', () => {
    const { faults } = counted(explore(4, ALPHABETS['a strike, paper totals and a declaration'], 5))
    assert.deepEqual(faults.get('a removed key turns the verdict'), [
      'time passes',
      'the trustee decrypts',
      'registrar 1 signs the totals',
      'the validators replace registrar 2',
      'registrar 2 signs the totals',
    ])
    assert.ok(faults.has('no end can be reached'))
  })
})
