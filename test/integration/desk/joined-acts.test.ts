/** One click strikes off, signs the paper totals and releases the count. The second registrar uses commands. */
import { strict as assert } from 'node:assert'
import { agreedTotals } from '../../../core/ledger/paper/paper-totals.ts'
import { votersOnPaper } from '../../../core/ledger/record/course.ts'
import { undecidedStrikes } from '../../../core/ledger/tickets/tickets.ts'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import { atADesk, type DeskReply, PASSPHRASE as passphrase } from '../../support/desk/desk.ts'
import { formFields } from '../../support/desk/desk-drafts.ts'
import { aPaperElection, MAYOR } from '../../support/desk/paper-ballots.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { bringList } from '../../support/desk/registrar.ts'
import { sharedScene } from '../../support/desk/shared-scene.ts'
import { assertShows, pathOf } from '../../support/desk/shows.ts'
import { assertStaleSignsNothing } from '../../support/desk/signing.ts'
import { codesIn, type SparesScene, withSpares } from '../../support/desk/spares.ts'
import { officeTexts, texts } from '../../support/desk/texts.ts'
import { agreeOn } from '../../support/ledger/endings.ts'
import { extend, QUESTIONS } from '../../support/ledger/ledger-builders.ts'

const LIST = 'Name\nAda\nBen\nCy\nDora\nDora Lee\nEva\nFay\n'

const words = ({ text }: DeskReply): string => text.replace(/(<[^>]+>|\s)+/g, ' ')

/** The voting has ended. Ada, Ben and Cy have voted online. */
const withClosedVote = sharedScene<[SparesScene]>((use) =>
  withSpares(
    async (scene) => {
      const { browser, chain, folder, uuid: election } = scene
      const file = (name: string): string => plainCodes(folder, election, name)
      await bringList(browser, election, LIST)
      await browser.send('codes', { election, passphrase })
      const lists = ['--voters', await scene.save('list.csv', LIST), '--register', file('register.csv')]
      succeeded(await scene.as('registrar 2', 'roll', 'sign', election, file('roll.json'), ...lists))
      scene.open()
      for (const code of codesIn(file('credentials.csv')).slice(0, 3)) scene.vote(code)
      extend(chain, [], scene.record().draft.closesAt)
      await use(scene)
    },
    { paper: true, reconcile: true },
  ),
)

/** The second registrar strikes off these voters, and signs one vote for each answer. */
async function signAsSecond(scene: SparesScene, ...names: readonly string[]): Promise<void> {
  const station = await scene.save('station.csv', `Name\n${names.join('\n')}\n`)
  const register = ['--register', plainCodes(scene.folder, scene.uuid, 'register.csv')]
  succeeded(await scene.as('registrar 2', 'roll', 'strike', scene.uuid, station, ...register, '--yes'))
  agreeOn(scene.chain, scene.uuid, { kind: 'totals', totals: { ballots: 2, counts: [[1n, 1n]] } }, [
    'registrar 2',
  ])
}

function tick({ browser, uuid: election }: SparesScene, name: string): Promise<DeskReply> {
  return browser.send('paper', { election, does: 'tick', name })
}

/** Ticks off these voters, and types one vote for each answer. Returns the next page. */
async function count(scene: SparesScene, ...names: readonly string[]): Promise<DeskReply> {
  const { browser, uuid: election } = scene
  await browser.send('unlock', { passphrase, next: 'elections' })
  for (const name of names) await tick(scene, name)
  const form = formFields((await browser.open(`totals?election=${election}`)).text)
  const totals = { ballots: '2', 'votes-1-1': '1', 'votes-1-2': '1' }
  return browser.post('totals', { ...form, ...totals, does: 'type' })
}

/** Returns the numbers of agreed and unfinished strikes, of agreed paper ballots, and of signatures under a release. */
function progressIn(scene: SparesScene): readonly (number | undefined)[] {
  const record = scene.record()
  const release = record.requests?.waiting.find(({ act }) => act.kind === 'release')
  return [
    votersOnPaper(record),
    undecidedStrikes(record),
    agreedTotals(record)?.ballots,
    release?.signers.length,
  ]
}

describe('the signature under paper totals', () => {
  it('strikes off and releases the count, if it is the last one and ballots and strikes agree', () =>
    withClosedVote(async (scene) => {
      await signAsSecond(scene, 'Eva', 'Fay')
      const page = await count(scene, 'Eva', 'Fay')
      assert.match(
        words(page),
        /sheet: .* Yes 1 .*Eva.*Fay.* 3 3 2 2 .*nobody can be struck off.*is then final/,
      )
      await scene.browser.sign(page)
      assert.deepEqual(progressIn(scene), [2, 0, 2, 1])
    }))

  it('releases nothing if the registrar says so, or is the first to sign', async () => {
    await withClosedVote(async (scene) => {
      await signAsSecond(scene, 'Eva', 'Fay')
      await count(scene, 'Eva', 'Fay')
      await scene.browser.sign(await scene.browser.open(`totals?election=${scene.uuid}&release=no`))
      assert.deepEqual(progressIn(scene), [2, 0, 2, undefined])
    })
    await withClosedVote(async (scene) => {
      const next = await scene.browser.sign(await count(scene, 'Eva', 'Fay'))
      assert.match(words(next), /Save the file for/)
      assert.deepEqual(progressIn(scene), [0, 2, undefined, undefined])
    })
  })

  it('signs nothing if another voter is ticked off than the page has shown', () =>
    withClosedVote(async (scene) => {
      const page = await count(scene, 'Eva', 'Fay')
      const again = await assertStaleSignsNothing(scene, page, async () => {
        const { text } = await scene.browser.open(`paper?election=${scene.uuid}`)
        await scene.browser.send('paper', {
          election: scene.uuid,
          voter: formFields(text).voter!,
          does: 'untick',
        })
        await tick(scene, 'Dora Lee')
      })
      assertShows(words(again), 'Dora Lee')
    }))

  it('stops before the release if the other registrar has struck off somebody else', () =>
    withClosedVote(async (scene) => {
      await signAsSecond(scene, 'Eva', 'Dora Lee')
      const next = await scene.browser.sign(await count(scene, 'Eva', 'Fay'))
      assertShows(words(next), officeTexts.ending.notReleased)
      assert.deepEqual(progressIn(scene), [1, 2, 2, undefined])
    }))

  for (const [reason, names] of [
    ['discard an online ballot', ['Ada', 'Fay']],
    ['do not fit the ballots', ['Fay']],
  ] as const)
    it(`leaves strikes to their own page if they ${reason}`, () =>
      withClosedVote(async (scene) => assert.equal(pathOf(await count(scene, ...names)), 'strike')))
})

describe('the page of paper voters', () => {
  it('ticks off a whole name at once, and asks about any other', () =>
    withClosedVote(async (scene) => {
      await scene.browser.send('unlock', { passphrase, next: 'elections' })
      assertShows(words(await tick(scene, 'Fa')), texts.paper.found({ count: 1 }))
      assertShows(words(await tick(scene, 'Dora')), texts.paper.found({ count: 2 }))
      assertShows(words(await tick(scene, 'dora lee')), [texts.paper.waiting({ count: 1 }), 'Dora Lee'])
      assertShows(words(await tick(scene, 'Dora Lee')), texts.paper.isTicked)
    }))

  it('prints a ballot paper, and a counting sheet in the order of the form, whose errors name their fields', () =>
    atADesk(async ({ browser, chain }) => {
      const questions = [MAYOR, { ...QUESTIONS[0]!, blank: true }]
      const election = aPaperElection(chain, { draft: { questions } })
      const form = await browser.open(`totals?election=${election}`)
      const order = /in the box.*mayor\?.*Ada Ben &lt;Cy&gt;.*Invalid ballots.* Yes No Blank Invalid ballots/
      assert.match(words(form), order)
      assert.match(words(await browser.open(`paper-forms?election=${election}&sheet=yes`)), order)
      assertShows(
        words(await browser.open(`paper-forms?election=${election}`)),
        officeTexts.terms.rule.rank,
        'Ada Ben',
        ['Yes', 'No'],
      )

      const wrong = await browser.post('totals', { ...formFields(form.text), does: 'type' })
      const errors = wrong.text.match(/(?<=<li><a href="#[\w-]+">)[^<]*/g)!
      assert.deepEqual([errors.length, new Set(errors).size], [4, 4])
    }))
})
