import { strict as assert } from 'node:assert'
import { startLoggingReadiness } from '../../../../../node/monitoring/health/checks.ts'
import {
  HEALTH_INTERVAL_MS,
  RESTING_HEALTH_INTERVAL_MS,
} from '../../../../../node/monitoring/health/limits.ts'
import { createManualClock } from '../../../../support/basics/manual-clock.ts'
import { aCollectedLog } from '../../../../support/node/collected-log.ts'
import { someVitals, type VitalsOverrides } from '../../../../support/node/vitals.ts'

describe('the watch over readiness', () => {
  it('writes a line when it begins and when it changes, and none in between', async () => {
    const clock = createManualClock(0)
    const { logger, lines } = aCollectedLog()
    let ailments: VitalsOverrides = {}
    const stop = startLoggingReadiness({ clock, logger }, () => someVitals(ailments))
    await clock.advance(5 * HEALTH_INTERVAL_MS)
    ailments = { progressAgeMs: 60_000, silent: [2, 3] }
    await clock.advance(5 * HEALTH_INTERVAL_MS)
    ailments = {}
    await clock.advance(5 * HEALTH_INTERVAL_MS)
    const written = lines.map((line) => JSON.parse(line))
    assert.deepEqual(
      written.map(({ msg }) => msg),
      ['ready', 'not ready', 'ready'],
    )
    assert.deepEqual(written[1].failing, ['progress', 'validators'])
    assert.match(written[1].advice[1], /from node-3, node-4;/)
    assert.equal(written[2].afterMs, 5 * HEALTH_INTERVAL_MS)
    stop()
    assert.equal(clock.nextTimer(), undefined)
  })

  it('says once that a lone validator waits, and hides no fault of its machine', async () => {
    const validators = someVitals().validators.map(({ lastHeard, standsAt, ...unheard }) => unheard)
    const alone = { validators, peers: 0, isCatchingUp: true, othersHeight: undefined }
    for (const [next, message] of [
      [{}, 'ready'],
      [{ peers: 0 }, 'not ready'],
      [{ ...alone, diskFreeBytes: 0 }, 'not ready'],
    ] as const) {
      const clock = createManualClock(0)
      const { logger, lines } = aCollectedLog()
      let ailments: VitalsOverrides = alone
      const stop = startLoggingReadiness({ clock, logger }, () => someVitals(ailments))
      await clock.advance(5 * HEALTH_INTERVAL_MS)
      ailments = { peers: 0 }
      await clock.advance(HEALTH_INTERVAL_MS)
      ailments = next
      await clock.advance(someVitals().progressLimitMs)
      stop()
      assert.deepEqual(
        lines.map((line) => JSON.parse(line).msg),
        ['waiting for other validators', message],
      )
      assert.match(lines[0]!, /3 of the 4 validators.* node-2, node-3, node-4 yet/)
    }
  })

  it('looks less often during a rest', async () => {
    const clock = createManualClock(0)
    const { logger } = aCollectedLog()
    const stop = startLoggingReadiness({ clock, logger }, () => ({ ...someVitals({}), isResting: true }))
    await clock.advance(HEALTH_INTERVAL_MS)
    assert.equal(clock.nextTimer(), clock.now() + RESTING_HEALTH_INTERVAL_MS)
    stop()
  })
})
