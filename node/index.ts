/**
 * Exports the node and its daemon. This folder connects the pure code, which does no I/O, to clocks, disks
 * and sockets. `system/`, `home/`, `health/`, `repair/`, `trustee/` and `web/` have their own `index.ts`.
 */

export { PROGRESS_INTERVAL_MS } from './chain/limits.ts'
export { computeBlockIntervalMs } from './consensus/block-pacing.ts'
export { MAX_CLOCK_LEAD_MS } from './consensus/limits.ts'
export { type Daemon, startDaemon } from './daemon.ts'
export { NodeError, type NodeErrorCode } from './error.ts'
export { isPeerOfValidator } from './gossip/validator-peers.ts'
export type { Diagnostics } from './health/diagnostics.ts'
export { encodeCard, type TrusteeCard, type ValidatorCard } from './home/card.ts'
export { createHome, createObserverHome, loadHomeWithKeys, readHome } from './home/home.ts'
export { type NodeSettings, parseSettings } from './home/settings.ts'
export { generateNodeKeys, loadKey, type NodeKeys, saveKey } from './keys/keys.ts'
export { deriveTrusteePublicKey } from './keys/trustee-secrets.ts'
export { type NodeOptions, type NodePorts, type RunningNode, startNode } from './node.ts'
export { createLogger, type Logger, type LogLevel, SILENT } from './system/log/logger.ts'
export { systemRandom } from './system/random.ts'
export { type Clock, sleep, systemClock, type Timer } from './system/time/clock.ts'
export { createVerifierPool } from './verifier/verifier-pool.ts'
