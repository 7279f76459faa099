/** Fetches a node's status and the new samples of its history. */
import type { HistorySample, MetricsHistory, OperatorResponses } from '../../../node/monitoring/api/types.ts'

export type NodeStatus = OperatorResponses['/status']

export interface NodeSnapshot {
  readonly status: NodeStatus
  readonly history: MetricsHistory
  /** The browser's time, in milliseconds since 1970. */
  readonly receivedAt: number
}

/** How long the node may take to answer. A node that hangs or is cut off refuses no connection. */
const TIMEOUT_MS = 3000
/** How long the page keeps a sample. */
export const HOUR_MS = 3_600_000

/** The HTTP statuses with which a proxy says that the node behind it does not answer. */
const GATEWAY_STATUSES = [502, 503, 504]

/** The port has answered, but with an error. */
export class RefusalError extends Error {}

/** Fetches the next snapshot. Rejects if the node gives none in time. */
export async function fetchSnapshot(last: NodeSnapshot | undefined): Promise<NodeSnapshot> {
  const [status, history] = await Promise.all([fetchJson<NodeStatus>('status'), fetchHistory(last?.history)])
  return { status, history, receivedAt: Date.now() }
}

async function fetchHistory(known: MetricsHistory | undefined): Promise<MetricsHistory> {
  const newest = known?.samples.at(-1)
  if (known === undefined || newest === undefined) return fetchJson('history')

  const next = await fetchJson<MetricsHistory>(`history?after=${newest.uptimeMs}`)
  // A restarted node counts from zero again.
  if (next.startedAt !== known.startedAt) return fetchJson('history')

  const isRecent = ({ uptimeMs }: HistorySample): boolean => uptimeMs >= next.uptimeMs - HOUR_MS
  return { ...next, samples: [...known.samples, ...next.samples].filter(isRecent) }
}

async function fetchJson<T>(path: string): Promise<T> {
  const response = await fetch(path, { signal: AbortSignal.timeout(TIMEOUT_MS) })
  if (GATEWAY_STATUSES.includes(response.status)) throw new Error('the proxy cannot reach the node')
  if (response.status === 401) throw new RefusalError('Reload this page, and give its token as the password.')
  if (!response.ok) throw new RefusalError(`Its port answers with the HTTP status ${response.status}.`)
  return response.json()
}
