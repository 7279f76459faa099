/**
 * A process of imitated voters, who come at a fixed rate. It says when it is ready, gets its plan as a message,
 * and answers each further message with its log.
 */
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { SimulatedBrowser } from '../../../../apps/cli/load/device.ts'
import type { LoadSite, ReadyBallot } from '../../../../apps/cli/load/page-session.ts'
import { deviceOf } from './devices.ts'
import { type VisitScript, wholeVisit } from './whole-visit.ts'

export interface VotersPlan extends Omit<VisitScript, 'onStep'> {
  readonly site: Omit<LoadSite, 'nodes'>
  readonly nodes: readonly string[]
  /** Each voter's number, time of arrival since the epoch, and ballot. */
  readonly voters: readonly { readonly voter: number; readonly dueAt: number; readonly ballot: ReadyBallot }[]
}

/** What has happened to a voter so far. Times count from the epoch. */
export interface VisitLog {
  readonly dueAt: number
  opened?: number
  cast?: number
  end?: Pick<SimulatedBrowser, 'requests' | 'connections' | 'bytes'> & {
    readonly at: number
    readonly code: string
  }
}

export interface VotersLog {
  readonly visits: readonly VisitLog[]
  /** The pages that have loaded and are still open, and the connections that they still have. */
  readonly pages: number
  readonly connections: number
}

process.on('disconnect', () => process.exit())
process.send!('ready')
const [plan] = (await once(process, 'message')) as [VotersPlan]
const nodes = plan.nodes.map((address) => new URL(address))
const sites = nodes.map((_, i) => ({ ...plan.site, nodes: [...nodes.slice(i), ...nodes.slice(0, i)] }))
const visits: VisitLog[] = []
const open = new Set<SimulatedBrowser>()

async function visit({ voter, dueAt, ballot }: VotersPlan['voters'][number]): Promise<void> {
  const device = new SimulatedBrowser(deviceOf(voter))
  const log: VisitLog = { dueAt }
  visits.push(log)
  const onStep: VisitScript['onStep'] = (step) => {
    log[step] = Date.now()
    open.add(device)
  }
  const code = await wholeVisit(device, sites[voter % sites.length]!, ballot, { ...plan, onStep })
  const { requests, connections, bytes } = device
  log.end = { at: Date.now(), code, requests, connections, bytes }
  await sleep(plan.readingMs)
  open.delete(device)
  device.close()
}

process.on('message', () => {
  const connections = [...open].reduce((sum, device) => sum + device.openConnections, 0)
  process.send!({ visits, pages: open.size, connections } satisfies VotersLog)
})
for (const voter of plan.voters) {
  const waitMs = voter.dueAt - Date.now()
  if (waitMs > 0) await sleep(waitMs)
  void visit(voter)
}
