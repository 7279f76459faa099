/**
 * Disposes of all ended elections of a network in its tenth year (`aged-network.ts`), and measures one home's
 * disk before the acts and after its daemon has erased them. `--scale` is the age in percent.
 */
import { readdir, readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { sumOf } from '../../../core/base/collections.ts'
import { subjectOf } from '../../../core/ledger/blocks/election-index.ts'
import { countDisposals } from '../../../core/ledger/disposal/subjects.ts'
import { MAX_NOTICE_GAP_MS } from '../../../core/ledger/limits.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { BUCKET, buildBucketKey } from '../../../storage/buckets.ts'
import { withSkippingClock } from '../../support/basics/shifted-clock.ts'
import { aDisposalSignature } from '../../support/ledger/disposals.ts'
import type { TestChain } from '../../support/ledger/ledger-builders.ts'
import { halfYearsOf } from './age.ts'
import { type AgedNetwork, extendAgedChain, withAgedNetwork } from './aged-network.ts'
import { cpuMsOf, residentMemory, withProcesses } from './daemons.ts'
import { type BenchOptions, type BenchReporter, progress } from './report.ts'

const POLL_MS = 500

export function run(report: BenchReporter, { scale }: BenchOptions): Promise<void> {
  return withAgedNetwork(halfYearsOf(scale), async (network) => {
    const { data, database } = dataPaths(network.nodes[0]!.home)
    const before = await sumMegabytes(data)
    const doneAt = await disposeOfAll(network)

    progress(`erasing ${network.old.length} elections`)
    await withSkippingClock(async (skipTo) => {
      skipTo(doneAt)
      await withProcesses(network.nodes.slice(0, 1), async ([pid = 0]) => {
        const [began, cpuMs] = [performance.now(), await cpuMsOf(pid)]
        while (!(await hasNote(database, network))) await sleep(POLL_MS)

        const segments = await sumMegabytes(data, '.seg')
        report('age/disk-after-disposal', await sumMegabytes(data), 'MB', {
          against: ['before', before],
          note: `${segments.toFixed(1)} MB of it are blocks; the goal is 0.15 times`,
        })
        report('age/erasure', (performance.now() - began) / 1000, 's', {
          note: `${(await cpuMsOf(pid)) - cpuMs} ms of processor, ${Math.round((await residentMemory(pid)).peak)} MB at the peak`,
        })
      })
    })
  })
}

/** Adds the acts and their 30 days to the first home's chain. Returns the time of its last block. */
async function disposeOfAll(network: AgedNetwork): Promise<number> {
  const { old, trust } = network
  let time = 0
  await extendAgedChain(network, async (chain, extend) => {
    const now = { networkId: trust.networkId, state: chain.state() } as TestChain
    await extend(old.map(({ uuid }) => aDisposalSignature(now, uuid, 'registrar 1')))
    while (countDisposals(chain.state()) < old.length) {
      const stepMs = countDisposals(chain.state()) === 0 ? MAX_NOTICE_GAP_MS : 1000
      await extend([], chain.state().head.time + stepMs)
    }
    time = chain.state().head.time
  })
  return time
}

/** Looks for the store's note in LevelDB's log, because the daemon holds the lock. A page's end can split one key. */
async function hasNote(database: string, { old }: AgedNetwork): Promise<boolean> {
  const keys = old.slice(0, 2).map(({ uuid }) => Buffer.from(buildBucketKey(BUCKET.erased, subjectOf(uuid))))
  for (const name of (await readdir(database)).filter((name) => name.endsWith('.log'))) {
    const log = await readFile(join(database, name)).catch(() => undefined)
    if (keys.some((key) => log?.includes(key))) return true
  }
  return false
}

async function sumMegabytes(folder: string, ending = ''): Promise<number> {
  const names = (await readdir(folder, { recursive: true })).filter((name) => name.endsWith(ending))
  return sumOf(await Promise.all(names.map((name) => stat(join(folder, name)))), ({ size }) => size) / 1e6
}
