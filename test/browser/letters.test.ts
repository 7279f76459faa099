/** Letters as a registrar prints them: a page each, with a code that a camera reads. */

import assert from 'node:assert/strict'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Page } from 'playwright-core'
import { PAGE_LENGTH_MAX, SENDER_LENGTH_MAX, VOTER_NAME_LENGTH_MAX } from '../../apps/office/base/limits.ts'
import { buildTemplates } from '../../apps/office/documents/letters/texts.ts'
import { MAX_LABEL_LENGTH } from '../../core/election/rules/limits.ts'
import { byDepth } from '../support/basics/depth.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { requireChromium, startChromium } from '../support/browser/chromium.ts'
import { aLogo } from '../support/ledger/appearance.ts'
import { aPrinter, CONTACT, YES_NO } from '../support/office/check-numbers.ts'
import { runCommand } from '../support/processes/command-line.ts'
import { codesOf } from './scanner.ts'

/** German has the longest texts, and Japanese a layout of its own. */
const LANGUAGES = byDepth(['de', 'ja'], Object.keys(buildTemplates({})))
const UUID = 'TheBridgeVote27'
const VOTERS = [
  'Ada',
  'W'.repeat(VOTER_NAME_LENGTH_MAX),
  '<script>alert(1)</script>',
  'ليلى',
  'Bo',
  'Cy',
  'Di',
]
const HEBREW = '# {election}\n\n{voter}\n\nהקוד הסודי שלך:\n\n{code} {credential}\n\nסוף ההצבעה: {closes}\n'

/** The longest addresses that a letter may name. */
const PAGES = ['town', 'city'].map((name) =>
  `https://vote.${name}.example/`.padEnd(PAGE_LENGTH_MAX - 1, 'x').concat('/'),
)
const ADDRESS = '"Long Road 8, back yard",10557,Athens'
/** Returns a text of the widest characters. */
const filled = (length: number): string => '市'.repeat(length)

describe('letters on paper', () => {
  before(function () {
    requireChromium(this)
  })

  it("are a page each, make no request, and have each voter's credential as a QR code", () =>
    withLetters(`name\n${VOTERS.join('\n')}\n`, async ({ letters, credentials, template }) => {
      writeFileSync(template, HEBREW)
      const browser = await startChromium()
      try {
        const page = await browser.newPage()
        for (const language of ['he', ...LANGUAGES]) {
          const text = language === 'he' ? ['--template', template] : ['--where', 'https://vote.example']
          await assertPrints(page, await letters(language, ...text), VOTERS.length)
        }
        assert.deepEqual(await codesOf(page, 'p svg', await browser.newPage()), credentials)
      } finally {
        await browser.close()
      }
    }))

  it("fit on a page below an address with the longest links to a voters' page, which a camera reads in the whole letter", () =>
    withLetters(
      `name,street,postcode,city\nAda,${ADDRESS}\nBo,${ADDRESS}\n`,
      async ({ letters, credentials }) => {
        const browser = await startChromium()
        try {
          const page = await browser.newPage({ deviceScaleFactor: 2 })
          const text = [
            ...PAGES.flatMap((one) => ['--page', one]),
            '--contact',
            'Town hall, 21 0555 0100, 8 to 16',
            '--sender',
            filled(SENDER_LENGTH_MAX),
          ]
          for (const language of LANGUAGES) {
            await assertPrints(page, await letters(language, ...text), 2)
            await assertFreeWindow(page, language)
          }
          const links = await codesOf(page, 'section', await browser.newPage())
          assert.deepEqual(
            links,
            credentials.map((credential) => `${PAGES[0]}#${UUID}/${credential}`),
          )
        } finally {
          await browser.close()
        }
      },
    ))

  it('keep their number of pages with check numbers, and no page cuts off a long text or a row', () =>
    inTemporaryDirectory(async (directory) => {
      const answers = Array.from(
        { length: 30 },
        (_, i) => `${i} ${'LONG ANSWER '.repeat(i % 12)}${filled(i)}`,
      )
      const questions = [YES_NO, { question: filled(300), answers, blank: true, min: 0, max: 30 }]
      const list = `name,street,postcode,city\nAda,${ADDRESS}\nBo,${ADDRESS}\n`
      const letters = await aPrinter(directory, list, { name: 'The bridge '.repeat(9), questions })
      const template = join(directory, 'long.txt')
      writeFileSync(template, `{credential} {where}\n\n${`${'Some words. '.repeat(40)}\n\n`.repeat(20)}`)
      const browser = await startChromium()
      try {
        const page = await browser.newPage({ viewport: { width: 627, height: 1000 } })
        await page.emulateMedia({ media: 'print' })
        for (const [i, text] of [
          ['--language', 'de'],
          ['--language', 'ja'],
          ['--template', template],
        ].entries()) {
          const file = await letters(`${i}.html`, '--where', 'https://vote.example', ...CONTACT, ...text)
          const pages = readFileSync(file, 'utf8').split('class="side"').length - 1
          assert.equal(pages % 4, 0)
          await assertPrints(page, file, pages)
          const isWhole = `[...document.querySelectorAll('.foot')].map((foot) =>
            foot.previousElementSibling.getBoundingClientRect().bottom <= foot.getBoundingClientRect().top)`
          assert.deepEqual(await page.evaluate(isWhole), Array(pages).fill(true), text.join(' '))
        }
      } finally {
        await browser.close()
      }
    }))
})

interface Office {
  /** The credentials of the voters, in the order of the list. */
  readonly credentials: readonly string[]
  /** A file for a template. */
  readonly template: string
  /** Writes letters in a language, and returns their file. */
  letters(language: string, ...args: readonly string[]): Promise<string>
}

async function withLetters(list: string, use: (office: Office) => Promise<void>): Promise<void> {
  await inTemporaryDirectory(async (directory) => {
    const [voters, draft, template, dir] = ['voters.csv', 'draft.json', 'letter.txt', 'letters'].map((name) =>
      join(directory, name),
    ) as [string, string, string, string]
    writeFileSync(voters, list)
    const [opensAt, closesAt] = ['2027-05-02T08:00:00Z', '2027-05-09T18:00:00Z']
    writeFileSync(join(directory, 'logo.png'), aLogo())
    const organiser = { name: filled(MAX_LABEL_LENGTH), colour: '#ffee00', logo: 'logo.png' }
    const paperPlace = 'Town hall, room 12, until 9 May at 17:00'
    const election = { uuid: UUID, organiser, name: 'The bridge', opensAt, closesAt, paperPlace }
    writeFileSync(draft, JSON.stringify(election))
    await psephos(['credentials', 'generate', '--voters', voters, '--election', UUID, '--out', dir])
    const credentials = readdirSync(join(dir, 'voters'))
      .sort()
      .map((name) => readFileSync(join(dir, 'voters', name), 'utf8').trim())
    const letters = async (language: string, ...args: readonly string[]): Promise<string> => {
      const out = join(dir, `${language}.html`)
      const files = ['--draft', draft, '--out', out]
      await psephos(['credentials', 'letters', dir, ...files, '--language', language, ...args])
      return out
    }
    await use({ credentials, template, letters })
  })
}

async function psephos(args: readonly string[]): Promise<void> {
  const { exitCode, stderr } = await runCommand(args)
  assert.equal(exitCode, 0, stderr)
}

async function assertPrints(page: Page, file: string, pages: number): Promise<void> {
  const noticed: string[] = []
  page.removeAllListeners()
  page.on('request', (request) => noticed.push(request.url()))
  page.on('console', (message) => noticed.push(message.text()))
  const url = pathToFileURL(file).href
  await page.goto(url)
  assert.deepEqual(noticed, [url])
  for (const format of ['A4', 'Letter']) {
    const pdf = (await page.pdf({ format })).toString('latin1')
    assert.equal(pdf.match(/\/Type\s*\/Page\b/g)?.length, pages, `${file} on ${format}`)
  }
}

/** Checks on the width of A4 that the letterhead covers neither the envelope's window nor the text. */
async function assertFreeWindow(page: Page, language: string): Promise<void> {
  const mm = 96 / 25.4
  const before = page.viewportSize()!
  await page.setViewportSize({ width: Math.round(166 * mm), height: 1000 })
  await page.emulateMedia({ media: 'print' })
  const { x, y, height } = (await page.locator('.head').first().boundingBox())!
  const end = (y + height) / mm
  assert.ok(language === 'ja' ? x > 90 * mm && end < 42 : end < 25, `${language}: ends at ${end} mm`)
  await page.emulateMedia({ media: null })
  await page.setViewportSize(before)
}
