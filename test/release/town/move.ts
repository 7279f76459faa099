/** A town of protocol version 6 moves to version 7, and holds a new election. */
import { strict as assert } from 'node:assert'
import { atHour, type SetHour } from '../../support/basics/shifted-clock.ts'
import { until } from '../../support/processes/processes.ts'
import { statusOf } from '../../support/processes/town.ts'
import { PROJECTS, publish } from './declared.ts'
import { HOME, SIGNED, voting } from './plan.ts'
import type { ReleaseStage } from './stage.ts'
import { codeOf, fetchNextHeight } from './steps.ts'

/** Needs the town's only validator running. */
export async function moveTown(stage: ReleaseStage): Promise<void> {
  await assert.rejects(
    publish(stage, 'early', { opensAt: atHour(10), closesAt: atHour(11) }),
    /wrong-version/,
  )

  const at = await fetchNextHeight(stage)
  await stage.run(`governance propose upgrade --protocol 7 --at ${at} ${HOME}`)
  const home = stage.path('town/node-1')
  await until('the version has begun', async () => (await statusOf(home)).height > at || undefined)
  assert.equal((await statusOf(home)).protocol.version, 7)
}

/** Goes from hour 9 to hour 10.5. */
export async function draftAfterMove(stage: ReleaseStage, setHour: SetHour): Promise<void> {
  // Version 6 has no limit on a ballot's spending.
  const questions = [{ ...PROJECTS, spending: 100 }]
  const { id } = await publish(stage, 'moved', { opensAt: atHour(10), closesAt: atHour(10.4), questions })
  setHour(10)
  await stage.reach(HOME, 'open', id)
  await stage.run(voting(id, codeOf(stage, 'moved/credentials.csv', 0), '[[0,1,1,0]]'))

  setHour(10.5)
  await stage.reach(HOME, 'closed', id)
  await stage.run(`election release ${id} ${SIGNED}`)
  await stage.reach(HOME, 'tallied', id)
  assert.deepEqual(await stage.outcome(HOME, id), [[0, 1, 1, 0]])
}
