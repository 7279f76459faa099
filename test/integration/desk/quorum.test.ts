/** The quorum on an election's page. */
import { readFileSync } from 'node:fs'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import { assertShows } from '../../support/desk/shows.ts'
import { codesIn, type SparesScene, withSpares } from '../../support/desk/spares.ts'
import { texts } from '../../support/desk/texts.ts'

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
        assertShows(await vote(2), texts.voting.share({ part: 1, whole: 5 }), [
          texts.elections.quorum.needs({ needed: 3, isByWeight: false, isForAll: false }),
          texts.elections.quorum.missing({ missing: 2, hasPaper: false }),
        ])
        assertShows(await vote(0, 1), [
          texts.elections.quorum.needs({ needed: 3, isByWeight: false, isForAll: false }),
          texts.elections.quorum.reached,
        ])
      },
      { quorum: 'at least 1/2 of eligible voters' },
    ))

  it('counts weights if the rule does', () =>
    withSpares(
      async (scene) => {
        const vote = await openVote(scene)
        assertShows(await vote(2), [
          texts.elections.quorum.needs({ needed: 3, isByWeight: true, isForAll: false }),
          texts.elections.quorum.missing({ missing: 1, hasPaper: false }),
        ])
      },
      { quorum: 'at least 1/2 of total weight' },
    ))
})
