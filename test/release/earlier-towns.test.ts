/**
 * This release in the town of `town/stories.ts`. It goes on with all files that an earlier release left there, and
 * every command and route answers with the fields, columns and metrics of the newest release
 * (`test/tools/pin/make-town.ts`).
 */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { byDepth } from '../support/basics/depth.ts'
import { requireBuild } from '../support/processes/processes.ts'
import { missingParts } from '../support/promises/responses.ts'
import { NEWEST_RELEASE } from '../support/releases/released.ts'
import { inFixture } from './town/fixture.ts'
import type { StageObserver } from './town/stage.ts'
import { AFTER, type StoryPart } from './town/stories.ts'

function carryOn(release: keyof typeof AFTER, observe?: StageObserver): Promise<void> {
  const { hour, parts } = AFTER[release]
  const play: StoryPart = async (stage, setHour) => {
    for (const part of parts) await part(stage, setHour)
  }
  return inFixture(`released-${release}`, hour, play, observe)
}

describe('the town of an earlier release', () => {
  before(requireBuild)

  it("goes on from 0.7, with its strikes, receipts of several papers, encrypted codes and the trustee's records", () =>
    carryOn('0.7'))

  // These releases stored this part of the story in the same forms.
  for (const release of byDepth(['0.10'] as const, ['0.8', '0.9', '0.10'] as const))
    it(`goes on from ${release} after a kill during voting, and drafts after a move to protocol version 7`, () =>
      carryOn(release))

  it('goes on from 0.11, with an invitation, new keys, budgets and disposals, and answers with the same fields', async () => {
    const promised: Readonly<Record<string, readonly string[]>> = JSON.parse(
      readFileSync(new URL(`../fixtures/promises/${NEWEST_RELEASE}-answers.json`, import.meta.url), 'utf8'),
    )
    const missing = new Set<string>()
    await carryOn(NEWEST_RELEASE, (name, answer) => {
      const parts = promised[name] ?? assert.fail(`"${name}" was not asked: make the fixture again`)
      for (const part of missingParts(parts, answer)) missing.add(`${name}: ${part}`)
    })
    assert.deepEqual([...missing], [])
  })
})
