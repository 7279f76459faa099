/** A clerk imports a wide list whose headings the desk does not know, in a browser without scripts. */
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { openTab } from '../../support/browser/clerk.ts'
import { axeViolations } from '../../support/browser/screen.ts'
import { atADesk, PASSPHRASE } from '../../support/desk/desk.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { aDeskDraft } from '../../support/desk/registrar.ts'
import { aPreparation, aRoll, extend, keyOf, recordOf } from '../../support/ledger/ledger-builders.ts'

const NAMES = [
  'Pia Rook',
  'Quin Sala',
  'Rae Tull',
  'Sam Udo',
  'Tea Voss',
  'Uma Wolf',
  'Vic Yates',
  'Wen Zorn',
]
const MEANINGS = {
  1: 'Voter number',
  2: 'Family name',
  17: 'Given name',
  22: 'Town',
  23: 'Postcode',
  31: 'Address line 2',
  40: 'Address, or its line 1',
}

/** Returns a list with 40 columns, two titles and a sum. Column 5 has a fee, and column 38 the votes. */
function aWideList(): Buffer {
  const line = (cellOf: (column: number) => unknown): string =>
    Array.from({ length: 40 }, (_, i) => cellOf(i + 1) ?? '').join(';')
  const rows = NAMES.map((name, i) => {
    const [given, family] = name.split(' ')
    const cells: Record<number, unknown> = {
      1: `K${i}`,
      2: family,
      5: 60,
      17: given,
      22: 'Eastwick',
      23: 'ZZ1 2AB',
      31: `${i + 1} Quay Road`,
      38: 10 + i,
      40: `Flat ${i + 1}`,
    }
    return line((column) => cells[column] ?? 'x')
  })
  const sum = line((column) => ({ 2: 'Everybody', 5: 480, 38: 108 })[column])
  return Buffer.from(
    ['Harbour Cooperative', 'Spring export', line((column) => `FLD_${column}`), ...rows, sum].join('\n'),
  )
}

function click(page: Page, name: string | RegExp): Promise<void> {
  return page.getByRole('button', { name }).or(page.getByRole('link', { name })).first().click()
}

describe('a list with 40 unknown columns, two titles and a sum', () => {
  before(function () {
    requireChromium(this)
  })

  it('becomes the right roll and letters by clicks', () =>
    atADesk(
      async ({ browser, chain, folder }) => {
        const draft = aDeskDraft({
          registrars: [keyOf('registrar 1')],
          registrarThreshold: 1,
          opensAt: Date.now() + 2_000_000,
        })
        const election = draft.uuid
        const prepared = aPreparation(chain.networkId, draft, aRoll(1))
        extend(chain, [prepared.draft, ...prepared.keys])
        const chromium = await startChromium()
        try {
          const path = `voters?election=${election}`
          const page = await openTab(await chromium.newContext({ javaScriptEnabled: false }), browser, path)
          await page
            .getByLabel('The file with the list')
            .setInputFiles({ name: 'export.csv', mimeType: 'text/csv', buffer: aWideList() })
          await click(page, 'Continue')
          await page.getByLabel('Passphrase of your key').fill(PASSPHRASE)
          await click(page, 'Continue')
          const heading = page.getByLabel('Line with the headings')
          // A wrong line can be corrected.
          for (const line of ['4', '3']) {
            await heading.selectOption(line)
            await click(page, 'Continue')
          }
          await page.getByRole('columnheader', { name: 'AN FLD_40', exact: true }).waitFor()
          assert.equal(await page.getByLabel(/^Meaning of column/).count(), 40)
          const arabic = await openTab(
            await chromium.newContext({ locale: 'ar', viewport: { width: 400, height: 800 } }),
            browser,
            path,
          )
          assert.deepEqual(await axeViolations(arabic), [])
          for (const [column, label] of Object.entries(MEANINGS))
            await page.getByLabel(new RegExp(`FLD_${column}$`)).selectOption({ label })
          await page
            .getByRole('group', { name: 'Is line 12 a voter?' })
            .getByLabel('No, leave it out')
            .check()
          await click(page, 'Continue')
          await page.getByLabel('Yes, a column says how many').check()
          await page.getByLabel('Column with the numbers of votes').selectOption('AL FLD_38: 10 · 11 · 12')
          await click(page, 'Continue')
          await page.getByText(/Pia Rook\s*Flat 1\s*1 Quay Road\s*Eastwick/).waitFor()
          for (const name of ['Import 8 voters', 'Next: Give each voter a voting code'])
            await click(page, name)
          await click(page, /^Make 8 codes/)
          assert.match((await browser.open(`codes?election=${election}`)).text, /You have signed the list/)
          const { voters, totalWeight } = recordOf(chain, election).roll!
          assert.deepEqual([voters, Number(totalWeight)], [8, 108])

          await browser.send('letters', {
            election,
            does: 'settings',
            language: 'en',
            page: 'http://127.0.0.1/vote/',
            contact: 'Office',
          })
          const letters = await openTab(page.context(), browser, `letters-file?election=${election}&batch=1`)
          const text = (await letters.innerText('body')).replace(/\s+/g, ' ')
          const codes = await readFile(plainCodes(folder, election, 'credentials.csv'), 'utf8')
          for (const [i, name] of NAMES.entries()) {
            assert.match(codes, new RegExp(`^"${name}",.*,${10 + i},`, 'm'))
            assert.match(text, new RegExp(`${name} Flat ${i + 1} ${i + 1} Quay Road Eastwick ZZ1 2AB`))
          }
        } finally {
          await chromium.close()
        }
      },
      { registrars: 1 },
    ))
})
