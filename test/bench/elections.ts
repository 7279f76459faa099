/**
 * Runs many elections at the same time (`--elections N` with `--voters N` each) on four daemons on this
 * machine. Each election has its own roll and key. All of them are drafted, keyed, opened, voted in, closed
 * and tallied together. Each result is compared with the count of the plain votes.
 *
 * A draft fixes the opening and closing times. So the measurement first prepares a few elections and
 * estimates from their cost how long all of them take. If that was too short, elections are abandoned and the
 * run fails.
 *
 * Reference: the cost of each of the first few elections. The difference is what many elections cost each
 * other.
 */
import { availableParallelism } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { send } from '../../apps/office/network/transactions.ts'
import { assert } from '../../core/base/index.ts'
import type { RollEntry } from '../../core/election/index.ts'
import {
  choiceElectionOf,
  type ElectionDraft,
  type ElectionRecord,
  type Transaction,
} from '../../core/ledger/index.ts'
import { aBallot, aPreparation, aRoll } from '../support/ledger/ledger-builders.ts'
import { type BenchDaemons, cast, costsOf, draftFor, residentMemory, withDaemons } from './daemons.ts'
import { offer, withNetwork } from './made-network.ts'
import { type BenchOptions, type BenchReporter, progress } from './report.ts'

const VALIDATORS = 4
/** Elections that are prepared first, to measure how long this takes. */
const FIRST = 10
/** Next to all the others, an election may take this many times as long as the first ones. */
const SAFETY = 3
/** Additional time for the steps of a ceremony, which wait for blocks, however few elections there are. */
const BASE_MS = 30_000
/** The time to make a ballot here, with its accelerator. */
const BALLOT_MS = 5
/**
 * Voting time for each election and ballot. A batch contains only ballots of one election, so the batches are
 * small.
 */
const VOTE_MS = { election: 100, ballot: 3 }
const DAY_MS = 86_400_000
const TIMEOUT_MS = 3_600_000
const LOOK_MS = 2000

const votesYes = (voter: number): boolean => voter % 3 !== 2

/** Prints `elections.*`. */
export async function run(report: BenchReporter, { elections, voters }: BenchOptions): Promise<void> {
  await withNetwork({ validators: VALIDATORS }, (network) =>
    withDaemons(network, async (daemons) => {
      const before = await largestMemory(daemons)
      const roll = aRoll(voters)
      const first = await estimate(daemons, elections, roll)
      const opensAt = Math.ceil(Date.now() + first.ms + SAFETY * elections * voters * BALLOT_MS)
      const closesAt = opensAt + BASE_MS + elections * (VOTE_MS.election + voters * VOTE_MS.ballot)
      progress(`${elections} elections open in ${((opensAt - Date.now()) / 1000).toFixed(0)} s`)
      const drafts = Array.from({ length: elections }, () => draftFor(daemons, { opensAt, closesAt }))
      const uuids = drafts.map(({ uuid }) => uuid)
      const { ms, coreMs } = await prepare(
        daemons,
        drafts.map((draft) => ({ draft, roll })),
      )
      const note = `drafts, key ceremonies of ${VALIDATORS} trustees, rolls of ${voters}: until all ${elections} were frozen`
      report('elections.prepare', ms / 1000, 's', { note })
      report('elections.prepare.cpu', coreMs, 'ms', {
        against: [`${FIRST} elections alone`, first.coreMs],
        note: 'of a core, an election, on all daemons',
      })
      await vote(report, daemons, uuids, voters)
      await tally(report, daemons, uuids, voters, closesAt)
      const { now, peak } = await largestMemory(daemons)
      report('elections.memory', now, 'MB', {
        note: `of the largest daemon; ${Math.round(before.now)} MB before, at most ${Math.round(peak)} MB`,
      })
    }),
  )
}

/** What elections cost until they are frozen. */
interface Cost {
  readonly ms: number
  /** Processor time of all daemons together, for each election. */
  readonly coreMs: number
}

/**
 * Prepares a few elections, and estimates from their cost how long so many take at most: `safety` times as
 * long. `firstMs` is the time that the few have taken.
 */
export async function estimate(
  daemons: BenchDaemons,
  elections: number,
  roll: readonly RollEntry[],
  safety: number = SAFETY,
): Promise<Cost & { readonly firstMs: number }> {
  progress(`${FIRST} elections, to see what they cost`)
  const far = Date.now() + DAY_MS
  const first = Array.from({ length: FIRST }, () => ({
    draft: draftFor(daemons, { opensAt: far, closesAt: far + DAY_MS }),
    roll,
  }))
  const { ms: firstMs, coreMs } = await prepare(daemons, first)
  const cores = Math.min(VALIDATORS, availableParallelism())
  // On a busy machine, the first ones have taken longer than their cost says.
  const ms = Math.max(BASE_MS, SAFETY * firstMs) + (safety * elections * coreMs) / cores
  return { ms, coreMs, firstMs }
}

/**
 * Drafts elections, publishes their rolls while the trustees make the keys, and waits until all of them are
 * frozen.
 */
export async function prepare(
  daemons: BenchDaemons,
  elections: readonly { readonly draft: ElectionDraft; readonly roll: readonly RollEntry[] }[],
): Promise<Cost> {
  const { networkId } = daemons.trust
  const all = elections.map(({ draft, roll }) => ({
    uuid: draft.uuid,
    of: aPreparation(networkId, draft, roll),
  }))
  const uuids = all.map(({ uuid }) => uuid)
  const step = async (
    transactions: readonly Transaction[],
    isThere: (record: ElectionRecord) => boolean,
  ): Promise<void> => {
    await send(daemons, transactions)
    for (const uuid of uuids) await daemons.client.waitFor(uuid, isThere, TIMEOUT_MS)
  }
  const began = performance.now()
  const { cpuMs } = await costsOf(daemons.pids, async () => {
    await step(
      all.map(({ of }) => of.draft),
      () => true,
    )
    const isWhole = ({ rolls }: ElectionRecord): boolean =>
      rolls.some(({ received, chunks }) => received === chunks)
    await step(
      all.flatMap(({ of }) => of.chunks),
      isWhole,
    )
    await step(
      all.flatMap(({ of }) => of.signatures),
      ({ roll }) => roll !== undefined,
    )
    await reach(daemons, uuids, 'frozen')
  })
  return {
    ms: performance.now() - began,
    coreMs: cpuMs.reduce((sum, one) => sum + one, 0) / elections.length,
  }
}

/** Waits until all these elections have come to a phase. */
export async function reach(
  { client }: BenchDaemons,
  uuids: readonly string[],
  wanted: ElectionRecord['phase'],
): Promise<void> {
  const ours = new Set(uuids)
  let told = ''
  for (;;) {
    const phases = new Map<string, number>()
    for (const { uuid, phase } of (await client.elections()).elections)
      if (ours.has(uuid)) phases.set(phase, (phases.get(phase) ?? 0) + 1)
    const text = [...phases].map(([phase, count]) => `${count} ${phase}`).join(', ')
    if (text !== told) progress(text)
    told = text
    if (phases.has('abandoned'))
      throw new Error(`elections were not ready at their opening (${text}): the machine is too busy`)
    if (phases.get(wanted) === ours.size) return
    await sleep(LOOK_MS)
  }
}

async function vote(
  report: BenchReporter,
  daemons: BenchDaemons,
  uuids: readonly string[],
  voters: number,
): Promise<void> {
  const ballots = []
  for (const uuid of uuids) {
    const election = choiceElectionOf((await daemons.client.election(uuid)).record)
    assert(election !== undefined, 'a frozen election')
    for (let voter = 0; voter < voters; voter++)
      ballots.push(offer(election, aBallot(election, voter, [[votesYes(voter) ? 1 : 0]])))
  }
  progress(`${ballots.length} ballots made`)
  await reach(daemons, uuids, 'open')
  const began = performance.now()
  const { fates } = await cast(daemons, { ballots, rate: 1000 * ballots.length, warmUp: 0, seconds: 0.001 })
  const seconds = (performance.now() - began) / 1000
  const note = `${fates.finalised} of ${ballots.length} ballots final, all due at once`
  report('elections.vote', seconds, 's', { note })
}

async function tally(
  report: BenchReporter,
  daemons: BenchDaemons,
  uuids: readonly string[],
  voters: number,
  closesAt: number,
): Promise<void> {
  progress(`the elections close in ${Math.max(0, (closesAt - Date.now()) / 1000).toFixed(0)} s`)
  await sleep(Math.max(0, closesAt - Date.now()))
  await reach(daemons, uuids, 'tallied')
  const seconds = (Date.now() - closesAt) / 1000
  const yes = Array.from({ length: voters }, (_, voter) => votesYes(voter)).filter(Boolean).length
  for (const uuid of uuids) {
    const { record } = await daemons.client.election(uuid)
    if (record.result?.[0]?.[0] !== BigInt(yes)) throw new Error(`election ${uuid} has a wrong result`)
  }
  const note = `from the closing until all ${uuids.length} results were there, each as counted in the clear`
  report('elections.tally', seconds, 's', { note })
}

export async function largestMemory({
  pids,
}: BenchDaemons): Promise<{ readonly now: number; readonly peak: number }> {
  const all = await Promise.all(pids.map(residentMemory))
  return { now: Math.max(...all.map(({ now }) => now)), peak: Math.max(...all.map(({ peak }) => peak)) }
}
