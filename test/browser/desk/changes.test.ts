/** Two clerks change the plans of a running election, with a node and two desks in this process. */

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { letterLink } from '../../../client/voting/letter-link.ts'
import { closingOf, madeChanges } from '../../../core/ledger/record/course.ts'
import { awaitsCount, hasResult } from '../../../core/ledger/record/status.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { requireChromium } from '../../support/browser/chromium.ts'
import { answerOnPaper, type BrowserClerk } from '../../support/browser/clerk.ts'
import { officialRejections } from '../../support/processes/official-tool.ts'
import { psephosJson, requireBuild } from '../../support/processes/processes.ts'
import { skipToClosing, skipToOpening } from '../../support/processes/town.ts'
import { requireBeleniosTool } from '../../support/programs/belenios-tool.ts'
import { codesIn } from '../../tools/rehearse/steps.ts'
import { aPlainElection, CANDIDATES, VOTERS } from './plain-election.ts'
import {
  agreeOn,
  bothSign,
  doTask,
  leaveAt,
  press,
  recordOnce,
  scan,
  type TownScene,
  withScene,
} from './scene.ts'
import { opened, resume } from './town/clicks.ts'

const HOUR_MS = 3_600_000

describe('changes of plans by clicks', () => {
  before(function () {
    requireChromium(this)
    requireBeleniosTool(this)
    requireBuild()
  })

  it('counts the right ballots after a stolen code, an extension, a standstill and a missing voter', () =>
    withScene({}, async (scene) => {
      const { town, pat, skipTo } = scene
      const { uuid, codes } = await aPlainElection(scene, allowReopening)
      await pat.click('Print the letters')
      const letters = await opened(pat, 'Open the spare letters')
      const spares = await codesIn(letters).finally(() => letters.close())
      const cast = (code: string, choice: number): Promise<unknown> =>
        town.client.vote(uuid, code, [[0, ...CANDIDATES.map((_, i) => Number(i === choice))]], MAX_WAIT_MS)
      await skipToOpening(town, uuid, skipTo)
      await cast(codes[0]!, 2)
      await replaceStolen(scene, letterLink(town.pages[0]!, uuid, codes[0]!))
      await cast(spares[0]!, 0)
      for (const name of ['All tasks', 'Changes and corrections', 'Extend voting']) await pat.click(name)
      await moveEnd(scene, uuid, '15:00', 'Some letters arrived late')
      await reopenAfterStandstill(scene, uuid)
      await cast(codes[1]!, 0)
      await addVoter(scene)
      await cast(spares[1]!, 1)
      await count(scene, uuid)
    }))
})

async function allowReopening(clerk: BrowserClerk): Promise<void> {
  await answerOnPaper(clerk, false)
  await clerk.unfold('More options')
  await clerk.page.getByLabel('how long may registrars take to reopen').selectOption('24h')
}

async function replaceStolen(scene: TownScene, stolenLink: string): Promise<void> {
  const { pat, sam } = scene
  await pat.click('All tasks')
  await resume(pat, /^Voters$/)
  await pat.type('Name, number or address', VOTERS[0]!)
  await pat.click('Find')
  await pat.page.getByLabel('The code was stolen').check()
  await pat.click('Continue')
  await pat.sign('Sign this change')
  await pat.sees('Hand out no letter yet')
  await doTask(sam, 'Decide on a requested change')
  await sam.sees('A ballot was cast with the old code')
  await sam.sign('Sign this change')
  const thief = await scan(scene, stolenLink)
  await press(scene, thief, 'Start', 'Continue')
  await leaveAt(scene, thief, 'The office has replaced this voting code')
}

/** Moves the end to another time of the same day. */
async function moveEnd(scene: TownScene, uuid: string, time: string, reason: string): Promise<void> {
  const closing = closingOf((await scene.town.client.election(uuid)).record)
  const end = scene.pat.page.getByRole('group', { name: 'New end of voting' })
  await end.getByLabel('Date').fill(new Date(closing).toISOString().slice(0, 10))
  await end.getByLabel('Time').fill(time)
  await agreeOn(scene, reason)
}

async function reopenAfterStandstill(scene: TownScene, uuid: string): Promise<void> {
  const { town, pat, skipTo } = scene
  const closing = closingOf((await town.client.election(uuid)).record)
  await town.kill(0)
  await skipTo(closing + HOUR_MS)
  await town.start(0)
  await recordOnce(scene, uuid, awaitsCount)
  await doTask(pat, 'Decide what to do about too few ballots')
  await pat.click('Reopen the voting')
  await moveEnd(scene, uuid, '20:00', 'The power failed')
  await recordOnce(scene, uuid, (record) => closingOf(record) === closing + 5 * HOUR_MS)
}

async function addVoter({ pat, sam }: TownScene): Promise<void> {
  await sam.click('Replace a code')
  await sam.unfold('Add a voter')
  for (const clerk of [sam, pat]) {
    if (clerk === pat) await doTask(pat, 'Decide on a requested change')
    await clerk.type('Name of the new voter', 'Dora')
    await clerk.click('Continue')
    await clerk.sign('Sign this change')
  }
  await pat.sees(/Give spare letter 2 to \W?Dora/)
}

async function count(scene: TownScene, uuid: string): Promise<void> {
  const { town, pat, skipTo } = scene
  await skipToClosing(town, uuid, skipTo)
  await recordOnce(scene, uuid, awaitsCount)
  await bothSign(scene, 'Release the count')
  const record = await recordOnce(scene, uuid, hasResult)
  assert.deepEqual(record.result?.map(String), ['0,2,1,0'], 'blank first; the stolen ballot does not count')
  await doTask(pat, 'Check and announce the provisional result')
  // The added voter is eligible, and the unused spares are not.
  await pat.sees('3 of 6')
  assert.deepEqual(
    madeChanges(record).map(({ request, signers }) => `${request.change.kind} by ${signers.length}`),
    ['replace by 2', 'move by 2', 'move by 2', 'add by 2'],
  )
  const file = join(town.directory, `${uuid}.bel`)
  await psephosJson(['export', uuid, '--out', file, '--home', town.homes[0]!])
  assert.deepEqual(officialRejections(readFileSync(file), uuid), [])
}
