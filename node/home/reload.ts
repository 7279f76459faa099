/**
 * Reloads `node.yaml` while the process is running (on SIGHUP). A new log level takes effect at once, and so
 * does a daemon's new list of peers. For any other changed setting, the log says that a restart is needed. If
 * the file has errors, nothing changes.
 *
 * A value from the command line (`--log-level`, `--peer`) stays in force until the same setting changes in
 * the file.
 */
import { isDeepStrictEqual } from 'node:util'
import { Mutex } from '../../core/base/mutex.ts'
import { reasonOf } from '../../core/base/text.ts'
import { LOG_LEVELS, type RootLogger } from '../system/log/logger.ts'
import { type PublicHome, readSettings } from './home.ts'
import { removeHomeNote, saveHomeNote } from './notes.ts'
import { hashSettings } from './running-settings.ts'
import { type NodeSettings, SETTING_NAMES } from './settings.ts'

export interface ReloadableParts {
  readonly logger: RootLogger
  /** Applies a new list of peers. Absent if this process can change its peers only by a restart. */
  readonly keepPeers?: (peers: readonly string[]) => void
}

/**
 * Notes a home's settings as being in use, and logs their warnings. Returns a function that reloads them and logs
 * the outcome. Calls of the function run one at a time, and never reject.
 */
export async function createSettingsReloader(
  { directory, settings, warnings = [] }: Pick<PublicHome, 'directory' | 'settings' | 'warnings'>,
  { logger, keepPeers }: ReloadableParts,
): Promise<() => Promise<void>> {
  const warn = (reason: string): void => logger.warn('a setting may be misread', { reason })
  for (const warning of warnings) warn(warning)

  let current: NodeSettings = settings
  const atStart = await hashSettings(directory, settings)
  const note = async (): Promise<void> => {
    const running = { ...(await hashSettings(directory, current)), httpTokenFile: atStart.httpTokenFile! }
    // A full disk must not stop the node, but an old note would ask for a needless restart.
    await saveHomeNote(directory, 'running', running)
      .catch(() => removeHomeNote(directory, 'running'))
      .catch(() => undefined)
  }
  await note()

  const reload = async (): Promise<void> => {
    let next: NodeSettings
    try {
      next = await readSettings(directory, warn)
    } catch (error) {
      logger.error('the settings have an error, nothing changes', { reason: reasonOf(error) })
      return
    }

    const changed = SETTING_NAMES.filter((name) => !isDeepStrictEqual(current[name], next[name]))
    const taken = changed.filter(
      (name) => name === 'logLevel' || (name === 'peers' && keepPeers !== undefined),
    )
    const needRestart = changed.filter((name) => !taken.includes(name))

    if (taken.includes('peers')) keepPeers?.(next.peers)
    // The more talkative of both levels applies to the line about the outcome.
    const isQuieter = LOG_LEVELS.indexOf(next.logLevel) < LOG_LEVELS.indexOf(current.logLevel)
    if (taken.includes('logLevel') && !isQuieter) logger.setLevel(next.logLevel)
    logOutcome(logger, taken, needRestart)
    if (taken.includes('logLevel')) logger.setLevel(next.logLevel)

    current = { ...current, logLevel: next.logLevel, peers: keepPeers ? next.peers : current.peers }
    await note()
  }

  const reloads = new Mutex()
  return () => reloads.runExclusive(reload)
}

function logOutcome(logger: RootLogger, taken: readonly string[], needRestart: readonly string[]): void {
  if (needRestart.length === 0)
    logger.info(taken.length > 0 ? 'new settings are in use' : 'the settings have not changed', { taken })
  else if (taken.length === 0) logger.warn('nothing changes until a restart', { taken, needRestart })
  else logger.warn('some new settings are in use, the others need a restart', { taken, needRestart })
}
