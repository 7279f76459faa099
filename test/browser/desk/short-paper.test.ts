/** One ballot paper has too few ballots. The network is in memory, and both registrars take turns at one desk. */
import assert from 'node:assert/strict'
import { mkdir, rm } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import type { Page } from 'playwright-core'
import { saveOfficeKey } from '../../../apps/office/founding/officer-keys.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { MIN_SCRYPT_N } from '../../../node/keys/limits.ts'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { openTab } from '../../support/browser/clerk.ts'
import { axeViolations } from '../../support/browser/screen.ts'
import { atADesk, PASSPHRASE } from '../../support/desk/desk.ts'
import { aCouncilVote, castCouncilBallots } from '../../support/desk/short-paper.ts'
import { extend, privateKeyOf, recordOf } from '../../support/ledger/ledger-builders.ts'

const COUNT_OTHERS = 'Count the others without Library'

function textOf(page: Page): Promise<string> {
  return page.locator('main').innerText()
}

async function signAfter(page: Page, link: string): Promise<void> {
  await page.getByRole('link', { name: link }).click()
  await page.getByLabel('Passphrase').fill(PASSPHRASE)
  assert.match(await textOf(page), /You cancel Library.*Mayor.*North ward.*Library has 2 ballots/s)
  await page.getByRole('button', { name: COUNT_OTHERS }).click()
  await page.locator('#state').waitFor()
}

async function handToSecondRegistrar(folder: string): Promise<void> {
  const [name, path] = ['registrar 2', join(folder, 'keys/registrar/registrar.key')]
  await rm(dirname(path), { recursive: true })
  await mkdir(dirname(path))
  const protection = { passphrase: PASSPHRASE, scryptN: MIN_SCRYPT_N }
  await saveOfficeKey(path, privateKeyOf(name), { office: 'registrar', name }, protection)
}

describe('a ballot paper with too few ballots', () => {
  before(function () {
    requireChromium(this)
  })

  it('is announced while people vote, and each registrar signs once to count the others', () =>
    atADesk(async ({ chain, folder, restart }) => {
      const vote = aCouncilVote(chain)
      castCouncilBallots(chain, vote)
      const browser = await startChromium()
      const context = await browser.newContext()
      const open = async (path: string): Promise<Page> =>
        openTab(context, await restart(), `${path}?election=${vote.id}`)
      try {
        const voting = await textOf(await open('election'))
        assert.match(voting, /Voting now.*Mayor\s+6 of .*Library has 2 ballots and needs 3\./s)
        assert.doesNotMatch(voting, /nothing to do/)
        assert.deepEqual(
          [voting.match(/ at \d+:/g)?.length, voting.match(/and corrections/g)?.length],
          [1, 1],
        )

        extend(chain, [], vote.closesAt)
        assert.doesNotMatch(await textOf(await open('changes')), /paper totals|without a result/)
        const first = await open('election')
        assert.match(await textOf(first), /needs 3\..*the others are counted without Library/s)
        assert.deepEqual(await first.locator('#due a').allInnerTexts(), ['Reopen the voting', COUNT_OTHERS])
        await first.setViewportSize({ width: 375, height: 667 })
        const warning = await first.locator('#shortage').boundingBox()
        assert.ok(warning && warning.y + warning.height <= 667, 'the warning fits on the first screen')
        assert.deepEqual(await axeViolations(first), [])
        await signAfter(first, COUNT_OTHERS)
        assert.match(await first.locator('#due').innerText(), /^Count the other.*Waiting for registrar 2/s)

        await handToSecondRegistrar(folder)
        const second = await open('election')
        const choices = await second.locator('#due a').allInnerTexts()
        assert.deepEqual(choices, ['Next: Count the other ballot papers', 'Reopen the voting'])
        await signAfter(second, 'Next: Count the other ballot papers')
        extend(chain, [])
        const statuses = vote.uuids.map((uuid) => statusOf(recordOf(chain, uuid)))
        assert.deepEqual(statuses, ['decrypting', 'decrypting', 'cancelled'])
      } finally {
        await browser.close()
      }
    }))
})
