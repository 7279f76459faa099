/** Creates validators' homes that already contain a chain, without running a network. */

import { writeFile } from 'node:fs/promises'
import { toHex } from '../../../core/base/bytes.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { publicKeyOf } from '../../../core/crypto/signatures.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { derivePeerName } from '../../../network/peers/peer-id.ts'
import { encodeCard } from '../../../node/home/card.ts'
import { cardPath, dataPaths, homeKeyFiles } from '../../../node/home/home.ts'
import type { NodeSettings } from '../../../node/home/settings.ts'
import { signCard } from '../../../node/keys/files/cards.ts'
import { createHome } from '../../../node/keys/files/home-keys.ts'
import { saveKey } from '../../../node/keys/files/key-files.ts'
import { deriveTrusteeSigningKey } from '../../../node/keys/trustee-secrets.ts'
import { openDecryptionRecords } from '../../../node/safety/trustee-decryptions.ts'
import { openChainStore } from '../../../storage/chain-store.ts'
import { systemFiles } from '../../../storage/files.ts'
import { saveLastSigned } from '../../../storage/last-signed.ts'
import { openChainDatabase } from '../../../storage/level-database.ts'
import { saveWal } from '../../../storage/wal.ts'
import { aGenesis, privateKeyOf } from '../ledger/ledger-builders.ts'
import { openDoubleSignGuards } from './guards.ts'
import { SMALL_SIZES } from './memory-chain.ts'
import { aTalliedElection, storeBlocks } from './stored-chain.ts'

const SETTINGS: NodeSettings = {
  name: 'City of Athens',
  listen: ['/ip4/127.0.0.1/tcp/0'],
  peers: [],
  logLevel: 'info',
}

/**
 * Creates the home of the first of `validators` validators. Its database contains an election from its draft
 * to its result. The last two heights are in LevelDB's log, and the others in a table; the blocks fill several segments. `omitted` is
 * the number of blocks to leave out at the end.
 */
export async function aStoredHome(
  directory: string,
  validators = 4,
  omitted = 0,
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
  const { wal, lastSigned } = await openDoubleSignGuards(paths, 0)
  await wal.close()
  await lastSigned.close()
  const stored = chain.blocks.slice(0, chain.blocks.length - omitted)
  for (const blocks of [stored.slice(0, -2), stored.slice(-2)]) {
    const store = await openChainStore(
      { ...(await openChainDatabase(paths.database)), sizes: SMALL_SIZES },
      chain.networkId,
    )
    await storeBlocks(store, genesis, chain.networkId, blocks)
    await store.close()
  }
  return { height: stored.length, uuid, networkId: chain.networkId }
}

/**
 * Like {@link aStoredHome}, with all that a validator at work has: a card, a trustee with a record, and
 * guards that have committed the last block. The genesis file has no addresses, so no command dials one.
 */
export async function aWorkingHome(directory: string, validators: number): ReturnType<typeof aStoredHome> {
  const made = await aStoredHome(directory, validators)
  const [validator, seed] = [privateKeyOf('validator 1'), privateKeyOf('seed')]
  await saveKey(homeKeyFiles(directory).trusteeSeed.path, seed, 'trustee')
  const keys = [validator, deriveTrusteeSigningKey(seed)]
  const [publicKey = '', trustee = ''] = keys.map((key) => toHex(publicKeyOf(key)))
  const addresses = [`/dns4/city.example/tcp/7000/p2p/${derivePeerName(privateKeyOf('network'))}`]
  const at = '2026-01-01T00:00:00.000Z'
  const card = signCard(
    { office: 'validator', name: SETTINGS.name, publicKey, trustee, addresses, made: at },
    keys,
  )
  await writeFile(cardPath(directory), encodeCard(card))
  const of = { network: toHex(made.networkId), election: made.uuid, trustee, kind: 'tally' } as const
  await openDecryptionRecords(directory).recordDecryption({ ...of, hash: 'cc', voters: 3, at })
  const paths = dataPaths(directory)
  await saveLastSigned(paths.lastSigned, {
    slot: { height: made.height, round: 0, step: 3 },
    hash: sha256('commit'),
  })
  await saveWal(paths.journal, made.height + 1, [])
  return made
}
