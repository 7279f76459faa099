/** A network of the newest release is upgraded one node at a time, while its elections are under way. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { atHour, type SetHour, withShiftedClock } from '../support/basics/shifted-clock.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { officialRejections } from '../support/processes/official-tool.ts'
import { MAIN, type NodeProcess, requireBuild, until } from '../support/processes/processes.ts'
import { statusOf, testnet } from '../support/processes/town.ts'
import { requireBeleniosTool } from '../support/programs/belenios-tool.ts'
import { NEWEST_RELEASE, requireReleased } from '../support/releases/released.ts'
import { ADMINISTRATOR, HOME, letterOf, MOTION, SIGNED, voting } from './town/plan.ts'
import { ReleaseStage } from './town/stage.ts'

const SECOND = '--home ./town/node-2'
const GENESIS = '--genesis ./town/genesis.json'

/** Both releases in one directory. */
interface Releases {
  readonly old: ReleaseStage
  readonly young: ReleaseStage
  readonly setHour: SetHour
}

type Ids = Readonly<Record<'declared' | 'closed' | 'running', string>>

describe(`a rolling upgrade from release ${NEWEST_RELEASE}`, () => {
  it('keeps its elections, while both releases make blocks and decrypt together', function () {
    requireBuild()
    requireBeleniosTool(this)
    const released = requireReleased(this)
    return inTemporaryDirectory((directory) =>
      withShiftedClock(0, async (setHour) => {
        const [old, young] = [new ReleaseStage(directory, released), new ReleaseStage(directory, MAIN)]
        const both = { old, young, setHour }
        try {
          const second = await startOld(old)
          const [closed, running] = await Promise.all([prepare(old, 'closed', 3), prepare(old, 'running', 5)])
          await old.reach(HOME, 'key', closed, running)

          await second.stop()
          await young.start(`start ${SECOND}`)
          const ids = { closed, running, declared: await prepare(young, 'declared', 3) }
          await holdTogether(both, ids)

          await old.stop()
          await young.start(`start ${HOME}`)
          await finish(both, ids)
          await assertAccepted(young, ids)
        } finally {
          await Promise.all([old.stop(), young.stop()])
        }
      }),
    )
  })
})

/** Starts two validators, and returns the second. Every block and every decryption needs both. */
async function startOld(old: ReleaseStage): Promise<NodeProcess> {
  await old.run((await testnet('./town', 2)).join(' '))
  const [, second] = await Promise.all([old.start(`start ${HOME}`), old.start(`start ${SECOND}`)])
  for (const home of ['town/node-1', 'town/node-2'])
    await until(
      'there is a block',
      async () => (await statusOf(old.path(home))).height > 0 || undefined,
      MAX_WAIT_MS,
    )
  old.write('voters.csv', 'name\nAda\nBen\nCy\nDee\n')
  old.write('on-paper.csv', 'Ada\n')
  return second
}

/** Drafts an election with the default terms, and publishes its roll. Returns its uuid. */
async function prepare(by: ReleaseStage, name: string, closingHour: number): Promise<string> {
  const times = { opensAt: atHour(2), closesAt: atHour(closingHour) }
  by.write(`${name}.json`, { name, ...times, release: true, questions: [MOTION] })
  const { election } = await by.run<{ election: string }>(`election draft ./${name}.json ${ADMINISTRATOR}`)
  await by.run(`credentials generate --voters ./voters.csv --election ${election} --out ./${name} --yes`)
  await by.run(`roll publish ${election} ./${name}/roll.json ${SIGNED}`)
  return election
}

/** Leaves one election declared, one closed and waiting for its release, and one open. */
async function holdTogether(both: Releases, { declared, closed, running }: Ids): Promise<void> {
  const { old, young, setHour } = both
  await young.reach(HOME, 'key', declared)
  setHour(2)
  await young.reach(HOME, 'open', declared, closed, running)
  await Promise.all([
    voteAcross(both, declared, 'declared'),
    young.run(voting(declared, letterOf('declared', 2), '[[0,1]]')),
    young.run(voting(closed, letterOf('closed', 0), '[[1,0]]')),
    ...([1, 2, 3] as const).map((voter) => young.run(voting(closed, letterOf('closed', voter), '[[0,1]]'))),
    old.run(`${voting(running, letterOf('running', 0), '[[1,0]]')} --receipt ./running.receipt`),
  ])

  setHour(4)
  await young.reach(HOME, 'closed', declared, closed)
  await old.run(`election release ${declared} ${SIGNED}`)
  await young.reach(HOME, 'tallied', declared)
  await young.run(`election declare ${declared} ${SIGNED}`)
  await young.reach(SECOND, 'declared', declared)
  await verifyAcross(both, declared, 'declared')
  await old.run(`records ${declared} --declaration ./declaration.html ${HOME}`)
  await young.run(`verify ./declaration.html ${GENESIS}`)
  await young.run(`records ${declared} --declaration ./young-declaration.html ${HOME}`)
  await old.run(`verify ./young-declaration.html ${GENESIS}`)
  await old.run(`backup ${HOME} --out ./backup`)
}

async function finish({ young, setHour }: Releases, { declared, closed, running }: Ids): Promise<void> {
  for (const voter of [1, 2] as const) await young.run(voting(running, letterOf('running', voter), '[[0,1]]'))
  await young.run(`roll strike ${closed} ./on-paper.csv --register ./closed/register.csv ${SIGNED}`)

  setHour(6)
  await young.reach(HOME, 'closed', closed, running)
  await young.run(`election release ${running} ${SIGNED}`)
  // After the strike, its three online ballots are a subtotal.
  await young.run(`election release ${closed} --accept-disclosure --reason Statutes ${SIGNED}`)
  await young.reach(HOME, 'tallied', closed, running)
  await young.run(`election declare ${running} ${SIGNED}`)
  const outcomes = await Promise.all([declared, closed, running].map((uuid) => young.outcome(HOME, uuid)))
  assert.deepEqual(outcomes, [[[2, 1]], [[0, 3]], [[1, 2]]])
  for (const uuid of [closed, running]) await young.run(`verify ${uuid} ${SECOND}`)
  await young.run(`receipt check ./running.receipt ${HOME}`)
  await young.run('restore ./backup --home ./restored')
}

/** Each release votes at the other's node, and verifies the other's receipt. */
async function voteAcross({ old, young }: Releases, uuid: string, name: string): Promise<void> {
  const vote = async (by: ReleaseStage, other: ReleaseStage, home: string, voter: 0 | 1): Promise<void> => {
    const receipt = `./${name}-${voter}.receipt`
    await by.run(`${voting(uuid, letterOf(name, voter), '[[1,0]]').replace(HOME, home)} --receipt ${receipt}`)
    await other.run(`receipt verify ${receipt} ${GENESIS}`)
  }
  await Promise.all([vote(old, young, SECOND, 0), vote(young, old, HOME, 1)])
}

/** Each release verifies an election at the other's node, and both export the same archive. */
async function verifyAcross({ old, young }: Releases, uuid: string, name: string): Promise<void> {
  const archive = async (by: ReleaseStage, home: string, file: string): Promise<Buffer> => {
    await by.run(`verify ${uuid} ${home}`)
    await by.run(`export ${uuid} --out ./${file} ${home}`)
    return readFileSync(by.path(file))
  }
  assert.deepEqual(
    await archive(old, SECOND, `${name}-old.bel`),
    await archive(young, HOME, `${name}-new.bel`),
  )
}

/** Audits the archives of elections, with this release and with the official tool. */
async function assertAccepted(stage: ReleaseStage, ids: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, uuid] of Object.entries(ids)) {
    await stage.run(`export ${uuid} --out ./${name}.bel ${HOME}`)
    await stage.run(`audit ./${name}.bel`)
    assert.deepEqual(officialRejections(readFileSync(stage.path(`${name}.bel`)), uuid), [], name)
  }
}
