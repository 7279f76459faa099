/**
 * This release in the town of `town/plan.ts`. It goes on with all files that 30508cf left there, and every
 * command and route answers with the fields, columns and metrics that it had in 30508cf
 * (`test/fixtures/make-30508cf.ts`).
 */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { MAIN, requireBuild } from '../e2e/processes.ts'
import { missingParts } from '../promises/answers.ts'
import { type SetHour, withShiftedClock } from '../support/basics/shifted-clock.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { releasedFiles } from '../support/releases/old-database.ts'
import { carryOn } from './town/carry-on.ts'
import { prepare } from './town/prepare.ts'
import { type Observer, Stage } from './town/stage.ts'

const PROMISED: Readonly<Record<string, readonly string[]>> = JSON.parse(
  readFileSync(new URL('../promises/30508cf-answers.json', import.meta.url), 'utf8'),
)

/** Plays a part of the town's story with this release, and fails if an answer lacks something. */
function play(hour: number, part: (stage: Stage, setHour: SetHour) => Promise<void>): Promise<void> {
  const missing = new Set<string>()
  const observe: Observer = (name, answer) => {
    const parts = PROMISED[name] ?? assert.fail(`30508cf was not asked for "${name}": make its fixture again`)
    for (const one of missingParts(parts, answer)) missing.add(`${name}: ${one}`)
  }
  return inTemporaryDirectory((directory) =>
    withShiftedClock(hour, async (setHour) => {
      const stage = new Stage(directory, MAIN, observe)
      await part(stage, setHour).finally(() => stage.stop())
      assert.deepEqual([...missing], [])
    }),
  )
}

describe('the town of 30508cf', () => {
  before(requireBuild)

  it('comes to the results of its open elections, with its old homes, desks, letters and evidence', () =>
    play(4.5, (stage, setHour) => {
      releasedFiles(stage.directory, '30508cf')
      return carryOn(stage, setHour)
    }))

  it('can be founded and led to open elections by the same commands and forms @long', () => play(0, prepare))
})
