/** An exchange and the election whose roll it makes, before the official tool. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../core/base/bytes.ts'
import { unwrap } from '../../core/base/result.ts'
import { type ArchiveEntry, writeArchive } from '../../core/election/archive/archive.ts'
import { auditArchive } from '../../core/election/audit/audit.ts'
import type { AuditReport } from '../../core/election/audit/report.ts'
import { createBallot } from '../../core/election/ballots/create-ballot.ts'
import { publicCredential } from '../../core/election/voters/credentials.ts'
import { archiveTimestamp } from '../../core/ledger/count/board.ts'
import { refusedByTool } from '../support/election/oracle.ts'
import { draftExchanges, exchangingVoters, holdExchange, openExchange } from '../support/ledger/exchanges.ts'
import {
  aChain,
  aDecryption,
  aPreparation,
  beleniosOf,
  cast,
  closeElection,
  extend,
  recordOf,
  seededRandom,
  type TestChain,
} from '../support/ledger/ledger-builders.ts'
import { boardEntries } from '../support/ledger/whole-state.ts'
import { requireBeleniosTool } from '../support/programs/belenios-tool.ts'

/** The audit of an archive that the official tool accepts, too. */
async function auditOf(chain: TestChain, uuid: string): Promise<AuditReport> {
  const entries: ArchiveEntry[] = []
  for await (const entry of boardEntries(chain.state, uuid, async (id) => chain.ballots.get(toHex(id))!))
    entries.push(entry)
  const archive = writeArchive(archiveTimestamp(recordOf(chain, uuid)), entries)
  assert.deepEqual(refusedByTool(archive), [])
  return auditArchive(archive)
}

describe('an exchange and its election, before the official tool', () => {
  before(function () {
    requireBeleniosTool(this)
  })

  it('are accepted, and the credentials of the one are the voters of the other', async () => {
    const chain = aChain()
    const { election, exchanges } = draftExchanges(chain)
    const exchange = exchanges[0]!
    const voters = exchangingVoters(exchange, 5)
    openExchange(chain, exchange, voters)
    holdExchange(chain, exchange, voters.slice(1))
    const { ok, credentials = [] } = await auditOf(chain, exchange.uuid)
    assert.ok(ok)
    const expected = voters.slice(1).map(({ credential }) => toHex(publicCredential(credential)))
    assert.deepEqual(credentials.map(toHex).sort(), expected.sort())

    const roll = credentials.map((credential) => ({ credential, weight: 1n }))
    const { chunks, signatures } = aPreparation(chain.networkId, election, roll)
    extend(chain, [...chunks, ...signatures])
    extend(chain, [], election.opensAt)
    const belenios = beleniosOf(chain, election.uuid)
    const ballots = voters.slice(1).map(({ credential }, voter) => {
      const answers = [voter === 0 ? [0, 1] : [1, 0]]
      return cast(unwrap(createBallot(belenios, credential, answers, seededRandom(`vote ${voter}`))))
    })
    extend(chain, ballots)
    closeElection(chain, election.uuid)
    for (const name of ['trustee 1', 'trustee 2']) extend(chain, [aDecryption(chain, election.uuid, name)])
    const report = await auditOf(chain, election.uuid)
    assert.deepEqual([report.ok, report.result], [true, [[3n, 1n]]])
    assert.equal(report.credentials, undefined)
  })
})
