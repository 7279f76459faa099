/** The clerks' work after the closing, and what the public sees. */

import assert from 'node:assert/strict'
import { verifyDeclaration } from '../../../../apps/office/documents/report/declaration.ts'
import { axeViolations } from '../../../support/browser/screen.ts'
import { reloadUntil } from '../../../tools/rehearse/steps.ts'
import { scan, type TownScene } from '../scene.ts'
import { TELEPHONE } from '../screens.ts'
import { choose, opened, resume } from './clicks.ts'
import { COUNTED, HADDAD, LOTS, MISSPELT, VOSS, VOTES } from './millbrook.ts'

/** Each registrar types the counting sheets once. The second signature also releases the count. */
export async function countPaper({ pat, sam }: TownScene): Promise<void> {
  for (const clerk of [pat, sam]) {
    const { page } = clerk
    await resume(clerk, 'Count the paper ballots')
    await clerk.sees('Check the totals')
    for (const field of await page.locator('.count input').all()) await field.fill('0')
    for (const [i, sheet] of COUNTED.entries())
      for (const [label, text] of Object.entries(sheet))
        await page
          .getByLabel(new RegExp(`^${label}`))
          .and(page.locator(`[name^=p${i + 1}-]`))
          .fill(text)
    await clerk.click('Check the totals')
    await clerk.sign(clerk === pat ? 'Sign these totals' : 'Sign the totals and release the count')
  }
}

export async function release({ pat }: TownScene): Promise<void> {
  await resume(pat, 'Release the count')
  await pat.page.getByRole('heading', { level: 1, name: 'Release the count' }).waitFor()
  await pat.sign('Release the count')
}

export async function deleteCodes({ pat }: TownScene): Promise<void> {
  await resume(pat, 'Delete the voting codes')
  await pat.clickWithKey(/^Delete /)
}

/** Pat recounts and records both lots. Both registrars declare. */
export async function declare({ pat, sam }: TownScene): Promise<void> {
  await pat.sees(/result of these ballots is right/)
  await pat.click('Record the lot')
  const places = pat.page.getByLabel('Place 1 by lot')
  assert.equal(await places.first().inputValue(), '')
  assert.deepEqual(await places.first().locator('option').allInnerTexts(), ['Choose', VOSS, HADDAD])
  for (const [i, name] of LOTS.entries()) await choose(pat, places.nth(i), name)
  await pat.click('Continue')
  await pat.sign(/^Declare /)
  await resume(sam, /Declare (the|all) result/)
  await sam.page.getByRole('heading', { level: 1, name: /^Declare / }).waitFor()
  await sam.sign(/^Declare /)
}

/** Prints the declaration and opens the report. Both must have the votes that people have cast. */
export async function print({ pat, town, screens }: TownScene): Promise<void> {
  await reloadUntil(pat, 'Open the declaration')
  const sheet = await opened(pat, 'Open the declaration')
  const file = await (await sheet.request.get(sheet.url())).text()
  assert.equal((await verifyDeclaration(file, town.trust)).difference, undefined)
  assert.match(await sheet.locator('body').innerText(), /Pat Lane.*Sam Reed/s)
  screens.faults.push(...(await axeViolations(sheet)))
  await pat.click('I have printed it')
  for (const tab of [sheet, await opened(pat, 'Open the report')]) {
    await screens.onPaper(tab)
    const text = await tab.locator('body').innerText()
    for (const [name, votes] of Object.entries(VOTES))
      assert.match(text, new RegExp(`${name}\\W+(?:Elected\\W+)?(?:\\d\\W+)?${votes}\\b`))
    for (const name of [...LOTS, 'Rosa Quill'])
      assert.match(text, new RegExp(`${name}\\W+is elected|(?:Elected|Winner)\\W+${name}`))
    assert.doesNotMatch(await tab.locator('table').first().innerText(), new RegExp(MISSPELT))
    await tab.close()
  }
}

/** An observer sees all winners on a telephone without scrolling. */
export async function observe(scene: TownScene, id: string): Promise<void> {
  const page = await scan(scene, `${scene.town.pages[0]}results.html#${id}`)
  for (const name of [...LOTS, 'Rosa Quill']) {
    const { y, height } = (await page.getByText(name).filter({ visible: true }).first().boundingBox())!
    if (y + height > TELEPHONE.height) scene.screens.faults.push(`observers must scroll to see ${name}`)
  }
  await scene.screens.onTelephone(page, 'observer')
  await page.context().close()
}
