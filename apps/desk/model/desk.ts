/** Defines what the desk's model works with. */
import type { DeskFolder, DeskSettings } from '../store/folder.ts'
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
