/**
 * The scenario `council` with a node and two desks in this process. Its election also gets a new voter and a
 * standstill here, which costs less than a second election.
 */

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { awaitsCount, closingOf, madeChanges } from '../../../core/ledger/index.ts'
import { officialRefusals } from '../../e2e/official-tool.ts'
import { psephosJson, requireBuild } from '../../e2e/processes.ts'
import { skipToClosing } from '../../e2e/town.ts'
import {
  afterTheVote,
  beforeTheVote,
  CANDIDATES,
  type Council,
  cast,
  duringTheVote,
  scanLetter,
} from '../../rehearsals/council.ts'
import {
  agreeOn,
  doTask,
  leaveAt,
  recordOnce,
  type Scene,
  sitting,
  withScene,
} from '../../rehearsals/council-scene.ts'
import { requireBeleniosTool } from '../../support/programs/belenios-tool.ts'
import { requireChromium } from '../chromium.ts'
import type { Clerk } from './clerk.ts'

const HOUR_MS = 3_600_000

describe('changes of plans by clicks', () => {
  before(function () {
    requireChromium(this)
    requireBeleniosTool(this)
    requireBuild()
  })

  it('counts the right ballots after a typo, a stolen code, a missing voter and a standstill', () =>
    withScene({ validators: 1 }, async (scene) => {
      const election = await beforeTheVote(scene, allowReopening)
      await duringTheVote(scene, election)
      await sitting(scene, { signatures: 4, files: 0 }, async () => {
        await reopenAfterStandstill(scene, election)
        await addVoter(scene, election)
      })
      await sitting(scene, { signatures: 6, files: 0 }, () => count(scene, election))
    }))
})

async function allowReopening(clerk: Clerk): Promise<void> {
  const fold = clerk.page.getByText('More options')
  await fold.click()
  await clerk.page.getByLabel('how long may registrars take to reopen').selectOption('24h')
  await fold.click()
}

async function reopenAfterStandstill(scene: Scene, election: Council): Promise<void> {
  const { town, pat, skipTo } = scene
  const { uuid } = election
  const late = election.codes[2]!
  const closing = closingOf((await town.client.election(uuid)).record)
  await town.kill(0)
  await skipTo(closing + HOUR_MS)
  await town.start(0)
  await recordOnce(scene, uuid, awaitsCount)
  await doTask(pat, 'Decide what to do about too few ballots')
  await pat.click('Reopen the voting')
  await leaveAt(
    scene,
    await scanLetter(scene, election, late),
    'The count waits until the registrars release',
  )
  await pat.page.getByRole('group', { name: 'New end of voting' }).getByLabel('Time').fill('20:00')
  await agreeOn(scene, 'The power failed')
  await recordOnce(scene, uuid, (record) => closingOf(record) === closing + 5 * HOUR_MS)
  await cast(scene, election, late, [CANDIDATES.slice(0, 1), 'Yes'])
}

/** Adds Dora, who then votes. Sam is still on the page "Change plans". */
async function addVoter(scene: Scene, election: Council): Promise<void> {
  const { pat, sam } = scene
  await sam.click('Replace a code')
  await sam.unfold('Add a voter')
  for (const clerk of [sam, pat]) {
    if (clerk === pat) await doTask(pat, 'Decide on a requested change')
    await clerk.type('Name of the new voter', 'Dora')
    await clerk.click('Continue')
    await clerk.sign('Sign this change')
  }
  await pat.sees(/Give spare letter 2 to \W?Dora/)
  await cast(scene, election, election.spares[1]!, [CANDIDATES.slice(0, 2), 'Yes'])
}

async function count(scene: Scene, election: Council): Promise<void> {
  const { town, skipTo } = scene
  const { uuid } = election
  await skipToClosing(town, uuid, skipTo)
  const notice = await afterTheVote(scene, election)
  assert.match(notice, /4 of 41/, 'the added voter is eligible, and the unused spares are not')
  const { record } = await town.client.election(uuid)
  assert.deepEqual(
    madeChanges(record).map(({ request, signers }) => `${request.change.kind} by ${signers.length}`),
    ['replace by 2', 'move by 2', 'move by 2', 'add by 2'],
  )
  const file = join(town.directory, `${uuid}.bel`)
  await psephosJson(['export', uuid, '--out', file, '--home', town.homes[0]!])
  assert.deepEqual(officialRefusals(readFileSync(file), uuid), [])
}
