/** Creates a node's metrics. Each node has its own registry, so that nodes in one process stay separate. */
import { Counter, Gauge, Histogram, Registry } from 'prom-client'
import { registerBatchHistogram } from './batch-histogram.ts'

/**
 * Prefix of all psephos metrics. The metrics of Node.js and libp2p keep their usual names, so that existing
 * dashboards work.
 */
const PREFIX = 'psephos_'

/**
 * Histogram buckets in seconds for short operations, from half a millisecond (a write to a fast disk) to five
 * seconds.
 */
export const SHORT_TIMES = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 1, 5] as const
/**
 * Histogram buckets in seconds for consensus steps and for the intervals between blocks. Both normally last
 * tens of milliseconds, and half a minute at most.
 */
export const LONG_TIMES = [0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 1.5, 2.5, 5, 10, 30] as const

export class Instruments {
  readonly registry: Registry = new Registry()

  counter<L extends string>(name: string, help: string, ...labels: readonly L[]): Counter<L> {
    return new Counter(this.#createOptions(name, help, labels))
  }

  gauge<L extends string>(name: string, help: string, ...labels: readonly L[]): Gauge<L> {
    return new Gauge(this.#createOptions(name, help, labels))
  }

  histogram<L extends string>(
    name: string,
    help: string,
    buckets: readonly number[],
    ...labels: readonly L[]
  ): Histogram<L> {
    return new Histogram({ ...this.#createOptions(name, help, labels), buckets: [...buckets] })
  }

  batchHistogram(
    name: string,
    help: string,
    buckets: readonly number[],
    ...labelNames: readonly string[]
  ): ReturnType<typeof registerBatchHistogram> {
    return registerBatchHistogram({ name: PREFIX + name, help, labelNames, buckets }, this.registry)
  }

  #createOptions<L extends string>(name: string, help: string, labels: readonly L[]) {
    return { name: PREFIX + name, help, labelNames: labels, registers: [this.registry] }
  }
}
