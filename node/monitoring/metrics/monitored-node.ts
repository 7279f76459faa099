/** Defines what metrics and history read of a running node. */
import type { Chain } from '../../chain/chain.ts'
import type { Mempool } from '../../mempool/mempool.ts'
import type { QueueFill } from '../../system/meter.ts'
import type { Diagnostics } from '../health/diagnostics.ts'
import type { Vitals } from '../health/vitals.ts'

export interface MonitoredNode {
  readonly chain: Chain
  readonly mempool: Mempool
  diagnostics(): Diagnostics
  /** Returns the current values for the health checks. It is cheap to call. */
  vitals(): Vitals
  queues(): readonly QueueFill[]
}
