/** The desk, the commands and the library show the same problems of a release, under every id of its papers. */
import { strict as assert } from 'node:assert'
import { rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { RequestPlan } from '../../../apps/office/library/api.ts'
import { Registrar } from '../../../apps/office/library/office.ts'
import { unwrap } from '../../../core/base/index.ts'
import { createBallot, credentialSecret, publicCredential } from '../../../core/election/index.ts'
import { type PapersScene, succeeded, WARD_LIST } from '../../support/desk/ballot-papers.ts'
import {
  change,
  correctPaper,
  makeKey,
  registerOf,
  see,
  withOpenPapers,
} from '../../support/desk/corrections.ts'
import { agreeOnTotals } from '../../support/desk/ending.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { sharedScene } from '../../support/desk/shared-scene.ts'
import { codesIn } from '../../support/desk/spares.ts'
import { agreeOn, CANCEL } from '../../support/ledger/endings.ts'
import { beleniosOf, cast, extend, recordOf, seededRandom } from '../../support/ledger/ledger-builders.ts'

interface CorrectedScene extends PapersScene {
  readonly copy: string
  /** Cy's revoked code, as the copy knows it. */
  readonly credential: Uint8Array
}

const withScene = sharedScene<[CorrectedScene]>((use) =>
  withOpenPapers(async (scene) => use({ ...scene, ...(await voteWithRevokedCode(scene)) })),
)

const keyFileOf = ({ folder }: PapersScene): string => join(dirname(folder), 'registrar 2.key')
const uuidsOf = ({ records }: PapersScene): string[] => records().map(({ draft }) => draft.uuid)

/** Replaces Cy's code while the mayor's copy waits for its roll. The old code then votes on the copy. */
async function voteWithRevokedCode(scene: PapersScene): Promise<Omit<CorrectedScene, keyof PapersScene>> {
  const { id, chain, folder } = scene
  const replace = () => change(scene, 'replace', id, 'Cy', ...registerOf(scene, id))
  const copy = await correctPaper(scene, 0, WARD_LIST, undefined, replace)
  makeKey(scene, copy)
  extend(chain, [], recordOf(chain, copy).draft.opensAt)

  const secret = credentialSecret(copy, codesIn(plainCodes(folder, id, 'credentials.csv'))[3]!)
  const ballot = createBallot(beleniosOf(chain, copy), secret, [[1, 0]], seededRandom('thief'))
  extend(chain, [cast(unwrap(ballot))])
  // A standstill over the closing lets the count wait.
  extend(chain, [], recordOf(chain, copy).draft.closesAt)
  return { copy, credential: publicCredential(secret) }
}

function removeBallot({ chain, copy, credential }: CorrectedScene): void {
  agreeOn(chain, copy, { kind: 'remove', credential })
}

async function withLibrary<T>(
  scene: PapersScene,
  use: (registrar: Registrar, warnings: string[]) => Promise<T>,
): Promise<T> {
  const warnings: string[] = []
  const registrar = await Registrar.open({
    genesisFile: join(scene.folder, 'genesis.json'),
    keyFile: keyFileOf(scene),
    peers: [scene.peer],
    onWarning: (warning) => warnings.push(warning),
  })
  return use(registrar, warnings).finally(() => registrar.close())
}

async function warningsOf(scene: PapersScene, ...args: readonly string[]): Promise<string[]> {
  const { stderr } = await scene.as('registrar 2', ...args)
  return [...stderr.matchAll(/^warning: (.*)/gm)].map(([, line]) => line!)
}

async function problemsAtDesk(scene: PapersScene, id: string): Promise<string[]> {
  const { text } = await scene.browser.open(`release?election=${id}`)
  return [...text.matchAll(/data-code="[^"]*">(.*?)<\/p>/g)].map(([, line]) =>
    line!.replace(/<[^>]*>/g, '').replace(/&quot;|&#34;/g, '"'),
  )
}

interface Row {
  readonly title: string
  /** Returns the ids to ask with, beside that of the series. */
  readonly arrange: (scene: CorrectedScene) => readonly string[]
  readonly shown: RegExp
  /** The codes that a program must accept. */
  readonly binding: readonly string[]
}

const ROWS: readonly Row[] = [
  {
    title: 'a revoked code that has voted on a corrected paper',
    arrange: (scene) => [scene.copy, uuidsOf(scene)[2]!],
    shown: /^Cy.*revoked on another ballot paper/,
    binding: ['revoked-ballot'],
  },
  {
    title: 'an unfinished correction',
    arrange: (scene) => {
      removeBallot(scene)
      agreeOn(scene.chain, uuidsOf(scene)[2]!, CANCEL)
      return [uuidsOf(scene)[1]!]
    },
    shown: /^South is cancelled.*finish its correction/,
    binding: [],
  },
  {
    title: 'paper ballots without strikes, although the draft asks for no reconciliation',
    arrange: (scene) => {
      removeBallot(scene)
      agreeOnTotals(scene.chain, scene.copy, 1, 0)
      return [scene.copy]
    },
    shown: /^"Mayor": paper ballots: 1; voters struck off: 0/,
    binding: [],
  },
]

describe('the release of several ballot papers', () => {
  for (const { title, arrange, shown, binding } of ROWS)
    it(`names ${title}, at every front end`, () =>
      withScene(async (scene) => {
        const ids = arrange(scene)
        Object.assign(scene.browser, await scene.restart())
        const expected = await problemsAtDesk(scene, scene.id)
        assert.match(expected.join('\n'), shown)

        assert.deepEqual(await warningsOf(scene, 'change', 'closing', scene.id, '--now'), expected)
        await withLibrary(scene, async (registrar, warnings) => {
          const check = (plan: RequestPlan): void => {
            // The other front ends show the elections that are left out among the figures.
            const problems = plan.problems.filter(({ code }) => code !== 'left-out')
            assert.deepEqual(
              problems.map(({ code }) => code),
              binding,
            )
            assert.deepEqual([...problems.map(({ message }) => message), ...warnings.splice(0)], expected)
          }
          check(await registrar.planChange(scene.id, { kind: 'close' }))
          for (const id of [scene.id, ...ids]) check(await registrar.planRelease(id))
        })
        for (const id of ids) {
          assert.deepEqual(await problemsAtDesk(scene, id), expected)
          assert.deepEqual(await warningsOf(scene, 'election', 'release', id), expected)
        }
      }))

  it("removes a revoked code's ballot first, also if a program signs", () =>
    withScene(async (scene) => {
      const { id, chain, folder, copy } = scene
      const browser = await scene.restart()
      assert.match((await browser.sign(await browser.open(`release?election=${id}`))).text, /You have signed/)

      const [packed, own] = [
        plainCodes(folder, id, 'registers.zip'),
        plainCodes(folder, copy, 'register.csv'),
      ]
      const files = ['--register', packed, '--other-registers', own, '--out', `${folder}-voted.csv`]
      assert.match(succeeded(await scene.as('', 'roll', 'voted', id, ...files)), /1 of 5 voters/)
      const { requests } = await withLibrary(scene, async (registrar) => {
        const plan = await registrar.planRelease(id)
        await assert.rejects(plan.sign(), { code: 'not-accepted' })
        return plan.sign({ accept: ['revoked-ballot'] })
      })
      assert.deepEqual([recordOf(chain, copy).voted, requests[0]?.change.kind], [0, 'release'])
      assert.match(await see(scene, 'release', id), /Electronic ballots that count/)
    }))

  it('warns without the registers, and takes them under the id of the copy', () =>
    withScene(async (scene) => {
      const { id, chain, copy } = scene
      rmSync(`${keyFileOf(scene)}.paths`)
      const release = (by: number, ...more: readonly string[]) =>
        scene.as(`registrar ${by}`, 'election', 'release', copy, '--yes', '--json', ...more)
      const unchecked = await release(2)
      assert.match(unchecked.stderr, /may have voted on a corrected one.*--register/)

      const registers = [...registerOf(scene, id), registerOf(scene, copy)[1]!]
      assert.equal(JSON.parse(succeeded(await release(1, ...registers))).made, false)
      assert.equal(recordOf(chain, copy).voted, 1)
      succeeded(await release(2, ...registers))
      assert.equal(recordOf(chain, copy).voted, 0)
    }))

  it('lets no further signature pass over the ballot of a revoked code', () =>
    withScene(async (scene) => {
      const asked = await scene.as('registrar 1', 'election', 'release', scene.id, '--yes', '--json')
      const { request } = JSON.parse(succeeded(asked)).requests[0]
      const signed = await scene.as('registrar 2', 'change', 'sign', scene.id, request, '--yes')
      assert.match(succeeded(signed), /The release is not signed/)
      assert.equal(recordOf(scene.chain, scene.copy).ending?.release, undefined)
    }))
})
