/**
 * Exports the node and its daemon. This folder connects the pure code, which does no I/O, to clocks, disks
 * and sockets. Some of its folders have their own `index.ts`, which `README.md` lists.
 */

export { PROGRESS_INTERVAL_MS } from './chain/limits.ts'
export { isPeerOfValidator, peerName } from './chain/validators/validator-peers.ts'
export { createVerifierPool } from './chain/verifier/verifier-pool.ts'
export { computeBlockIntervalMs } from './consensus/block-pacing.ts'
export { MAX_CLOCK_LEAD_MS } from './consensus/limits.ts'
export { type Daemon, startDaemon } from './daemon.ts'
export { encodeCard, type TrusteeCard, type ValidatorCard } from './home/card.ts'
export { readHome } from './home/home.ts'
export { type NodeSettings, parseSettings } from './home/settings.ts'
export type { Diagnostics } from './monitoring/health/diagnostics.ts'
export type { NodeOptions, NodePorts, RunningNode } from './node.ts'
export { NodeError, type NodeErrorCode } from './system/error.ts'
export { createLogger, type Logger, type LogLevel, SILENT } from './system/log/logger.ts'
export { systemRandom } from './system/random.ts'
export { type Clock, sleep, systemClock, type Timer } from './system/time/clock.ts'
