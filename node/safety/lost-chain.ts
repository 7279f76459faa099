/** Keeps a validator that has lost its chain and its guards from signing a second chain from height 1. */

import { readLastSigned } from '../../storage/last-signed.ts'
import type { DurableFiles } from '../../storage/types.ts'
import { dataPaths, pathExists } from '../home/home.ts'
import { createLostDataError, hasHadBlocks } from '../home/lost-data.ts'
import { isHomeMarkedRestored, markHomeRestored } from '../home/marks.ts'

/**
 * Checks a validator's home without blocks, before its guards are opened. If the home is not new, it recovers
 * as a restored one. If no other node is known that could have the chain, this fails with `storage-missing`
 * instead, so that the node starts as usual once its disk is back.
 */
export async function guardLostChain(home: string, knowsOthers: boolean, files: DurableFiles): Promise<void> {
  const paths = dataPaths(home)
  const isGuarded =
    (await isHomeMarkedRestored(paths)) ||
    (await pathExists(paths.keyInUse)) ||
    (await readLastSigned(paths.lastSigned, files))?.recorded !== undefined
  if (isGuarded || !(await hasHadBlocks(home))) return

  if (!knowsOthers) throw createLostDataError(home, 'the node does not start')
  await markHomeRestored(paths, 'Its data was lost.', files)
}
