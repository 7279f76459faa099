/** Changed plans and a meeting, on a telephone. Peers answer from the test's chain. */
import assert from 'node:assert/strict'
import type { Page } from 'playwright-core'
import { byDepth } from '../../support/basics/depth.ts'
import { assertVotersScreen, atHeading } from '../../support/browser/screen.ts'
import { aClosedMayor, aFailedCount, countMayor, declareMayor } from '../../support/client/declared.ts'
import {
  ADA,
  aMeetingWithCodes,
  aVoterOn,
  BEN,
  COPY,
  CY,
  change,
  correct,
  openWithCodes,
  replaceCode,
  SPARE,
} from '../../support/client/voters-with-codes.ts'
import { atSecond, RANGE } from '../../support/ledger/changes.ts'
import { RULED_QUESTIONS } from '../../support/ledger/companions.ts'
import { releaseAndCount } from '../../support/ledger/endings.ts'
import { aChainOfVersion, closeElection, extend } from '../../support/ledger/ledger-builders.ts'
import { chooseYes, onTestChains, press, sees, start, textOf, warnsOfLeaving } from './on-chain.ts'

const REASON = 'The reason: The board has decided so'
const RULES = 'Rules and security of this vote'

async function castYes(page: Page): Promise<void> {
  await chooseYes(page)
  await press(page, 'Cast my ballot')
}

/** Copies the tracker with the clipboard's interface, then without it, and then without the older command. */
async function assertCopiesTracker(page: Page): Promise<void> {
  const tracker = await page.locator('.tracker').innerText()
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  const clipboard = await page.evaluateHandle(() => navigator.clipboard)

  for (const _ of ['with TLS', 'without TLS']) {
    await clipboard.evaluate((one) => one.writeText('something else'))
    await page.evaluate(() => document.getElementById('copied')?.remove())
    await press(page, 'Copy the number')
    await sees(page, 'The number is copied')
    assert.equal(await clipboard.evaluate((one) => one.readText()), tracker)
    await page.evaluate(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard'))
  }

  await page.evaluate('document.execCommand = () => false; getSelection().empty()')
  await press(page, 'Copy the number')
  await sees(page, 'you can copy it yourself')
  assert.equal(await page.evaluate(() => String(getSelection())), tracker)
}

describe("the voters' page when plans change", () => {
  const visiting = onTestChains()

  it('takes back "it counts" after a cancellation, and leads old letters to the copy', () =>
    visiting(async (chain, page, open) => {
      const uuid = openWithCodes(chain, { timeZone: 'UTC' })
      await open(`${uuid}/${ADA}`)
      await start(page)
      await page.getByLabel('Yes').waitFor()
      assert.ok(!(await warnsOfLeaving(page)))
      await chooseYes(page)
      const asked = page.waitForEvent('dialog')
      await page.evaluate(() => void setTimeout(() => location.reload()))
      await (await asked).dismiss()
      await press(page, 'Cast my ballot')
      await atHeading(page, 'You have voted')
      assert.ok(!(await warnsOfLeaving(page)))
      await assertCopiesTracker(page)
      change(chain, uuid, { kind: 'cancel' })
      await page.reload()
      await sees(page, 'This vote was cancelled', REASON)
      assert.equal(await page.locator('.done').count(), 0)
      correct(chain, uuid, [ADA, CY])
      await open(`${uuid}/${BEN}`)
      await page.getByText(RULES).click()
      await sees(page, 'vote again', REASON)
      await start(page)
      await sees(page, 'wait for a new letter')
      await open(`${uuid}/${ADA}`)
      await start(page)
      await castYes(page)
      await sees(page, 'You have voted', 'Corrected')
      await press(page, 'Go to the first page')
      await sees(page, 'Voted online: 1 of 2')
      assert.doesNotMatch(await textOf(page), /vote again/)
    }))

  for (const hasBallot of [true, false])
    it(`needs no scrolling to start an extended copy, ${hasBallot ? 'with' : 'without'} "vote again"`, () =>
      visiting(async (chain, page, open) => {
        const terms = {
          provisions: { closing: { ...RANGE, earliest: atSecond(18) } },
          appearance: { organiser: { name: 'Marlbrook Town Council' } },
        }
        const election = openWithCodes(chain, terms)
        const voter = await aVoterOn(chain)
        if (hasBallot) await voter.cast({ election, credential: ADA, answers: [[1, 0]] })
        await voter.close()
        change(chain, election, { kind: 'cancel' })
        const description = `${'Elect two councillors. '.repeat(9)}\n\nTel. 01632 960123`
        const copy = {
          uuid: COPY,
          name: 'Marlbrook council election 2026',
          description,
          opensAt: atSecond(14),
        }
        openWithCodes(chain, { ...terms, corrects: election }, copy)
        change(chain, COPY, { kind: 'move', from: atSecond(20), to: atSecond(200) })
        await page.setViewportSize({ width: 375, height: 667 })
        await open(`${election}/${ADA}`)
        await sees(page, 'Voting was extended.')
        assert.equal((await textOf(page)).includes('vote again'), hasBallot)
        assert.deepEqual(await page.locator('a[href^="tel:"]').allInnerTexts(), ['01632 960123'])
        await assertVotersScreen(page, hasBallot ? 'corrected' : 'extended')
        for (const language of ['en', 'ja']) {
          await page.locator('#language').selectOption(language)
          const { y, height } = (await page.locator(`#start:lang(${language})`).boundingBox())!
          assert.ok(y + height <= 667, `the button ends at ${y + height} px in ${language}`)
          assert.doesNotMatch(await textOf(page), /。 /)
        }
      }))

  for (const version of byDepth([5], [4, 5]))
    it(`explains one ballot only, a spare, a replaced code, a wait and a moved closing in version ${version}`, () =>
      visiting(async (chain, page, open) => {
        const uuid = openWithCodes(chain, { provisions: { oneBallot: true, spares: 1, closing: RANGE } })
        await open(`${uuid}/${SPARE}`)
        await start(page)
        await sees(page, 'spare code that is not valid yet')
        await open(`${uuid}/${ADA}`)
        await start(page)
        await chooseYes(page)
        await sees(page, 'You can cast only one ballot')
        await press(page, 'Cast my ballot')
        await atHeading(page, 'You have voted')
        assert.doesNotMatch(await textOf(page), /again|change/i)
        await open()
        await start(page, ADA)
        await atHeading(page, 'You have already voted')
        assert.equal(await page.locator('main button').count(), 0)
        replaceCode(chain, uuid, ADA)
        await open(`${uuid}/${ADA}`)
        await press(page, 'Show my receipt')
        await sees(page, 'Its voting code is no longer valid')
        await open(`${uuid}/${SPARE}`)
        await start(page)
        await chooseYes(page)
        extend(chain, [], atSecond(100))
        await press(page, 'Cast my ballot')
        await sees(page, 'Your ballot was not cast', 'The count waits', 'can reopen the vote')
        await assertVotersScreen(page, 'held')
        assert.ok(!(await warnsOfLeaving(page)))
        change(chain, uuid, { kind: 'move', from: atSecond(20), to: atSecond(200) })
        await press(page, 'Go to the first page')
        await page.getByText(RULES).click()
        await sees(page, 'was moved from', REASON, 'earlier than planned', 'You can vote until')
      }, aChainOfVersion(version)))

  it('says why the count waits, and whether the result is provisional or declared', () =>
    visiting(async (chain, page, open) => {
      const { uuid } = aClosedMayor(chain)
      await open(uuid)
      await sees(page, 'waits until the registrars release it', 'The wait ends by itself')
      assert.doesNotMatch(await textOf(page), /reopen/)
      await assertVotersScreen(page, 'closed')
      countMayor(chain, uuid)
      await open(uuid)
      await sees(page, 'Provisional result')
      declareMayor(chain, uuid)
      await open(uuid)
      await sees(page, 'Result declared', 'See the result')
    }))

  it('says of each ballot what counts now: by its link, after a late change, and after the result', () =>
    visiting(async (chain, page, open) => {
      const uuid = openWithCodes(chain, { provisions: { paper: true, release: true } }, { name: 'Bridge' })
      const voteAs = async (code: string): Promise<string> => {
        await open(`${uuid}/${code}`)
        await start(page)
        await castYes(page)
        await atHeading(page, 'You have voted')
        return page.locator('.tracker').innerText()
      }
      const replaced = await voteAs(BEN)
      const other = await aVoterOn(chain)
      await other.cast({ election: uuid, credential: BEN, answers: [[0, 1]] }).finally(other.close)
      await open(`${uuid}/${BEN}`)
      await sees(page, 'A later ballot counts instead', 'Vote again while the vote is open', 'As of')
      await assertVotersScreen(page, 'replaced-at-start')

      const counting = await voteAs(ADA)
      await open(`${uuid}/${ADA}`)
      for (const name of ['Change my vote', 'Continue', 'Change my vote']) await press(page, name)
      await chooseYes(page)
      closeElection(chain, uuid)
      await press(page, 'Cast my ballot')
      await sees(page, 'came too late', 'Your earlier ballot still counts', 'Bridge', counting)
      assert.doesNotMatch(await textOf(page), /on paper/)
      await assertVotersScreen(page, 'late-change')

      releaseAndCount(chain, uuid)
      const check = async (tracker: string): Promise<void> => {
        await open()
        await press(page, 'Check my ballot')
        await page.locator('#receipt-text').fill(tracker)
        await page.locator('main form .actions button').first().click()
      }
      await check(counting)
      await sees(page, 'Your ballot counts', 'Bridge', 'As of', 'This answer is final, unless')
      await check(replaced)
      await sees(page, 'A later ballot counts instead')
      assert.doesNotMatch(await textOf(page), /Vote again/)
      for (const typo of [
        counting.replace(/^./, (letter) => (letter === 'A' ? 'B' : 'A')),
        counting.slice(1),
      ]) {
        await check(typo)
        await page.getByRole('link', { name: 'Look for a typing error' }).waitFor()
      }
    }))

  it('names the minimum before the casting, and later says that the ballot stayed sealed', () =>
    visiting(async (chain, page, open) => {
      const uuid = openWithCodes(chain, { provisions: { paper: true, release: true, leastBallots: 2 } })
      await open(`${uuid}/${ADA}`)
      await start(page)
      await chooseYes(page)
      await sees(page, 'For secrecy, fewer than 2 ballots')
      await assertVotersScreen(page, 'minimum')
      await press(page, 'Cast my ballot')
      await page.locator('.done').waitFor()
      closeElection(chain, uuid)
      releaseAndCount(chain, uuid)
      for (const way of ['first', 'last'] as const) {
        await open(`${uuid}/${ADA}`)
        await press(page, 'Check my ballot')
        await page.locator('main form .actions button')[way]().click()
        await atHeading(page, 'Your ballot stayed sealed')
      }
    }))

  it('says why a count has failed', () => {
    const { chain, uuid } = aFailedCount()
    return visiting(async (_, page, open) => {
      await open(uuid)
      await sees(page, 'too few ballots were cast', 'Keep your letter')
      await assertVotersScreen(page, 'failed')
    }, chain)
  })

  it('marks withdrawn candidates, and says what becomes of their votes', () =>
    visiting(async (chain, page, open) => {
      const questions = [RULED_QUESTIONS[2]!, RULED_QUESTIONS[0]!]
      const uuid = openWithCodes(chain, { provisions: { withdrawals: true } }, { questions })
      await open(`${uuid}/${ADA}`)
      await sees(page, 'You can vote until')
      for (const question of [0, 1]) change(chain, uuid, { kind: 'withdraw', question, answer: 1 })
      await start(page)
      await sees(page, 'Has withdrawn: Green', REASON, 'later choices move up')
      await page.getByRole('checkbox', { name: 'Green withdrawn' }).check()
      await assertVotersScreen(page, 'withdrawn')
      await press(page, 'Continue')
      await page.getByRole('radio', { name: 'withdrawn' }).check()
      await press(page, 'Continue')
      await sees(page, 'Check your choices', 'your ballot stays valid')
    }))

  it('follows a meeting to each motion and its verdict, and leaves a motion that is cancelled', () =>
    visiting(async (chain, page, open) => {
      const meeting = aMeetingWithCodes(chain, { appearance: { organiser: { name: 'Rowers' } } })
      await open(`${meeting.id}/${ADA}`)
      await sees(page, 'The meeting is set for')
      await start(page)
      await sees(page, 'Keep this page open')
      const election = meeting.word(1)
      change(chain, election, { kind: 'open' })
      await sees(page, 'Choose one answer')
      assert.doesNotMatch(await textOf(page), /Question 1|ballot paper|is a vote for/)
      await assertVotersScreen(page, 'motion')
      await castYes(page)
      await sees(page, 'Your ballot has arrived, and it counts')
      const others = await aVoterOn(chain)
      await others.cast({ election, credential: BEN, answers: [[1, 0]] })
      await others.cast({ election, credential: CY, answers: [[0, 1]] })
      await others.close()
      meeting.count(election)
      assert.match(await page.locator('.verdict').innerText(), /Yes: 2\s+No: 1/)
      assert.match(await page.locator('header').innerText(), /Rowers/)
      await sees(page, 'Provisional result')
      await assertVotersScreen(page, 'verdict')
      const second = meeting.word(2)
      change(chain, second, { kind: 'open' })
      await chooseYes(page)
      change(chain, second, { kind: 'cancel' })
      await sees(page, 'This vote was cancelled', REASON)
      await press(page, 'Finish')
      await sees(page, 'no longer follows', 'has forgotten your voting code')
    }))
})
