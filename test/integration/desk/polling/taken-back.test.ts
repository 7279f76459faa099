/** Strikes that are taken back or carried over, with ballot papers, polls and repeated corrections. */
import { strict as assert } from 'node:assert'
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { namedIn } from '../../../../apps/office/acts/strike/standing.ts'
import { isoTime } from '../../../../core/base/iso-time.ts'
import { isCancelledAfterCount } from '../../../../core/ledger/record/status.ts'
import {
  openPapers,
  type PapersScene,
  succeeded,
  WARD_LIST,
  withPapers,
} from '../../../support/desk/ballot-papers.ts'
import { atADesk, type DeskReply, PASSPHRASE as passphrase } from '../../../support/desk/desk.ts'
import { agreeOnTotals, paperTotals, soon, voted } from '../../../support/desk/ending.ts'
import { plainCodes } from '../../../support/desk/plain-codes.ts'
import { bringList, strike } from '../../../support/desk/registrar.ts'
import { sharedScene } from '../../../support/desk/shared-scene.ts'
import { assertLacks, assertShows, fieldNamed } from '../../../support/desk/shows.ts'
import { problemCodes } from '../../../support/desk/signing.ts'
import { signingForm } from '../../../support/desk/signing-form.ts'
import { LIST, type SparesScene, withSpares } from '../../../support/desk/spares.ts'
import { officeTexts, texts } from '../../../support/desk/texts.ts'
import { frozenWith } from '../../../support/ledger/changes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import { agreeOn, CANCEL, decryptBy, electorateDrafts, RELEASE } from '../../../support/ledger/endings.ts'
import {
  aPreparation,
  aRoll,
  aStrike,
  closeElection,
  extend,
  keyOf,
  QUESTIONS,
  recordOf,
} from '../../../support/ledger/ledger-builders.ts'

const FILE = { paper: true, reconcile: true }

function fileOf({ folder, id }: PapersScene, election: string, name = 'register.csv'): string {
  return plainCodes(folder, election, election === id ? 'registers.zip' : name)
}

/** Makes the codes at the desk, and signs them by a command. Only the paper ballots of `original` still count. */
async function signRoll(scene: PapersScene, election: string, list: string, original = ''): Promise<void> {
  const browser = await scene.restart()
  await bringList(browser, election, list)
  await browser.send('codes', { election, carry: 'yes', passphrase })
  const files = [fileOf(scene, election, 'roll.json'), '--voters', await scene.save('own.csv', list)]
  if (election !== scene.id) files.push('--register', fileOf(scene, election))
  if (original)
    files.push('--old-register', fileOf(scene, original), '--earlier-paper', 'count', '--paper-list', 'none')
  else if (election !== scene.id) files.push('--earlier-paper', 'void')
  succeeded(await scene.as('registrar 2', 'roll', 'sign', election, ...files))
}

function makeKey({ chain }: PapersScene, copy: string): void {
  extend(chain, aPreparation(chain.networkId, recordOf(chain, copy).draft, aRoll(1)).keys)
}

async function byCommands(
  scene: PapersScene,
  command: 'strike' | 'unstrike',
  election: string,
  name: string,
  registrars = [1, 2],
): Promise<void> {
  const more = [await scene.save('station.csv', `Name\n${name}\n`), '--register', fileOf(scene, election)]
  if (command === 'unstrike') more.push('--reason', 'Wrong line')
  for (const one of registrars)
    succeeded(await scene.as(`registrar ${one}`, 'roll', command, election, ...more, '--yes'))
}

async function strikeAtDesk(scene: PapersScene, election: string, name: string): Promise<void> {
  const browser = await scene.restart()
  const { text } = await browser.send('paper', { election, does: 'find', name })
  await browser.send('paper', { election, voter: /name="voter" value="(\w+)"/.exec(text)![1]! })
  await strike(browser, election)
}

async function carryAtDesk(scene: PapersScene, election: string): Promise<void> {
  const browser = await scene.restart()
  await browser.send('paper', { election, does: 'carry' })
  await strike(browser, election)
}

/** Closes an election, and returns what command and desk say at its release. */
async function releasing(scene: PapersScene, uuid: string, ballots: number): Promise<[string, DeskReply]> {
  const { chain } = scene
  extend(chain, [], Math.max(recordOf(chain, uuid).draft.opensAt, chain.state.head.time + 1))
  closeElection(chain, uuid)
  agreeOnTotals(chain, uuid, ballots, 0)
  const { stderr } = await scene.as('registrar 2', 'election', 'release', uuid)
  return [stderr, await (await scene.restart()).open(`release?election=${uuid}`)]
}

const withAdaStruck = sharedScene<[SparesScene]>((use) =>
  withSpares(async (scene) => {
    await signRoll(scene, scene.uuid, LIST)
    scene.open()
    await byCommands(scene, 'strike', scene.uuid, 'Ada')
    await use(scene)
  }, FILE),
)

async function aCopy(scene: SparesScene, original = scene.uuid): Promise<string> {
  const copy = await scene.correct(FILE, original)
  await signRoll(scene, copy, LIST, original)
  makeKey(scene, copy)
  return copy
}

const questions = [{ question: 'Who?', answers: ['Yes', 'No'], min: 1, max: 1, seats: 1 }]

const withOpenPapers = sharedScene<[PapersScene, string]>((use) => {
  const papers = [
    { name: 'Mayor', questions },
    { name: 'North', for: { Ward: 1 }, questions: QUESTIONS },
    { name: 'South', for: { Ward: 2 }, questions: QUESTIONS },
  ]
  return withPapers(
    async (scene) => {
      await signRoll(scene, scene.id, WARD_LIST)
      openPapers(scene)
      await use(scene, scene.records()[0]!.draft.uuid)
    },
    { ...FILE, papers },
  )
})

async function aCopyOfPaper(scene: PapersScene, corrects: string): Promise<string> {
  const times = { opensAt: isoTime(Date.now() + 900_000), closesAt: isoTime(Date.now() + 1_500_000) }
  const draft = { name: 'Mayor', questions, corrects, ...FILE, ...times }
  const file = await scene.save('copy.json', JSON.stringify(draft))
  const drafted = await scene.as('administrator 1', 'election', 'draft', file, '--json')
  const copy: string = JSON.parse(succeeded(drafted)).election
  await signRoll(scene, copy, WARD_LIST)
  makeKey(scene, copy)
  return copy
}

describe('a strike that was taken back', () => {
  it('is not signed again by a desk that had no part in that, unless its clerk ticks anew', () =>
    withAdaStruck(async (scene) => {
      const { uuid, record } = scene
      await strikeAtDesk(scene, uuid, 'Ada')
      await byCommands(scene, 'unstrike', uuid, 'Ada')
      const browser = await scene.restart()
      assertLacks(await browser.open(`paper?election=${uuid}`), texts.unstrike.lapsed)
      await strike(browser, uuid, { again: 'yes' })
      assert.equal(namedIn(record()), 0)
      await strikeAtDesk(scene, uuid, 'Ada')
      assertShows(await (await scene.restart()).open(`retract-strike?election=${uuid}`), 'Ada')
    }))

  it('is carried into no copy, and no release asks for it', () =>
    withAdaStruck(async (scene) => {
      await strikeAtDesk(scene, scene.uuid, 'Ben')
      await byCommands(scene, 'strike', scene.uuid, 'Ben', [2])
      await byCommands(scene, 'unstrike', scene.uuid, 'Ben')
      const copy = await aCopy(scene)
      await carryAtDesk(scene, copy)
      assert.equal(namedIn(recordOf(scene.chain, copy)), 1)
      await byCommands(scene, 'strike', copy, 'Ada', [2])
      await byCommands(scene, 'unstrike', copy, 'Ada')
      const [told, page] = await releasing(scene, copy, 0)
      assertLacks(told, 'warning')
      assert.deepEqual(problemCodes(page), [])
      assert.ok(signingForm(page.text))
    }))

  it('does not return with the copy of a ballot paper that was cancelled before', () =>
    withOpenPapers(async (scene, mayor) => {
      await byCommands(scene, 'strike', scene.id, 'Cy')
      agreeOn(scene.chain, mayor, CANCEL)
      await byCommands(scene, 'unstrike', scene.id, 'Cy')
      const copy = await aCopyOfPaper(scene, mayor)
      await carryAtDesk(scene, scene.id)
      assert.deepEqual([recordOf(scene.chain, copy), scene.records()[2]!].map(namedIn), [0, 0])

      const old = join(plainCodes(scene.folder, scene.id), mayor, 'register.csv')
      const files = ['--register', fileOf(scene, copy), '--old-register', old]
      succeeded(await scene.as('registrar 2', 'roll', 'carry', copy, ...files, '--yes'))
      assert.equal(namedIn(recordOf(scene.chain, copy)), 0)
    }))
})

describe('a plain register of release 0.8', () => {
  it('shows no voter while the list that tells namesakes apart is locked', () =>
    withOpenPapers(async ({ folder, id, restart }) => {
      cpSync(plainCodes(folder, id), join(folder, 'elections', id, 'credentials'), { recursive: true })
      const browser = await restart({ unlocks: false })
      const { text } = await browser.send('paper', { election: id, does: 'find', name: 'Ada' })
      assertLacks(text, fieldNamed('voter'))
      assertShows(text, 'action="unlock"')
    }))
})

describe('the release of a copy', () => {
  it('stops at a paper voter whose strike an earlier copy never got', () =>
    withAdaStruck(async (scene) => {
      const first = await aCopy(scene)
      await byCommands(scene, 'strike', first, 'Ben')
      const second = await aCopy(scene, first)
      await carryAtDesk(scene, second)
      await byCommands(scene, 'strike', second, 'Ben', [2])
      const [told, page] = await releasing(scene, second, 1)
      assertShows(told, 'error: change-invalid', officeTexts.ending.uncompared())
      assert.deepEqual(problemCodes(page), ['strikes-uncarried'])
      assertShows(page, 'Ada')
    }))

  it('stops at a paper voter whose strike lacked a signature in the original', () =>
    withAdaStruck(async (scene) => {
      await byCommands(scene, 'strike', scene.uuid, 'Ben', [2])
      const copy = await aCopy(scene)
      await carryAtDesk(scene, copy)
      await byCommands(scene, 'strike', copy, 'Ada', [2])
      const [told, page] = await releasing(scene, copy, 1)
      assertShows(told, 'error: change-invalid', officeTexts.ending.uncompared())
      assert.deepEqual(problemCodes(page), ['copy-unchecked'])
    }))

  it('of a ward needs no answer from the clerks of another ward', () =>
    atADesk(async ({ browser, chain }) => {
      const provisions = { paper: true, release: true, reconcile: true } as const
      const terms = soon(chain)
      const foreign = { ...terms, registrars: [keyOf('registrar 2')], registrarThreshold: 1 }
      const [own = '', corrects = ''] = voted(
        chain,
        electorateDrafts(chain, provisions, [terms, foreign]),
        1,
        0,
      )
      const clerk = 'registrar 2'
      extend(chain, [aStrike(chain, corrects, clerk, [0])])
      agreeOn(chain, corrects, CANCEL, [clerk])
      const { opensAt, closesAt } = soon(chain)
      const times = { opensAt: opensAt!, closesAt: closesAt! }
      const copy = frozenWith(chain, aDraftWith({ corrects, provisions }, { ...foreign, ...times }))
      for (const time of [opensAt, closesAt]) extend(chain, [], time)
      agreeOnTotals(chain, own, 0, 0)
      agreeOn(chain, copy, { kind: 'totals', totals: paperTotals(0, 0) }, [clerk])
      const { text } = await browser.open(`release?election=${own}`)
      assertLacks(text, texts.elections.obstacles['not-struck'])
      assertShows(text, fieldNamed('despite'))
    }))

  it('of a voided ballot paper needs no strikes on the papers that are counted', () =>
    withOpenPapers(async (scene, mayor) => {
      const { chain, id, records } = scene
      const uuids = records().map(({ draft }) => draft.uuid)
      closeElection(chain, mayor)
      for (const uuid of uuids) agreeOnTotals(chain, uuid, Number(uuid === mayor), 0)
      agreeOn(chain, uuids, RELEASE)
      extend(chain, [])
      for (const uuid of uuids) decryptBy(chain, uuid, ['trustee 1'])
      const reason = 'A list is lost'
      await (await scene.restart()).send('change', { election: mayor, act: 'void', reason, passphrase })
      succeeded(await scene.as('registrar 2', 'change', 'cancel', mayor, '--yes'))
      assert.deepEqual(records().map(isCancelledAfterCount), [true, false, false])
      const copy = await aCopyOfPaper(scene, mayor)
      await strikeAtDesk(scene, id, 'Cy')
      await byCommands(scene, 'strike', copy, 'Cy', [2])
      const [, page] = await releasing(scene, copy, 1)
      assertLacks(page, texts.unstrike.lapsed)
      assert.ok(signingForm(page.text))
    }))
})
