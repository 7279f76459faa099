/** Party lists in the desk's editor, and copies of such elections, of tallied ones and of meetings. */
import { strict as assert } from 'node:assert'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { trialElection } from '../../../apps/desk/pages/trial/draft.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { elections } from '../../../core/ledger/state/state.ts'
import { atADesk, PASSPHRASE } from '../../support/desk/desk.ts'
import { dayIn, WRITTEN } from '../../support/desk/desk-drafts.ts'
import { aCopyOf, allFields, anEditor } from '../../support/desk/draft-editor.ts'
import { assertShows, mistakeAt } from '../../support/desk/shows.ts'
import { aPortrait } from '../../support/ledger/appearance.ts'
import { extend, recordOf } from '../../support/ledger/ledger-builders.ts'
import { aTalliedPoll } from '../../support/ledger/polls.ts'

describe('the desk', () => {
  it('writes party lists, and copies them from its draft and from the network', () =>
    atADesk(async (scene) => {
      const { press, publish, stored, election, path } = await anEditor(scene, 'parties')
      assert.equal(trialElection(stored(), 0, TEXTS).questions.length, 1)
      assertShows(await press('check'), mistakeAt('answer-1-2-1'))
      await press('save', {
        'answer-1-1': 'Red',
        'paste-1-1': 'Ada\nBo\nCy',
        'answer-1-2': 'Blue',
        'answer-1-2-1': 'Ada',
      })
      const moved = await press('down-answer-1-1-1', {
        'statement-1-1-1': 'Bridges',
        'picture-1-1-1-file': aPortrait(1),
      })
      assertShows(moved.page, '#down-answer-1-1-2')
      await press('remove-answer-1-1-3')
      await press('add-answer-1-2', {
        'places-1': '3',
        'candidates-1': 'list-order',
        'unfilled-1': 'pass-on',
      })
      await press('up-answer-1-2', { 'answer-1-2-2': 'Di' })
      await publish()
      const original = recordOf(scene.chain, election)
      assert.deepEqual(original.draft.questions[0]!.answers, [
        ['Blue', 'Ada', 'Di'],
        ['Red', 'Bo', 'Ada'],
      ])
      const { rules, appearance } = companionOf(original)
      const rule = rules!.questions[0]!
      assert.deepEqual(rule, {
        ...rule,
        kind: 'lists',
        seats: 3,
        candidates: 'list-order',
        unfilled: 'pass-on',
      })
      assert.deepEqual(appearance?.questions, [{ statements: [5], pictures: [5] }])
      for (const source of ['draft', 'network']) {
        if (source === 'network') rmSync(path, { recursive: true })
        const copy = await aCopyOf(scene, election)
        await copy.press('save', WRITTEN)
        await copy.publish()
        const record = recordOf(scene.chain, copy.election)
        assert.deepEqual(record.draft.questions, original.draft.questions, source)
        assert.deepEqual(companionOf(record), companionOf(original), source)
      }
    }))

  it('copies a tallied election', () =>
    atADesk(
      async (scene) => {
        aTalliedPoll(scene.chain)
        const { draft } = [...elections(scene.chain.state)].find(({ phase }) => phase === 'tallied')!
        assertShows(await scene.browser.open(`election?election=${draft.uuid}`), 'href="new?from=')
        const copy = await aCopyOf(scene, draft.uuid)
        await copy.press('save', { ...WRITTEN, 'question-1': draft.questions[0]!.question })
        await copy.publish()
        assert.deepEqual(recordOf(scene.chain, copy.election).draft.questions, draft.questions)
      },
      { registrars: 3 },
    ))

  it('copies the settings of a meeting and the wording of its letters, but not its times', () =>
    atADesk(async ({ browser, chain, folder }) => {
      extend(chain, [], Date.now())
      const settings = { name: 'Assembly', motions: '7', leastVoters: '40', spares: '0', oneBallot: 'yes' }
      const typed = { ...WRITTEN, 'opens-date': dayIn(3), 'closes-date': dayIn(3), passphrase: PASSPHRASE }
      const empty = allFields((await browser.open('new-meeting')).text)
      const tasks = await browser.send('new-meeting', { ...empty, ...typed, ...settings })
      const copy = allFields((await browser.open(/new-meeting\?from=\w+/.exec(tasks.text)![0])).text)
      const from = [...elections(chain.state)][0]?.draft.uuid ?? ''
      assert.deepEqual(copy, { ...empty, ...settings, from, election: copy.election!, place: copy.place! })

      const journalOf = (uuid = ''): string => join(folder, 'elections', uuid, 'journal.json')
      const letters = { language: 'en', page: 'Old hall', contact: '', sender: 'The board' }
      const letterTexts = { 'en plain': 'Dear member: {credential}' }
      mkdirSync(dirname(journalOf(from)), { recursive: true })
      writeFileSync(journalOf(from), JSON.stringify({ version: 1, letters, letterTexts }))
      await browser.send('new-meeting', { ...copy, ...typed })
      const copied = JSON.parse(readFileSync(journalOf([...elections(chain.state)][1]?.draft.uuid), 'utf8'))
      assert.deepEqual(
        [copied.letters, copied.letterTexts],
        [{ ...letters, page: '', date: '' }, letterTexts],
      )
    }))
})
