/** This release opens the stored data of earlier ones. `earlier-towns.test.ts` carries on their open elections. */

import { strict as assert } from 'node:assert'
import { globSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { unzipSync } from 'fflate'
import { decryptWithTpm } from '../../apps/cli/tpm.ts'
import { loadArchiveStatus } from '../../apps/office/audit/archive-status.ts'
import { trustOf } from '../../apps/office/network/connection.ts'
import { readRegister } from '../../apps/office/register/codes/register.ts'
import { openMigratedStore } from '../../node/chain/migration.ts'
import { dataPaths } from '../../node/home/home.ts'
import { loadHomeNote } from '../../node/home/notes.ts'
import { compareHistory } from '../../node/offline/verified-history.ts'
import { loadCleanStopRecord } from '../../node/safety/clean-stop.ts'
import { loadErasedSubjects } from '../../storage/erased-subjects.ts'
import { systemFiles } from '../../storage/files.ts'
import { openChainDatabase } from '../../storage/level-database.ts'
import { loadInstalledState } from '../../storage/missing-history.ts'
import { IS_DEEP } from '../support/basics/depth.ts'
import { filesWithText } from '../support/desk/plain-codes.ts'
import { requireBuild } from '../support/processes/processes.ts'
import { program, skipWithout } from '../support/programs/needs.ts'
import { withTpm } from '../support/programs/tpm.ts'
import type { ReleaseName } from '../support/releases/released.ts'
import { CITY_HOUR } from './town/city.ts'
import { DAEMONS, type FinishedTown, fetchResult, listElections } from './town/finished.ts'
import { inFixture } from './town/fixture.ts'
import { ADMINISTRATOR, HOME, letterOf, MOTION, PASSPHRASE, voting } from './town/plan.ts'
import type { ReleaseStage } from './town/stage.ts'
import { theDesk, untilReady } from './town/steps.ts'

const GENESIS = '--genesis ./town/genesis.json'
/** The hour at which the towns are opened. */
const HOUR = 6

describe('a town of an older protocol version', () => {
  before(requireBuild)

  const files = {
    '0.5': [
      `receipt verify ./ranked.receipt ${GENESIS}`,
      'audit ./past.bel --hints ./past.hints',
      'enrolment roll ./desk.evidence --voters ./voters.csv --out ./tickets-today',
      'enrolment export --config ./enrolment.yaml --out ./today.evidence',
    ],
    '0.5-late': [
      `receipt verify ./decided.receipt ${GENESIS}`,
      'audit ./decided.bel --proofs ./decided.proofs',
    ],
    '0.6': [`receipt verify ./scaled.receipt ${GENESIS} --checkpoint ./checkpoint.json`],
  }

  for (const release of ['0.5', '0.5-late', '0.6'] as const)
    it(`has the results that 0.9 has counted, and they verify: release ${release}`, () =>
      inFixture(`finished-${release}`, HOUR, async (stage, setHour) => {
        const { hour, elections, results }: FinishedTown = JSON.parse(stage.read('results.json'))
        setHour(hour + 1)
        for (const line of [`db check ${HOME}`, ...files[release]]) await stage.run(line)
        for (const line of DAEMONS[release]) await stage.start(line)

        assert.deepEqual(await listElections(stage), elections)
        assert.ok(Object.keys(results).length > 5)
        for (const [uuid, result] of Object.entries(results)) {
          assert.deepEqual(await fetchResult(stage, uuid), result, uuid)
          await stage.run(`verify ${uuid} ${HOME}`)
        }

        const { plain, unpublished } = JSON.parse(stage.read('ids.json'))
        const browser = await theDesk(stage)
        assert.match((await browser.open(`result?election=${plain}`)).text, /Yes/)
        assert.match((await browser.open(`draft?election=${unpublished}`)).text, /value="unpublished"/)
      }))

  it('counts an open election, but takes no new draft, and its desk only encrypts the list: release 0.5-late', () =>
    inFixture('released-0.5-late', HOUR, async (stage, setHour) => {
      const { plain } = JSON.parse(stage.read('ids.json'))
      for (const line of DAEMONS['0.5-late']) await stage.start(line)
      await untilReady(stage)
      await stage.run(voting(plain, letterOf('plain', 0), '[[0,1]]'))
      stage.write('next.json', { name: 'Next', opensAt: '+1d', closesAt: '+2d', questions: [MOTION] })
      await assert.rejects(stage.run(`election draft ./next.json ${ADMINISTRATOR}`), /wrong-version/)

      const files = (): readonly Buffer[] =>
        ['journal.json', 'draft.json'].map((name) =>
          readFileSync(stage.path(`desk/elections/${plain}/${name}`)),
        )
      const before = files()
      const browser = await theDesk(stage)
      await browser.post('unlock', { passphrase: PASSPHRASE })
      assert.match((await browser.open(`paper?election=${plain}`)).text, /can only show it/)
      assert.deepEqual(files(), before)
      assert.match(stage.read(`desk/elections/${plain}/voters-1.csv`), /^psephos\/encrypted\/1 register\n/)

      setHour(12)
      await stage.reach(HOME, 'tallied', plain)
      assert.deepEqual(await stage.outcome(HOME, plain), [[0, 1]])
    }))
})

// Release 0.10 stored these files in the same forms.
if (IS_DEEP) describe('the files of release 0.9', () => filesOf('0.9'))

describe('the files of release 0.10', () => {
  filesOf('0.10')

  it("have the desk's lists only encrypted, and the passphrase opens them", () =>
    inFixture('released-0.10', HOUR, async (stage) => {
      const { plain } = JSON.parse(stage.read('ids.json'))
      assert.deepEqual(filesWithText(stage.path(`desk/elections/${plain}`), 'Ada'), [])
      assert.match(stage.read(`desk/elections/${plain}/voters-1.csv`), /^psephos\/encrypted\/1 register\n/)

      await stage.start(`start ${HOME}`)
      const browser = await theDesk(stage)
      await browser.post('unlock', { passphrase: PASSPHRASE })
      assert.match((await browser.open(`voters?election=${plain}`)).text, /3 voters/)
      assert.match((await browser.open(`paper-file?election=${plain}`)).text, /Cy/)
    }))
})

describe('the files of release 0.11', () => {
  filesOf('0.11')

  const inCity = (use: (stage: ReleaseStage) => Promise<void>): Promise<void> =>
    inFixture('released-0.11', CITY_HOUR + 4, (stage) => use(stage.within('city')))

  it('have backups that share a segment, also with a new one, and that restore alone', () =>
    inCity(async (stage) => {
      const [first, second] = readdirSync(stage.path('backups')).sort()
      const countLinks = (): readonly number[] =>
        globSync(stage.path(`backups/${second}/data/chain/*.seg`)).map((path) => statSync(path).nlink)
      assert.deepEqual(countLinks(), [2])
      const note = await loadHomeNote(stage.path('town/node-1'), 'backup')
      assert.deepEqual([note?.good?.erased, note?.older?.map(({ erased }) => erased)], [2, [1, 2]])

      await stage.run(`backup ${HOME} --into ./backups`)
      assert.deepEqual(countLinks(), [3])
      rmSync(stage.path(`backups/${first}`), { recursive: true })
      const { height } = await stage.run<{ height: number }>(`restore ./backups/${second} --home ./restored`)
      assert.equal(height, note?.good?.height)
    }))

  it("have whole chains after an erasure and a state sync, and the disposed election's dossier and receipt", () =>
    inCity(async (stage) => {
      for (const home of ['town/node-1', 'observer']) {
        await stage.run(`db check --home ./${home}`)
        const database = await openChainDatabase(dataPaths(stage.path(home)).database)
        await using _ = { [Symbol.asyncDispose]: database.close }
        // These are the disposed election and the removed picture.
        assert.equal((await loadErasedSubjects(database)).size, 2, home)
        assert.equal((await loadInstalledState(database)).height > 0, home === 'observer', home)
      }

      assert.equal((await stage.run<{ ballots: number }>('audit ./gone.zip')).ballots, 1)
      await stage.run(`verify ./gone.zip ${GENESIS}`)
      await stage.run(`receipt verify ./gone.receipt ${GENESIS}`)
    }))

  it("have a voter's former name in the register of a copy", () =>
    inCity(async (stage) => {
      const voters = await readRegister(
        JSON.parse(stage.read('ids.json')).copy,
        stage.path('copy/register.csv'),
      )
      assert.deepEqual(
        voters.filter(({ history }) => history).map(({ name, history }) => [name, history]),
        [['Bea', { formerly: [{ name: 'Member B' }] }]],
      )
    }))

  it("have a support file, and the node's last views for another one", () =>
    inCity(async (stage) => {
      const { parts } = await stage.run<{ parts: string[] }>(`support ${HOME} --out ./today.zip`)
      for (const part of ['status.json', 'history.json', 'node.log']) assert.ok(parts.includes(part), part)
      const { views } = await stage.run<{ views: { state: string; report: { height: number } }[] }>(
        'support ./support.zip ./today.zip',
      )
      assert.deepEqual(
        views.map(({ state }) => state),
        ['running', 'down'],
      )
      const [before, after] = views.map(({ report }) => report.height)
      assert.ok(before! > 0 && after! >= before!, `${before}, ${after}`)
    }))
})

function filesOf(release: ReleaseName): void {
  const inTown = (use: (stage: ReleaseStage) => Promise<void>): Promise<void> =>
    inFixture(`released-${release}`, HOUR, use)

  it('tell of the clean stop, the backup and the verified blocks of a home', () =>
    inTown(async (stage) => {
      const home = stage.path('stopped')
      const { database: path, cleanStop } = dataPaths(home)
      const { networkId } = await trustOf({ genesis: stage.path('town/genesis.json') })
      const database = await openChainDatabase(path)
      const store = await openMigratedStore(database, networkId)
      try {
        const height = store.height()
        assert.equal((await loadCleanStopRecord(cleanStop, systemFiles))?.height, height)
        assert.equal((await loadHomeNote(home, 'backup'))?.good?.height, height)
        assert.equal((await compareHistory(database, height, undefined)).isVerified, true)
      } finally {
        await store.close()
      }
      await stage.run('restore ./node.backup --home ./from-backup')
    }))

  it('give the stored passphrase to its TPM, and to no other', function () {
    skipWithout(this, program('swtpm'), program('systemd-creds'))
    return inTown(async (stage) => {
      const decrypt = (): Promise<string> => decryptWithTpm(stage.path('node.passphrase.tpm'))
      assert.equal(await withTpm(stage.path('tpm'), decrypt), PASSPHRASE)
      await assert.rejects(withTpm(stage.path('other-tpm'), decrypt), { code: 'passphrase-missing' })
    })
  })

  it('keep `count` from naming a winner by an archive that lacks paper ballots', () =>
    inTown(async (stage) => {
      const { election: uuid } = JSON.parse(stage.read('ranked-shown.json'))
      const status = await loadArchiveStatus(stage.path('with-paper.bel'), uuid)
      assert.deepEqual(status, { uuid, isVoided: false, hasPaper: true })
      const { winners, withheld } = await stage.run<Record<string, unknown>>('count ./with-paper.bel')
      assert.deepEqual([winners, withheld], [[], 'paper'])
    }))

  it("prove a result by the desk's dossier, and give commands the desk's register", () =>
    inTown(async (stage) => {
      for (const [name, bytes] of Object.entries(unzipSync(readFileSync(stage.path('codes.zip'))))) {
        mkdirSync(dirname(stage.path(`codes/${name}`)), { recursive: true })
        writeFileSync(stage.path(`codes/${name}`), bytes, { mode: 0o600 })
      }

      assert.equal((await stage.run<{ ballots: number }>('audit ./archive.zip')).ballots, 2)
      await stage.run('verify ./archive.zip --genesis ./town/genesis.json --checkpoint ./checkpoint.json')
      const { plain } = JSON.parse(stage.read('ids.json'))
      const made = `./codes/${plain}`
      await stage.start(`start ${HOME}`)
      await stage.run(
        `roll check ${made}/roll.json --election ${plain} --voters ./voters.csv --register ${made}/register.csv ${HOME}`,
      )
    }))
}
