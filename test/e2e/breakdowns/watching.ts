/** Watches a node's dashboard and the observers' page "Who keeps this record" in Chromium. */
import { strict as assert } from 'node:assert'
import { isDeepStrictEqual } from 'node:util'
import type { Page } from 'playwright-core'
import { readKeepers } from '../../support/browser/keepers-page.ts'
import { axeViolations } from '../../support/browser/screen.ts'
import { readSamples } from '../../support/node/metrics.ts'
import { until } from '../../support/processes/processes.ts'
import { type RunningTown, statusOf } from '../../support/processes/town.ts'

/** Waits until the dashboard has this verdict and shows exactly these validators as down. Then runs axe. */
export async function untilDashboardSays(
  page: Page,
  verdict: RegExp,
  down: readonly string[],
): Promise<void> {
  await until(`the dashboard says ${verdict}, without ${down}`, async () => {
    const text = await page.locator('.verdict').innerText()
    const names = await page.locator('tr:has(.sign.fail) th').allInnerTexts()
    return (verdict.test(text) && isDeepStrictEqual(names, down)) || undefined
  })
  assert.deepEqual(await axeViolations(page), [])
}

/** Waits until the graphs' totals are those of `/metrics`. They stand still only while no block is made. */
export async function untilTotalsAgree(page: Page): Promise<void> {
  await until('the graphs agree with the metrics', async () => {
    const samples = readSamples(await (await page.request.get(`${page.url()}metrics`)).text())
    const totalOf = (metric: string): string | undefined =>
      samples.find(({ name }) => name === `psephos_${metric}`)?.value.toLocaleString('en')
    const ballots = totalOf('elections_ballots')
    const expected = [
      ` ${ballots} in this graph, ${ballots} in all elections`,
      ` ${totalOf('consensus_rounds_total')} rounds, ${totalOf('consensus_blocks_total')} blocks`,
    ]
    const captions = await page.locator('figcaption').allTextContents()
    return expected.every((words) => captions.some((caption) => caption.endsWith(words))) || undefined
  })
}

/** Waits until the dashboard misses its node, and checks that it shows no figure as current. */
export async function untilDashboardIsAlone(page: Page): Promise<void> {
  await untilDashboardSays(page, /The node does not answer/, [])
  assert.equal(await page.locator('table, dl, code').count(), 0)
  assert.match(await page.getByRole('heading', { level: 2 }).innerText(), /^Old figures, up to /)
}

/** Gives a validator a name that is HTML, in the node's answers, and checks that the name stays text. */
export async function assertNamesStayText(page: Page, name: string): Promise<void> {
  const html = '<img src=x onerror=alert(1)>'
  const status = await (await page.request.get(`${page.url()}status`)).text()
  await page.route('**/status', (route) => route.fulfill({ body: status.replaceAll(name, html) }))

  await page.getByRole('rowheader', { name: html }).waitFor()
  assert.equal(await page.locator('img').count(), 0)
  await page.unrouteAll()
}

/** Waits until the observers' page has the present block or a later one, signed by a quorum of these places. */
export async function untilKeepersShow(
  page: Page,
  town: RunningTown,
  places: readonly number[],
): Promise<void> {
  const { height, quorum = 0 } = await statusOf(town.homes[0] ?? '')
  const names = places.map((place) => `node-${place + 1}`)

  await until(`the observers' page shows signatures of ${names} from block ${height} on`, async () => {
    const [newest] = (await readKeepers(page)).blocks
    if (newest === undefined || newest.height < height) return undefined
    return (
      (newest.signers.length >= quorum && newest.signers.every((name) => names.includes(name))) || undefined
    )
  })
}
