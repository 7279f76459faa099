/** What the decision of several ballot papers says about the whole. */
import { strict as assert } from 'node:assert'
import { atADesk } from '../../support/desk/desk.ts'
import { countVote, endVote, holdVote } from '../../support/doors/hold.ts'
import { withReaders } from '../../support/doors/scene.ts'
import { STORIES } from '../../support/doors/stories.ts'
import { agreeOn, declaring } from '../../support/ledger/endings.ts'
import { atTimeOf } from '../../support/office/chain-time.ts'

describe('ballot papers of which one is declared', () => {
  for (const story of STORIES.filter(({ title }) => ['cancelled', 'voided'].includes(title)))
    it(`are neither final nor complete while the other is ${story.title}, and can get a copy`, () =>
      atADesk((desk) =>
        atTimeOf(desk.chain, async () => {
          const ids = holdVote(desk.chain, 'papers', story)
          countVote(desk.chain, ids)
          endVote(desk.chain, 'papers', ids, story)
          assert.ok(ids.sibling)
          agreeOn(desk.chain, [ids.sibling], declaring())

          await withReaders(desk, async ({ voter, api }) => {
            assert.equal((await voter.decision(ids.group)).finality, 'provisional')
            const answer = await api(`elections/${ids.group}/result.json`, true)
            const result = JSON.parse(Buffer.from(Object(answer).file.content).toString())
            assert.deepEqual([result.isComplete, result.decision.finality], [false, 'provisional'])
          })
        }),
      ))
})
