/**
 * Daemons of the newest release and of this one in one network. A deep run also has the releases between the
 * oldest (`released.test.ts`) and the newest, and their upgrades to the next protocol version during elections.
 */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { byDepth, IS_DEEP } from '../support/basics/depth.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { atHour, type SetHour, withShiftedClock } from '../support/basics/shifted-clock.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { officialRejections } from '../support/processes/official-tool.ts'
import {
  isAlive,
  MAIN,
  type NodeProcess,
  psephos,
  requireBuild,
  until,
} from '../support/processes/processes.ts'
import { statusOf, testnet } from '../support/processes/town.ts'
import { requireBeleniosTool } from '../support/programs/belenios-tool.ts'
import { NEWEST_RELEASE, type ReleaseName, requireReleased } from '../support/releases/released.ts'
import { DRAFTS, HOME, letterOf, REGISTRAR, voting } from './town/plan.ts'
import { type DraftedIds, ReleaseStage } from './town/stage.ts'

const SECOND = '--home ./town/node-2'
const GENESIS = '--genesis ./town/genesis.json'
/** How far ahead an upgrade is proposed. The notice of ten blocks must remain after the approval. */
const BLOCKS_AHEAD = 30

/** Both releases in one directory. */
interface Releases {
  readonly old: ReleaseStage
  readonly young: ReleaseStage
  readonly setHour: SetHour
}

/** The elections of the test. `early` ends before the upgrade. */
type Ids = Readonly<Record<'early' | 'ranked' | 'exchanged' | 'exchange', string>>

/** The releases that know the newest protocol version. */
const RECENT_RELEASES = byDepth<readonly ReleaseName[]>([NEWEST_RELEASE], ['0.7', NEWEST_RELEASE])

for (const release of RECENT_RELEASES)
  describe(`release ${release} and this one`, () => {
    it('hold elections together, and take over from each other in a home whose elections are under way', function () {
      requireBuild()
      requireBeleniosTool(this)
      const released = requireReleased(this, release)
      return inTemporaryDirectory((directory) =>
        withShiftedClock(31, async (setHour) => {
          const [old, young] = [new ReleaseStage(directory, released), new ReleaseStage(directory, MAIN)]
          const both = { old, young, setHour }
          try {
            await startBoth(both)
            const ids = await holdUntilDeclaration(both)
            // Node 1 goes forward to this release, and node 2 goes back.
            await Promise.all([old.stop(), young.stop()])
            await Promise.all([young.start(`start ${HOME}`), old.start(`start ${SECOND}`)])
            await endOnVersion6(both, ids)
            await assertAccepted(young, ids)
          } finally {
            await Promise.all([old.stop(), young.stop()])
          }
        }),
      )
    })
  })

if (IS_DEEP)
  describe('release 0.5 and this one', () => {
    let released: string
    before(function () {
      requireBuild()
      requireBeleniosTool(this)
      released = requireReleased(this, '0.5')
    })

    it('hold an election together, and this release ends a ranking and an exchange that span the upgrade', () =>
      inTemporaryDirectory((directory) =>
        withShiftedClock(0, async (setHour) => {
          const both = {
            old: new ReleaseStage(directory, released),
            young: new ReleaseStage(directory, MAIN),
            setHour,
          }
          try {
            const ids = await openElections(both)
            await holdTogether(both, ids)
            await both.old.stop()
            await both.young.start(`start ${HOME}`)
            await upgrade(both.young, 4)
            await assertOldClientStops(both.old, ids)
            await finish(both, ids)
          } finally {
            await Promise.all([both.old.stop(), both.young.stop()])
          }
        }),
      ))

    it('make the same genesis file from the same cards and version, and this release joins with the older file', () =>
      inTemporaryDirectory(async (directory) => {
        const [old, young] = [new ReleaseStage(directory, released), new ReleaseStage(directory, MAIN)]
        await old.run('init --home ./city --name City --listen /ip4/127.0.0.1/tcp/7001 --unencrypted')
        for (const office of ['administrator', 'registrar'])
          await old.run(`keys create --office ${office} --name ${office} --out ./${office}.key --unencrypted`)
        const offices = '--administrator ./administrator.card.json --registrar ./registrar.card.json'
        const create = `genesis create --name Athens --card ./city/card.json ${offices}`
        await old.run(`${create} --out ./old.json`)
        const { protocolVersion } = await young.run<{ protocolVersion: number }>('genesis show ./old.json')
        await young.run(`${create} --protocol ${protocolVersion} --out ./again.json`)
        assert.equal(young.read('again.json'), old.read('old.json'))
        await young.run('genesis join --home ./city ./old.json')
      }))
  })

if (IS_DEEP)
  describe('releases 0.5-late, then 0.6, beside this one', () => {
    it('hold elections together, and end those that span the switches to versions 5 and 6', function () {
      requireBuild()
      requireBeleniosTool(this)
      // The later release is built first, because the earlier one can use its packages.
      const next = requireReleased(this, '0.6')
      const released = requireReleased(this, '0.5-late')
      return inTemporaryDirectory((directory) =>
        withShiftedClock(0, async (setHour) => {
          const both = {
            old: new ReleaseStage(directory, released),
            young: new ReleaseStage(directory, MAIN),
            setHour,
          }
          const later = { ...both, old: new ReleaseStage(directory, next) }
          try {
            const ids = await holdOnVersion4(both)
            await both.old.stop()
            // Node 1 goes forward to this release, and then back to the one before it.
            const forward = await both.young.start(`start ${HOME}`)
            await upgrade(both.young, 5)
            await forward.stop()
            const back = await later.old.start(`start ${HOME}`)
            await endAfterUpgrade(both, ids)
            const newer = await holdUntilDeclaration(later)
            await switchToVersion6(later, back)
            await endOnVersion6(later, newer)
            await assertAccepted(both.young, { ...ids, ...newer })
          } finally {
            await Promise.all([later.old.stop(), both.old.stop(), both.young.stop()])
          }
        }),
      )
    })
  })

type OlderIds = Readonly<Record<'early' | 'open' | 'held', string>>

/** Leaves one election counted, one open, and one on hold after a standstill over its closing. */
async function holdOnVersion4(both: Releases): Promise<OlderIds> {
  const { old, young, setHour } = both
  await startBoth(both)
  const reopening = { earliestClosing: atHour(3), latestClosing: atHour(30), reopenWithin: '20h' }
  const [early, open, held] = await Promise.all([
    prepared(young, 'early', { ...DRAFTS.past }),
    prepared(young, 'open', { ...DRAFTS.paper, closesAt: atHour(30) }),
    prepared(old, 'held', { ...DRAFTS.past, ...reopening }),
  ])
  await young.reach(HOME, 'key', early, open, held)
  setHour(2)
  await young.reach(HOME, 'open', early, open, held)
  await Promise.all([
    voteAcross(both, early, 'early'),
    old.run(voting(open, letterOf('open', 0), '[[1,0]]')),
    young.run(voting(held, letterOf('held', 0), '[[1,0]]')),
  ])
  setHour(4)
  await young.reach(HOME, 'tallied', early)
  await young.reach(SECOND, 'on-hold', held)
  await verifyAcross(both, early, 'early')
  return { early, open, held }
}

/** Both elections keep the rules of version 4, so a standstill over the latest closing does not delay them. */
async function endAfterUpgrade({ young, setHour }: Releases, { open, held }: OlderIds): Promise<void> {
  await young.reach(HOME, 'on-hold', held)
  await young.run(`change closing ${held} --to ${atHour(30)} --reason Outage --yes ${REGISTRAR}`)
  await young.run(`roll strike ${open} ./on-paper.csv --register ./open/register.csv --yes ${REGISTRAR}`)
  for (const [name, uuid] of Object.entries({ open, held }))
    await young.run(voting(uuid, letterOf(name, 1), '[[0,1]]'))
  setHour(31)
  await young.reach(HOME, 'tallied', open, held)
  assert.deepEqual(await young.outcome(HOME, open), [[0, 1]])
  assert.deepEqual(await young.outcome(HOME, held), [[1, 1]])
}

type NewerIds = Readonly<Record<'declared' | 'closed' | 'running', string>>

/** Leaves one election declared, one closed and waiting for its release, and one open. */
async function holdUntilDeclaration(both: Releases): Promise<NewerIds> {
  const { old, young, setHour } = both
  const file = { ...DRAFTS.paper, opensAt: atHour(33), closesAt: atHour(34), release: true }
  const [declared, closed, running] = await Promise.all([
    prepared(young, 'declared', file),
    prepared(young, 'closed', file),
    prepared(young, 'running', { ...file, closesAt: atHour(36) }),
  ])
  await young.reach(HOME, 'key', declared, closed, running)
  setHour(33)
  await young.reach(HOME, 'open', declared, closed, running)
  await Promise.all([
    voteAcross(both, declared, 'declared'),
    young.run(voting(closed, letterOf('closed', 0), '[[1,0]]')),
    young.run(voting(closed, letterOf('closed', 1), '[[0,1]]')),
    old.run(`${voting(running, letterOf('running', 0), '[[1,0]]')} --receipt ./running.receipt`),
  ])
  setHour(35)
  await young.reach(HOME, 'closed', declared, closed)
  await old.run(`election release ${declared} --yes ${REGISTRAR}`)
  await young.reach(HOME, 'tallied', declared)
  await young.run(`election declare ${declared} --yes ${REGISTRAR}`)
  await young.reach(SECOND, 'declared', declared)
  await verifyAcross(both, declared, 'declared')
  await old.run(`records ${declared} --declaration ./declaration.html ${HOME}`)
  await young.run(`verify ./declaration.html ${GENESIS}`)
  await young.run(`records ${declared} --declaration ./young-declaration.html ${HOME}`)
  await old.run(`verify ./young-declaration.html ${GENESIS}`)
  await old.run(`backup ${HOME} --out ./backup`)
  return { declared, closed, running }
}

/** The old node stops before the first block of version 6, and this release goes on with its home. */
async function switchToVersion6({ young }: Releases, outdated: NodeProcess): Promise<void> {
  await upgrade(young, 6, async () => {
    await until('the old node has stopped', async () => !isAlive(outdated.pid) || undefined)
    assert.match(outdated.log(), /upgrade-needed: protocol version 6/)
    await young.start(`start ${HOME}`)
  })
}

async function endOnVersion6(
  { young, setHour }: Releases,
  { declared, closed, running }: NewerIds,
): Promise<void> {
  await young.run(voting(running, letterOf('running', 1), '[[0,1]]'))
  await young.run(`roll strike ${closed} ./on-paper.csv --register ./closed/register.csv --yes ${REGISTRAR}`)
  setHour(37)
  await young.reach(HOME, 'closed', closed, running)
  await Promise.all([closed, running].map((uuid) => young.run(`election release ${uuid} --yes ${REGISTRAR}`)))
  await young.reach(HOME, 'tallied', closed, running)
  await young.run(`election declare ${running} --yes ${REGISTRAR}`)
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

function draft(by: ReleaseStage, name: string, file: object): Promise<DraftedIds> {
  by.write(`${name}.json`, { name, ...file })
  return by.run(`election draft ./${name}.json --key ./town/administrator.key --yes ${HOME}`)
}

async function publish(by: ReleaseStage, name: string, uuid: string): Promise<void> {
  await by.run(`credentials generate --voters ./voters.csv --election ${uuid} --out ./${name} --yes`)
  await by.run(`roll publish ${uuid} ./${name}/roll.json ${REGISTRAR}`)
}

/** Drafts an election and publishes its roll. Returns its uuid. */
async function prepared(by: ReleaseStage, name: string, file: object): Promise<string> {
  const { election } = await draft(by, name, file)
  await publish(by, name, election)
  return election
}

/** Audits the archives of elections, with this release and with the official tool. */
async function assertAccepted(stage: ReleaseStage, ids: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, uuid] of Object.entries(ids)) {
    await stage.run(`export ${uuid} --out ./${name}.bel ${HOME}`)
    await stage.run(`audit ./${name}.bel`)
    assert.deepEqual(officialRejections(readFileSync(stage.path(`${name}.bel`)), uuid), [], name)
  }
}

/** Node 1 runs the old release, and node 2 this one. Every block and every decryption needs both. */
async function startBoth({ old, young }: Releases): Promise<void> {
  await old.run((await testnet('./town', 2)).join(' '))
  await Promise.all([old.start(`start ${HOME}`), young.start(`start ${SECOND}`)])
  for (const home of ['town/node-1', 'town/node-2'])
    await until(
      'there is a block',
      async () => (await statusOf(young.path(home))).height > 0 || undefined,
      MAX_WAIT_MS,
    )
  young.write('voters.csv', 'name\nAda\nBen\nCy\n')
  young.write('on-paper.csv', 'Ada\n')
}

async function openElections(both: Releases): Promise<Ids> {
  const { old, young, setHour } = both
  await startBoth(both)
  const questions = [DRAFTS.paper, DRAFTS.ranked].flatMap((one) => one?.questions ?? [])
  const [early, ranked, exchanged] = await Promise.all([
    draft(young, 'early', { ...DRAFTS.past, questions }),
    draft(old, 'ranked', { ...DRAFTS.ranked }),
    draft(old, 'exchanged', { ...DRAFTS.letters }),
  ])
  const exchange = exchanged.exchanges?.[0]?.uuid ?? ''
  const ids = { early: early.election, ranked: ranked.election, exchanged: exchanged.election, exchange }
  await Promise.all([
    publish(young, 'early', ids.early),
    publish(old, 'ranked', ids.ranked),
    publish(young, 'exchange', exchange),
  ])
  await young.reach(HOME, 'key', ...Object.values(ids))
  setHour(2)
  await young.reach(HOME, 'open', ids.early, ids.ranked, exchange)
  return ids
}

async function holdTogether({ old, young, setHour }: Releases, ids: Ids): Promise<void> {
  await Promise.all([
    old.run(voting(ids.early, letterOf('early', 0), '[[1,0],[2,1,3]]')),
    young.run(voting(ids.early, letterOf('early', 1), '[[1,0],[3,1,2]]')),
    old.run(voting(ids.ranked, letterOf('ranked', 0), '[[2,3,1]]')),
    old.run(exchanging(ids, 0)),
  ])
  setHour(4)
  await young.reach(HOME, 'tallied', ids.early)
  await Promise.all([old.run(`verify ${ids.early} ${SECOND}`), young.run(`verify ${ids.early} ${HOME}`)])
}

/** Has both validators decide on a version, does `meanwhile`, and waits for a block of it. */
async function upgrade(stage: ReleaseStage, wanted: number, meanwhile?: () => Promise<void>): Promise<void> {
  const status = (): ReturnType<typeof statusOf> => statusOf(stage.path('town/node-1'))
  const at = (await status()).height + BLOCKS_AHEAD
  const { motion } = await stage.run<{ motion: string }>(
    `governance propose upgrade --protocol ${wanted} --at ${at} ${HOME}`,
  )
  await stage.run(`governance approve ${motion} ${SECOND}`)
  await meanwhile?.()
  await until('the version has begun', async () => (await status()).height > at || undefined)
  assert.equal((await status()).protocol.version, wanted)
}

async function assertOldClientStops(old: ReleaseStage, { ranked }: Ids): Promise<void> {
  const errorOf = async (line: string): Promise<string> => {
    const { exitCode, stderr } = await psephos(old.words(line), {
      program: old.program,
      limitMs: MAX_WAIT_MS,
    })
    assert.equal(exitCode, 1, stderr)
    return stderr
  }
  const upgradeNeeded = /^error: upgrade-needed: .* protocol version 4.*install a newer one/m
  assert.match(await errorOf(`light sync ${HOME} --store ./old-store`), upgradeNeeded)
  // It asks two questions at once, and reports the first failure. It cannot decode the answer with the
  // record.
  const undecodable = /^error: untrusted-answer: .*Invalid list length/m
  const error = await errorOf(voting(ranked, letterOf('ranked', 1), '[[1,2,3]]'))
  assert.ok(upgradeNeeded.test(error) || undecodable.test(error), error)
}

async function finish({ young, setHour }: Releases, ids: Ids): Promise<void> {
  await Promise.all([
    young.run(voting(ids.ranked, letterOf('ranked', 1), '[[3,2,1]]')),
    young.run(exchanging(ids, 1)),
  ])
  setHour(8)
  await young.reach(HOME, 'tallied', ids.exchange)
  await young.run(`roll exchange ${ids.exchanged} --out ./exchanged ${HOME}`)
  await young.run(`roll publish ${ids.exchanged} ./exchanged/roll.json ${REGISTRAR}`)
  setHour(10)
  await young.reach(HOME, 'open', ids.exchanged)
  await Promise.all([0, 1].map((voter) => young.run(voting(ids.exchanged, `own-${voter}.txt`, '[[0,1]]'))))
  setHour(12)
  await young.reach(HOME, 'tallied', ids.ranked, ids.exchanged)
  assert.deepEqual(await young.outcome(HOME, ids.early), [[2, 0], ['East']])
  assert.deepEqual(await young.outcome(HOME, ids.ranked), [['West']])
  assert.deepEqual(await young.outcome(HOME, ids.exchanged), [[0, 2]])
  await assertAccepted(young, ids)
}

const exchanging = ({ exchange }: Ids, voter: 0 | 1): string =>
  `credentials exchange ${exchange} --letter ./${letterOf('exchange', voter)} --out ./own-${voter}.txt --keep ./kept ${HOME}`
