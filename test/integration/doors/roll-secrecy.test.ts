/** Registrars decide with the roll, once, whether an election counts every ballot. Voters are told. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { say } from '../../../apps/office/base/diagnostics/message.ts'
import { loadMailText, type MailContent } from '../../../apps/office/mail/compose.ts'
import { memberFor } from '../../../client/group/member.ts'
import { toApiElection } from '../../../client/queries/api-election.ts'
import { provisionsOf } from '../../../core/ledger/record/course.ts'
import { countsEveryBallot } from '../../../core/ledger/record/secrecy.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { generated, succeeded, WARD_LIST, withPapers } from '../../support/desk/ballot-papers.ts'
import { atADesk, PASSPHRASE } from '../../support/desk/desk.ts'
import { anEditor } from '../../support/desk/draft-editor.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { bringList } from '../../support/desk/registrar.ts'
import { problemCodes } from '../../support/desk/signing.ts'
import { signingForm } from '../../support/desk/signing-form.ts'
import { codesIn, type SparesScene, withSpares } from '../../support/desk/spares.ts'
import { assertFails, assertLacks, assertShows, type Expected } from '../../support/doors/outcomes.ts'
import { withFrontEnds } from '../../support/doors/scene.ts'
import { decryptBy } from '../../support/ledger/endings.ts'
import { closeElection, extend, recordOf } from '../../support/ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

const SECRET = { leastBallots: 3, paper: false, spares: 0 }
const TOLD = /Every ballot is counted, even if/
/** No two of forty flats have the same area. */
const AREAS = Array.from({ length: 40 }, (_, i) => 45 + ((i * 37) % 89))
const equal = (count: number): readonly number[] => Array(count).fill(1)

const peopleOf = (weights: readonly number[]) => weights.map((weight, i) => ({ name: `Owner ${i}x`, weight }))
const listOf = (weights: readonly number[]): string =>
  ['Name,Weight', ...peopleOf(weights).map(({ name, weight }) => `${name},${weight}`), ''].join('\n')

/** Makes the codes, and returns a function that publishes or signs their roll as a registrar. */
async function makeCodes({ uuid, path, save, as }: SparesScene, weights: readonly number[], id = uuid) {
  const out = path(`codes-${id}`)
  const list = ['--voters', await save('list.csv', listOf(weights))]
  succeeded(
    await runCommand(['credentials', 'generate', ...list, '--election', id, '--spares', '0', '--out', out]),
  )
  const files = [id, `${out}/roll.json`, ...list, '--register', `${out}/register.csv`, '--yes']
  const sign = (registrar: 1 | 2, ...more: readonly string[]): Promise<CommandRun> =>
    as(`registrar ${registrar}`, 'roll', registrar === 1 ? 'publish' : 'sign', ...files, ...more)
  return { out, sign }
}

async function printLetters({ uuid, as, save, path }: SparesScene, out: string, ...more: string[]) {
  const draft = await save('shown.json', succeeded(await as('', 'election', 'show', uuid, '--json')))
  const file = path(`letters-${more.length}.html`)
  const where = more.length === 0 ? ['--where', 'https://vote.example/'] : []
  succeeded(
    await runCommand(['credentials', 'letters', out, '--draft', draft, '--out', file, ...where, ...more]),
  )
  return readFileSync(file, 'utf8')
}

function assertRefused({ stderr }: CommandRun, advice: Expected): void {
  assertFails(stderr, 'reveals-votes')
  assertShows(stderr, advice)
}

describe('a roll that makes a disclosure likely', () => {
  it('is signed at no door while the area of a flat would name the only dissenter', () =>
    withSpares(async (scene) => {
      const { uuid: election, record } = scene
      const { out, sign } = await makeCodes(scene, AREAS)
      assertRefused(await sign(1), ['40 of 40', '--accept-disclosure'])

      await withFrontEnds(scene, async ({ registrar, browser }) => {
        const files = { roll: `${out}/roll.json`, register: `${out}/register.csv` }
        const plan = await registrar.planRoll(election, files, peopleOf(AREAS))
        await assert.rejects(plan.sign({ accept: ['weights'] }), { code: 'reveals-votes' })

        await bringList(browser, election, listOf(AREAS))
        const page = await browser.open(`codes?election=${election}`)
        assert.ok(problemCodes(page).includes('weights'))
        await browser.post('codes', { ...signingForm(page.text)!.fields, passphrase: PASSPHRASE })
      })
      assert.deepEqual(record().rolls, [])

      const template = await scene.save('own.txt', 'Your code is {credential}.\n')
      assertShows(await printLetters(scene, out), TOLD)
      assertShows(await printLetters(scene, out, '--template', template), TOLD)
    }, SECRET))

  it('gives twelve flats their result, after one acceptance at the desk and one in a program', () =>
    withSpares(async (scene) => {
      const { uuid: election, chain, record } = scene
      const areas = AREAS.slice(0, 12)
      const made = (name: string): string => plainCodes(scene.folder, election, name)
      await withFrontEnds(scene, async ({ registrar, browser }) => {
        await bringList(browser, election, listOf(areas))
        const { fields } = signingForm((await browser.open(`codes?election=${election}`)).text)!
        await browser.post('codes', { ...fields, disclosure: 'yes', passphrase: PASSPHRASE })

        const files = { roll: made('roll.json'), register: made('register.csv') }
        const accepting = { acceptDisclosure: true }
        await (await registrar.planRollSignature(election, files, peopleOf(areas), accepting)).sign({
          accept: ['lone-trustee'],
        })
      })

      scene.open()
      assert.equal(toApiElection({ record: record(), height: 0, time: 0 } as never).countsEveryBallot, true)
      for (const code of codesIn(made('credentials.csv')).slice(0, 2)) scene.vote(code)
      closeElection(chain, election)
      while (record().phase === 'sorting') extend(chain, [])
      decryptBy(chain, election, ['trustee 1'])
      assert.equal(statusOf(record()), 'tallied')
      assert.deepEqual(record().result, [[BigInt(areas[0]! + areas[1]!), 0n]])
    }, SECRET))

  it('has under twenty equal voters only beside paper', async () => {
    for (const [voters, paper, exitCode] of [
      [19, true, 1],
      [20, true, 0],
      [3, false, 0],
    ] as const)
      await withSpares(
        async (scene) => {
          const { out, sign } = await makeCodes(scene, equal(voters))
          assert.equal((await sign(1)).exitCode, exitCode)
          assert.equal(TOLD.test(await printLetters(scene, out)), exitCode === 1)
          const mailing = {
            mailing: 'notice',
            name: 'Club',
            language: 'en',
            timeZone: 'UTC',
            page: '',
            contact: '',
          }
          const { text } = await loadMailText({
            ...mailing,
            member: memberFor(scene.record()),
            directory: out,
          } as MailContent)
          assert.equal(TOLD.test(text), exitCode === 1)
        },
        { ...SECRET, paper },
      )
  })

  it('is accepted once for all ballot papers', () =>
    withPapers(
      async (scene) => {
        const { id, as, save, records } = scene
        const files = [
          id,
          `${await generated(scene)}/registers.zip`,
          '--voters',
          await save('own.csv', WARD_LIST),
        ]
        assertRefused(await as('registrar 1', 'roll', 'publish', ...files), ['South', 20])
        succeeded(await as('registrar 1', 'roll', 'publish', ...files, '--accept-disclosure'))
        succeeded(await as('registrar 2', 'roll', 'sign', ...files, '--accept-disclosure'))
        assert.deepEqual(records().map(countsEveryBallot), [true, true, true])
      },
      { leastBallots: 3, paper: true },
    ))

  it('needs a release or the field in the draft with protocol version 6', async () => {
    const accept = (file: object, check: (run: CommandRun) => unknown): Promise<void> =>
      withSpares(
        async (scene) => void check(await (await makeCodes(scene, AREAS)).sign(1, '--accept-disclosure')),
        { ...SECRET, ...file },
        { protocolVersion: 6 },
      )
    await accept({}, (run) => assertRefused(run, 'countEveryBallot: true'))
    await accept({ release: true }, succeeded)
    await accept({ leastBallots: undefined, countEveryBallot: true }, succeeded)
  })
})

describe('the acceptance with a roll', () => {
  it('is free, is asked of each further signer, and holds for a copy', () =>
    withSpares(async (scene) => {
      const { out, sign } = await makeCodes(scene, equal(5))
      succeeded(await sign(1, '--accept-disclosure'))
      assertRefused(await sign(2), say.weights.accepted)
      succeeded(await sign(2, '--accept-disclosure'))
      assertShows(await printLetters(scene, out), TOLD)

      scene.open()
      const copy = await scene.correct(SECRET)
      const again = await makeCodes(scene, equal(5), copy)
      for (const registrar of [1, 2] as const)
        succeeded(await again.sign(registrar, '--old-register', `${out}/register.csv`))
      assert.equal(countsEveryBallot(recordOf(scene.chain, copy)), true)
    }, SECRET))

  it('tells a registrar who accepts alone that it has no effect', () =>
    withSpares(async (scene) => {
      const { sign } = await makeCodes(scene, equal(5))
      succeeded(await sign(1))
      assertShows((await sign(2, '--accept-disclosure')).stderr, say.weights.notAll)
      assert.equal(countsEveryBallot(scene.record()), false)
    }, SECRET))
})

describe("a draft's review at the desk", () => {
  it('offers to count every ballot beside paper', () =>
    atADesk(async (scene) => {
      const editor = await anEditor(scene)
      const { election } = editor
      const review = async (): Promise<string> =>
        (await scene.browser.open(`publish?election=${election}`)).text
      assertLacks(await review(), 'name="countEveryBallot"')
      await editor.press('save', { paper: 'yes' })
      assertShows(await review(), 'name="countEveryBallot"')

      await scene.browser.post('publish', { election, does: 'secrecy', countEveryBallot: 'yes' })
      await editor.press('save')
      assertShows(await review(), TOLD)
      await editor.publish()
      assert.equal(provisionsOf(recordOf(scene.chain, election)).leastBallots, undefined)
    }))
})
