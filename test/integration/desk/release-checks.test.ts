/** The desk, the commands and the library show the same problems of a release, under every id of its papers. */
import { strict as assert } from 'node:assert'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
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
import { aPerson, runCommand } from '../../support/processes/command-line.ts'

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
  const copy = await correctPaper(scene, 0, WARD_LIST, undefined, replace, {
    quorum: 'at least 100% of eligible voters',
  })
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
    shown: /^Cy.*revoked on another ballot paper.*\nThe quorum of "Mayor".*: 5\. After it: 4\.$/,
    binding: ['revoked-ballot'],
  },
  {
    title: 'an unfinished correction',
    arrange: (scene) => {
      removeBallot(scene)
      agreeOn(scene.chain, uuidsOf(scene)[2]!, CANCEL)
      return [uuidsOf(scene)[1]!]
    },
    shown: /^South is cancelled.*finish its correction.*\nYour signature does not cover "South"$/,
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
        const all = await problemsAtDesk(scene, scene.id)
        assert.match(all.join('\n'), shown)
        // A signature under the id of one paper leaves no other paper out.
        const expected = all.filter((line) => !line.startsWith('Your signature does not cover'))

        const printed = await warningsOf(scene, 'change', 'closing', scene.id, '--now')
        assert.deepEqual(
          printed.map((line) => line.replace(/(does not cover "\w+"); .*/, '$1')),
          all,
        )
        await withLibrary(scene, async (registrar, warnings) => {
          const check = (plan: RequestPlan): void => {
            const problems = plan.problems.filter(({ code }) => code !== 'left-out')
            assert.deepEqual(
              problems.map(({ code }) => code),
              binding,
            )
            const messages = problems.map(({ message }) => message.replace(/ This plan only removes.*/, ''))
            assert.deepEqual([...messages, ...warnings.splice(0)], expected)
          }
          check(await registrar.planChange(scene.id, { kind: 'close' }))
          for (const id of [scene.id, ...ids]) check(await registrar.planRelease(id))
        })
        for (const id of ids) {
          assert.deepEqual(await problemsAtDesk(scene, id), all)
          assert.deepEqual(await warningsOf(scene, 'election', 'release', id), expected)
        }
      }))

  it("removes a revoked code's ballot first, and lets a program plan the release again", () =>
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
        await assert.rejects(plan.sign(), { code: 'not-accepted', message: /plan the release again/ })
        const removal = await plan.sign({ accept: ['revoked-ballot'] })
        assert.deepEqual(
          [removal.isMade, removal.requests.map(({ change, state }) => [change.kind, state])],
          [false, [['remove', 'made']]],
        )
        assert.deepEqual(await registrar.requests(id), [])
        return (await registrar.planRelease(id)).sign()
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

  it('asks at the terminal for the removal, and again for the release', () =>
    withScene(async (scene) => {
      const { id, chain, folder, copy, peer } = scene
      const registers = [...registerOf(scene, id), registerOf(scene, copy)[1]!]
      succeeded(await scene.as('registrar 1', 'election', 'release', id, '--yes', ...registers))
      const signer = ['--genesis', join(folder, 'genesis.json'), '--peer', peer, '--key', keyFileOf(scene)]

      const { stderr } = await runCommand(['election', 'release', id, ...signer], '', aPerson('yes', 'no'))

      assert.match(stderr, /a removal is signed, but not the release/)
      assert.equal(recordOf(chain, copy).voted, 0)
    }))

  it('refuses a further signature while a revoked code has a ballot, and signs nothing else', () =>
    withScene(async (scene) => {
      const { id, chain, copy } = scene
      const asked = await scene.as('registrar 1', 'election', 'release', id, '--yes', '--json')
      const { request } = JSON.parse(succeeded(asked)).requests[0]
      const before = recordOf(chain, copy)

      const signed = await scene.as('registrar 2', 'change', 'sign', id, request, '--yes')

      assert.match(signed.stderr, /nothing was signed\. Cy.*revoked.*psephos election release/s)
      await withLibrary(scene, (registrar) =>
        assert.rejects(registrar.planSignature(id, request), { code: 'change-invalid' }),
      )
      assert.deepEqual(recordOf(chain, copy), before)
    }))

  it('says if a noted register has changed, or could not be checked', () =>
    withScene(async (scene) => {
      const notes = `${keyFileOf(scene)}.registers`
      const warnings = async () => (await warningsOf(scene, 'election', 'release', scene.id)).join('\n')

      writeFileSync(notes, readFileSync(notes, 'utf8').replace(/\w+$/gm, 'other'))
      assert.match(await warnings(), /is not the register that you compared.*\n.*may have voted/)
      rmSync(notes)
      assert.match(await warnings(), /^Cy.*\n.*\nNOT CHECKED: whether this is the register.*$/)
    }))

  it('can be signed if the revoked code is that of the last voter, who cannot be removed', () =>
    withScene(async (scene) => {
      const { id, chain, folder, copy } = scene
      for (const code of codesIn(plainCodes(folder, id, 'credentials.csv')).filter((_, i) => i !== 3))
        agreeOn(chain, copy, { kind: 'remove', credential: publicCredential(credentialSecret(copy, code)) })

      const { requests } = await withLibrary(scene, async (registrar) => {
        const plan = await registrar.planRelease(id)
        await assert.rejects(plan.sign({ accept: ['revoked-ballot'] }), { message: /Cy.*last voter/ })
        return plan.sign({ accept: ['revoked-ballot-counts', 'left-out'] })
      })

      assert.equal(requests[0]?.change.kind, 'release')
    }))

  it('takes no registers for a plain election', () =>
    withScene(async (scene) => {
      const { questions } = scene.records()[0]!.draft
      const draft = { name: 'Plain', questions, opensAt: '+2h', closesAt: '+3h' }
      const file = await scene.save('plain.json', JSON.stringify(draft))
      const drafted = await scene.as('administrator 1', 'election', 'draft', file, '--json')
      const { election } = JSON.parse(succeeded(drafted))

      const { stderr } = await scene.as('registrar 2', 'election', 'release', election, '--register', file)

      assert.match(stderr, /--register is only for several ballot papers/)
    }))
})
