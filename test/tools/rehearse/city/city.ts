/**
 * A city elects its mayor by instant runoff, on daemons that are also the trustees. Each step is measured.
 *
 * References: the bare arithmetic of the count (`bare-mixing.ts`), measured before the daemons start, and the
 * official tool's verification of the archive, measured after they have stopped.
 */
import { cp, mkdir } from 'node:fs/promises'
import { availableParallelism } from 'node:os'
import { dirname, join } from 'node:path'
import { utf8 } from '../../../../core/base/bytes.ts'
import { sha256Hex } from '../../../../core/base/sha256.ts'
import { MAX_NUMBERS } from '../../../../core/election/limits.ts'
import { methodExtra } from '../../../../core/election/numbers/stated-method.ts'
import { MIN_EARLY_VOTERS } from '../../../../core/election/rules/limits.ts'
import { MAX_BLOCK_MIXED } from '../../../../core/ledger/limits.ts'
import { electionOf } from '../../../../core/ledger/record/belenios-election.ts'
import { resultOf } from '../../../../core/ledger/record/result.ts'
import { tryEnableNativeHasher } from '../../../../node/system/process/native-hasher.ts'
import { beleniosTool } from '../../../support/programs/belenios-tool.ts'
import { type BareSteps, bareMixingSeconds, measureBareSteps } from '../../bench/bare-mixing.ts'
import { type BenchDaemons, withDaemons } from '../../bench/daemons.ts'
import { fillingCredentials, withNetwork } from '../../bench/made-network.ts'
import { measured } from '../../bench/measured.ts'
import { NewspaperChecks } from '../newspaper.ts'
import { castInWaves, rankedBallots } from './ballots.ts'
import { type CityCount, closeAndCount, type TrusteeKill } from './count.ts'
import { type MeteredStep, ProcessMeter, stepsText, together, told } from './meter.ts'
import { networkOptions, openElection } from './office.ts'
import { type CityRankings, inventedRankings, rankingsIn, ranksOf } from './rankings.ts'
import { audit, countRounds, verifyOfficially } from './recount.ts'
import { openReferendum } from './referendum.ts'

/** `main.ts` describes each option. */
export interface CityOptions {
  readonly validators: number
  readonly rankings?: string | undefined
  readonly ballots?: number | undefined
  readonly roll?: number | undefined
  readonly kill?: TrusteeKill['when'] | undefined
  readonly 'stay-dead'?: boolean
  readonly meanwhile?: boolean
  readonly 'no-tool'?: boolean
  readonly out?: string | undefined
}

interface Scene {
  readonly options: CityOptions
  readonly rankings: CityRankings
  readonly credentials: readonly Uint8Array[]
  readonly bare: BareSteps
  /** What the scenario prints at its end. */
  readonly steps: MeteredStep[]
  readonly facts: (readonly [string, string | number])[]
  readonly checks: NewspaperChecks
}

/** Maximum number of ballots with which the bare steps are measured. */
const BARE_BALLOTS_MAX = 16_000

export async function city(options: CityOptions): Promise<void> {
  const { rankings: file, ballots, validators, out } = options
  const rankings = file === undefined ? inventedRankings(ballots) : rankingsIn(file, ballots)
  const problem = problemOf(options, rankings)
  if (problem !== undefined) throw new Error(problem)
  await tryEnableNativeHasher()
  const { length } = rankings.orders
  const credentials = fillingCredentials(options.roll ?? length)
  const bare = measureBareSteps(Math.min(length, BARE_BALLOTS_MAX))
  const scene: Scene = {
    options,
    rankings,
    credentials,
    bare,
    steps: [],
    facts: [],
    checks: new NewspaperChecks(),
  }
  const { steps, facts, checks } = scene
  await withNetwork({ validators, logLevel: 'info' }, async (network) => {
    const archive = await withDaemons(network, (daemons) => hold(daemons, scene)).finally(async () => {
      if (out === undefined) return
      for (const { home, name } of network.nodes)
        await cp(join(home, 'log.jsonl'), join(out, `${name}.jsonl`))
    })
    if (out !== undefined) await cp(dirname(archive), out, { recursive: true })
    const own = await audit(archive, rankings, checks)
    steps.push(own, await countRounds(archive, rankings, checks))
    if (options['no-tool']) return
    const tool = await verifyOfficially(archive, checks)
    steps.push(tool)
    facts.push(['the audit', `${(tool.seconds / own.seconds).toFixed(1)} times as fast as the official tool`])
  }).finally(() => process.stdout.write(`\n${stepsText(steps)}\n`))
  checks.print('A city ranks its candidates', [['voters', credentials.length], ['ballots', length], ...facts])
}

function problemOf(
  options: CityOptions,
  { candidates, orders: { length } }: CityRankings,
): string | undefined {
  const { roll = length, kill, validators } = options
  if (length < MIN_EARLY_VOTERS) return `${length} ballots are too few; give at least ${MIN_EARLY_VOTERS}`
  if (roll < length) return `a roll of ${roll} is too short for ${length} ballots`
  if (candidates.length > MAX_NUMBERS) return `${candidates.length} candidates, at most ${MAX_NUMBERS}`
  if (kill && (length <= MAX_BLOCK_MIXED || validators < 4))
    return `--kill needs more than ${MAX_BLOCK_MIXED} ballots, and at least four validators`
  if (options['stay-dead'] && !kill) return '--stay-dead needs --kill'
  return options['no-tool'] || beleniosTool ? undefined : 'install belenios-tool, or give --no-tool'
}

/** Holds the election, and returns the path of its archive. */
async function hold(daemons: BenchDaemons, scene: Scene): Promise<string> {
  const { options, rankings, bare, facts, checks } = scene
  const referendum = options.meanwhile ? await openReferendum(daemons, checks) : undefined
  const uuid = await vote(daemons, scene)
  const stops: (() => Promise<void>)[] = []
  const kill: TrusteeKill | undefined = options.kill && {
    when: options.kill,
    staysDead: options['stay-dead'] === true,
    shuffleSeconds: bare.shuffle * rankings.orders.length,
    onRestart: (stop) => stops.push(stop),
  }
  try {
    const counting = closeAndCount(daemons, uuid, kill)
    const [count, waits] = await Promise.all([counting, referendum?.(counting)])
    judge(count, scene)
    if (waits !== undefined) facts.push(['the referendum meanwhile', waits])
    return await exportArchive({ ...daemons, pids: count.pids }, uuid, scene)
  } finally {
    for (const stop of stops) await stop()
  }
}

/** Opens the election and casts all ballots. Returns its uuid. */
async function vote(daemons: BenchDaemons, { rankings, credentials, steps }: Scene): Promise<string> {
  const { candidates: answers } = rankings
  const settings = { answers: answers.length }
  const extra = methodExtra({ method: 'instant-runoff', settings, grades: [], isBlankAllowed: true })
  const question = { type: 'NonHomomorphic', question: 'Who shall be mayor?', answers, extra } as const
  const meter = new ProcessMeter(daemons.pids)
  await meter.enter('making the key, and taking the roll')
  const { record, roll } = await openElection(daemons, [question], () => credentials)
  await meter.enter('waiting while the ballots are made')
  const ballots = await rankedBallots(electionOf(record)!, credentials, ranksOf(rankings))
  await meter.enter('taking the ballots')
  await castInWaves(daemons, ballots)
  steps.push({ name: 'psephos roll publish', ...roll }, ...(await meter.stop()))
  return record.draft.uuid
}

/** Compares the count's result with the cast rankings, and its time with the bare arithmetic. */
function judge(count: CityCount, { options, rankings, bare, steps, facts, checks }: Scene): void {
  const { record, hasKilled } = count
  const hashOf = (rows: readonly unknown[] = []): string => sha256Hex(utf8(rows.map(String).sort().join(' ')))
  checks.equal(
    'the decrypted rankings are the cast ones',
    hashOf(resultOf(record)?.[0]),
    hashOf(ranksOf(rankings)),
  )
  if (options.kill)
    checks.add(
      'a trustee was killed in its shuffle',
      hasKilled ? undefined : 'it was too quick; give more ballots',
    )
  const whole = told(together('ALL from the closing to the result', count.steps))
  steps.push(...count.steps, whole)
  const sizes = {
    ballots: record.voted,
    trustees: record.draft.trusteeThreshold,
    verifiers: options.validators,
  }
  const sum = bareMixingSeconds(bare, sizes)
  const cores = availableParallelism()
  const times = (seconds: number): string => `${(seconds / sum).toFixed(2)} times the bare sum`
  const each = Object.entries(bare).map(([step, seconds]) => `${step} ${(seconds * record.voted).toFixed(1)}`)
  const faults = record.mixing?.faults.map(({ owner, kind }) => `trustee ${owner}: ${kind}`)
  facts.push(
    ['faults of trustees', faults?.join(', ') || 'none'],
    ['seconds of each bare step', each.join(', ')],
    [
      'the bare sum',
      `${sum.toFixed(1)} s of a core: ${sizes.trustees} trustees, ${sizes.verifiers} verifiers`,
    ],
    ["the count's processor time", times(whole.cpuMs / 1000)],
    ["the count's time", `${times(whole.seconds * cores)} spread over ${cores} cores`],
  )
}

async function exportArchive(daemons: BenchDaemons, uuid: string, { steps, facts }: Scene): Promise<string> {
  const archive = join(daemons.network.directory, 'archive', `${uuid}.bel`)
  await mkdir(dirname(archive))
  const meter = new ProcessMeter(daemons.pids)
  await meter.enter('serving the archive')
  const command = ['export', uuid, '--out', archive, ...networkOptions(daemons)]
  const { answer, ...used } = await measured<{ readonly bytes: number }>(command)
  steps.push(...(await meter.stop()), told({ name: 'psephos export', ...used }))
  facts.push(['bytes of the archive', answer.bytes])
  return archive
}
