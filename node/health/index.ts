/** Exports what operators monitor: a node's report, the operator's tasks, metrics and their server. */

export { Instruments } from '../metrics/instruments.ts'
export { type HttpServer, startOperatorHttpServer } from '../operator-api/server.ts'
export { formatShortDuration } from './checks.ts'
export type { Diagnostics } from './diagnostics.ts'
export { loadHomeFacts } from './home-facts.ts'
export { BACKUP_AGE_MS, HIGH_CLOCK_OFFSET_MS } from './limits.ts'
export {
  listOperatorTasks,
  type OperatorTask,
  type OperatorTaskCode,
  rateTlsRenewalUrgency,
  URGENCIES,
} from './operator-tasks.ts'
export type { PeerRelease } from './peer-releases.ts'
