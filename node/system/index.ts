/** Exports what all programs need of the machine: clock, randomness, durable files, log, terminal, process. */

export { hasStableCode, NodeError } from './error.ts'
export { createFileAtomically, moveDurably, writeFileInPlace } from './files/create-files.ts'
export { createDirectoryAtomically, requireNoEmptyDisk } from './files/durable-folders.ts'
export {
  createSequentialFileWriter,
  type PendingFile,
  renameWithRetries,
  replaceFileAtomically,
  syncDirectory,
  TEMPORARY_NAME,
  writeAtomically,
} from './files/durable-writes.ts'
export { hexSchema } from './files/json-files.ts'
export { installedPath, programPath } from './installation.ts'
export { JobLanes } from './job-lanes.ts'
export { parseListenAddress } from './listen-address.ts'
export { LOG_FORMATS, type LogFormat, type LogLevel } from './log/levels.ts'
export {
  createLogger,
  type Logger,
  type LogStream,
  openDaemonLog,
  type RootLogger,
  SILENT,
} from './log/logger.ts'
export { enableCompileCache } from './process/compile-cache.ts'
export { type CommandFailure, describeCrash, describeFailure, type ExitCode } from './process/failure.ts'
export { collectAfterLargeCount, keepHeapSmall } from './process/garbage-collection.ts'
export {
  rethrowAsNodeError,
  toAdvisedError,
} from './process/lifetime.ts'
export { tryEnableNativeHasher } from './process/native-hasher.ts'
export { catchUncaught, flushOutput, listenForEnd, listenForStop, onHangUp } from './process/own-process.ts'
export { listRuntimeWarnings } from './process/runtime-warnings.ts'
export { runNotifying } from './process/systemd.ts'
export { closeUnwantedDebugger, ignoreUserSignals } from './process/user-signals.ts'
export { systemRandom } from './random.ts'
export type { Confinement } from './sandbox/confinement.ts'
export { wordsOf } from './terminal/line-breaks.ts'
export {
  allowsColours,
  COLUMNS_USUAL,
  type ColouredState,
  colourWords,
  columnsOf,
  printable,
} from './terminal/text.ts'
export { blanksBefore, cutTo, fill, shorten, type WrapOptions, wordsIn, wrapLine } from './terminal/wrap.ts'
export { startThread } from './threads/start-thread.ts'
export { runOnThreads } from './threads/thread-pool.ts'
export { type Clock, sleep, systemClock, type Timer } from './time/clock.ts'
export { fetchNtpState, hasSystemd, type NtpState } from './time/machine-time.ts'
export { computeIntlZoneOffset, loadTimeZoneData } from './time/time-zones.ts'
export { loadVersion } from './version.ts'
