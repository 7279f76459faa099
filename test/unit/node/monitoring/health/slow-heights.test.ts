import { strict as assert } from 'node:assert'
import { type SlowHeightLevel, SlowHeightLog } from '../../../../../node/monitoring/health/heights.ts'
import { SLOW_HEIGHTS_OVER_MS } from '../../../../../node/monitoring/health/limits.ts'
import { aCollectedLog } from '../../../../support/node/collected-log.ts'

interface Told {
  readonly level: string
  readonly msg: string
  readonly why: string
}

/** Takes heights, one a second, and gives what the log says. */
function aTelling(): {
  readonly pass: (heights: number, slowness?: SlowHeightLevel, late?: readonly string[]) => void
  readonly told: () => readonly string[]
} {
  const log = aCollectedLog()
  const slow = new SlowHeightLog(log.logger)
  let height = 0
  let read = 0
  return {
    pass: (heights, slowness = 'none', late = []) => {
      for (let i = 0; i < heights; i++) {
        height++
        const isSlow = slowness !== 'none'
        slow.record(
          { height, tookMs: isSlow ? 4000 : 100, rounds: isSlow ? 2 : 1, late },
          slowness,
          height * 1000,
        )
      }
    },
    told: () => {
      const news = log.lines.slice(read)
      read = log.lines.length
      return news
        .map((line) => JSON.parse(line) as Told)
        .map(({ level, msg, why }) => `${level} ${msg}: ${why}`)
    },
  }
}

describe('slow heights in the log', () => {
  it('are told once while one validator is away, each hour how many, and at last that it is over', () => {
    const { pass, told } = aTelling()
    const hour = (): void => {
      for (let i = 0; i < 900; i++) {
        pass(1, 'info', ['bar'])
        pass(3)
      }
    }
    hour()
    assert.deepEqual(told(), ['info a height was slow: height 1 took 4.0 s and 2 rounds, waiting for bar'])
    hour()
    assert.deepEqual(told(), [
      'info heights are slow: 901 of 3601 heights within 60 min lost a round or more, waiting for bar',
    ])
    pass(SLOW_HEIGHTS_OVER_MS / 1000)
    const [over = '', ...rest] = told()
    assert.match(over, /^info heights are no longer slow: 1800 of 7197 heights within 120 min /)
    assert.deepEqual(rest, [])
    pass(1, 'info', ['bar'])
    assert.equal(told().length, 1, 'the next time is news')
  })

  it('are told again where somebody else is late, and where it takes much longer', () => {
    const { pass, told } = aTelling()
    pass(2, 'info', ['bar'])
    pass(2, 'info', ['bar', 'paper'])
    pass(2, 'warn', ['bar'])
    assert.deepEqual(
      told().map((line) => line.replace(/: .*waiting/, ': waiting')),
      [
        'info a height was slow: waiting for bar',
        'info a height was slow: waiting for bar and paper',
        'warn a height was slow: waiting for bar',
      ],
    )
    pass(SLOW_HEIGHTS_OVER_MS)
    assert.equal(told().length, 1)
  })
})
