/** Exports what all programs need of the machine: clock, randomness, durable files, log, threads, errors. */

export { NodeError } from './error.ts'
export {
  createDirectoryAtomically,
  createFileAtomically,
  createSequentialFileWriter,
  moveDurably,
  type PendingFile,
  renameWithRetries,
  replaceFileAtomically,
  requireNoEmptyDisk,
  syncDirectory,
  TEMPORARY_NAME,
  writeAtomically,
  writeFileInPlace,
} from './files/durable-writes.ts'
export { hexSchema } from './files/json-files.ts'
export { installedPath, programPath } from './installation.ts'
export { JobLanes } from './job-lanes.ts'
export { parseListenAddress } from './listen-address.ts'
export { LOG_FORMATS, type LogFormat, type LogLevel } from './log/levels.ts'
export {
  createLogger,
  createLogStream,
  type Logger,
  type LogStream,
  type RootLogger,
  SILENT,
} from './log/logger.ts'
export { collectAfterLargeCount, keepHeapSmall } from './process/garbage-collection.ts'
export {
  createServiceStopHandle,
  rethrowAsNodeError,
  type ServiceLifetime,
  stopOnAbort,
  toAdvisedError,
} from './process/lifetime.ts'
export { tryEnableNativeHasher } from './process/native-hasher.ts'
export { listRuntimeWarnings } from './process/runtime-warnings.ts'
export { systemRandom } from './random.ts'
export type { Confinement } from './sandbox/confinement.ts'
export { startThread } from './threads/start-thread.ts'
export { runOnThreads } from './threads/thread-pool.ts'
export { type Clock, sleep, systemClock, type Timer } from './time/clock.ts'
export { fetchNtpState, hasSystemd, type NtpState } from './time/machine-time.ts'
export { computeIntlZoneOffset, loadTimeZoneData } from './time/time-zones.ts'
