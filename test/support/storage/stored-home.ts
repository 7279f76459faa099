/** Creates validators' homes that already contain a chain, without running a network. */
import { genesisFile } from '../../../core/ledger/index.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { createHome, type NodeSettings } from '../../../node/index.ts'
import { openChainStore, openGuards, openLevelDatabase, systemFiles } from '../../../storage/index.ts'
import { aGenesis, privateKeyOf } from '../ledger/ledger-builders.ts'
import { aTalliedElection, storeBlocks } from './stored-chain.ts'

const SETTINGS: NodeSettings = {
  name: 'City of Athens',
  listen: ['/ip4/127.0.0.1/tcp/0'],
  peers: [],
  logLevel: 'info',
}

/**
 * Creates the home of the first of `validators` validators. Its database contains an election from its draft
 * to its result.
 */
export async function aStoredHome(
  directory: string,
  validators = 4,
): Promise<{ readonly height: number; readonly uuid: string; readonly networkId: Uint8Array }> {
  const genesis = aGenesis({ validators })
  await createHome(directory, {
    genesisFile: genesisFile(genesis),
    settings: SETTINGS,
    keys: { network: privateKeyOf('network'), validator: privateKeyOf('validator 1') },
  })
  const { chain, uuid } = aTalliedElection(genesis)
  const paths = dataPaths(directory)
  await systemFiles.prepare(paths.database)
  // The same as at a first start, before there is a chain.
  const { journal, lastSigned } = await openGuards(paths, 0)
  await journal.close()
  await lastSigned.close()
  const store = await openChainStore(await openLevelDatabase(paths.database), chain.networkId)
  await storeBlocks(store, genesis, chain.networkId, chain.blocks)
  await store.close()
  return { height: chain.blocks.length, uuid, networkId: chain.networkId }
}
