import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { IDBFactory, IDBKeyRange } from 'fake-indexeddb'
import { createBallotFiles } from '../../../apps/cli/voting/ballot-files.ts'
import {
  type BallotStore,
  databaseBallotStore,
  memoryBallotStore,
} from '../../../client/voting/ballot-store.ts'
import { pendingBallots } from '../../../client/voting/pending-ballots.ts'
import type { SignedBallot } from '../../../client/voting/signed-ballot.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import type { AnyBallot } from '../../../core/election/question-types.ts'
import type { Ballot } from '../../../core/election/types.ts'
import { openIndexedDatabase } from '../../../storage/indexed-database.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aBallot, aChain, anOpenElection, beleniosOf } from '../../support/ledger/ledger-builders.ts'

const chain = aChain()
const election = beleniosOf(chain, anOpenElection(chain))
const [first, second, other] = [
  aBallot(election, 0),
  aBallot(election, 0, undefined, 'again'),
  aBallot(election, 1),
] as [Ballot, Ballot, Ballot]
const NETWORK = new Uint8Array(32).fill(7)

const SHELVES: Readonly<Record<string, (use: (shelf: BallotStore) => Promise<void>) => Promise<void>>> = {
  memory: (use) => use(memoryBallotStore()),
  'a directory': (use) =>
    inTemporaryDirectory((directory) => use(createBallotFiles(join(directory, 'kept')))),
  IndexedDB: async (use) => {
    const database = await openIndexedDatabase('store', { indexedDB: new IDBFactory(), IDBKeyRange })
    await use(databaseBallotStore(database))
    await database.close()
  },
}

const idsOf = (ballots: readonly (AnyBallot | SignedBallot)[]): readonly string[] =>
  ballots.map((one) => ballotId('ballot' in one ? one.ballot : one).join()).sort()

for (const [name, withShelf] of Object.entries(SHELVES))
  describe(`ballots kept in ${name}`, () => {
    it('are those of their credential and network, until they are removed', () =>
      withShelf(async (shelf) => {
        const kept = pendingBallots(shelf, NETWORK)
        for (const ballot of [first, second, other, first]) await kept.add({ ballot }, 1000)
        assert.deepEqual(idsOf(await kept.of(first.credential)), idsOf([first, second]))
        assert.deepEqual(await pendingBallots(shelf, new Uint8Array(32)).of(first.credential), [])
        await kept.remove(first)
        await kept.remove(first)
        assert.deepEqual(idsOf(await kept.of(first.credential)), idsOf([second]))
        assert.deepEqual(idsOf(await kept.of(other.credential)), idsOf([other]))
      }))

    it('are removed when their election has closed, by the time of the chain', () =>
      withShelf(async (shelf) => {
        const kept = pendingBallots(shelf, NETWORK)
        await kept.add({ ballot: first }, 1000)
        await kept.add({ ballot: other }, 2000)
        await kept.removeClosed(999)
        assert.equal((await kept.of(first.credential)).length, 1)
        await kept.removeClosed(1000)
        assert.deepEqual(await kept.of(first.credential), [])
        assert.equal((await kept.of(other.credential)).length, 1)
      }))

    it('are passed over when they are damaged', () =>
      withShelf(async (shelf) => {
        const kept = pendingBallots(shelf, NETWORK)
        await kept.add({ ballot: first }, 1000)
        for (const [entry] of await shelf.entries('', 10)) await shelf.put(entry, new Uint8Array(20))
        assert.deepEqual(await kept.of(first.credential), [])
        await kept.removeClosed(1)
        assert.deepEqual(await shelf.entries('', 10), [])
      }))
  })
