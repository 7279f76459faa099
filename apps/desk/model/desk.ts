/** Defines what the desk's model works with. */

import type { Reporter } from '../../office/base/diagnostics/reporter.ts'
import type { NetworkConnection } from '../../office/network/connection.ts'
import { openSession, type SigningKey, type SigningSession } from '../../office/network/session.ts'
import { FINALITY_TIMEOUT_S } from '../limits.ts'
import { ElectionFolder } from '../store/election.ts'
import type { DeskFolder, DeskSettings } from '../store/folder.ts'
import { type DeskOffice, keyPath } from '../store/keys.ts'
import type { BackgroundWork } from './background-work.ts'
import type { Keyring } from './keyring.ts'
import type { NetworkCache } from './network-cache.ts'

/** A running desk at one moment. */
export interface Desk {
  readonly folder: DeskFolder
  /** The network of this desk; undefined until the clerk has chosen it. */
  readonly network: NetworkCache | undefined
  readonly work: BackgroundWork
  readonly keyring: Keyring
  /** The current time, in milliseconds since 1970. */
  readonly now: number
}

/** Reads the desk's settings, without a voters' page that its validator has given up. */
export async function presentSettings({
  folder,
  network,
}: Pick<Desk, 'folder' | 'network'>): Promise<DeskSettings> {
  const settings = await folder.settings.read()
  return network?.addresses.stored(settings) ?? settings
}

/** Opens a session in which one of the desk's keys signs. */
export function beginSigning(
  folder: DeskFolder,
  connection: NetworkConnection,
  office: DeskOffice,
  key: SigningKey,
  reporter: Reporter,
): Promise<SigningSession> {
  const signer = { ...key, office, path: keyPath(folder, office) }
  return openSession(connection, signer, { timeoutS: FINALITY_TIMEOUT_S, reporter })
}

/** Returns the folder of an election at this desk. */
export function folderOf({ folder }: Pick<Desk, 'folder'>, uuid: string): ElectionFolder {
  return new ElectionFolder(folder, uuid)
}
