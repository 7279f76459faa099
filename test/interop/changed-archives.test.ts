/** Elections whose plans have changed, before the official tool. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../core/base/bytes.ts'
import { type ArchiveEntry, writeArchive } from '../../core/election/archive/archive.ts'
import { archiveTimestamp } from '../../core/ledger/count/board.ts'
import { resultOf } from '../../core/ledger/record/result.ts'
import { statusOf } from '../../core/ledger/record/status.ts'
import { unpack } from '../support/election/archive-files.ts'
import { isContinuationByTool, refusedByTool } from '../support/election/oracle.ts'
import {
  aChangeableElection,
  aChangedElection,
  type ChangeableElection,
} from '../support/ledger/changed-election.ts'
import { atSecond, replacing } from '../support/ledger/changes.ts'
import { extend, recordOf } from '../support/ledger/ledger-builders.ts'
import { aCountedElectionWithReturnCodes } from '../support/ledger/return-codes.ts'
import { boardEntries } from '../support/ledger/whole-state.ts'
import { requireBeleniosTool } from '../support/programs/belenios-tool.ts'
import { aClosedElection, declare, strikeLateAndRelease } from './ended-elections.ts'

type Held = Pick<ChangeableElection, 'chain' | 'uuid'>

/** Returns the election's archive, which the official tool must accept. */
async function accepted({ chain, uuid }: Held): Promise<Uint8Array> {
  const entries: ArchiveEntry[] = []
  for await (const entry of boardEntries(chain.state, uuid, async (id) => chain.ballots.get(toHex(id))!))
    entries.push(entry)
  const archive = writeArchive(archiveTimestamp(recordOf(chain, uuid)), entries)
  assert.deepEqual(refusedByTool(archive), [])
  return archive
}

const eventsIn = (archive: Uint8Array, type: string): number =>
  unpack(archive).filter(({ text }) => text.includes(`"type":"${type}"`)).length
const countsOf = ({ chain, uuid }: Held): readonly string[] =>
  resultOf(recordOf(chain, uuid))![0]!.map(String)

describe('an election whose plans have changed, before the official tool', () => {
  before(function () {
    requireBeleniosTool(this)
  })

  it('is accepted with spares that were never given out', async () => {
    const election = aChangeableElection('plain')
    election.vote('Yes', 0, 1)
    election.count()
    assert.equal(eventsIn(await accepted(election), 'Result'), 1)
    assert.deepEqual(countsOf(election), ['2', '0'])
  })

  it('is accepted without the ballots of a thief, a removed voter and a voter on paper', async () => {
    const election = aChangedElection('plain')
    assert.equal(eventsIn(await accepted(election), 'Ballot'), 3)
    assert.deepEqual(countsOf(election), ['2', '1'])
  })

  it('is accepted without their rankings', async () => {
    const election = aChangedElection('ranked')
    assert.equal(eventsIn(await accepted(election), 'Ballot'), 3)
    assert.deepEqual(countsOf(election).toSorted(), ['1,2,3', '1,2,3', '3,2,1'])
  })

  it('is accepted with return codes, and without the ballot of a voter on paper', async () => {
    const election = aCountedElectionWithReturnCodes()
    assert.equal(eventsIn(await accepted(election), 'Ballot'), 2)
    assert.deepEqual(countsOf(election), ['1', '1'])
  })

  it('continues its archive when it is reopened after a standstill', async () => {
    const election = aChangeableElection('plain')
    const { chain, uuid, vote, change, count } = election
    vote('Yes', 0, 1)
    extend(chain, [], atSecond(100))
    assert.equal(statusOf(recordOf(chain, uuid)), 'closed')
    const held = await accepted(election)
    change({ kind: 'move', from: atSecond(20), to: atSecond(112) })
    vote('No', 1, 2)
    count()
    assert.ok(isContinuationByTool(held, await accepted(election)))
    assert.deepEqual(countsOf(election), ['1', '2'])
  })

  it('is accepted when closed, released after a late strike, and declared', async () => {
    const election = aClosedElection()
    const closed = await accepted(election)
    assert.deepEqual([eventsIn(closed, 'Ballot'), eventsIn(closed, 'EncryptedTally')], [5, 0])
    strikeLateAndRelease(election)
    const released = await accepted(election)
    assert.deepEqual([eventsIn(released, 'Ballot'), eventsIn(released, 'EncryptedTally')], [3, 1])
    declare(election)
    assert.ok(isContinuationByTool(released, await accepted(election)))
    assert.deepEqual(countsOf(election), ['2', '1'])
  })

  for (const kind of ['plain', 'ranked'] as const)
    it(`is accepted with all ${kind} ballots and no tally after a cancellation`, async () => {
      const election = aChangeableElection(kind)
      election.vote('Yes', 0, 1)
      election.change(replacing(0, 4), { kind: 'cancel' })
      extend(election.chain, [], atSecond(400))
      const archive = await accepted(election)
      assert.deepEqual([eventsIn(archive, 'Ballot'), eventsIn(archive, 'EncryptedTally')], [2, 0])
    })
})
