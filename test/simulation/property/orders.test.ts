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
 * All ballots and subjects together give too many states for long orders. So each of `ALPHABETS` has only some
 * of them, and all together are tried in orders of two acts. A deep run has three and eight acts, and also
 * searches protocol version 5. The known faults of version 4 show that the search can fail.
 *
 * Not covered:
 * - More than two acts that wait during a standstill. Otherwise each transaction has a block of its own.
 * - Signatures that reach the mempool in the last heartbeat before a count begins, and a standstill that
 *   begins in the last heartbeat before the deadline of a closed poll. The count then begins without them.
 * - A voter on paper whom no registrar strikes off, or whose half-signed strike a release overrules.
 * - Copies, tickets, late trustees, a second succession, and requests that expire before the count.
 */
import { strict as assert } from 'node:assert'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import { byDepth } from '../../support/basics/depth.ts'
import { type ActAlphabet, type ExplorationReport, explore } from './orders/explore.ts'

/** `usualActs` is the length of the orders in the usual run. A deep run has eight acts. */
const ALPHABETS: Readonly<Record<string, ActAlphabet & { readonly usualActs: number }>> = {
  'a cancellation and a later closing': {
    draft: 'plain',
    ballots: ['Ben votes'],
    subjects: ['cancellation', 'later closing'],
    removals: 1,
    usualActs: 4,
  },
  'a strike, paper totals and a declaration': {
    draft: 'plain',
    ballots: ['Ben votes'],
    subjects: ['strike', 'totals', 'declaration'],
    removals: 1,
    usualActs: 4,
  },
  'a new code and a strike': {
    draft: 'plain',
    ballots: ['Ann votes again', 'Ann votes with the spare code'],
    subjects: ['new code', 'strike'],
    removals: 1,
    usualActs: 4,
  },
  'a release and a cancellation': {
    draft: 'careful',
    ballots: ['Ben votes'],
    subjects: ['release', 'cancellation'],
    removals: 1,
    usualActs: 4,
  },
  'a release and a strike': {
    draft: 'plain',
    ballots: ['Ben votes'],
    subjects: ['release', 'strike'],
    removals: 1,
    usualActs: 4,
  },
  'a succession and paper totals': {
    draft: 'plain',
    ballots: ['Ann votes again'],
    subjects: ['succession', 'totals'],
    removals: 2,
    usualActs: 4,
  },
  'a strike that is taken back and made again': {
    draft: 'plain',
    isStruck: true,
    ballots: ['Ann votes again'],
    subjects: ['taking back', 'strike'],
    removals: 1,
    usualActs: 5,
  },
  'a strike that is taken back and a new code': {
    draft: 'plain',
    isStruck: true,
    ballots: ['Ann votes with the spare code'],
    subjects: ['taking back', 'new code'],
    removals: 0,
    usualActs: 5,
  },
  'a strike that is taken back, paper totals and a release': {
    draft: 'careful',
    isStruck: true,
    ballots: [],
    subjects: ['taking back', 'totals', 'release'],
    removals: 0,
    usualActs: 5,
  },
  'a strike that is taken back and a release that needs totals': {
    draft: 'reconciled',
    isStruck: true,
    ballots: [],
    subjects: ['taking back', 'totals', 'release'],
    removals: 0,
    usualActs: 4,
  },
}

const EVERYTHING: Omit<ActAlphabet, 'draft'> = {
  ballots: ['Ben votes', 'Ann votes again', 'Ann votes with the spare code'],
  subjects: [
    ...new Set(Object.values(ALPHABETS).flatMap(({ subjects }) => subjects)),
    'strike by the spare code',
  ],
  removals: 2,
}

function assertSound({ faults }: ExplorationReport): void {
  const orders = [...faults].map(([fault, order]) => [`${fault}:`, ...order].join('\n  '))
  assert.ok(faults.size === 0, orders.join('\n'))
}

for (const version of byDepth([NEWEST_VERSION], [NEWEST_VERSION, 5]))
  describe(`every order of acts in a poll of protocol version ${version}`, () => {
    const isKnown = ({ draft, isStruck }: ActAlphabet): boolean =>
      version >= 6 || (draft !== 'reconciled' && !isStruck)

    for (const draft of ['plain', 'careful', 'reconciled'] as const)
      if (isKnown({ ...EVERYTHING, draft }))
        it(`keeps all promises for acts of any kind if the draft is ${draft}`, () => {
          assertSound(explore(version, { ...EVERYTHING, draft }, byDepth(2, 3)))
        })

    for (const [name, alphabet] of Object.entries(ALPHABETS).filter(([, one]) => isKnown(one)))
      it(`keeps all promises for long orders with ${name}`, () => {
        const findings = explore(version, alphabet, byDepth(alphabet.usualActs, 8))
        assertSound(findings)

        const { statuses, hasTakenBack } = findings
        const { subjects, draft } = alphabet
        // Only the way to an end has all the signatures that the count of a reconciled draft needs.
        assert.deepEqual([statuses.has('closed'), statuses.has('tallied')], [true, draft !== 'reconciled'])
        assert.equal(statuses.has('cancelled'), subjects.includes('cancellation'))
        assert.equal(statuses.has('declared'), subjects.includes('declaration'))
        // From version 6 on, too few ballots are sealed, and the count goes on.
        assert.equal(statuses.has('failed'), draft === 'careful' && version < 6)
        assert.equal(hasTakenBack, subjects.includes('taking back'))
      })
  })

describe('the search through all orders', () => {
  const closings = ALPHABETS['a cancellation and a later closing']!

  it('reaches the same states if it merges neither states nor registrars', () => {
    const strikes = ALPHABETS['a strike that is taken back and made again']!
    for (const alphabet of byDepth([strikes], [strikes, closings])) {
      const statesOf = (merges: boolean) => explore(NEWEST_VERSION, alphabet, byDepth(2, 3), merges).states
      assert.deepEqual(statesOf(true), statesOf(false))
    }
  })

  it('finds in version 4 that a standstill lets the trustee decrypt a cancelled poll', () => {
    const { faults } = explore(4, closings, 3)
    assert.deepEqual(faults.get('all of a cancelled poll is decrypted'), [
      'registrar 1 signs the cancellation',
      'the network stops',
      'registrar 2 signs the cancellation',
      'the network resumes',
    ])
  })

  it('finds in version 4 that the cancellation of one electorate begins the count of the other', () => {
    const { faults } = explore(4, { ...closings, ballots: [], removals: 0 }, 5)
    assert.deepEqual(faults.get('half of a cancelled poll is decrypted'), [
      'registrar 1 signs the cancellation',
      'registrar 1 signs the later closing',
      'registrar 2 signs the later closing',
      'time passes',
      'registrar 2 signs the cancellation',
    ])
  })

  it('finds in version 4 that a removed key turns the verdict, and that no result is final', () => {
    const { faults } = explore(
      4,
      { draft: 'plain', ballots: [], subjects: ['totals', 'declaration'], removals: 1 },
      4,
    )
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
