/** The factor proofs on their way from the certified record to an audit. */

import { strict as assert } from 'node:assert'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { peersOfCommands } from '../../support/client/web-peers.ts'
import { assertShows } from '../../support/doors/outcomes.ts'
import * as b from '../../support/ledger/ledger-builders.ts'
import { ALL_TYPES, aLongDecryption, anAnyBallot, aShuffle } from '../../support/ledger/mixing-builders.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

interface Tallied {
  readonly uuid: string
  readonly path: (name: string) => string
  readonly run: (...args: readonly string[]) => Promise<CommandRun>
}

/**
 * Commands in a network with one tallied election that has questions of all types. Trustees 3 and 1 decrypt.
 */
function withTallied(protocolVersion: number, use: (tallied: Tallied) => Promise<void>): Promise<void> {
  const chain = b.aChain(b.aGenesis({ protocolVersion }))
  const questions = [ALL_TYPES[0]!, ALL_TYPES[2]!]
  const uuid = b.anOpenElection(chain, { voters: 2, draft: { questions, ...b.thresholdTrustees(3, 2) } })
  b.extend(
    chain,
    [0, 1].map((voter) =>
      b.cast(
        anAnyBallot(chain, uuid, voter, [
          [0, 1, 0],
          [1, 2, 3],
        ]),
      ),
    ),
  )
  b.closeElection(chain, uuid)
  for (const n of [1, 2]) b.extend(chain, aShuffle(chain, uuid, `trustee ${n}`))
  for (const n of [3, 1]) b.extend(chain, aLongDecryption(chain, uuid, `trustee ${n}`))
  return inTemporaryDirectory(async (directory) => {
    const path = (name: string): string => join(directory, name)
    writeFileSync(path('genesis.json'), genesisFile(chain.genesis))
    const peers = await peersOfCommands(chain.networkId, () => viewOf(chain))
    const network = ['--genesis', path('genesis.json'), ...peers.options]
    try {
      await use({ uuid, path, run: (...args) => runCommand([...args, ...network]) })
    } finally {
      await peers.stop()
    }
  })
}

describe('the factor proofs of an election', () => {
  it('are exported beside the archive, and leave nothing unproven in audit, verify and the report', () =>
    withTallied(4, async ({ uuid, path, run }) => {
      const exported = await run('export', uuid, '--out', path('a.bel'), '--json')
      assert.equal(JSON.parse(exported.stdout).proofs, path('a.proofs'))
      const audit = JSON.parse((await runCommand(['audit', path('a.bel'), '--json'])).stdout)
      assert.deepEqual([audit.ok, audit.unproven], [true, undefined])
      assert.match((await run('verify', uuid)).stdout, /Everything was verified here/)
      await run('records', uuid, '--html', path('a.html'))
      assertShows(readFileSync(path('a.html'), 'utf8'), '20 checks')
    }))

  it('are missing before protocol version 4, which verify says, and export leaves no stale file', () =>
    withTallied(3, async ({ uuid, path, run }) => {
      writeFileSync(path('a.proofs'), 'of an earlier archive with this name')
      assert.equal((await run('export', uuid, '--out', path('a.bel'))).exitCode, 0)
      assert.ok(!existsSync(path('a.proofs')))
      const { exitCode, stdout } = await run('verify', uuid)
      assert.equal(exitCode, 0)
      assertShows(stdout, 'trustees 1 and 3', 'version 4')
    }))
})
