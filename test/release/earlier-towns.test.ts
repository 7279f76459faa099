/**
 * This release in the town of `town/stories.ts`. It goes on with all files that an earlier release left there,
 * and every command and route answers with the fields, columns and metrics that it had in that release
 * (`test/tools/pin/make-town.ts`).
 */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { withShiftedClock } from '../support/basics/shifted-clock.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { MAIN, requireBuild } from '../support/processes/processes.ts'
import { missingParts } from '../support/promises/responses.ts'
import { releasedFiles } from '../support/releases/old-database.ts'
import { ReleaseStage, type StageObserver } from './town/stage.ts'
import { STORIES, type TownRelease } from './town/stories.ts'

/** Plays one half of a release's story with this release, and fails if an answer lacks something. */
function play(release: TownRelease, half: 'before' | 'after'): Promise<void> {
  const story = STORIES[release]
  const promised: Readonly<Record<string, readonly string[]>> = JSON.parse(
    readFileSync(new URL(`../fixtures/promises/${release}-answers.json`, import.meta.url), 'utf8'),
  )
  const missing = new Set<string>()
  const observe: StageObserver = (name, answer) => {
    const parts =
      promised[name] ?? assert.fail(`${release} was not asked for "${name}": make its fixture again`)
    for (const one of missingParts(parts, answer)) missing.add(`${name}: ${one}`)
  }
  return inTemporaryDirectory((directory) =>
    withShiftedClock(half === 'after' ? story.hour : 0, async (setHour) => {
      const stage = new ReleaseStage(directory, MAIN, observe)
      if (half === 'after') releasedFiles(directory, release)
      try {
        for (const part of story[half]) await part(stage, setHour)
      } finally {
        await stage.stop()
      }
      assert.deepEqual([...missing], [])
    }),
  )
}

describe('the town of release 0.5', () => {
  before(requireBuild)

  it('comes to the results of its open elections, with its old homes, desks, letters and evidence', () =>
    play('0.5', 'after'))

  it('can be founded and led to open elections by the same commands and forms', () => play('0.5', 'before'))
})

describe('the town of release 0.5-late', () => {
  before(requireBuild)

  it('goes on with its old homes, desks, registers, spares, secrets of return codes and invitations', () =>
    play('0.5-late', 'after'))
})

describe('the town of release 0.6', () => {
  before(requireBuild)

  it('goes on with its checkpoint, month keys, mappings, scaled roll, files between desks and copies of keys', () =>
    play('0.6', 'after'))
})

describe('the town of release 0.7', () => {
  before(requireBuild)

  it("goes on with its strikes, receipts of several papers, encrypted codes and the trustee's folder of records", () =>
    play('0.7', 'after'))
})

describe('the town of release 0.8', () => {
  before(requireBuild)

  it('goes on with a node and a desk that were killed during voting, a consent, and a replaced key', () =>
    play('0.8', 'after'))
})
