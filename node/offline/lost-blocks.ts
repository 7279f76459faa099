/**
 * Finds in a backup the blocks that are damaged in a home, for `psephos repair --backup`. Unlike a restore,
 * that keeps the blocks that came after the backup.
 */
import { mkdtempDisposable } from 'node:fs/promises'
import { join } from 'node:path'
import { assert } from '../../core/base/assert.ts'
import { equalBytes } from '../../core/base/bytes.ts'
import { unwrap } from '../../core/base/result.ts'
import { blockId, decodeBlock, decodeHeaderOf } from '../../core/ledger/blocks/block.ts'
import { isCutBlock } from '../../core/ledger/blocks/cut-block.ts'
import { countDisposals } from '../../core/ledger/disposal/subjects.ts'
import { loadLiveState } from '../../core/ledger/loading/load.ts'
import type { CertifiedBlock } from '../../network/messages/blocks.ts'
import { openChainDatabase } from '../../storage/level-database.ts'
import { findGap } from '../../storage/missing-history.ts'
import type { ChainStore } from '../../storage/types.ts'
import { verifyOldBlock } from '../chain/block-import.ts'
import { openMigratedStore } from '../chain/migration.ts'
import { encodeKeptBlock } from '../chain/old-block.ts'
import { dataPaths } from '../home/home.ts'
import { rethrowAsNodeError } from '../system/process/lifetime.ts'
import { describeDamageOrRethrow, findDamageMessage, type OnHeight } from './check-chain.ts'
import type { CheckedDatabase } from './check-data.ts'
import { checkHome } from './check-home.ts'
import { loadBackupManifest } from './manifest.ts'
import { copyAndVerifyBackup } from './restore.ts'

interface Options {
  readonly home: string
  readonly backup: string
  readonly onHeight?: OnHeight
  /** Asks the operator whether to replace the blocks of these heights. */
  readonly agrees: (heights: readonly number[]) => Promise<boolean>
}

/**
 * Replaces the damaged blocks of a stopped home by those of a backup, and returns their heights. Replaces
 * none if the backup has another chain. Rejects with `backup-invalid` if it is damaged.
 */
export async function restoreBlocksFromBackup({
  home,
  backup,
  onHeight,
  agrees,
}: Options): Promise<readonly number[]> {
  const manifest = await loadBackupManifest(backup)
  const {
    chain,
    files: { trust },
  } = await checkHome(home, { onHeight }).catch(rethrowAsNodeError)

  await using cleanup = new AsyncDisposableStack()
  cleanup.defer(chain.close)
  if (trust === undefined || chain.store === undefined || chain.count === 0) return []

  // The state says what must not come back. If it is damaged, the blocks alone do not help.
  const homeStore = chain.store
  const state = await loadLiveState(trust.genesis, trust.networkId, (range) =>
    homeStore.stateEntries(range),
  ).catch((error: unknown) => void describeDamageOrRethrow(error))
  if (!state?.ok) return []

  const draft = cleanup.use(await mkdtempDisposable(join(dataPaths(home).data, 'unpacked-')))
  const { chain: saved } = await copyAndVerifyBackup(manifest, draft.path, { backup, onHeight })
  cleanup.defer(saved.close)
  const heights = await findRestorableHeights(homeStore, saved, countDisposals(state.value) > 0)
  if (heights.length === 0 || !(await agrees(heights))) return []

  // The checked store may be a copy.
  await chain.close()
  const database = await openChainDatabase(dataPaths(home).database).catch(rethrowAsNodeError)
  cleanup.defer(database.close)
  const store = await openMigratedStore(database, trust.networkId, onHeight).catch(rethrowAsNodeError)
  for (const height of heights) {
    const { block, certificate } = await loadBackupBlock(saved.store, height)
    await store.replaceBlock(
      height,
      encodeKeptBlock(state.value, { block: unwrap(decodeBlock(block)), certificate }),
    )
  }
  return heights
}

/** Lists the heights at which only the backup has a sound block. Lists none if the chains differ. */
async function findRestorableHeights(
  homeStore: ChainStore,
  { store, sets }: CheckedDatabase,
  mayBeCut: boolean,
): Promise<readonly number[]> {
  if (store === undefined || sets === undefined) return []

  const lost: number[] = []
  let shared = 0
  for (let height = 1; height <= Math.min(homeStore.height(), store.height()); height++) {
    if ([homeStore, store].some((one) => findGap(one.missingHistory(), height))) continue
    const saved = await loadBackupBlock(store, height)
    const stored = await loadBlockUnlessDamaged(homeStore, height)
    // Two copies of a block can be cut differently.
    const header = stored && decodeHeaderOf(stored.block)
    const isSame =
      header?.ok === true && equalBytes(blockId(header.value), blockId(unwrap(decodeHeaderOf(saved.block))))
    if (isSame) shared++
    if (stored && equalBytes(stored.block, saved.block) && equalBytes(stored.certificate, saved.certificate))
      continue

    const proven = stored && verifyOldBlock(stored, sets.rules)
    const isSound = proven?.ok === true && proven.value.height === height
    if (isSound && !isSame) return []
    if (!isSound && (mayBeCut || !isCutBlock(unwrap(decodeBlock(saved.block))))) lost.push(height)
  }
  return shared === 0 ? [] : lost
}

async function loadBackupBlock(store: ChainStore | undefined, height: number): Promise<CertifiedBlock> {
  const block = await store?.loadBlock(height)
  assert(block !== undefined, 'a checked backup has every block outside its gaps')
  return block
}

function loadBlockUnlessDamaged(store: ChainStore, height: number): Promise<CertifiedBlock | undefined> {
  return store.loadBlock(height).catch((error: unknown) => {
    if (findDamageMessage(error) === undefined) throw error
    return undefined
  })
}
