/**
 * A histogram that takes many equal values at once. That of prom-client takes one value a call, and checks and
 * hashes the labels each time. Five such calls for each ballot would slow a busy node down.
 */
import type { Metric, Registry } from 'prom-client'

type Labels = Readonly<Record<string, string>>

/** Counts a value `count` times. */
export type ObserveBatch = (value: number, count: number) => void

/** Registers a histogram. Returns a function that adds a series, which shows zeros until it has values. */
export function registerBatchHistogram(
  options: {
    readonly name: string
    readonly help: string
    readonly labelNames: readonly string[]
    readonly buckets: readonly number[]
  },
  registry: Registry,
): (labels: Labels) => ObserveBatch {
  const { name, help, labelNames } = options
  const bounds = [...options.buckets, Infinity]
  const allSeries: { readonly labels: Labels; readonly counts: Float64Array; sum: number }[] = []

  const listValues = () =>
    allSeries.flatMap(({ labels, counts, sum }) => {
      let total = 0
      const buckets = bounds.map((bound, index) => {
        total += counts[index]!
        const le = bound === Infinity ? '+Inf' : bound
        return { metricName: `${name}_bucket`, labels: { le, ...labels }, value: total }
      })
      return [
        ...buckets,
        { metricName: `${name}_sum`, labels, value: sum },
        { metricName: `${name}_count`, labels, value: total },
      ]
    })
  const about = { name, help, labelNames, type: 'histogram', aggregator: 'sum' }
  // The registry needs only a name and `get`, although its types ask for one of its own classes.
  registry.registerMetric({
    ...about,
    get: async () => ({ ...about, values: listValues() }),
  } as unknown as Metric)

  return (labels) => {
    const series = { labels, counts: new Float64Array(bounds.length), sum: 0 }
    allSeries.push(series)
    return (value, count) => {
      let index = 0
      while (value > bounds[index]!) index++
      series.counts[index]! += count
      series.sum += value * count
    }
  }
}
