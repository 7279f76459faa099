/**
 * The preview and the trial run of a draft: what the desk serves for them, and the stand-in for the client.
 */
import { strict as assert } from 'node:assert'
import { trialElection } from '../../../apps/desk/pages/trial/draft.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { TRIAL_CODE } from '../../../apps/office/mail/compose.ts'
import type { TrialFile } from '../../../apps/pages/trial/file.ts'
import { createTrialVoter } from '../../../apps/pages/trial/voter.ts'
import { openOwnBallots } from '../../../apps/pages/vote/receipts.ts'
import { atADesk, type DeskBrowser } from '../../support/desk/desk.ts'
import { aDraftAtTheDesk, DRAFT, formFields, wholeForm } from '../../support/desk/desk-drafts.ts'
import { assertShows, pathOf } from '../../support/desk/shows.ts'
import { letterTexts, texts } from '../../support/desk/texts.ts'

const NOW = Date.parse('2027-03-01T12:00Z')

const draftsOf = async (browser: DeskBrowser, query = ''): Promise<TrialFile> =>
  JSON.parse((await browser.open(`vote/drafts.json${query}`)).text)

describe('a draft as voters will see it', () => {
  it('has a name for everything that is still missing', () => {
    const [question] = DRAFT.questions
    const questions = [{ ...question!, question: '', answers: ['Yes', ''] }]
    const election = trialElection({ ...DRAFT, name: '', questions, closesAt: '' }, NOW, TEXTS)
    assert.equal(election.name, 'Election without a name')
    assert.deepEqual(election.questions[0]?.question, 'Question 1')
    assert.deepEqual(election.questions[0]?.answers, ['Yes', 'Answer 2'])
    assert.ok(election.closesAt > NOW)
    assert.equal(election.opensAt, Date.parse('2027-05-03T08:00+03:00'))
  })

  it('lets the browser keep its script, but no page', () =>
    atADesk(async ({ browser }) => {
      assert.match(String((await browser.open('voters.js')).headers['cache-control']), /^private, max-age=/)
      for (const path of ['vote/', 'elections'])
        assert.equal((await browser.open(path)).headers['cache-control'], 'no-store', path)
    }))

  it('is served at the desk, in frames of the desk alone', () =>
    atADesk(async ({ browser }) => {
      const election = await aDraftAtTheDesk(browser)
      const page = await browser.open('vote/')
      assertShows(page.text, ['data-mark="', texts.trial.mark])
      const policy = String(page.headers['content-security-policy'])
      for (const rule of [
        "default-src 'none'",
        "script-src 'self' 'wasm-unsafe-eval'",
        "frame-ancestors 'self'",
      ])
        assert.ok(policy.split('; ').includes(rule), rule)
      const desk = await browser.open(`draft?election=${election}`)
      assertShows(
        String(desk.headers['content-security-policy']),
        "frame-src 'self';",
        "frame-ancestors 'none'",
      )
      assert.ok(desk.text.includes(`src="vote/?election=${election}"`))
      assert.deepEqual(
        (await draftsOf(browser, `?election=${election}`)).elections,
        (await draftsOf(browser)).elections,
      )
      const results = await browser.open(`vote/results.html?election=${election}`)
      assertShows(results, texts.trial.noResults)
      assert.ok(results.text.includes(`href="./?election=${election}"`))
    }))
})

describe('the trial run', () => {
  it('begins with the letter of an invented voter, whose picture opens the page at this desk', () =>
    atADesk(async ({ browser }) => {
      const election = await aDraftAtTheDesk(browser)
      const link = `http://${browser.host}/${browser.place}/vote/#${election}/${TRIAL_CODE}`
      assert.ok((await browser.open(`trial?election=${election}`)).text.includes(`href="${link}"`))
      const letter = await browser.open(`trial-letter?election=${election}`)
      assert.ok(letter.text.includes(`<a href="${link}"`))
      assertShows(letter, ['<h1 class="trial">', letterTexts.phrases.trial])
      assert.ok(!letter.text.includes('PRIVATE'))
    }))

  it('has a letter that promises no second ballot if the draft allows only one', () =>
    atADesk(async ({ browser }) => {
      const election = await aDraftAtTheDesk(browser, { 'has-oneBallot': 'yes' })
      const { text } = await browser.open(`trial-letter?election=${election}`)
      assert.match(text, /You can vote only once/)
      assert.doesNotMatch(text, /vote again/)
    }))

  it('is done when the clerk says so, until the questions change', () =>
    atADesk(async ({ browser, restart }) => {
      const election = await aDraftAtTheDesk(browser)
      const stateOf = async (from: DeskBrowser): Promise<string | undefined> =>
        /Try it out as a voter<\/span> <span[^>]*>([^<]*)</.exec(
          (await from.open(`election?election=${election}`)).text,
        )?.[1]
      assert.equal(await stateOf(browser), '')
      assert.equal(pathOf(await browser.send('trial', { election })), 'election')
      const again = await restart()
      assert.equal(await stateOf(again), 'Done')
      const fields = formFields(await wholeForm(again, election))
      await again.send('draft', { ...fields, 'closes-time': '19:00', does: 'save' })
      assert.equal(await stateOf(again), 'Done')
      const changed = formFields(await wholeForm(again, election))
      await again.send('draft', { ...changed, 'answer-1-1': 'Of course', does: 'save' })
      assert.equal(await stateOf(again), '')
    }))

  it('leads back to the draft as long as something is missing', () =>
    atADesk(async ({ browser }) => {
      const { election = '' } = formFields((await browser.open('new')).text)
      await browser.send('new', { election, template: 'yes-no' })
      assert.equal(pathOf(await browser.open(`trial?election=${election}`)), 'draft')
    }))
})

describe('the stand-in for the client', () => {
  const election = { ...trialElection(DRAFT, NOW, TEXTS), uuid: 'trial' }
  const own = openOwnBallots(() => {
    throw new Error('no storage')
  })
  const voter = createTrialVoter(() => ({ elections: [election], code: TRIAL_CODE }), own)

  it('knows the draft as an open election, and only the false code', async () => {
    assert.deepEqual(await voter.currentElections(), [
      { uuid: 'trial', name: DRAFT.name, phase: 'open', status: 'open' },
    ])
    assert.equal((await voter.election('trial')).phase, 'open')
    const isOnRoll = async (credential: string): Promise<boolean> =>
      (await voter.ballotOf({ election: 'trial', credential })).isOnRoll
    assert.equal(await isOnRoll(TRIAL_CODE.replaceAll('-', ' ')), true)
    assert.equal(await isOnRoll(TRIAL_CODE.replace('7', '8')), false)
  })

  it('gives a receipt that only a trial accepts', async () => {
    const ballot = await voter.prepare({ election: 'trial', credential: TRIAL_CODE, answers: [[0, 1, 0]] })
    const { receipt, tracker } = await ballot.cast()
    assert.match(tracker, /^TRIAL\d{38}$/)
    own.keep({ election: 'trial', arrived: { tracker, receipt, time: NOW } })
    assert.equal((await voter.check(receipt)).counts, true)
    assert.equal((await voter.find({ election: 'trial', tracker: 'A'.repeat(43) })).isOnBoard, false)
    await assert.rejects(voter.check('{"tracker": "real"}'), { code: 'receipt-malformed' })
  })
})
