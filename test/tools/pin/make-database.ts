/**
 * Writes a chain database as the present code lays it out: one election from its draft to its result. When you
 * pin a release with a new schema, run `node test/tools/pin/make-database.ts` in that release's checkout, and copy
 * the file here. The tests of migrations open it.
 */

import { execFileSync } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { SCHEMA_VERSION } from '../../../storage/buckets.ts'
import { openChainStore } from '../../../storage/chain-store.ts'
import { openChainDatabase } from '../../../storage/level-database.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aGenesis } from '../../support/ledger/ledger-builders.ts'
import { SMALL_SIZES } from '../../support/storage/memory-chain.ts'
import { aTalliedElection, storeBlocks } from '../../support/storage/stored-chain.ts'

/** With these sizes, the sample has closed segments, waiting records, former candidates, pages and recent ids. */
const sizes = SMALL_SIZES
const genesis = aGenesis({ protocolVersion: 1 })
const file = join(import.meta.dirname, '../../fixtures', `schema-${SCHEMA_VERSION}.tar.gz`)
await inTemporaryDirectory(async (directory) => {
  const { chain } = aTalliedElection(genesis)
  const store = await openChainStore(
    { ...(await openChainDatabase(join(directory, 'chain'))), sizes },
    chain.networkId,
  )
  const append = store.append.bind(store)
  store.append = async (finalised) => {
    if (finalised.height % 2 === 0) await store.saveCandidate(finalised.block)
    await append(finalised)
  }
  await storeBlocks(store, genesis, chain.networkId, chain.blocks)
  await store.close()
  await writeFile(join(directory, 'genesis.json'), genesisFile(genesis))
  execFileSync('tar', [
    '-C',
    directory,
    '-czf',
    file,
    '--exclude=LOG',
    '--exclude=LOCK',
    'genesis.json',
    'chain',
  ])
})
process.stdout.write(`${file}\n`)
