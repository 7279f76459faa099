/**
 * The recount of files in the observers' pages: in real workers, under the policy of the product, and without
 * any network.
 */
import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import type { Browser, Page } from 'playwright-core'
import { concat } from '../../../core/base/bytes.ts'
import { openAudit } from '../../../core/election/audit/audit.ts'
import { createHintMaker } from '../../../core/election/audit/hints.ts'
import { encodeProofsFile } from '../../../core/election/audit/proofs-file.ts'
import { startChromium } from '../../support/browser/chromium.ts'
import { assertLanguages } from '../../support/browser/screen.ts'
import { pack, rehashed, unpack } from '../../support/election/archive-files.ts'
import { aQuestion } from '../../support/election/builders.ts'
import { aCountedArchive } from '../../support/election/counted-election.ts'
import { aDecryptedRanking, proofsOf } from '../../support/election/false-factors.ts'
import { aLargeArchive } from '../../support/election/large-archive.ts'
import { aWholeElection } from '../../support/election/whole-election.ts'
import { until } from '../../support/processes/processes.ts'
import { LOCKDOWN, takeAway } from '../lockdown.ts'
import type { LoopbackSite } from '../site.ts'
import { serveOffline } from './offline-site.ts'

/** Waits for the tables of votes, and returns the text of each row. */
async function rowsOf(page: Page): Promise<readonly string[]> {
  const rows = page.locator('.votes tbody tr')
  await rows.first().waitFor()
  return (await rows.allInnerTexts()).map((row) => row.replace(/\s+/g, ' ').trim())
}

describe('the recount of a file in a page', () => {
  const { archive } = aWholeElection({
    seed: 'recount',
    questions: [aQuestion({ question: 'Which <b>colour</b>?', answers: ['Red', 'Blue'], min: 1, max: 1 })],
    weights: Array.from({ length: 70 }, () => 1n),
  })
  const directory = mkdtempSync(join(tmpdir(), 'psephos-test-recount-'))
  let browser: Browser
  let site: LoopbackSite

  before(async () => {
    browser = await startChromium()
    site = await serveOffline()
  })
  after(async () => {
    await browser?.close()
    await site?.close()
    rmSync(directory, { recursive: true, force: true })
  })

  /** Chooses a file in a new page. The page must not complain, or ask for anything but files of its site. */
  async function choose(
    bytes: Uint8Array,
    use: (page: Page) => Promise<void>,
    other?: { readonly name: string; readonly content: Uint8Array },
  ): Promise<void> {
    const page = await browser.newPage({ reducedMotion: 'reduce' })
    const complaints: string[] = []
    page.on('pageerror', (error) => complaints.push(String(error)))
    page.on('console', (message) => {
      if (message.type() === 'error') complaints.push(message.text())
    })
    page.on('request', (request) => {
      if (!request.url().startsWith(site.origin)) complaints.push(request.url())
    })
    await page.goto(`${site.origin}/results.html#recount`)
    const path = join(directory, 'election.bel')
    writeFileSync(path, bytes)
    const beside = join(directory, other?.name ?? '')
    if (other !== undefined) writeFileSync(beside, other.content)
    await page.locator('#file').setInputFiles(other === undefined ? path : [beside, path])
    await use(page)
    assert.deepEqual(complaints, [])
    await assertLanguages(page, 'the recount')
    await page.close()
  }

  it('counts all ballots again, and shows the result and every check', () =>
    choose(archive, async (page) => {
      const verdict = page.getByRole('heading', { level: 2 }).first()
      await page.locator('.panel').waitFor()
      assert.match(await verdict.innerText(), /passed every check, but its result is not fully proven/)
      assert.equal(await page.locator('.votes caption').innerText(), 'Which <b>colour</b>?')
      assert.deepEqual(await rowsOf(page), ['Red 70 100.0%', 'Blue 0 0.0%'])
      await page.locator('summary').click()
      const outcomes = await page.locator('details td').allInnerTexts()
      assert.deepEqual(
        outcomes,
        Array.from({ length: 18 }, () => 'passed'),
      )
    }))

  it('recounts without the functions that Lockdown Mode turns off', async () => {
    const questions = [aQuestion({ answers: ['Red', 'Blue'], min: 1, max: 1 })]
    const buffer = Buffer.from(aWholeElection({ seed: 'lockdown', questions, weights: [1n, 1n, 1n] }).archive)
    const page = await browser.newPage({ reducedMotion: 'reduce' })
    await takeAway(page, LOCKDOWN)
    await page.goto(`${site.origin}/results.html#recount`)
    await page.locator('#file').setInputFiles({ name: 'election.bel', mimeType: 'application/x-tar', buffer })
    assert.deepEqual(await rowsOf(page), ['Red 3 100.0%', 'Blue 0 0.0%'])
    await page.getByRole('heading', { name: 'passed every check' }).waitFor()
    await page.close()
  })

  it('takes the hints of an archive, and finds a forged ballot with them as well', async () => {
    const { work } = openAudit(archive)
    const maker = createHintMaker(work)
    assert.ok(maker !== undefined)
    const hints = { name: 'election.hints', content: concat(maker.head, maker.make(0, 70)) }
    await choose(
      archive,
      async (page) => {
        await page.locator('.panel').waitFor()
        assert.deepEqual(await rowsOf(page), ['Red 70 100.0%', 'Blue 0 0.0%'])
      },
      hints,
    )
    await choose(
      withForgedBallot(66),
      async (page) => {
        await page.locator('.mistakes').waitFor()
        assert.match(await page.locator('.mistakes').innerText(), /A14: event 67 \(Ballot\)/)
      },
      hints,
    )
  })

  it('shows lists with their candidates, and counts rankings', () =>
    choose(readFileSync('test/vectors/belenios/every-type-of-question.bel'), async (page) => {
      await page.locator('.votes').first().waitFor()
      assert.deepEqual(await page.locator('.votes caption').allInnerTexts(), ['Which list?', 'Agreed?'])
      const lists = ['Right 2 100.0%', 'Cy 2', 'Bo 1', 'Left 0 0.0%', 'Ada 0']
      assert.deepEqual(await rowsOf(page), [...lists, 'Yes 1 100.0%'])
      await page.getByText('Condorcet-Schulze for 1 seat').waitFor()
    }))

  it('explains counts in rounds, by pairs, by grades and by points, and without a method shows the numbers', () =>
    choose(aCountedArchive(), async (page) => {
      // The narrowest window: wide tables scroll in their own place.
      await page.setViewportSize({ width: 320, height: 640 })
      await page.locator('.panel').waitFor()
      await page.getByText('names no counting method').waitFor()
      const counts = await page.locator('.decision:has(.scrolled)').allInnerTexts()
      const kinds = [
        /Winners: Ada and Cy\s[\s\S]*Round 1: /,
        /Winner: Ada\s[\s\S]*More ballots prefer Ada/,
        /Grades: 1 Excellent, 2 Good, 3 Fair, 4 Poor\s[\s\S]*Middle grade/,
        /Borda for 1 seat[\s\S]*Points/,
        /How many ballots gave each answer which number\s[\s\S]*over 10/,
      ]
      assert.equal(counts.length, kinds.length)
      for (const [i, kind] of kinds.entries()) assert.match(counts[i]!.replace(/[\u2068\u2069]/g, ''), kind)
      assert.equal(await page.locator('.grades').count(), 4)
    }))

  it('fits the tables of a ranking on a telephone, also if an answer is one long word', () =>
    choose(aCountedArchive(['Ada', 'Nachbarschaftsgemeinschaftszentrum', 'Cy', 'Di']), async (page) => {
      await page.setViewportSize({ width: 375, height: 640 })
      await page.getByText('names no counting method').waitFor()
      const tables = page.getByRole('group', { name: /^Ranking|answer of the row/ })
      const hidden = await tables.evaluateAll((all) => all.map((one) => one.scrollWidth - one.clientWidth))
      assert.deepEqual(hidden, [0, 0, 0])
      const captions = await page
        .locator('.scrolled caption')
        .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().right))
      assert.ok(Math.max(...captions) <= 375, 'a table that scrolls still shows its whole caption')
    }))

  function withForgedBallot(ballot: number): Uint8Array {
    const files = unpack(archive)
    const ballots = files.flatMap(({ text }, index) => (text.startsWith('{"election_uuid"') ? [index] : []))
    const place = ballots[ballot]!
    return pack(rehashed(files, place, files[place]!.text.replace(/"response":"\d/, '"response":"1')))
  }

  it('refuses a record with a forged ballot, and says which one it is', () =>
    choose(withForgedBallot(66), async (page) => {
      await page.locator('.mistakes').waitFor()
      const text = await page.locator('.mistakes').innerText()
      assert.match(text, /does not prove its result/)
      assert.match(text, /A14: event 67 \(Ballot\)/)
      await page.getByText('No decision can be shown, because the record has failed a check.').waitFor()
    }))

  it('checks the proofs that come with a file, and says what is not proven without them', async () => {
    const [honest, forged] = [aDecryptedRanking(), aDecryptedRanking(2)]
    const proofs = { name: 'election.proofs', content: encodeProofsFile(proofsOf(honest)) }
    const shows = (text: RegExp) => (page: Page) => page.getByText(text).first().waitFor()
    await choose(honest.archive, shows(/its result follows from its ballots/), proofs)
    await choose(forged.archive, shows(/trustee 2: the proof of its factors does not verify/), proofs)
    await choose(forged.archive, shows(/would have written: 3\. They could change the verdict/))
    await choose(honest.archive, shows(/^Rankings or grades that no honest device would have written: \W?0/))
  })

  it('refuses a damaged file and any other file, with the reason', async () => {
    await choose(archive.subarray(0, archive.length - 700), async (page) => {
      await page.locator('.mistakes').waitFor()
      assert.match(
        await page.locator('.mistakes').innerText(),
        /damaged[\s\S]*A01: file \d+ at byte \d+: cut off/,
      )
    })
    await choose(new TextEncoder().encode('a letter to the editor'), async (page) => {
      await page.locator('.mistakes').waitFor()
      assert.match(await page.locator('.mistakes').innerText(), /not the archive of an election/)
    })
  })

  it('takes a dossier, lets the visitor choose among its archives, and names a file of another kind', async () => {
    const forged = aDecryptedRanking(2)
    const files = {
      '2/election.bel': forged.archive,
      '2/election.proofs': encodeProofsFile(proofsOf(forged)),
    }
    const shows = (text: RegExp) => (page: Page) => page.getByText(text).first().waitFor()
    await choose(zipSync({ 'election.bel': archive }), shows(/The file passed every check/))
    await choose(zipSync({ '1/election.bel': archive, ...files }), async (page) => {
      await page.locator('main p:not(.actions) button').nth(1).click()
      await shows(/trustee 2: the proof of its factors does not verify/)(page)
    })
    const page = '<!DOCTYPE html><!--{"psephos":"declaration"}-->'
    await choose(new TextEncoder().encode(page), shows(/This file is a declaration/))
  })

  it('says that something went wrong if the file vanishes', async () => {
    const path = join(directory, 'election.bel')
    writeFileSync(path, archive)
    const page = await browser.newPage({ reducedMotion: 'reduce' })
    await page.goto(`${site.origin}/results.html#recount`)
    const input = page.locator('#file')
    // The page learns of the choice only when the file is gone.
    await input.evaluate((field) =>
      field.parentElement?.addEventListener('change', (event) => event.stopImmediatePropagation(), {
        capture: true,
        once: true,
      }),
    )
    await input.setInputFiles(path)
    assert.equal(
      await input.evaluate((field) => (field as HTMLInputElement).files?.[0]?.size),
      archive.length,
    )
    rmSync(path)
    await input.dispatchEvent('change')
    await page.getByRole('button', { name: 'Try again' }).waitFor()
    assert.match(await page.locator('main').innerText(), /Something went wrong/)
    await page.close()
  })

  it('stops when somebody wants it, and can begin again', () =>
    choose(aLargeArchive(2000).archive, async (page) => {
      await page.getByText(/^[1-9][\d,]* of 2,000 ballots are checked/).waitFor()
      await page.getByRole('button', { name: 'Stop' }).click()
      await page.getByText('You stopped the recount.').waitFor()
      await until('all workers end', async () => page.workers().length === 0 || undefined)
      const path = join(directory, 'small.bel')
      writeFileSync(path, archive)
      await page.locator('#file').setInputFiles(path)
      await page.locator('.panel h2').waitFor()
    }))
})
