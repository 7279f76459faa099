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
import { DAEMONS } from './town/finished.ts'
import { inFixture } from './town/fixture.ts'
import { ADMINISTRATOR, HOME, letterOf, MOTION, PASSPHRASE, SIGNED, voting } from './town/plan.ts'
import { ReleaseStage } from './town/stage.ts'
import { theDesk, untilReady } from './town/steps.ts'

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
          const [declared, closed] = await Promise.all([
            prepare(old, 'declared', 3),
            prepare(old, 'closed', 3),
          ])
          await old.reach(HOME, 'key', declared, closed)

          await second.stop()
          await young.start(`start ${SECOND}`)
          const ids = { declared, closed, running: await prepare(old, 'running', 5) }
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

describe('a network of protocol version 4 with a running election', () => {
  it('is upgraded by the steps of the changelog, and loses no ballot and no strike', function () {
    requireBuild()
    const released = requireReleased(this)
    return inFixture('released-0.5-late', 6, async (young, setHour) => {
      const old = new ReleaseStage(young.directory, released)
      const { plain } = JSON.parse(young.read('ids.json'))
      const folder = `./desk/elections/${plain}`
      const strike = `roll strike ${plain} ./ada.csv --register ${folder}/credentials/register.csv ${SIGNED}`
      young.write('ada.csv', 'Ada\n')
      young.write('count.json', { ballots: 1, result: [[1, 0]] })
      young.write('next.json', { name: 'Next', opensAt: '+1d', closesAt: '+2d', questions: [MOTION] })
      const draftNext = `election draft ./next.json ${ADMINISTRATOR}`

      for (const line of DAEMONS['0.5-late']) await young.start(line)
      await untilReady(young)
      await young.run(voting(plain, letterOf('plain', 0), '[[0,1]]'))
      await assert.rejects(young.run(draftNext), /wrong-version/)
      for (const version of [5, 6]) await upgrade(young, version)
      await young.run(voting(plain, letterOf('plain', 1), '[[0,1]]'))
      await young.run(draftNext)

      // A clerk who opens the new desk too early can go back, even after typing the passphrase.
      const files = (): readonly Buffer[] =>
        ['journal.json', 'draft.json', 'voters-1.csv'].map((name) =>
          readFileSync(young.path(`${folder}/${name}`)),
        )
      const before = files()
      const browser = await theDesk(young)
      await browser.post('unlock', { passphrase: PASSPHRASE })
      assert.match((await browser.open(`paper?election=${plain}`)).text, /can only show it/)
      assert.deepEqual(files(), before)
      await assert.rejects(young.run(strike), /wrong-version/)
      await old.run(strike)

      setHour(12)
      await young.reach(HOME, 'tallied', plain)
      await old.run(`election paper ${plain} ./count.json ${SIGNED}`)
      const { result, paper } = await young.run<{ result: unknown; paper: Record<string, unknown> }>(
        `election result ${plain} ${HOME}`,
      )
      assert.deepEqual([result, paper.result, paper.struck, paper.withdrawn], [[[0, 1]], [[1, 0]], 1, 1])
      await young.run(`verify ${plain} ${HOME}`)
    })
  })
})

/** Has both validators decide on a version, and waits for a block of it. */
async function upgrade(stage: ReleaseStage, version: number): Promise<void> {
  const status = (): ReturnType<typeof statusOf> => statusOf(stage.path('town/node-1'))
  // The notice of ten blocks must remain after the approval.
  const at = (await status()).height + 30
  const { motion } = await stage.run<{ motion: string }>(
    `governance propose upgrade --protocol ${version} --at ${at} ${HOME}`,
  )
  await stage.run(`governance approve ${motion} ${SECOND}`)
  await until('the version has begun', async () => (await status()).height > at || undefined)
  assert.equal((await status()).protocol.version, version)
}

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
  old.write('voters.csv', 'name\nAda\nBen\nCy\n')
  old.write('on-paper.csv', 'Ada\n')
  return second
}

/** Drafts an election and publishes its roll. Returns its uuid. */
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
  await young.reach(HOME, 'key', running)
  setHour(2)
  await young.reach(HOME, 'open', declared, closed, running)
  await Promise.all([
    voteAcross(both, declared, 'declared'),
    young.run(voting(closed, letterOf('closed', 0), '[[1,0]]')),
    young.run(voting(closed, letterOf('closed', 1), '[[0,1]]')),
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
  await young.run(voting(running, letterOf('running', 1), '[[0,1]]'))
  await young.run(`roll strike ${closed} ./on-paper.csv --register ./closed/register.csv ${SIGNED}`)

  setHour(6)
  await young.reach(HOME, 'closed', closed, running)
  await Promise.all([closed, running].map((uuid) => young.run(`election release ${uuid} ${SIGNED}`)))
  await young.reach(HOME, 'tallied', closed, running)
  await young.run(`election declare ${running} ${SIGNED}`)
  const outcomes = await Promise.all([declared, closed, running].map((uuid) => young.outcome(HOME, uuid)))
  assert.deepEqual(outcomes, [[[2, 0]], [[0, 1]], [[1, 1]]])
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
