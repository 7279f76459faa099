/** Exports what operators monitor: a node's report, the operator's tasks, metrics and their server. */

export { type HttpServer, startOperatorHttpServer } from './api/server.ts'
export { formatShortDuration } from './health/checks.ts'
export { adviseOnConfinement, describeConfinement } from './health/confinement.ts'
export type { Diagnostics } from './health/diagnostics.ts'
export { loadHomeFacts } from './health/home-facts.ts'
export { BACKUP_AGE_MS, HIGH_CLOCK_OFFSET_MS } from './health/limits.ts'
export {
  isOwnReport,
  listOperatorTasks,
  type OperatorTask,
  type OperatorTaskCode,
  rateTlsRenewalUrgency,
  URGENCIES,
} from './health/operator-tasks.ts'
export type { PeerRelease } from './health/peer-releases.ts'
export { type Story, tellStory } from './health/story.ts'
export { findWaitCause, type WaitCause, type WaitReport } from './health/wait-cause.ts'
export { Instruments } from './metrics/instruments.ts'
export {
  type CodePlace,
  type RecorderAnswer,
  recorderPaths,
  type SavedViews,
  VIEW_NAMES,
} from './recorder/files.ts'
export type { Landmark } from './recorder/landmarks.ts'
export { BLOCKED_PROFILE_SECONDS, MAIN_THREAD_TIMEOUT_MS, MAX_PROFILE_SECONDS } from './recorder/limits.ts'
export { computeTolerance, reseatServers, type SurveyedServer } from './tolerance/tolerance.ts'
export { describeUnknowns, describeWeakPoints, summariseTolerance } from './tolerance/words.ts'
