/**
 * The processor time and memory of each step of one election (`doors-election.ts`), with `--voters`, and before that
 * with a tenth and a hundredth of them if these are at least 500. Each figure's reference is the next smaller size.
 *
 * A step's time is that of its process and of the validator together. Its memory is the peak of its process during
 * the step; for an HTTP route, that is the validator. A command and a library call start a process of their own.
 * The note of a desk's step says what the clerk sees meanwhile (`doors-wait.ts`).
 */
import { readdirSync, writeFileSync } from 'node:fs'
import { findWebProcess } from '../../support/processes/web-process.ts'
import { residentMemory } from './daemons.ts'
import { holdElection, type Stopwatch } from './doors-election.ts'
import { readThreadMs, SHOWN, type Shown } from './doors-wait.ts'
import type { Used } from './measured.ts'
import type { BenchOptions, BenchReporter } from './report.ts'

const VOTERS_MIN = 500
/** Maximum growth of a desk's step from the smallest to the largest size, unless the step shows progress. */
const DESK_GROWTH_MAX = 5

interface StepUse extends Used {
  /** Only for a desk's step. */
  readonly shown?: Shown | undefined
}

interface Step extends StepUse {
  readonly voters: number
}

export async function run(report: BenchReporter, { voters: most }: BenchOptions): Promise<void> {
  const smaller = [most / 100, most / 10].map(Math.round).filter((voters) => voters >= VOTERS_MIN)
  const steps = new Map<string, readonly Step[]>()

  for (const voters of [...smaller, most])
    await holdElection(voters, (node) =>
      createStopwatch(node, (name, used, notes) => {
        const earlier = steps.get(name) ?? []
        steps.set(name, [...earlier, { ...used, voters }])
        const [first, last] = [earlier[0], earlier.at(-1)]
        const growth = first !== last && `${(used.cpuMs / first!.cpuMs).toFixed(1)} x ${first!.voters} voters`
        report(`doors.${voters}.${name}.time`, used.cpuMs, 'ms of processor', {
          ...(last && { against: [`${last.voters} voters`, last.cpuMs] }),
          note: [growth, ...notes].filter(Boolean).join('; '),
        })
        report(`doors.${voters}.${name}.memory`, used.peak, 'MB', {
          ...(last && { against: [`${last.voters} voters`, last.peak] }),
        })
      }),
    )

  const grown = [...steps].filter(([, sizes]) => sizes.at(-1)!.cpuMs > DESK_GROWTH_MAX * sizes[0]!.cpuMs)
  for (const shown of SHOWN) {
    const names = grown.filter(([, sizes]) => sizes.at(-1)!.shown === shown).map(([name]) => name)
    report(`doors.${shown.replaceAll(' ', '-')}`, names.length, `desk steps over ${DESK_GROWTH_MAX} x`, {
      note: names.join(', '),
    })
  }
}

function createStopwatch(
  node: number,
  record: (name: string, used: StepUse, notes: readonly (string | false)[]) => void,
): Stopwatch {
  return {
    async child(name, work) {
      const before = exactCpuMsOf(node)
      const ended = await work()
      const nodeMs = exactCpuMsOf(node) - before
      record(name, { ...ended, cpuMs: ended.cpuMs + nodeMs }, [`validator: ${nodeMs.toFixed(0)} ms`])
      return ended.answer
    },

    async server(name, pid, work, waits) {
      // Linux then measures the peak anew.
      for (const id of [pid, findWebProcess(pid) ?? pid]) writeFileSync(`/proc/${id}/clear_refs`, '5')
      const [ownBefore, nodeBefore] = [exactCpuMsOf(pid), exactCpuMsOf(node)]
      const answer = await work()
      const nodeMs = pid === node ? 0 : exactCpuMsOf(node) - nodeBefore
      const used = { cpuMs: exactCpuMsOf(pid) - ownBefore + nodeMs, peak: (await residentMemory(pid)).peak }
      const wait = waits?.take()
      record(name, { ...used, shown: wait?.shown }, [
        pid !== node && `validator: ${nodeMs.toFixed(0)} ms`,
        wait !== undefined && `longest wait: ${wait.waitMs.toFixed(0)} ms; ${wait.shown}`,
      ])
      return answer
    },
  }
}

/** The last reading of each process's threads, so that a thread still counts after its end. */
const threadTimes = new Map<number, Map<string, number>>()

/** Unlike `cpuMsOf`, which counts in steps of 10 ms, suits a single page. */
function exactCpuMsOf(pid: number): number {
  const times = threadTimes.get(pid) ?? new Map<string, number>()
  threadTimes.set(pid, times)
  for (const thread of readdirSync(`/proc/${pid}/task`))
    try {
      times.set(thread, readThreadMs(pid, thread))
    } catch {
      // The thread has just ended.
    }
  const web = findWebProcess(pid)
  return [...times.values()].reduce((sum, ms) => sum + ms, web === undefined ? 0 : exactCpuMsOf(web))
}
