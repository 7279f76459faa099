/**
 * The public exports of `node/`. This folder connects the pure code, which does no I/O, to clocks, disks and
 * sockets. Commands bypass this index and import individual files, so that they load only what they need.
 */

export { NodeError, type NodeErrorCode } from './error.ts'
export type { Diagnostics } from './health/diagnostics.ts'
export { encodeCard, type TrusteeCard, type ValidatorCard } from './home/card.ts'
export { createHome, createObserverHome, openHome, readHome } from './home/home.ts'
export { type NodeSettings, parseSettings } from './home/settings.ts'
export { createKeys, loadKey, type NodeKeys, saveKey } from './keys/keys.ts'
export { trusteePublicKey } from './keys/trustee-secrets.ts'
export { type NodeOptions, type NodePorts, type RunningNode, startNode } from './node.ts'
export { createLogger, type Logger, type LogLevel, SILENT } from './system/log/logger.ts'
export { systemRandom } from './system/random.ts'
export { type Clock, sleep, systemClock, type Timer } from './system/time/clock.ts'
