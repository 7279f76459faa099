/** Summarises a processor profile, so that its reader needs no tool to see where a node spends its time. */
import type { Profiler } from 'node:inspector'
import { basename } from 'node:path'
import { groupBy, indexBy } from '../../../core/base/collections.ts'
import { sortDescending } from '../../../core/base/lists.ts'
import type { CodePlace } from '../../../node/monitoring/recorder/files.ts'
import { MAX_HOT_FUNCTIONS } from './limits.ts'

/** Lists the functions with the most samples, each with its share and its caller. */
export function listHotFunctions({ nodes, samples = [] }: Profiler.Profile): readonly string[] {
  const callers = new Map(
    nodes.flatMap(({ children = [], callFrame }) => children.map((id) => [id, callFrame] as const)),
  )
  const byId = indexBy(nodes, ({ id }) => id)
  const byPlace = groupBy(samples, (id) => {
    const caller = callers.get(id)
    return (
      describePlace(byId.get(id)!.callFrame) + (caller?.url ? `, called by ${describePlace(caller)}` : '')
    )
  })
  const shares = [...byPlace].map(([name, { length }]) => ({
    name,
    percent: (100 * length) / samples.length,
  }))

  return sortDescending(shares, ({ percent }) => percent)
    .filter(({ percent }) => percent >= 1)
    .slice(0, MAX_HOT_FUNCTIONS)
    .map(({ name, percent }) => `${Math.round(percent)}% ${name}`)
}

export function describePlace({ functionName, url, lineNumber }: CodePlace): string {
  return (functionName || '(anonymous)') + (url ? ` (${basename(url)}:${lineNumber + 1})` : '')
}
