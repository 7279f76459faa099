/** Daemons that die: one of four, two, then all, and what becomes of ballots that were reported final. */
import { strict as assert } from 'node:assert'
import { randomInt } from 'node:crypto'
import { setTimeout as wait } from 'node:timers/promises'
import { asResult } from '../../client/index.ts'
import { unwrap } from '../../core/base/index.ts'
import { sha256 } from '../../core/crypto/index.ts'
import { auditArchive, readArchive, tracker } from '../../core/election/index.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { officialRejections } from '../support/processes/official-tool.ts'
import { requireBuild, until } from '../support/processes/processes.ts'
import {
  anElectionOpenAtOnce,
  aTown,
  type PreparedTownElection,
  type RunningTown,
  skipToClosing,
  statusOf,
} from '../support/processes/town.ts'
import { BELENIOS_TOOL } from '../support/programs/belenios-tool.ts'
import { has } from '../support/programs/needs.ts'

const VALIDATORS = 4
/** Longer than a height takes with every round's timer running out once. */
const SILENCE_MS = 6000

/** Who is reported final, and for what they voted. */
type Reported = Map<string, { readonly voter: number; readonly yes: boolean }>

describe('an election whose daemons die', () => {
  before(requireBuild)

  it('finishes with every ballot that was reported final, and all nodes reach one state', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const town = await aTown(directory, VALIDATORS)
      try {
        const election = await anElectionOpenAtOnce(town, 8, skipTo)
        const reported: Reported = new Map()
        const victim = await killOneWhileVoting(town, election, reported)
        await catchUp(town, victim)
        await loseTwo(town, election, reported)
        await loseAll(town)
        await skipToClosing(town, election.uuid, skipTo)
        await finish(town, election, reported)
      } finally {
        await town.close()
      }
    }))
})

/** Casts a ballot and keeps what was reported final. */
async function vote(
  town: RunningTown,
  { uuid, credentials }: PreparedTownElection,
  reported: Reported,
  voter: number,
  yes: boolean,
) {
  const answers = [yes ? [1, 0] : [0, 1]]
  const cast = await town.client.vote(uuid, credentials[voter] ?? '', answers, MAX_WAIT_MS)
  reported.set(cast.tracker, { voter, yes })
}

/** SIGKILLs a random daemon at a random moment while three voters vote; then two more vote without it. */
async function killOneWhileVoting(
  town: RunningTown,
  election: PreparedTownElection,
  reported: Reported,
): Promise<number> {
  const victim = randomInt(VALIDATORS)
  const afterMs = randomInt(2000)
  const said = `daemon ${victim + 1} killed after ${afterMs} ms`
  const killed = wait(afterMs).then(() => town.kill(victim))
  const votes = [0, 1, 2].map((voter) => vote(town, election, reported, voter, voter !== 1))
  await Promise.all([killed, ...votes]).catch((error: unknown) => {
    throw new Error(said, { cause: error })
  })
  await vote(town, election, reported, 3, true)
  await vote(town, election, reported, 0, false)
  return victim
}

/** Starts a killed daemon again: it reaches the height and the state root of the others. */
async function catchUp(town: RunningTown, victim: number): Promise<void> {
  await town.start(victim)
  const other = town.homes[(victim + 1) % VALIDATORS] ?? ''
  await until(`daemon ${victim + 1} catches up`, async () => {
    const [mine, theirs] = await Promise.all([statusOf(town.homes[victim] ?? ''), statusOf(other)])
    if (mine.isCatchingUp || mine.height !== theirs.height) return undefined
    assert.equal(mine.stateRoot, theirs.stateRoot)
    assert.equal(mine.blockId, theirs.blockId)
    return true
  })
}

/**
 * T29 Without a quorum nothing is finalised; when one daemon returns it goes on, with the ballot that waited.
 */
async function loseTwo(town: RunningTown, election: PreparedTownElection, reported: Reported): Promise<void> {
  await Promise.all([town.kill(0), town.kill(2)])
  const survivor = town.homes[1] ?? ''
  await wait(500)
  const [before, other] = await Promise.all([statusOf(survivor), statusOf(town.homes[3] ?? '')])
  const { uuid, credentials } = election
  const cast = await asResult(town.client.vote(uuid, credentials[4] ?? '', [[1, 0]], SILENCE_MS))
  assert.ok(!cast.ok, 'nothing can be final without a quorum')
  assert.equal(cast.error.code, 'not-final-in-time')
  const after = await statusOf(survivor)
  // A slow survivor may still fetch the other's blocks, and finish one that the killed daemons have signed.
  assert.ok(
    after.height <= Math.max(before.height, other.height) + 1,
    `it has reached height ${after.height}`,
  )
  if (after.height === before.height) assert.equal(after.stateRoot, before.stateRoot)
  await town.start(0)
  await until('finality returns', async () =>
    (await statusOf(survivor)).height > after.height + 1 ? true : undefined,
  )
  await vote(town, election, reported, 5, true)
  await town.start(2)
}

/** SIGKILLs all daemons at once. After their restart, the network goes on by itself. */
async function loseAll(town: RunningTown): Promise<void> {
  const places = [...town.homes.keys()]
  const { height } = await statusOf(town.homes[0] ?? '')
  await Promise.all(places.map(town.kill))
  await Promise.all(places.map(town.start))
  for (const home of town.homes)
    await until('finality returns', async () => (await statusOf(home)).height > height + 1 || undefined)
  await until('the client is back', async () => (await asResult(town.client.governance())).ok || undefined)
}

/** Waits for the result, and compares archive, audit and official tool with what was reported. */
async function finish(town: RunningTown, { uuid }: PreparedTownElection, reported: Reported): Promise<void> {
  const { record } = await town.client.waitFor(uuid, ({ phase }) => phase === 'tallied', MAX_WAIT_MS)
  const { archive } = await town.client.export(uuid)
  const audit = auditArchive(archive)
  assert.ok(audit.ok, JSON.stringify(audit.checks.filter(({ ok }) => !ok)))
  const onBoard = new Set(unwrap(readArchive(archive)).entries.map(({ json }) => tracker(sha256(json))))
  for (const one of reported.keys()) assert.ok(onBoard.has(one), `${one} was reported final and is missing`)
  // Voter 4's ballot waited while there was no quorum: it may have become final later, and counts then.
  const last = new Map([...reported.values()].map(({ voter, yes }) => [voter, yes]))
  const late = record.voted - last.size
  assert.ok(late === 0 || late === 1)
  const yes = [...last.values()].filter((one) => one).length
  assert.deepEqual(record.result, [[BigInt(yes + late), BigInt(last.size - yes)]])
  if (has(BELENIOS_TOOL)) assert.deepEqual(officialRejections(archive, uuid), [])
  const states = await until('all nodes at one height', async () => {
    const all = await Promise.all(town.homes.map(statusOf))
    return all.every(({ height }) => height === all[0]?.height) ? all : undefined
  })
  assert.equal(new Set(states.map(({ stateRoot }) => stateRoot)).size, 1)
}
