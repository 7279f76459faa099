/** Several ballot papers at the desk, from the form to the result. */

import { strict as assert } from 'node:assert'
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { utf8 } from '../../../core/base/bytes.ts'
import { choicesIn } from '../../../core/election/rules/choice.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import { elections } from '../../../core/ledger/state/state.ts'
import { undecidedStrikes } from '../../../core/ledger/tickets/tickets.ts'
import {
  countPapers,
  generated,
  openPapers,
  type PapersScene,
  SWAPPED_LIST,
  succeeded,
  voteOn,
  WARD_LIST,
  withPapers,
} from '../../support/desk/ballot-papers.ts'
import { atADesk, type DeskBrowser, PASSPHRASE as passphrase } from '../../support/desk/desk.ts'
import { beginDraft, formFields, WRITTEN } from '../../support/desk/desk-drafts.ts'
import { previewList } from '../../support/desk/lists.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { bringList } from '../../support/desk/registrar.ts'
import { assertLacks, assertShows } from '../../support/desk/shows.ts'
import { changeTexts, officeTexts, reportTexts, texts } from '../../support/desk/texts.ts'
import { helpVoter } from '../../support/desk/voter-page.ts'
import { recordOf } from '../../support/ledger/ledger-builders.ts'

const words = ({ text }: { readonly text: string }): string => text.replace(/(<[^>]+>|\s)+/g, ' ')

/** Imports a list if the page offers that, and returns the preview. */
async function bring({ browser, id: election }: PapersScene, list: string): Promise<string> {
  const page = await previewList(browser, { election, list: utf8(list) })
  await browser.send('voters', { election, does: 'take', seen: formFields(page.text).seen ?? '', passphrase })
  return words(page)
}

async function choose(browser: DeskBrowser, page: string, election: string, name: string): Promise<string> {
  const found = await browser.send(page, { election, does: 'find', name })
  return words(
    await browser.send(page, { election, voter: /name="voter" value="(\w+)"/.exec(found.text)![1]! }),
  )
}

describe('several ballot papers at the desk', () => {
  it('can be chosen by voters who log in, and count the eligible voters of the others', () =>
    atADesk(async ({ browser, chain }) => {
      const papers = [2, 3].flatMap((n) => [
        [`question-${n}`, `Seat ${n}?`],
        [`answer-${n}-1`, 'Ada'],
        [`answer-${n}-2`, 'Ben'],
        [`max-${n}`, '1'],
        [`paper-${n}`, `Ward ${n}`],
        [`chosen-${n}`, 'yes'],
      ])
      const first = await beginDraft(browser)
      const election = first.election!
      const form = { ...first, ...WRITTEN, ...Object.fromEntries(papers), lists: 'papers', 'paper-1': 'City' }
      await browser.send('draft', form)
      assertShows(
        words(await browser.open(`publish?election=${election}`)),
        officeTexts.draft['papers-choice'],
      )
      const voters = formFields((await browser.open(`draft?election=${election}&step=voters`)).text)
      await browser.send('draft', {
        ...voters,
        lists: 'papers',
        access: 'log-in',
        quorum: 'typedNumber',
        'quorum-amount': '2',
        does: 'save',
      })
      await bringList(browser, election, WARD_LIST)
      assertShows(words(await browser.open(`publish?election=${election}`)), officeTexts.terms.choosers)
      await browser.send('publish', { election, name: WRITTEN.name, passphrase })
      const companions = elections(chain.state).map(({ draft }) => companionOf(recordOf(chain, draft.uuid)))
      assert.deepEqual(choicesIn(companions[0]?.series), [1, 2])
      assert.deepEqual(
        companions.map(({ rules }) => rules?.eligible?.people),
        [5, undefined, undefined],
      )
    }))

  it('are written in one form, published together and listed once', () =>
    atADesk(async ({ browser, chain }) => {
      const questions = [2, 3, 4].flatMap((n) => [
        [`question-${n}`, `Seat ${n}?`],
        [`answer-${n}-1`, 'Ada'],
        [`answer-${n}-2`, 'Ben'],
        [`max-${n}`, '1'],
      ])
      const first = await beginDraft(browser)
      const heads = {
        lists: 'papers',
        'paper-1': 'Bridge',
        'paper-2': 'North',
        'column-2': 'Ward',
        'joins-3': 'yes',
        'joins-4': 'yes',
      }
      const wrong = await browser.send('draft', {
        ...first,
        ...WRITTEN,
        ...Object.fromEntries(questions),
        ...heads,
        does: 'check',
      })
      assertShows(wrong, officeTexts.draft['paper-audience']({ number: 2 }))
      await browser.send('draft', {
        ...formFields(wrong.text),
        ...heads,
        'values-2': '1',
        'has-spares': 'yes',
        'has-oneBallot': 'yes',
        does: 'remove-question-2',
      })
      const election = first.election!
      const preview = words(await browser.open(`publish?election=${election}`))
      assertLacks(preview, changeTexts.origin.paper())
      assertShows(
        preview,
        ['Bridge', officeTexts.terms.audience, officeTexts.terms.allVoters],
        ['North', officeTexts.terms.audience, 'Ward = 1'],
      )
      const tasks = await browser.send('publish', { election, name: WRITTEN.name, passphrase })
      assertShows(tasks, [texts.elections.next, texts.elections.tasks.voters])
      const north = memberUuid(tasks.page.split('=')[1]!, 1)
      assert.deepEqual(
        recordOf(chain, north).draft.questions.map(({ question }) => question),
        ['Seat 3?', 'Seat 4?'],
      )
      assert.equal((await browser.open('elections')).text.match(/href="election\?/g)?.length, 1)
      assert.equal(
        (await browser.open(`voters?election=${north}`)).page,
        tasks.page.replace('election?', 'voters?'),
      )
    }))

  it('have one list, one set of letters and one result page', () =>
    withPapers(async (scene) => {
      const { id: election, as, save } = scene
      let { browser } = scene
      const refused = await bring(scene, 'Name,Ward\nAda,1\nBen,1')
      assertShows(refused, officeTexts.papers.noVoters())
      assertLacks(refused, 'value="take"')
      assertShows(await bring(scene, SWAPPED_LIST), [
        'Mayor',
        officeTexts.terms.allVoters,
        '5 &lt;North&gt; Ward = 1 2 South Ward = 2 3',
      ])
      assertShows(words(await browser.send('codes', { election, passphrase })), texts.compare.done)
      await bring(scene, WARD_LIST)
      const file = await save('registers.zip', (await browser.open(`roll?election=${election}`)).bytes)
      succeeded(
        await as('registrar 2', 'roll', 'sign', election, file, '--voters', await save('own.csv', WARD_LIST)),
      )
      openPapers(scene)
      const folder = join(scene.folder, 'elections', election)
      await voteOn(scene, plainCodes(scene.folder, election), 2, 1)
      browser = await scene.restart()
      assertShows(await browser.open(`election?election=${election}`), [
        texts.elections.next,
        texts.elections.tasks.letters,
      ])
      const settings = formFields((await browser.open(`letters?election=${election}`)).text)
      await browser.send('letters', { ...settings, language: 'en', page: 'https://vote.example/' })
      assertShows(words(await browser.open(`letters-file?election=${election}&batch=1`)), 'Town day', 'Dora')
      assertShows(
        words(await helpVoter(browser, election, 'Ben')),
        ['Mayor', texts.voting.cases['not-voted']],
        ['North&gt;', texts.voting.cases.voted],
      )
      await choose(browser, 'paper', election, 'Ben')
      countPapers(scene)
      browser = await scene.restart()
      assertShows(words(await browser.send('paper', { election, does: 'twice' })), 'Ben')
      assertShows(
        words(await browser.open(`result?election=${election}`)),
        'Mayor',
        ['Yes', 0],
        'North&gt;',
        ['Yes', 1],
        'South',
        ['Yes', 0],
      )
      const recounted = await browser.send('destroy', { election, what: 'codes' })
      assertShows(words(recounted), texts.afterwards.result.isSound)
      for (const what of ['register', 'lists']) await browser.send('destroy', { election, what })
      assert.deepEqual(
        (await readdir(folder, { recursive: true })).filter((name) => /\.(?!json)/.test(name)),
        ['series-report.html'],
      )
      assertShows(
        words(await browser.open(`kept?election=${election}&file=report.html`)),
        reportTexts.series.standing({ counted: 3, all: 3 }),
        'Mayor',
        'North&gt;',
        'South',
      )
    }))

  it('are compared from one file by a second registrar, who can then strike voters off', () =>
    withPapers(async (scene) => {
      const { id: election, records } = scene
      let { browser } = scene
      const file = join(await generated(scene), 'registers.zip')
      succeeded(await scene.as('registrar 2', 'roll', 'publish', election, file))
      const form = { election, register: await readFile(file), passphrase }
      await bring(scene, SWAPPED_LIST)
      assertShows(words(await browser.send('compare', form)), 'North&gt;: Ben (13)')
      assert.ok(records().every(({ roll }) => roll === undefined))
      await bring(scene, WARD_LIST)
      await browser.send('compare', form)
      assert.ok(records().every(({ roll }) => roll !== undefined))
      openPapers(scene)
      browser = await scene.restart()
      await choose(browser, 'paper', election, 'Cy')
      await browser.send('strike', {
        ...formFields((await browser.open(`strike?election=${election}`)).text),
        passphrase,
      })
      assert.deepEqual(records().map(undecidedStrikes), [1, 0, 1])
      const list = await scene.save('paper.csv', 'Name\nCy\n')
      succeeded(await scene.as('registrar 2', 'roll', 'strike', election, list, '--register', file, '--yes'))
      countPapers(scene)
      browser = await scene.restart()
      const totals = await browser.open(`totals?election=${memberUuid(election, 2)}`)
      assert.match(
        words(totals),
        /Town day Count the paper ballots.*Mayor Paper ballots.*South Paper ballots/,
      )
    }))
})
