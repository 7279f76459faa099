/**
 * Takes each act through the desk, the command and the library, as the same officer. All three must show every
 * fact of the library's view, and the same problems. Then the library signs.
 */

import { strict as assert } from 'node:assert'
import type { Plan, Registrar } from '../../../apps/office/library/office.ts'
import { idOf, waitingActs } from '../../../apps/office/network/queries/request-status.ts'
import { votersOnPaper } from '../../../core/ledger/record/course.ts'
import { undecidedStrikes } from '../../../core/ledger/tickets/tickets.ts'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import { type DeskReply, PASSPHRASE as passphrase } from '../../support/desk/desk.ts'
import { formFields } from '../../support/desk/desk-drafts.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { bringList } from '../../support/desk/registrar.ts'
import { sharedScene } from '../../support/desk/shared-scene.ts'
import { codesIn, type SparesScene, withSpares } from '../../support/desk/spares.ts'
import { commandPreview, deskPreview } from '../../support/doors/doors.ts'
import { withFrontEnds } from '../../support/doors/scene.ts'
import { assertSameFacts } from '../../support/doors/views.ts'
import { agreeOn, decryptBy, noOnPaper, RELEASE } from '../../support/ledger/endings.ts'
import { extend } from '../../support/ledger/ledger-builders.ts'

interface Row {
  readonly act: string
  readonly arrange?: (scene: SparesScene) => Promise<unknown>
  /** Returns the signing page. */
  readonly desk: (scene: SparesScene) => Promise<DeskReply>
  /** Returns the arguments. */
  readonly command: (scene: SparesScene) => Promise<readonly string[]> | readonly string[]
  readonly library: (registrar: Registrar, scene: SparesScene) => Promise<Plan<unknown>>
  /** Names and figures that the view or its problems must have. */
  readonly facts: readonly string[]
  readonly isSigned: (scene: SparesScene) => boolean
}

const LIST = 'Name\nAda\nBen\nCy\nDora\nEva\nFay\n'

/** An open election of two registrars. The desk is the first one's. Ada, Ben and Cy have voted online. */
const withScene = sharedScene<[SparesScene]>((use) =>
  withSpares(
    async (scene) => {
      const { browser, uuid: election } = scene
      await bringList(browser, election, LIST)
      await browser.send('codes', { election, passphrase })
      const lists = [
        '--voters',
        await scene.save('list.csv', LIST),
        '--register',
        fileOf(scene, 'register.csv'),
      ]
      for (const name of ['registrar 1', 'registrar 2'])
        succeeded(await scene.as(name, 'roll', 'sign', election, fileOf(scene, 'roll.json'), ...lists))
      scene.open()
      for (const code of codesIn(fileOf(scene, 'credentials.csv')).slice(0, 3)) scene.vote(code)
      await use(scene)
    },
    { paper: true, reconcile: true },
  ),
)

function fileOf({ folder, uuid }: SparesScene, name: string): string {
  return plainCodes(folder, uuid, name)
}

async function paperArgs(
  scene: SparesScene,
  verb: string,
  ...names: readonly string[]
): Promise<readonly string[]> {
  const list = await scene.save('station.csv', `Name\n${names.join('\n')}\n`)
  return ['roll', verb, scene.uuid, list, '--register', fileOf(scene, 'register.csv')]
}

function paperInput(scene: SparesScene, ...names: readonly string[]): Parameters<Registrar['planStrike']> {
  return [scene.uuid, names.map((name) => ({ name })), { registers: [fileOf(scene, 'register.csv')] }]
}

async function openStrike(
  { browser, uuid: election }: SparesScene,
  ...names: readonly string[]
): Promise<DeskReply> {
  for (const name of names) await browser.send('paper', { election, does: 'tick', name })
  return browser.open(`strike?election=${election}`)
}

async function strikeAtDesk(scene: SparesScene, ...names: readonly string[]): Promise<unknown> {
  return scene.browser.sign(await openStrike(scene, ...names))
}

/** Sends the form of a page that offers one voter. */
async function chooseVoter(
  { browser, uuid: election }: SparesScene,
  path: string,
  page: DeskReply,
): Promise<DeskReply> {
  return browser.post(path, { election, voter: /name="voter"[^>]* value="([^"]+)"/.exec(page.text)![1]! })
}

const COUNT = { ballots: 2, result: [[1, 1]] }

const PAPER: readonly Row[] = [
  {
    act: 'a strike',
    desk: (scene) => openStrike(scene, 'Ada', 'Eva'),
    command: (scene) => paperArgs(scene, 'strike', 'Ada', 'Eva'),
    library: (registrar, scene) => registrar.planStrike(...paperInput(scene, 'Ada', 'Eva')),
    facts: ['Eva', '"Ada"', 'registrar 2'],
    isSigned: (scene) => undecidedStrikes(scene.record()) === 2,
  },
  {
    act: 'the retraction of a strike',
    arrange: (scene) => strikeAtDesk(scene, 'Eva'),
    desk: async (scene) =>
      chooseVoter(scene, 'retract-strike', await scene.browser.open(`retract-strike?election=${scene.uuid}`)),
    command: async (scene) => [...(await paperArgs(scene, 'strike', 'Eva')), '--retract'],
    library: (registrar, scene) => registrar.planStrikeRetraction(...paperInput(scene, 'Eva')),
    facts: ['Eva'],
    isSigned: (scene) => undecidedStrikes(scene.record()) + votersOnPaper(scene.record()) === 0,
  },
  {
    act: 'paper totals, while their strikes wait for a signature',
    arrange: async (scene) => {
      await strikeAtDesk(scene, 'Eva', 'Fay')
      extend(scene.chain, [], scene.record().draft.closesAt)
    },
    desk: async ({ browser, uuid }) => {
      const form = formFields((await browser.open(`totals?election=${uuid}`)).text)
      return browser.post('totals', {
        ...form,
        ballots: '2',
        'votes-1-1': '1',
        'votes-1-2': '1',
        does: 'type',
      })
    },
    command: async ({ uuid, save }) => [
      'election',
      'paper',
      uuid,
      await save('count.json', JSON.stringify(COUNT)),
    ],
    library: (registrar, { uuid }) => registrar.planTotals(uuid, COUNT),
    facts: ['Yes: 1', 'No: 1', 'wait for signatures: 2', 'registrar 2'],
    isSigned: (scene) => scene.record().requests?.waiting[0]?.act.kind === 'totals',
  },
]

const WHY = { reason: 'A storm' }

const waitsFor =
  (kind: string) =>
  ({ record }: SparesScene): boolean =>
    waitingActs([record()]).some(
      ({ request, signers }) => request.change.kind === kind && signers.includes(0),
    )

const waitingId = ({ record }: SparesScene): string => idOf(waitingActs([record()])[0]!)

function closeWithTotals({ chain, uuid, record }: SparesScene): void {
  extend(chain, [], record().draft.closesAt)
  agreeOn(chain, uuid, noOnPaper(0, 0n))
}

const REQUESTS: readonly Row[] = [
  {
    act: 'a cancellation',
    desk: ({ browser, uuid: election }) => browser.send('change', { election, act: 'cancel', ...WHY }),
    command: ({ uuid }) => ['change', 'cancel', uuid, '--reason', WHY.reason],
    library: (registrar, { uuid }) => registrar.planChange(uuid, { kind: 'cancel' }, WHY),
    facts: ['A storm', 'so far: 3 of 6', 'registrar 2'],
    isSigned: waitsFor('cancel'),
  },
  {
    act: 'a retraction',
    arrange: (scene) =>
      scene.as('registrar 1', 'change', 'cancel', scene.uuid, '--reason', WHY.reason, '--yes'),
    desk: (scene) => scene.browser.open(`request?election=${scene.uuid}&request=${waitingId(scene)}`),
    command: (scene) => ['change', 'retract', scene.uuid, waitingId(scene)],
    library: (registrar, scene) => registrar.planRetraction(scene.uuid, waitingId(scene)),
    facts: ['Cancellation', 'A storm'],
    isSigned: (scene) => !waitsFor('cancel')(scene),
  },
  {
    act: 'a new voter',
    desk: ({ browser, uuid: election }) => browser.send('spares', { election, cause: 'add', person: 'Gil' }),
    command: (scene) => [
      'change',
      'add',
      scene.uuid,
      'Gil',
      '--reason',
      'The voter was missing on the list',
      '--register',
      fileOf(scene, 'register.csv'),
    ],
    library: (registrar, scene) =>
      registrar.planVoterChange(
        scene.uuid,
        { kind: 'add', voter: 'Gil' },
        { registers: [fileOf(scene, 'register.csv')], reason: 'The voter was missing on the list' },
      ),
    facts: ['Gil', 'registrar 2'],
    isSigned: waitsFor('add'),
  },
  {
    act: 'a release',
    arrange: async (scene) => closeWithTotals(scene),
    desk: ({ browser, uuid }) => browser.open(`release?election=${uuid}`),
    command: ({ uuid }) => ['election', 'release', uuid],
    library: (registrar, { uuid }) => registrar.planRelease(uuid),
    facts: ['Electronic ballots that count', 'registrar 2'],
    isSigned: waitsFor('release'),
  },
  {
    act: 'a declaration',
    arrange: async (scene) => {
      closeWithTotals(scene)
      const { chain, uuid, record } = scene
      agreeOn(chain, uuid, RELEASE)
      extend(chain, [])
      const { trustees, trusteeThreshold } = record().draft
      decryptBy(
        chain,
        uuid,
        trustees.slice(0, trusteeThreshold).map(({ name }) => name),
      )
    },
    desk: ({ browser, uuid }) => browser.open(`declare?election=${uuid}`),
    command: ({ uuid }) => ['election', 'declare', uuid],
    library: (registrar, { uuid }) => registrar.planDeclaration(uuid),
    facts: ['nobody can correct the result', 'registrar 2'],
    isSigned: waitsFor('declare'),
  },
]

describe('desk, command and library show the same facts before', () => {
  for (const row of [...PAPER, ...REQUESTS]) it(row.act, () => withScene((scene) => checkRow(row, scene)))

  it('lets a program take a strike back', () =>
    withScene(async (scene) => {
      await strikeAtDesk(scene, 'Eva')
      await scene.as('registrar 2', ...(await paperArgs(scene, 'strike', 'Eva')), '--yes')
      const [id, voters, files] = paperInput(scene, 'Eva')
      await withFrontEnds(
        scene,
        async ({ registrar }) => {
          const plan = await registrar.planUnstrike(id, voters, { ...files, reason: 'Wrong line' })
          await plan.sign({ accept: plan.problems.map(({ code }) => code) })
          assert.ok(waitsFor('unstrike')(scene))
        },
        'registrar 1',
      )
    }))
})

async function checkRow(row: Row, scene: SparesScene): Promise<void> {
  await row.arrange?.(scene)
  const desk = deskPreview(await row.desk({ ...scene, browser: await scene.restart() }))

  await withFrontEnds(
    scene,
    async ({ registrar, decline, warnings }) => {
      const command = commandPreview(await decline(...(await row.command(scene))))
      const plan = await row.library(registrar, scene)
      assertSameFacts(plan, warnings, [desk, command], row.facts)

      assert.ok(!row.isSigned(scene))
      await plan.sign({ accept: plan.problems.map(({ code }) => code) })
      assert.ok(row.isSigned(scene))
    },
    'registrar 1',
  )
}
