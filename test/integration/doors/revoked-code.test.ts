/** A revoked code votes on a corrected ballot paper. Its ballot never decides unnoticed, at any door. */

import { strict as assert } from 'node:assert'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { TEXTS as VERDICT_TEXTS } from '../../../apps/locales/compiled/verdict.ts'
import { say } from '../../../apps/office/base/diagnostics/message.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { credentialSecret, publicCredential } from '../../../core/election/voters/credentials.ts'
import { countsEveryBallot } from '../../../core/ledger/record/secrecy.ts'
import { awaitsCount } from '../../../core/ledger/record/status.ts'
import { type PapersScene, succeeded, WARD_LIST } from '../../support/desk/ballot-papers.ts'
import { change, correctPaper, makeKey, registerOf, withOpenPapers } from '../../support/desk/corrections.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { sharedScene } from '../../support/desk/shared-scene.ts'
import { codesIn } from '../../support/desk/spares.ts'
import {
  commandPreview,
  DOORS,
  FRONT_ENDS,
  libraryPreview,
  singleSubject,
} from '../../support/doors/doors.ts'
import { ANY, assertFails, assertShows, type Expected, withCode } from '../../support/doors/outcomes.ts'
import { withFrontEnds, withReaders } from '../../support/doors/scene.ts'
import { CANDIDATES } from '../../support/doors/stories.ts'
import { type Answer, doubtsIn } from '../../support/doors/words.ts'
import { agreeOn, decryptBy, RELEASE } from '../../support/ledger/endings.ts'
import { beleniosOf, cast, extend, recordOf, seededRandom } from '../../support/ledger/ledger-builders.ts'
import { aPerson, runCommand } from '../../support/processes/command-line.ts'

interface CorrectedScene extends PapersScene {
  readonly copy: string
}

const withScene = sharedScene<[CorrectedScene]>((use) =>
  withOpenPapers(async (scene) => {
    const copy = await voteWithRevokedCode(scene)
    extend(scene.chain, [], recordOf(scene.chain, copy).draft.closesAt)
    await use({ ...scene, copy })
  }),
)

const keyFileOf = ({ folder }: PapersScene): string => join(dirname(folder), 'registrar 2.key')

/**
 * Replaces Cy's code while the mayor's copy waits for its roll, and returns the uuid of the copy. Ben votes for
 * Voss, and Dora for Haddad. Cy's old code votes for Voss, too.
 */
async function voteWithRevokedCode(scene: PapersScene, fields: object = {}): Promise<string> {
  const { id, chain, folder } = scene
  const replace = () => change(scene, 'replace', id, 'Cy', ...registerOf(scene, id))
  const copy = await correctPaper(scene, 0, WARD_LIST, undefined, replace, {
    questions: [{ question: 'Mayor?', answers: CANDIDATES, min: 1, max: 1, seats: 1 }],
    quorum: 'at least 1/2 of eligible voters',
    ...fields,
  })
  makeKey(scene, copy)
  extend(chain, [], recordOf(chain, copy).draft.opensAt)

  const [, , ben, cy, dora] = codesIn(plainCodes(folder, id, 'credentials.csv'))
  for (const code of [ben, cy, dora]) {
    assert.ok(code)
    const answers = [code === dora ? [0, 1] : [1, 0]]
    const ballot = createBallot(
      beleniosOf(chain, copy),
      credentialSecret(copy, code),
      answers,
      seededRandom(code),
    )
    extend(chain, [cast(unwrap(ballot))])
  }
  return copy
}

async function warningsOf(scene: PapersScene, ...args: readonly string[]): Promise<readonly string[]> {
  return commandPreview(await scene.as('registrar 2', ...args)).problems
}

describe('the release of ballot papers on which a revoked code has voted', () => {
  it('has the same problems at every front end, under every id, and as a closing', () =>
    withScene((scene) =>
      withFrontEnds(scene, async (ends) => {
        const { id, copy, records } = scene
        const closing = await warningsOf(scene, 'change', 'closing', id, '--now')
        assertShows(
          closing.join('\n'),
          say.ending.revoked({ name: ANY }),
          say.spares.quorum({ name: 'Mayor', before: '3', after: '2' }),
        )

        const planned = await libraryPreview(ends, ends.registrar.planChange(id, { kind: 'close' }))
        // The library gives the problems that need acceptance apart from its warnings.
        assert.deepEqual(planned.problems.toSorted(), closing.toSorted())
        for (const asked of [
          id,
          copy,
          ...records()
            .slice(2)
            .map(({ draft }) => draft.uuid),
        ])
          for (const [name, preview] of Object.entries(FRONT_ENDS)) {
            const { problems } = await preview(ends, 'release', { id: asked, home: asked })
            assert.deepEqual(problems.toSorted(), closing.toSorted(), `${asked} at the ${name}`)
          }
      }),
    ))

  it('removes that ballot first, so that every door finds the tie of the valid codes', () =>
    withScene(async (scene) => {
      const { id, chain, folder, copy } = scene
      const browser = await scene.restart()
      await browser.sign(await browser.open(`release?election=${id}`))

      const [packed, own] = [
        plainCodes(folder, id, 'registers.zip'),
        plainCodes(folder, copy, 'register.csv'),
      ]
      const files = ['--register', packed, '--other-registers', own, '--out', `${folder}-voted.csv`]
      assertShows(succeeded(await scene.as('', 'roll', 'voted', id, ...files)), '3 of 5')
      await withFrontEnds(scene, async ({ registrar, browser: clerk }) => {
        const plan = await registrar.planRelease(id)
        await assert.rejects(plan.sign(), withCode('not-accepted', 'revoked-ballot'))
        const removal = await plan.sign({ accept: ['revoked-ballot'] })
        assert.deepEqual(
          [removal.isMade, removal.requests.map(({ change, state }) => [change.kind, state])],
          [false, [['remove', 'made']]],
        )
        assert.deepEqual(await registrar.requests(id), [])
        // The removal leaves two ballots, but the election counts every ballot.
        assert.ok(countsEveryBallot(recordOf(chain, copy)))
        assert.deepEqual(await warningsOf(scene, 'election', 'release', id), [])
        await (await registrar.planRelease(id)).sign()
        await clerk.sign(await clerk.open(`release?election=${id}`))
      })
      extend(chain, [])
      while (recordOf(chain, copy).phase === 'sorting') extend(chain, [])
      decryptBy(chain, copy, ['trustee 1'])

      await withReaders(scene, async (readers) => {
        // `count` takes only rankings and grades.
        for (const [name, ask] of Object.entries(DOORS).filter(([door]) => door !== 'count')) {
          const { claims, lacks } = await ask(readers, singleSubject(copy))
          assert.deepEqual(claims, name === 'audit' && lacks.length > 0 ? [] : ['tied'], name)
        }
      })
    }))

  it('leaves no winner at any door if the ballot was not removed, until a declaration accepts it', () =>
    withScene(async (scene) => {
      const { id, chain, copy } = scene
      const others = scene.records().filter(awaitsCount)
      agreeOn(chain, [...others.map(({ draft }) => draft.uuid), copy], RELEASE)
      extend(chain, [])
      while (recordOf(chain, copy).phase === 'sorting') extend(chain, [])
      decryptBy(chain, copy, ['trustee 1'])
      // An archive shows no other election.
      const doors = Object.entries(DOORS).filter(([door]) => !['audit', 'count'].includes(door))
      const expectAnswer = (answer: Answer) =>
        withReaders(scene, async (readers) => {
          for (const [name, ask] of doors)
            assert.deepEqual(await ask(readers, singleSubject(copy)), answer, name)
          const { members = [] } = await readers.voter.decision(id)
          assert.equal(members[0]?.decision?.uncertain?.revoked, answer.lacks.length > 0 ? 1 : undefined)
        })

      await expectAnswer({ claims: [], lacks: ['uncertain'] })
      await withFrontEnds(scene, async (ends) => {
        for (const [name, preview] of Object.entries(FRONT_ENDS)) {
          const { text } = await preview(ends, 'declare', { id: copy, home: id })
          assert.deepEqual(doubtsIn(text), ['difference-open'], name)
          assertShows(text, VERDICT_TEXTS.uncertain.revoked({ number: '1' }))
          assert.doesNotMatch(text, /void/i, name)
        }
      })

      for (const by of [1, 2])
        succeeded(
          await scene.as(
            `registrar ${by}`,
            'election',
            'declare',
            copy,
            '--accept-difference',
            '--reason',
            'Ruled so',
            '--yes',
          ),
        )
      await expectAnswer({ claims: ['Voss'], lacks: [] })
    }))

  it('says that the ballots stay sealed, if the removal follows an early closing', () =>
    withOpenPapers(async (scene) => {
      const { id, chain } = scene
      const earliest = Math.ceil(Date.now() / 1000) * 1000 + 1_000_000
      const terms = { earliestClosing: isoTime(earliest), leastVoters: 3 }
      const copy = await voteWithRevokedCode(scene, terms)
      agreeOn(chain, copy, { kind: 'move', from: recordOf(chain, copy).draft.closesAt, to: earliest })
      extend(chain, [], earliest)

      await withFrontEnds(scene, async (ends) => {
        const expectWarning = async (warning: Expected) => {
          for (const preview of Object.values(FRONT_ENDS)) {
            const { problems, text } = await preview(ends, 'release', { id: copy, home: copy })
            assertShows([...problems, text].join(), warning)
          }
        }
        await expectWarning(say.consequences['ballots-too-few']({ names: ANY, count: 2, isMovable: true }))
        await ends.browser.sign(await ends.browser.open(`release?election=${id}`))
        await (await ends.registrar.planRelease(copy)).sign({ accept: ['revoked-ballot'] })
        await expectWarning(say.consequences['count-sealed']({ names: ANY, count: 2 }))
      })
      const others = scene.records().filter(awaitsCount)
      for (const uuid of [...others.map(({ draft }) => draft.uuid), copy]) agreeOn(chain, uuid, RELEASE)
      extend(chain, [])
      while (recordOf(chain, copy).phase === 'sorting') extend(chain, [])

      const { voted, reconciliation } = recordOf(chain, copy)
      assert.deepEqual([voted, reconciliation?.sealed?.ballots], [0, 2])
    }))

  it('warns without the registers, and takes them under the id of the copy', () =>
    withScene(async (scene) => {
      const { id, chain, copy } = scene
      rmSync(`${keyFileOf(scene)}.paths`)
      const release = (by: number, ...more: readonly string[]) =>
        scene.as(`registrar ${by}`, 'election', 'release', copy, '--yes', '--json', ...more)
      const unchecked = await release(2)
      assertShows(unchecked.stderr, '--register', say.ending.mayBeRevoked)

      const registers = [...registerOf(scene, id), registerOf(scene, copy)[1]!]
      assert.equal(JSON.parse(succeeded(await release(1, ...registers))).made, false)
      assert.equal(recordOf(chain, copy).voted, 3)
      succeeded(await release(2, ...registers))
      assert.equal(recordOf(chain, copy).voted, 2)
    }))

  it('asks at the terminal for the removal, and again for the release', () =>
    withScene(async (scene) => {
      const { id, chain, folder, copy, peer } = scene
      const registers = [...registerOf(scene, id), registerOf(scene, copy)[1]!]
      succeeded(await scene.as('registrar 1', 'election', 'release', id, '--yes', ...registers))
      const signer = ['--genesis', join(folder, 'genesis.json'), '--peer', peer, '--key', keyFileOf(scene)]

      const { stderr } = await runCommand(['election', 'release', id, ...signer], '', aPerson('yes', 'no'))

      assertFails(stderr, 'not-confirmed')
      assert.equal(recordOf(chain, copy).voted, 2)
    }))

  it('refuses a further signature while a revoked code has a ballot, and signs nothing else', () =>
    withScene(async (scene) => {
      const { id, chain, copy } = scene
      const asked = await scene.as('registrar 1', 'election', 'release', id, '--yes', '--json')
      const { request } = JSON.parse(succeeded(asked)).requests[0]
      const before = recordOf(chain, copy)

      const signed = await scene.as('registrar 2', 'change', 'sign', id, request, '--yes')

      assertFails(
        signed,
        'change-invalid',
        'Cy',
        'psephos election release',
        say.ending.revoked({ name: ANY }),
      )
      await withFrontEnds(scene, ({ registrar }) =>
        assert.rejects(registrar.planSignature(id, request), { code: 'change-invalid' }),
      )
      assert.deepEqual(recordOf(chain, copy), before)
    }))

  it('says if a noted register has changed, or could not be checked', () =>
    withScene(async (scene) => {
      const notes = `${keyFileOf(scene)}.registers`
      const warnings = async () => (await warningsOf(scene, 'election', 'release', scene.id)).join('\n')

      writeFileSync(notes, readFileSync(notes, 'utf8').replace(/\w+$/gm, 'other'))
      assertShows(await warnings(), say.ending.mayBeRevoked)
      rmSync(notes)
      assertShows(await warnings(), 'Cy')
    }))

  it('can be signed if the revoked code is that of the last voter, who cannot be removed', () =>
    withScene(async (scene) => {
      const { id, chain, folder, copy } = scene
      for (const code of codesIn(plainCodes(folder, id, 'credentials.csv')).filter((_, i) => i !== 3))
        agreeOn(chain, copy, { kind: 'remove', credential: publicCredential(credentialSecret(copy, code)) })

      await withFrontEnds(scene, async ({ registrar }) => {
        const plan = await registrar.planRelease(id)
        await assert.rejects(plan.sign({ accept: ['revoked-ballot'] }), withCode('not-accepted', 'Cy'))
        const { requests } = await plan.sign({ accept: ['revoked-ballot-counts', 'left-out'] })
        assert.equal(requests[0]?.change.kind, 'release')
      })
    }))

  it('takes no registers for a plain election', () =>
    withScene(async (scene) => {
      const { questions } = scene.records()[0]!.draft
      const draft = { name: 'Plain', questions, opensAt: '+2h', closesAt: '+3h' }
      const file = await scene.save('plain.json', JSON.stringify(draft))
      const drafted = await scene.as('administrator 1', 'election', 'draft', file, '--json')
      const { election } = JSON.parse(succeeded(drafted))

      const { stderr } = await scene.as('registrar 2', 'election', 'release', election, '--register', file)

      assertFails(stderr, 'usage', 'registers')
    }))
})
