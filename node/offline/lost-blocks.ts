/**
 * Finds in a backup the blocks that are damaged in a home, for `psephos repair --backup`. Unlike a restore,
 * that keeps the blocks that came after the backup.
 */
import { mkdtempDisposable } from 'node:fs/promises'
import { join } from 'node:path'
import { assert, equalBytes } from '../../core/base/index.ts'
import type { CertifiedBlock } from '../../network/index.ts'
import { type ChainStore, openChainDatabase } from '../../storage/index.ts'
import { verifyCertifiedBlock } from '../chain/block-import.ts'
import { openMigratedStore } from '../chain/migration.ts'
import { dataPaths } from '../home/home.ts'
import { rethrowAsNodeError } from '../system/process/lifetime.ts'
import { findDamageMessage, type OnHeight } from './check-chain.ts'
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

  const draft = cleanup.use(await mkdtempDisposable(join(dataPaths(home).data, 'unpacked-')))
  const { chain: saved } = await copyAndVerifyBackup(manifest, draft.path, { backup, onHeight })
  cleanup.defer(saved.close)
  const heights = await findRestorableHeights(chain.store, saved)
  if (heights.length === 0 || !(await agrees(heights))) return []

  // The checked store may be a copy.
  await chain.close()
  const database = await openChainDatabase(dataPaths(home).database).catch(rethrowAsNodeError)
  cleanup.defer(database.close)
  const store = await openMigratedStore(database, trust.networkId, onHeight).catch(rethrowAsNodeError)
  for (const height of heights) await store.replaceBlock(height, await loadBackupBlock(saved.store, height))
  return heights
}

/** Lists the heights at which only the backup has a sound block. Lists none if the chains differ. */
async function findRestorableHeights(
  homeStore: ChainStore,
  { store, sets }: CheckedDatabase,
): Promise<readonly number[]> {
  if (store === undefined || sets === undefined) return []

  const lost: number[] = []
  let shared = 0
  for (let height = 1; height <= Math.min(homeStore.height(), store.height()); height++) {
    const saved = await loadBackupBlock(store, height)
    const stored = await loadBlockUnlessDamaged(homeStore, height)
    const isSame = stored !== undefined && equalBytes(stored.block, saved.block)
    if (isSame) shared++
    if (isSame && equalBytes(stored.certificate, saved.certificate)) continue

    const proven = stored && verifyCertifiedBlock(stored, sets.rules)
    if (!proven?.ok || proven.value.height !== height) lost.push(height)
    else if (!isSame) return []
  }
  return shared === 0 ? [] : lost
}

async function loadBackupBlock(store: ChainStore | undefined, height: number): Promise<CertifiedBlock> {
  const block = await store?.loadBlock(height)
  assert(block !== undefined, 'a checked backup has every block')
  return block
}

function loadBlockUnlessDamaged(store: ChainStore, height: number): Promise<CertifiedBlock | undefined> {
  return store.loadBlock(height).catch((error: unknown) => {
    if (findDamageMessage(error) === undefined) throw error
    return undefined
  })
}
