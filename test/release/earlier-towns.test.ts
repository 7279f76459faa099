/**
 * This release in the town of `town/stories.ts`. It goes on with all files that an earlier release left there, and
 * every command and route answers with the fields, columns and metrics of the newest release
 * (`test/tools/pin/make-town.ts`).
 */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { withShiftedClock } from '../support/basics/shifted-clock.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { MAIN, requireBuild } from '../support/processes/processes.ts'
import { missingParts } from '../support/promises/responses.ts'
import { releasedFiles } from '../support/releases/old-database.ts'
import { NEWEST_RELEASE } from '../support/releases/released.ts'
import { ReleaseStage, type StageObserver } from './town/stage.ts'
import { AFTER } from './town/stories.ts'

function carryOn(release: keyof typeof AFTER, observe?: StageObserver): Promise<void> {
  const { hour, parts } = AFTER[release]
  return inTemporaryDirectory((directory) =>
    withShiftedClock(hour, async (setHour) => {
      const stage = new ReleaseStage(releasedFiles(directory, release), MAIN, observe)
      try {
        for (const part of parts) await part(stage, setHour)
      } finally {
        await stage.stop()
      }
    }),
  )
}

describe('the town of an earlier release', () => {
  before(requireBuild)

  it("goes on from 0.7, with its strikes, receipts of several papers, encrypted codes and the trustee's records", () =>
    carryOn('0.7'))

  it('goes on from 0.8, with a node and a desk that were killed during voting, a consent, and a replaced key', () =>
    carryOn('0.8'))

  it('goes on from 0.9, with all that and an invitation, and answers with the same fields', async () => {
    const promised: Readonly<Record<string, readonly string[]>> = JSON.parse(
      readFileSync(new URL(`../fixtures/promises/${NEWEST_RELEASE}-answers.json`, import.meta.url), 'utf8'),
    )
    const missing = new Set<string>()
    await carryOn(NEWEST_RELEASE, (name, answer) => {
      const parts = promised[name] ?? assert.fail(`0.9 was not asked for "${name}": make its fixture again`)
      for (const part of missingParts(parts, answer)) missing.add(`${name}: ${part}`)
    })
    assert.deepEqual([...missing], [])
  })
})
