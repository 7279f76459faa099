/** Runs the daemon in the validator's own process. */
import { startDaemon } from './daemon.ts'
import { loadHomeWithKeys } from './keys/files/home-keys.ts'
import { createLogger, createLogStream } from './system/log/logger.ts'

export async function runValidator(): Promise<void> {
  const home = await loadHomeWithKeys(process.argv.at(-1) ?? '')
  const logger = createLogger(home.settings.logLevel, await createLogStream('auto'))
  await (await startDaemon({ home, logger })).done
}
