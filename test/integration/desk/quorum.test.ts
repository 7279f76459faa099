/** The quorum on an election's page. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import { codesIn, type SparesScene, withSpares } from '../../support/desk/spares.ts'

/** Opens the vote, and returns a function that casts some voters' ballots and reads the election's page. */
async function openVote(scene: SparesScene): Promise<(...voters: readonly number[]) => Promise<string>> {
  await scene.publish('registrar 1')
  await scene.save('register.csv', readFileSync(scene.path('codes/register.csv')))
  succeeded(await scene.cosign(scene.path('codes/roll.json')))
  scene.open()

  const codes = codesIn(scene.path('codes/credentials.csv'))
  return async (...voters) => {
    for (const voter of voters) scene.vote(codes[voter]!)
    return (await (await scene.restart()).open(`election?election=${scene.uuid}`)).text
  }
}

describe("the quorum on an election's page", () => {
  it('says how many more voters are needed, until enough have voted', () =>
    withSpares(
      async (scene) => {
        const vote = await openVote(scene)
        assert.match(await vote(2), /1 of 5 voters.*Quorum: 3\. Still needed: 2\./)
        assert.match(await vote(0, 1), /Quorum: 3\. It is reached\./)
      },
      { quorum: 'at least 1/2 of eligible voters' },
    ))

  it('counts weights if the rule does', () =>
    withSpares(
      async (scene) => {
        const vote = await openVote(scene)
        assert.match(await vote(2), /Quorum in votes: 3\. Still needed: 1\./)
      },
      { quorum: 'at least 1/2 of total weight' },
    ))
})
