/**
 * A municipal election with one letter for each of 20,000 voters: a mayor for all, a council seat for each of
 * 12 wards, and a referendum for the wards by the river. The shared clock skips to the opening and the closing.
 */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setImmediate as others } from 'node:timers/promises'
import { isoTime } from '../../../core/base/iso-time.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createAcceleratedBallot } from '../../../core/election/ballots/create-ballot.ts'
import { credentialSecret } from '../../../core/election/voters/credentials.ts'
import { eligibleOf } from '../../../core/ledger/record/course.ts'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { Phase } from '../../../core/ledger/types.ts'
import type { OfferedTransaction } from '../../../network/messages/transactions.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { type SkipTo, withDirectoryAndClock } from '../../support/basics/shifted-clock.ts'
import { choiceElectionOf } from '../../support/ledger/whole-state.ts'
import { psephos, psephosJson } from '../../support/processes/processes.ts'
import { aTown, draft, type RunningTown, skipToClosing } from '../../support/processes/town.ts'
import { cast } from '../bench/daemons.ts'
import { NewspaperChecks } from './newspaper.ts'
import { say } from './steps.ts'
import type { VerneuilSize } from './verneuil.ts'
import { random } from './voters.ts'

const TITLE = 'Municipal elections'
const VOTERS = 20_000
const WARDS = 12
const HOUR_MS = 3_600_000
/** Ballots a second. */
const RATE = 500
/** Ballots of each paper that the official tool verifies one by one, after the whole record. */
const OFFICIAL_BALLOTS = 3

interface Paper {
  readonly name: string
  readonly answers: readonly string[]
  /** Absent if all voters get the paper. */
  readonly wards?: readonly number[]
}

const PAPERS: readonly Paper[] = [
  { name: 'Mayor', answers: ['Adams', 'Baker', 'Carter'] },
  ...Array.from({ length: WARDS }, (_, i) => ({
    name: `Council, ward ${i + 1}`,
    answers: [`Dixon ${i + 1}`, `Evans ${i + 1}`],
    wards: [i + 1],
  })),
  { name: 'The river wall', answers: ['Yes', 'No'], wards: [1, 2, 3, 4] },
]

const nameOf = (voter: number): string => `Resident ${voter + 1}`
const wardOf = (voter: number): number => 1 + (voter % WARDS)
const gets = (voter: number, { wards }: Paper): boolean => wards?.includes(wardOf(voter)) ?? true
const takesPart = (voter: number): boolean => voter % 5 < 3
/** These voters also vote at a polling station, so their electronic ballots must not count. */
const isOnPaper = (voter: number): boolean => voter % 505 === 1
const choiceOf = (voter: number, paper: number): number =>
  ((voter + paper) % 7) % PAPERS[paper]!.answers.length

interface Scene {
  readonly town: RunningTown
  readonly id: string
  readonly voters: readonly number[]
  readonly checks: NewspaperChecks
}

export function municipal({ scale, validators = 4 }: VerneuilSize): Promise<void> {
  return withDirectoryAndClock(async (directory, skipTo) => {
    const town = await aTown(join(directory, 'town'), validators)
    try {
      await hold(town, Math.max(5 * WARDS, Math.round(VOTERS * scale)), skipTo)
    } finally {
      await town.close()
    }
  })
}

async function hold(town: RunningTown, count: number, skipTo: SkipTo): Promise<void> {
  const [opensAt, closesAt] = [Date.now() + HOUR_MS, Date.now() + 2 * HOUR_MS]
  const papers = PAPERS.map(({ name, answers, wards }) => ({
    name,
    ...(wards && { for: { Ward: wards } }),
    questions: [{ question: 'Your choice?', answers, blank: false, min: 1, max: 1 }],
  }))
  const id = await draft(town, {
    name: TITLE,
    papers,
    opensAt: isoTime(opensAt),
    closesAt: isoTime(closesAt),
  })
  say(`${PAPERS.length} ballot papers are drafted`)
  const scene = { town, id, voters: [...Array(count).keys()], checks: new NewspaperChecks() }
  const { codes, registers } = await prepare(scene)
  await reach(scene, 'frozen')
  skipTo(opensAt)
  await reach(scene, 'open')
  const ballots = await vote(scene, codes)
  const station = saved(
    town,
    'station.csv',
    ['name', ...scene.voters.filter(isOnPaper).map(nameOf)].join('\n'),
  )
  for (const key of town.registrarKeys)
    await run(town, 'roll', 'strike', id, station, '--register', registers, '--key', key, '--yes')
  await skipToClosing(town, memberUuid(id, 0), skipTo)
  await reach(scene, 'tallied')
  const results = await check(scene)
  scene.checks.print(TITLE, [['voters', count], ['ballots', ballots], ...results])
}

function saved({ directory }: RunningTown, name: string, content: string): string {
  writeFileSync(join(directory, name), content)
  return join(directory, name)
}

function run<T>({ homes }: RunningTown, ...args: readonly string[]): Promise<T> {
  return psephosJson<T>([...args, '--home', homes[0]!])
}

async function reach({ town, id }: Scene, wanted: Phase): Promise<void> {
  for (const paper of PAPERS.keys())
    await town.client.waitFor(memberUuid(id, paper), ({ phase }) => phase === wanted, MAX_WAIT_MS)
  say(`all papers are ${wanted}`)
}

/** One registrar makes the codes, both sign, and the letters are printed. Returns the codes in the letters. */
async function prepare({
  town,
  id,
  voters,
  checks,
}: Scene): Promise<{ readonly codes: readonly string[]; readonly registers: string }> {
  const lines = voters.map((voter) => `${nameOf(voter)},${wardOf(voter)}`)
  const list = ['--voters', saved(town, 'voters.csv', ['Name,Ward', ...lines].join('\n'))]
  const shown = [
    '--draft',
    saved(town, 'papers.json', JSON.stringify(await run(town, 'election', 'show', id))),
  ]
  const out = join(town.directory, 'letters')
  const made = await psephos(['credentials', 'generate', ...list, ...shown, '--election', id, '--out', out])
  assert.equal(made.exitCode, 0, made.stderr)
  say(`${voters.length} codes are made`)
  const registers = join(out, 'registers.zip')
  await run(town, 'roll', 'publish', id, registers, ...list, '--key', town.registrarKeys[0])
  await run(town, 'roll', 'sign', id, registers, ...list, '--key', town.registrarKeys[1])
  say('both registrars have compared and signed all rolls')
  const letters = join(out, 'letters.html')
  const printing = ['letters', out, ...shown, '--page', 'https://vote.town.example/', '--out', letters]
  const { files = [letters] } = await psephosJson<{ files?: string[] }>(['credentials', ...printing])
  const codes = files.flatMap((file) => {
    const text = readFileSync(file, 'utf8').replace(/<[^>]*>/g, '')
    return [...new Set(text.match(/\w{5}-\w{6}-\w{5}-\w{6}/g))]
  })
  checks.equal('each voter has one letter with one code', codes.length, voters.length)
  say('the letters are printed')
  return { codes, registers }
}

/** Those who take part cast a ballot on each of their papers. Returns the number of ballots. */
async function vote({ town, id, voters, checks }: Scene, codes: readonly string[]): Promise<number> {
  const ballots: OfferedTransaction[] = []
  for (const [i, paper] of PAPERS.entries()) {
    const election = choiceElectionOf((await town.client.election(memberUuid(id, i))).record)!
    for (const voter of voters.filter((one) => takesPart(one) && gets(one, paper))) {
      const secret = credentialSecret(election.uuid, codes[voter]!)
      const choices = paper.answers.map((_, answer) => Number(answer === choiceOf(voter, i)))
      const { ballot, accelerator } = unwrap(createAcceleratedBallot(election, secret, [choices], random))
      ballots.push({ bytes: encodeTransaction({ kind: 'ballot', ballot }), accelerator })
      await others()
    }
  }
  say(`${ballots.length} ballots are made`)
  const network = { nodes: town.addresses.map((address) => ({ address })) }
  const { fates } = await cast(
    { ...town, network },
    { ballots, rate: RATE, warmUp: 0, seconds: Math.ceil(ballots.length / RATE) },
  )
  checks.equal('every ballot became final', fates.finalised, ballots.length)
  say(`${fates.finalised} ballots are final`)
  return ballots.length
}

/** Compares each result with the cast votes, and has the official tool verify each record. */
async function check({ town, id, voters, checks }: Scene): Promise<readonly (readonly [string, string])[]> {
  const { result } = await run<{ result: number[][][] }>(town, 'election', 'result', id)
  const archives: Uint8Array[] = []
  for (const [i, paper] of PAPERS.entries()) {
    const own = voters.filter((voter) => gets(voter, paper))
    const choices = own.filter((one) => takesPart(one) && !isOnPaper(one)).map((one) => choiceOf(one, i))
    const votes = paper.answers.map((_, answer) => choices.filter((choice) => choice === answer).length)
    const { record } = await town.client.election(memberUuid(id, i))
    checks.equal(
      `voters and votes are right: ${paper.name}`,
      [eligibleOf(record)?.voters, result[i]],
      [own.length, [votes]],
    )
    archives.push((await town.client.export(memberUuid(id, i))).archive)
  }
  say('all records are exported')
  // The tool stops this process, and with it the connections.
  for (const [i, { name }] of PAPERS.entries())
    checks.official(name, archives[i]!, memberUuid(id, i), OFFICIAL_BALLOTS)
  say('the official tool has read them')
  return PAPERS.map(({ name, answers }, i) => [
    name,
    answers.map((answer, k) => `${answer}: ${result[i]?.[0]?.[k]}`).join(', '),
  ])
}
