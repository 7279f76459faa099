/** A voter on a phone logs in once, chooses a district, and votes on two ballot papers. */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import { loadKey } from '../../../node/keys/files/key-files.ts'
import { requireChromium } from '../../support/browser/chromium.ts'
import { assertVotersScreen, atHeading } from '../../support/browser/screen.ts'
import { exportEvidenceOf } from '../../support/enrolment/enrolment-server.ts'
import { enrolByCommand } from '../../support/enrolment/log-in-office.ts'
import { psephosJson } from '../../support/processes/processes.ts'
import { DRAFT, skipToOpening } from '../../support/processes/town.ts'
import { chooseYes, press, sees } from '../vote/on-chain.ts'
import { aBrowser } from '../vote/stage.ts'
import { finishEnrolling } from './copies.ts'
import { logIn, VOTERS, withEnrolmentStage } from './stage.ts'

const { questions } = DRAFT
const PAPERS = [
  { name: 'Whole city', questions },
  ...['North', 'South'].map((name) => ({ name, for: 'choice', questions })),
]

async function enrolFor(page: Page, paper: string): Promise<void> {
  await page.getByLabel(paper).check()
  await logIn(page, 'ada')
  await finishEnrolling(page)
  await sees(page, `Your ballot paper: ${paper}`)
}

describe("the voters' page for ballot papers with a log-in", () => {
  before(function () {
    requireChromium(this)
  })

  it('lets a voter choose a district, choose again, and vote for the city and the last district', () =>
    withEnrolmentStage(async (stage, skipTo) => {
      const { town } = stage
      const { uuid: id, address, desks } = await stage.somePapers('Our budget', PAPERS)
      const home = ['--home', town.homes[0]!]
      const { page } = await aBrowser(stage, { viewport: { width: 390, height: 844 } })
      await page.goto(address)
      await press(page, 'Choose your ballot paper')
      await press(page, 'Log in')
      await sees(page, 'Choose one ballot paper.')
      await assertVotersScreen(page, 'choice-of-paper')
      await enrolFor(page, 'North')
      await page.goto('about:blank')
      await page.goto(address)
      await page.getByText('Choose another ballot paper').click()
      await press(page, 'Enrol again')
      await press(page, 'Choose your ballot paper')
      await enrolFor(page, 'South')

      const options = ['--election', id, '--paper', 'North', '--out', join(town.directory, 'bo.txt')]
      const bo = await enrolByCommand({ home }, 'bo', [
        ...options,
        '--log-in',
        ...desks.map((desk) => desk.address),
      ])
      assert.equal(bo.exitCode, 0, bo.stderr)

      const [list, out] = [join(town.directory, 'voters.csv'), join(town.directory, 'rolls')]
      writeFileSync(list, VOTERS.replace(/Kim.*/s, ''))
      const files = await Promise.all(
        desks.map(async (desk, i) => {
          const key = await loadKey(town.registrarKeys[i]!, 'registrar')
          return exportEvidenceOf(desk, key, `${out}-${i}.evidence`, desk.terms.closesAt + 3_600_000)
        }),
      )
      await psephosJson(['enrolment', 'roll', ...files, '--voters', list, '--out', out])
      for (const [i, act] of ['publish', 'sign'].entries()) {
        const compared = ['--voters', list, '--missing', 'omit', '--yes', '--key', town.registrarKeys[i]!]
        await psephosJson(['roll', act, id, join(out, 'registers.zip'), ...compared, ...home])
      }
      await skipToOpening(town, memberUuid(id, 2), skipTo)

      await page.goto('about:blank')
      await page.goto(address)
      await sees(page, 'Your key is on this device')
      await press(page, 'Start')
      for (const name of ['Whole city', 'South']) {
        await sees(page, name)
        await chooseYes(page)
      }
      await press(page, 'Cast my ballots')
      await atHeading(page, 'You have voted')
      const records = await Promise.all(
        [0, 1, 2].map((number) => town.client.election(memberUuid(id, number))),
      )
      assert.deepEqual(
        records.map(({ record }) => record.ballots),
        [1, 0, 1],
      )
    }))
})
