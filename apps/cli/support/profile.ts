/** Summarises a processor profile, so that its reader needs no tool to see where a node spends its time. */
import type { Profiler } from 'node:inspector'
import { basename } from 'node:path'
import { addTo, indexBy } from '../../../core/base/collections.ts'
import { sortDescending } from '../../../core/base/lists.ts'
import type { CodePlace } from '../../../node/monitoring/recorder/files.ts'
import { MAX_HOT_FUNCTIONS } from './limits.ts'

/** Lists the functions with the most samples, each with its share and its caller. */
export function listHotFunctions({ nodes, samples = [] }: Profiler.Profile): readonly string[] {
  const callers = new Map(nodes.flatMap((node) => (node.children ?? []).map((id) => [id, node] as const)))
  const byId = indexBy(nodes, ({ id }) => id)
  const counts = new Map<string, number>()
  for (const id of samples) {
    const caller = callers.get(id)
    addTo(
      counts,
      describePlace(byId.get(id)!.callFrame) +
        (caller?.callFrame.url ? `, called by ${describePlace(caller.callFrame)}` : ''),
    )
  }

  return sortDescending(counts, ([, count]) => count)
    .filter(([, count]) => 100 * count >= samples.length)
    .slice(0, MAX_HOT_FUNCTIONS)
    .map(([name, count]) => `${Math.round((100 * count) / samples.length)}% ${name}`)
}

export function describePlace({ functionName, url, lineNumber }: CodePlace): string {
  return (functionName || '(anonymous)') + (url ? ` (${basename(url)}:${lineNumber + 1})` : '')
}
