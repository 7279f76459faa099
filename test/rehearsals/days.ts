/**
 * Three days of a network, as fast as this machine can make the blocks, with one election after the other.
 * Except for the chain on disk, nothing may grow: neither the memory of the daemons nor the number of files
 * that they have open. The chain and the log may grow with the blocks, but not faster.
 */
import { readdirSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { dataPaths } from '../../node/home/home.ts'
import { hashNatively } from '../../node/system/process/native-hasher.ts'
import { type BenchDaemons, bytesIn, cast, draftFor, largestMemory, withDaemons } from '../bench/daemons.ts'
import { fillingCredentials, withNetwork } from '../bench/made-network.ts'
import { prepare, reach } from './many-elections.ts'
import { NewspaperChecks, numberText } from './newspaper.ts'
import { ballotsOf } from './prepared-ballots.ts'
import { say, slowness } from './steps.ts'
import type { VerneuilSize } from './verneuil.ts'

/** Blocks of three days, because an idle network makes one each second. */
const BLOCKS = 3 * 86_400
/** Each block begins at once after the last one. */
const PACE = { blockIntervalMs: 1, heartbeatMs: 1 }
const VOTERS = 200
/** Seconds from a draft to the opening, and in which people vote. */
const OPENS_S = 15
const VOTING_S = 15
/**
 * In the whole run, these times are so much longer. That gives about one election for each hour of the three
 * days.
 */
const WHOLE_PATIENCE = 3
/** Seconds until the network runs on a quiet machine. */
const READY_S = 12
/** Memory and the growth of files for each block may vary by this much between two parts of the time. */
const VARIATION = 1.3
/**
 * Files that a daemon may have open for a moment, such as tables of the database while they are written anew.
 */
const MORE_FILES = 16

interface Reading {
  readonly height: number
  /** Megabytes of the largest daemon. */
  readonly memory: number
  readonly files: number
  readonly diskBytes: number
  readonly logBytes: number
}

export async function days({ scale, validators = 4 }: VerneuilSize): Promise<void> {
  // As the daemons do.
  await hashNatively()
  const blocks = Math.max(300, Math.round(BLOCKS * scale))
  // In later versions, an idle network makes far fewer blocks.
  await withNetwork({ validators, protocolVersion: 1, parameters: PACE, logLevel: 'info' }, (network) =>
    withDaemons(network, (daemons) => live(daemons, blocks, 1 + (WHOLE_PATIENCE - 1) * scale)),
  )
}

async function live(daemons: BenchDaemons, blocks: number, patience: number): Promise<void> {
  const checks = new NewspaperChecks()
  const slow = patience * slowness(READY_S)
  const began = Date.now()
  const readings = [await read(daemons)]
  const wrong: string[] = []
  let elections = 0
  for (; readings.at(-1)!.height < blocks; elections++) {
    if (!(await holdOne(daemons, slow))) wrong.push(`the one number ${elections + 1}`)
    const now = await read(daemons)
    readings.push(now)
    const used = `${now.memory.toFixed(0)} MB, ${now.files} open files`
    say(`${numberText(now.height)} blocks, ${elections + 1} elections, ${used}`)
  }
  checks.equal('every election has the right result', wrong, [])
  // The first part is left out, in which caches fill up.
  const third = Math.floor(readings.length / 3)
  const [before, after] = [readings.slice(third, -third), readings.slice(-third)]
  const most = (of: readonly Reading[], what: 'memory' | 'files'): number =>
    Math.max(...of.map((one) => one[what]))
  const perBlock = (of: readonly Reading[], what: 'diskBytes' | 'logBytes'): number => {
    const [first, last] = [of[0]!, of.at(-1)!]
    return (last[what] - first[what]) / Math.max(1, last.height - first.height)
  }
  const steady = (what: string, then: number, now: number, isSteady: boolean): void =>
    checks.add(what, isSteady ? undefined : `${now.toFixed(0)} after ${then.toFixed(0)}`)
  if (third >= 2) {
    const memory = [most(before, 'memory'), most(after, 'memory')] as const
    steady('memory does not grow', ...memory, memory[1] <= VARIATION * memory[0])
    const files = [most(before, 'files'), most(after, 'files')] as const
    steady('open files do not become more', ...files, files[1] <= files[0] + MORE_FILES)
    for (const [name, what] of [
      ['the chain on disk', 'diskBytes'],
      ['the log', 'logBytes'],
    ] as const) {
      const bytes = [perBlock(before, what), perBlock(after, what)] as const
      steady(`${name} grows with the blocks, not faster`, ...bytes, bytes[1] <= VARIATION * bytes[0])
    }
  }
  const { height } = readings.at(-1)!
  const seconds = (Date.now() - began) / 1000
  checks.print('Three days', [
    ['daemons', daemons.pids.length],
    ['blocks', height],
    ['blocks a second', (height / seconds).toFixed(1)],
    ['elections', elections],
    ['ballots', elections * VOTERS],
    ['memory of a daemon at most', `${Math.round(most(readings, 'memory'))} MB`],
    ['open files of a daemon at most', most(readings, 'files')],
    ['bytes on disk for a block', Math.round(perBlock(readings, 'diskBytes'))],
    ['bytes of the log for a block', Math.round(perBlock(readings, 'logBytes'))],
  ])
}

async function read(daemons: BenchDaemons): Promise<Reading> {
  const { client, pids, network } = daemons
  const { height } = await client.elections()
  const { now } = await largestMemory(daemons)
  const { home } = network.nodes[0]!
  const data = dirname(dataPaths(home).database)
  return {
    height,
    memory: now,
    files: Math.max(...pids.map((pid) => readdirSync(`/proc/${pid}/fd`).length)),
    diskBytes: readdirSync(data, { withFileTypes: true }).reduce(
      (sum, entry) => sum + (entry.isDirectory() ? bytesIn(join(data, entry.name)) : 0),
      0,
    ),
    logBytes: statSync(join(home, 'log.jsonl')).size,
  }
}

/**
 * Holds an election from the draft to the result. A slow machine gets more time. Returns whether the result
 * is right.
 */
async function holdOne(daemons: BenchDaemons, slow: number): Promise<boolean> {
  const opensAt = Math.ceil(Date.now() + 1000 * slow * OPENS_S)
  const draft = draftFor(daemons, { opensAt, closesAt: Math.ceil(opensAt + 1000 * slow * VOTING_S) })
  const { uuid } = draft
  const roll = fillingCredentials(VOTERS).map((credential) => ({ credential, weight: 1n }))
  await prepare(daemons, [{ draft, roll }])
  const voters = roll.map(({ credential }, voter) => {
    return { secret: BigInt(voter + 1), credential, isForIt: voter % 3 !== 2 }
  })
  const ballots = await ballotsOf(daemons, { uuid, voters })
  await reach(daemons, [uuid], 'open')
  const seconds = VOTING_S / 3
  const { fates } = await cast(daemons, { ballots, rate: VOTERS / seconds, warmUp: 0, seconds })
  await reach(daemons, [uuid], 'tallied')
  const { record } = await daemons.client.election(uuid)
  const yes = BigInt(voters.filter(({ isForIt }) => isForIt).length)
  return fates.finalised === VOTERS && record.result?.[0]?.[0] === yes
}
