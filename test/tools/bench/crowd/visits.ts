/** Runs a steady stream of whole visits, and measures a period of it. */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { percentile } from '../../../../apps/cli/load/recorder.ts'
import { costsOf, residentMemory } from '../daemons.ts'
import { progress } from '../report.ts'
import type { Servers } from './served.ts'
import type { VisitLog, VotersLog, VotersPlan } from './voters-process.ts'
import { type PageFiles, SCREENS } from './whole-visit.ts'

/** Maximum open pages of one process, which may have only 20,000 open files on some machines. */
const PAGES_A_PROCESS = 6000
/** How long the stream goes on after the period, if ballots of the period still lack their receipts. */
const SETTLE_S = 10
/** Seconds for the first visits' answers, and for the processes to get their plans. */
const SLACK_S = 2

export interface VisitLoad {
  readonly rate: number
  readonly seconds: number
  /** Seconds for which each voter reads each screen. */
  readonly reading: number
}

export interface OpenPages {
  readonly pages: number
  readonly openConnections: number
  /** The highest peak of a server's memory, in megabytes. */
  readonly memory: number
}

export interface MeasuredVisits extends OpenPages {
  /** Receipts a second. */
  readonly rate: number
  /** Processor time for a receipt: of all servers, and of the imitated voters. */
  readonly serversMs: number
  readonly votersMs: number
  /** The p95 from the arrival to the first screen, and from "Cast" to the receipt. Infinite if 5% never came. */
  readonly openingMs: number
  readonly castMs: number
  /** The means of a visit. */
  readonly requests: number
  readonly connections: number
  readonly bytes: number
  /** The codes of all failed visits. */
  readonly failed: readonly string[]
}

/** Returns the number of voters who get as far as casting. Those who come later only look at a used ballot. */
export function ballotsOf({ rate, seconds, reading }: VisitLoad): number {
  return rate * (reading + seconds + SETTLE_S + 2 * SLACK_S)
}

/** Measures from the time at which the first voter leaves, so that voters come, read, cast and leave at once. */
export function measureVisits(servers: Servers, files: PageFiles, load: VisitLoad): Promise<MeasuredVisits> {
  const { rate, seconds, reading } = load
  const leadS = SCREENS * reading + SLACK_S
  progress(`${rate} visits a second: ${leadS} s until the first voters leave, then ${seconds} s`)
  const stream = { ...load, files, voters: rate * (leadS + seconds + SETTLE_S), ballots: ballotsOf(load) }
  return withVoters(servers, stream, async ({ pids, startAt, look }) => {
    await sleep(startAt + 1000 * leadS - Date.now())
    const from = Date.now()
    const { cpuMs } = await costsOf([...pids, ...servers.pids], () => sleep(1000 * seconds))
    const to = Date.now()
    const isInPeriod = (time = 0): boolean => time >= from && time < to
    const isAwaited = ({ dueAt, opened, cast, end }: VisitLog): boolean =>
      end === undefined && (isInPeriod(cast) || (isInPeriod(dueAt) && opened === undefined))
    let seen: Seen
    do seen = await sleep(1000 * SLACK_S).then(look)
    while (seen.visits.some(isAwaited) && Date.now() < to + 1000 * (SETTLE_S - SLACK_S))
    const { visits, ...open } = seen
    const done = visits.flatMap(({ end }) => (end?.code === 'final' && isInPeriod(end.at) ? [end] : []))
    const each = (values: readonly number[]): number => sum(values) / done.length
    const p95 = (spans: readonly (readonly (number | undefined)[])[]): number =>
      percentile(
        spans.flatMap(([begin, end = Infinity]) => (isInPeriod(begin) ? [end - begin!] : [])),
        0.95,
      )
    return {
      ...open,
      rate: (1000 * done.length) / (to - from),
      votersMs: each(cpuMs.slice(0, pids.length)),
      serversMs: each(cpuMs.slice(pids.length)),
      openingMs: p95(visits.map(({ dueAt, opened }) => [dueAt, opened])),
      castMs: p95(visits.map(({ cast, end }) => [cast, end?.code === 'final' ? end.at : undefined])),
      requests: each(done.map(({ requests }) => requests)),
      connections: each(done.map(({ connections }) => connections)),
      bytes: each(done.map(({ bytes }) => bytes)),
      failed: visits.flatMap(({ end }) => (end === undefined || end.code === 'final' ? [] : [end.code])),
    }
  })
}

/** Lets voters open the page and stay on its first screen. Measures when each has it, or has failed. */
export function measureOpenPages(
  servers: Servers,
  files: PageFiles,
  rate: number,
  voters: number,
): Promise<OpenPages> {
  progress(`${voters} voters open the page, ${rate} a second`)
  return withVoters(
    servers,
    { files, rate, voters, ballots: 1, reading: 86_400 },
    async ({ startAt, look }) => {
      await sleep(startAt + (1000 * voters) / rate - Date.now())
      for (;;) {
        const { visits, ...open } = await sleep(1000 * SLACK_S).then(look)
        if (visits.filter(({ opened, end }) => opened ?? end).length === voters) return open
      }
    },
  )
}

type Seen = OpenPages & Pick<VotersLog, 'visits'>

interface Stream extends Omit<VisitLoad, 'seconds'> {
  readonly files: PageFiles
  readonly voters: number
  readonly ballots: number
}

async function withVoters<T>(
  { take, pids, nodes, ...site }: Servers,
  { files, rate, reading, ...count }: Stream,
  use: (running: { pids: readonly number[]; startAt: number; look(): Promise<Seen> }) => Promise<T>,
): Promise<T> {
  const program = fileURLToPath(new URL('voters-process.ts', import.meta.url))
  const ballots = take(count.ballots)
  const length = Math.ceil(Math.min(count.voters, 1 + rate * SCREENS * reading) / PAGES_A_PROCESS)
  const children = Array.from({ length }, () => fork(program, { serialization: 'advanced' }))
  const ended = new AbortController()
  for (const child of children)
    child.once('exit', () => ended.abort(new Error('a process of voters has ended')))
  const answerOf = async (child: ChildProcess) => (await once(child, 'message', { signal: ended.signal }))[0]
  const look = async (): Promise<Seen> => {
    for (const child of children) child.send('log')
    const logs: readonly VotersLog[] = await Promise.all(children.map(answerOf))
    return {
      visits: logs.flatMap(({ visits }) => visits),
      pages: sum(logs.map(({ pages }) => pages)),
      openConnections: sum(logs.map(({ connections }) => connections)),
      memory: Math.max(...(await Promise.all(pids.map(residentMemory))).map(({ peak }) => peak)),
    }
  }
  try {
    await Promise.all(children.map(answerOf))
    const startAt = Date.now() + 1000 * SLACK_S
    const all = Array.from({ length: count.voters }, (_, voter) => ({
      voter,
      dueAt: startAt + (1000 * voter) / rate,
      ballot: ballots[voter % ballots.length]!,
    }))
    for (const [i, child] of children.entries()) {
      const voters = all.filter(({ voter }) => voter % length === i)
      child.send({
        site,
        nodes: nodes.map(String),
        files,
        readingMs: 1000 * reading,
        voters,
      } satisfies VotersPlan)
    }
    return await use({ pids: children.map(({ pid }) => pid!), startAt, look })
  } finally {
    for (const child of children) child.kill()
  }
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}
