/**
 * Lets release 0.9 finish the open elections in an older release's town, by the story in its own tests:
 * `node test/tools/pin/finish-town.ts 0.6`. Packs all files and the results into `finished-NAME.tar.gz`.
 */
import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { DAEMONS, type FinishedTown, fetchResult, listElections } from '../../release/town/finished.ts'
import { HOME } from '../../release/town/plan.ts'
import type { ReleaseStage } from '../../release/town/stage.ts'
import { type SetHour, withShiftedClock } from '../../support/basics/shifted-clock.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { packFixture, releasedFiles } from '../../support/releases/old-database.ts'
import { RELEASED_DIRECTORY, wholeRelease } from '../../support/releases/released.ts'

const RELEASE = process.argv[2] as keyof typeof DAEMONS
const program = wholeRelease()
const { STORIES } = await import(join(RELEASED_DIRECTORY, 'test/release/town/stories.ts'))
const released = await import(join(RELEASED_DIRECTORY, 'test/release/town/stage.ts'))

/** Lets weeks pass until no election is under way. A jump is an outage, which can delay a closing once. */
async function awaitEnds(stage: ReleaseStage, setHour: SetHour): Promise<FinishedTown> {
  for (const line of DAEMONS[RELEASE]) await stage.start(line)
  for (let hour = 200; hour < 3000; hour += 200) {
    setHour(hour)
    await wait(20_000)
    const elections = await listElections(stage)
    for (const { uuid } of elections.filter(({ status }) => status === 'closed'))
      for (const registrar of [1, 2])
        await stage.run(`election release ${uuid} --key ./town/registrar-${registrar}.key --yes ${HOME}`)
    if (elections.some(({ phase }) => phase !== 'tallied' && phase !== 'abandoned')) continue

    const results: Record<string, unknown> = {}
    for (const { uuid, phase } of elections)
      if (phase === 'tallied') results[uuid] = await fetchResult(stage, uuid)
    return { hour, elections, results }
  }
  assert.fail(`some elections do not end: ${JSON.stringify(await listElections(stage))}`)
}

await inTemporaryDirectory((directory) =>
  withShiftedClock(STORIES[RELEASE].hour, async (setHour) => {
    const stage: ReleaseStage = new released.ReleaseStage(releasedFiles(directory, RELEASE), program)
    try {
      for (const part of STORIES[RELEASE].after) await part(stage, setHour)
      await stage.stop()
      stage.write('results.json', await awaitEnds(stage, setHour))
    } finally {
      await stage.stop()
    }
    packFixture(directory, `finished-${RELEASE}`)
  }),
)
process.exit(0)
