/** Opens a validator's WAL and last-signed record, as its node does. */

import { openSigningRecord } from '../../../node/keys/signing-record.ts'
import { HomeGuards } from '../../../node/safety/restored-home.ts'
import { type GuardPaths, prepareDoubleSignGuards } from '../../../storage/double-sign-guards.ts'
import { openLastSigned } from '../../../storage/last-signed.ts'
import type { DurableFiles, LastSigned, WriteAheadLog } from '../../../storage/types.ts'
import { openWal } from '../../../storage/wal.ts'

interface Guards {
  readonly wal: WriteAheadLog
  readonly lastSigned: LastSigned
}

/** Opens the two files, whatever marks their home has. */
export async function openDoubleSignGuards(
  paths: GuardPaths,
  height: number,
  files?: DurableFiles,
): Promise<Guards> {
  await prepareDoubleSignGuards(paths, height, files)
  const lastSigned = await openLastSigned(paths.lastSigned, files)
  return { lastSigned, wal: await openWal(paths.journal, files) }
}

/** Opens the two files, locked if the home is restored. */
export async function openHomeGuards(
  home: string,
  height: number,
  files?: DurableFiles,
): Promise<Guards & { readonly guards: HomeGuards }> {
  const { lastSigned, recovery } = await openSigningRecord(home, height, files)
  const guards = await HomeGuards.open(home, recovery, files)
  return { guards, lastSigned, wal: guards.wal }
}
