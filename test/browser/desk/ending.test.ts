/** Two registrars end an election by clicks, with a node and two desks in this process. */

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { verifyDeclaration } from '../../../apps/office/output/report/declaration.ts'
import { awaitsCount, hasResult } from '../../../core/ledger/index.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { requireChromium } from '../../support/browser/chromium.ts'
import { answerOnPaper } from '../../support/browser/clerk.ts'
import { axeViolations } from '../../support/browser/screen.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import { skipToClosing, skipToOpening } from '../../support/processes/town.ts'
import {
  countPaper,
  saved,
  saveHandover,
  signTask,
  strikeFromFile,
  strikeTicked,
} from '../../tools/rehearse/steps.ts'
import { aPlainElection, CANDIDATES, VOTERS } from './plain-election.ts'
import { bothSign, doTask, findDue, recordOnce, sitting, type TownScene, withScene } from './scene.ts'

const [VOSS, HADDAD, TANAKA] = CANDIDATES
/** The electronic choices of the first voters. Ada also votes on paper, for Haddad. */
const CHOICES = [VOSS, VOSS, VOSS, HADDAD]

describe('the end of an election by clicks', () => {
  before(function () {
    requireChromium(this)
    requireBuild()
  })

  it('has a late and a wrong strike, paper totals, a release, a tie, its lot and a declaration', () =>
    withScene({ out: process.env.PSEPHOS_PICTURES, checksAccess: true }, async (scene) => {
      const { town, skipTo } = scene
      const { uuid, codes } = await aPlainElection(scene, (pat) => answerOnPaper(pat, true))
      assert.equal(codes.length, VOTERS.length)
      await skipToOpening(town, uuid, skipTo)
      for (const [i, choice] of CHOICES.entries())
        await town.client.vote(
          uuid,
          codes[i]!,
          [[0, ...CANDIDATES.map((name) => Number(name === choice))]],
          MAX_WAIT_MS,
        )
      await skipToClosing(town, uuid, skipTo)
      await recordOnce(scene, uuid, awaitsCount)
      await sitting(scene, { signatures: 10, files: 1 }, async () => {
        await strikeLate(scene)
        for (const clerk of [scene.pat, scene.sam]) {
          await findDue(clerk, 'Count the paper ballots')
          await countPaper(clerk, 1, { [VOSS]: 0, [HADDAD]: 1, [TANAKA]: 0 })
        }
        await takeBack(scene)
        await bothSign(scene, 'Release the count')
        const { result } = await recordOnce(scene, uuid, hasResult)
        assert.deepEqual(result?.map(String), ['0,2,1,0'], 'the electronic ballot of Ada does not count')
        await declareWithLot(scene)
      })
      await print(scene)
    }))
})

/** The polling station's list arrives after the closing, and has Eva by mistake. */
async function strikeLate({ pat, sam }: TownScene): Promise<void> {
  await findDue(pat, 'Count the paper ballots')
  await pat.click('Strike off voters who vote on paper')
  for (const [i, voter] of [VOTERS[0]!, VOTERS[4]!].entries()) {
    await pat.type('Name of the voter', voter)
    for (const name of ['Find', voter]) await pat.click(name)
    await pat.sees(`Review ${i + 1} voter`)
  }
  await findDue(pat, '2 paper voters can still be counted twice')
  await pat.sees('First finish striking off')
  await pat.click('Next: Strike off voters')
  await strikeTicked(pat, 2)
  const file = await saveHandover(pat)
  await doTask(sam, 'Next: Strike off voters')
  await strikeFromFile(sam, file, 2)
}

async function takeBack({ pat, sam }: TownScene): Promise<void> {
  await doTask(pat, 'Release the count')
  await pat.sees('paper ballots: 1; voters struck off: 2')
  await pat.click('Take back an agreed strike')
  await pat.type('Name of the voter', VOTERS[4]!)
  for (const name of ['Find', VOTERS[4]!]) await pat.click(name)
  await pat.sign('Sign this change')
  await doTask(sam, 'Decide on a requested change')
  await sam.sees(VOTERS[4]!)
  await sam.sign('Sign this change')
  await sam.sees('Next: Release the count')
}

async function declareWithLot({ pat, sam }: TownScene): Promise<void> {
  await doTask(pat, 'Next: Check the provisional result')
  await pat.sees('This result is provisional')
  await pat.click(/^Recount all/)
  await pat.sees(/result of these ballots is right/)
  await pat.click('Record the lot')
  const place = pat.page.getByLabel('Place 1 by lot')
  await place.waitFor()
  assert.deepEqual(await place.locator('option').allInnerTexts(), ['Choose', VOSS, HADDAD])
  assert.equal(await place.inputValue(), '')
  await place.selectOption({ label: HADDAD })
  await pat.click('Continue')
  await pat.sign('Declare the result')
  await pat.sees('Waiting for other registrars')
  await pat.look()
  await findDue(sam, 'Declare the result')
  await signTask(sam, 'Declare the result')
}

async function print(scene: TownScene): Promise<void> {
  const { town, pat, screens } = scene
  await doTask(pat, 'Next: Print the declaration')
  const [sheet] = await Promise.all([pat.page.waitForEvent('popup'), pat.click('Open the declaration')])
  await sheet.getByText(new RegExp(`${HADDAD}\\W* is elected`)).waitFor()
  assert.match(await sheet.locator('.declared').innerText(), /Pat Lane.*Sam Reed/s)
  screens.faults.push(...(await axeViolations(sheet)))
  await sheet.close()
  const file = readFileSync(await saved(pat, 'Save the file'), 'utf8')
  assert.equal((await verifyDeclaration(file, town.trust)).difference, undefined)
  await pat.click('I have printed it')
  await pat.sees('Open the report')
}
