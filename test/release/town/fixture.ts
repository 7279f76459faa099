/** Opens a packed town for a test. */
import { type SetHour, withShiftedClock } from '../../support/basics/shifted-clock.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { holdingPort } from '../../support/processes/ports.ts'
import { MAIN } from '../../support/processes/processes.ts'
import { unpackFixture } from '../../support/releases/old-database.ts'
import { PORTS } from './plan.ts'
import { ReleaseStage, type StageObserver } from './stage.ts'

/** The files of all towns name the same ports, and test files run in parallel. So one town runs at a time. */
export function inFixture(
  name: string,
  hour: number,
  use: (stage: ReleaseStage, setHour: SetHour) => Promise<void>,
  observe?: StageObserver,
): Promise<void> {
  return holdingPort(PORTS.lock, () =>
    inTemporaryDirectory((directory) =>
      withShiftedClock(hour, (setHour) => {
        const stage = new ReleaseStage(unpackFixture(directory, name), MAIN, observe)
        return use(stage, setHour).finally(() => stage.stop())
      }),
    ),
  )
}
