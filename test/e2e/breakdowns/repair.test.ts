/**
 * A validator's home that loses its files one after the other: refused, repaired, and back at work without a
 * contradiction. Then it is copied: the copy is refused beside the original and without it, and votes again
 * after a repair. The unit tests of `psephos repair` have more kinds of damage.
 */
import { strict as assert } from 'node:assert'
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  expectFailure,
  HERE,
  psephos,
  psephosJson,
  requireBuild,
  startNode,
  until,
} from '../../support/processes/processes.ts'
import { aTownHere, type RunningTown, statusOf, untilBlocksOrRest } from '../../support/processes/town.ts'

const VICTIM = 3
const OTHER = 0

interface Report {
  readonly found: Readonly<Record<'database' | 'journal' | 'lastSigned', string>>
  readonly steps: readonly string[]
  readonly advice: string
  readonly done: boolean
  readonly setAside: readonly string[]
}

/** One way to break a home, and what is expected of it. */
interface Break {
  readonly what: string
  readonly break: (data: string) => void
  readonly code: string
  readonly found: Partial<Report['found']>
  readonly step: RegExp
}

const BREAKS: readonly Break[] = [
  {
    what: 'its journal',
    break: (data) => rmSync(join(data, 'journal')),
    code: 'storage-missing',
    found: { database: 'sound', journal: 'missing', lastSigned: 'sound' },
    step: /sign nothing up to height \d+/,
  },
  {
    what: 'the index of its database',
    break: (data) => rmSync(join(data, 'chain', 'CURRENT')),
    code: 'storage-damaged',
    found: { database: 'damaged', journal: 'sound', lastSigned: 'sound' },
    step: /recover the database with LevelDB/,
  },
]

describe('a validator', () => {
  let directory: string
  let town: RunningTown
  before(async () => {
    requireBuild()
    directory = await mkdtemp(join(tmpdir(), 'psephos-test-'))
    town = await aTownHere(join(directory, 'town'), 4, [], [VICTIM])
  })
  after(async () => {
    await town?.close()
    await rm(directory, { recursive: true, force: true })
  })

  it('T31 whose home is damaged is refused, repaired, and votes again without contradicting itself', async () => {
    const home = town.homes[VICTIM] ?? ''
    await expectFailure(['repair', '--home', home], 'home-in-use', /stop its node first/)
    for (const one of BREAKS) await breakAndRepair(town, home, one)
    await loseEverything(town, home)
    await expectNoContradiction(town)
  })

  it('T31 whose home was copied does not sign beside the original, nor in its place before a repair', async () => {
    const copy = join(directory, 'copy')
    await town.kill(VICTIM)
    cpSync(town.homes[VICTIM] ?? '', copy, { recursive: true })
    listenElsewhere(copy)
    await votesAgain(town)

    await expectInUse(copy)
    await untilBlocksOrRest(town.homes[OTHER] ?? '', 2)
    assert.equal((await statusOf(town.homes[VICTIM] ?? '')).isCatchingUp, false, 'the original goes on')

    await town.kill(VICTIM)
    await expectInUse(copy)
    const barrier = (await statusOf(town.homes[OTHER] ?? '')).height + 2
    assert.match((await repair(copy, '--yes')).steps.join(), /mark the home as restored/)
    const repaired = await startNode(copy, [], HERE)
    try {
      const votes = async () => ((await heardHeight(town)) > barrier ? true : undefined)
      await until('it votes again', votes)
    } finally {
      assert.equal(await repaired.stop(), 0)
    }
    for (const { contradiction, name } of (await statusOf(town.homes[OTHER] ?? '')).validators)
      assert.equal(contradiction, undefined, name)
  })
})

async function breakAndRepair(town: RunningTown, home: string, one: Break): Promise<void> {
  const data = join(home, 'data')
  await town.kill(VICTIM)
  const { steps, advice } = await repair(home)
  assert.deepEqual(steps, [], 'a kill alone is nothing to repair')
  assert.equal(
    advice.match(/has blocks up to|ends with the same block/g)?.length,
    3,
    'it asks the other three',
  )
  one.break(data)
  await expectFailure(['start', '--home', home], one.code, /psephos repair --home /, { program: HERE })
  const before = contentsOf(data)
  const dry = await repair(home)
  assert.deepEqual({ ...dry.found, ...one.found }, dry.found, one.what)
  assert.match(dry.steps.join('\n'), one.step)
  assert.equal(dry.done, false)
  assert.deepEqual(contentsOf(data), before, 'a dry run changes neither guard')
  const done = await repair(home, '--yes')
  assert.deepEqual([done.done, done.steps], [true, dry.steps])
  assert.ok(done.setAside.every((path) => existsSync(path)))
  assert.deepEqual((await repair(home)).steps, [], `${one.what}: repaired once is enough`)
  await votesAgain(town)
}

/** Without guards and database only the network knows, so the node asks it. */
async function loseEverything(town: RunningTown, home: string): Promise<void> {
  await town.kill(VICTIM)
  const data = join(home, 'data')
  flip(join(data, 'journal'), 3)
  writeFileSync(join(data, 'last-signed'), 'spoiled')
  await expectFailure(['start', '--home', home], 'storage-damaged', /psephos repair --home /, {
    program: HERE,
  })
  rmSync(join(data, 'chain'), { recursive: true })
  const { steps, setAside } = await repair(home, '--yes')
  assert.match(steps.join(), /mark the home as restored/)
  assert.equal(setAside.length, 2)
  await votesAgain(town)

  // A home without any data needs no repair.
  await town.kill(VICTIM)
  rmSync(data, { recursive: true })
  await votesAgain(town)
}

function repair(home: string, ...options: readonly string[]): Promise<Report> {
  return psephosJson<Report>(['repair', '--home', home, ...options])
}

/** Starts it; the others hear it vote at a height that begins from now on. */
async function votesAgain(town: RunningTown): Promise<void> {
  const other = town.homes[OTHER] ?? ''
  const { height } = await statusOf(other)
  // Only the first kill is a SIGKILL of a process.
  town.nodes.set(VICTIM, await startNode(town.homes[VICTIM] ?? '', [], HERE))
  await until('the validator votes again', async () => {
    const heard = (await statusOf(other)).validators[VICTIM]?.lastHeard
    return heard !== undefined && heard.height > height + 1 ? true : undefined
  })
}

async function expectNoContradiction(town: RunningTown): Promise<void> {
  for (const home of town.homes)
    for (const validator of (await statusOf(home)).validators)
      assert.equal(validator.contradiction, undefined, `${home}: ${validator.name}`)
}

function flip(path: string, at: number): void {
  const bytes = readFileSync(path)
  bytes[at]! ^= 1
  writeFileSync(path, bytes)
}

/** Both guards, as far as they are there. */
function contentsOf(data: string): readonly (string | undefined)[] {
  return ['journal', 'last-signed'].map((name) =>
    existsSync(join(data, name)) ? readFileSync(join(data, name), 'hex') : undefined,
  )
}

/** The same keys on another port, as on another machine. */
function listenElsewhere(home: string): void {
  const path = join(home, 'node.yaml')
  writeFileSync(
    path,
    readFileSync(path, 'utf8').replace(/\/tcp\/\d+|(?<=httpListen: 127\.0\.0\.1:)\d+/g, (port) =>
      port.replace(/\d+/, '0'),
    ),
  )
}

async function expectInUse(home: string): Promise<void> {
  const run = await psephos(['start', '--home', home], { program: HERE })
  assert.equal(run.exitCode, 1, run.stderr)
  assert.match(run.stderr, /^error: key-in-use: .*psephos repair --home /m)
}

/** The height at which the others last heard the validator. */
async function heardHeight(town: RunningTown): Promise<number> {
  const { validators } = await statusOf(town.homes[OTHER] ?? '')
  return validators[VICTIM]?.lastHeard?.height ?? 0
}
