/**
 * Applies a changed `node.yaml` while the process runs (SIGHUP): the log level and, in a daemon, the peers.
 * Other changes need a restart, and the log names them. A file with errors changes nothing. Values that were
 * set for this run only (`--log-level`, `--peer`) stay until the file's own value changes.
 */
import { isDeepStrictEqual } from 'node:util'
import { reasonOf, Turns } from '../../core/base/index.ts'
import type { RootLogger } from '../log.ts'
import { type Home, readSettings } from './home.ts'
import { type NodeSettings, SETTING_NAMES } from './settings.ts'

export interface Reloadable {
  readonly logger: RootLogger
  /** Applies a new list of peers. Absent if that needs a restart. */
  readonly keepPeers?: (peers: readonly string[]) => void
}

/**
 * Returns a function to call when the settings of a home may have changed. Calls run one after the other and
 * never reject. The log reports the result.
 */
export function createReload(
  { directory, settings }: Pick<Home, 'directory' | 'settings'>,
  { logger, keepPeers }: Reloadable,
): () => Promise<void> {
  let current: NodeSettings = settings
  const reload = async (): Promise<void> => {
    let next: NodeSettings
    try {
      next = await readSettings(directory)
    } catch (error) {
      logger.error('the settings have an error, nothing changes', { reason: reasonOf(error) })
      return
    }
    const changed = SETTING_NAMES.filter((name) => !isDeepStrictEqual(current[name], next[name]))
    const isTaken = (name: keyof NodeSettings): boolean =>
      name === 'logLevel' || (name === 'peers' && keepPeers !== undefined)
    const taken = changed.filter(isTaken)
    const needRestart = changed.filter((name) => !isTaken(name))
    if (taken.includes('logLevel')) logger.setLevel(next.logLevel)
    if (taken.includes('peers')) keepPeers?.(next.peers)
    if (needRestart.length === 0) logger.info('new settings are in use', { taken })
    else logger.warn('some new settings are in use, the others need a restart', { taken, needRestart })
    current = { ...current, logLevel: next.logLevel, ...(taken.includes('peers') && { peers: next.peers }) }
  }
  const reloads = new Turns()
  return () => reloads.take(reload)
}
