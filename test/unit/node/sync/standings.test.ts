import { strict as assert } from 'node:assert'
import { STATUS_SILENCE_MS } from '../../../../node/sync/limits.ts'
import { Standings } from '../../../../node/sync/standings.ts'
import { createManualClock } from '../../../support/basics/manual-clock.ts'
import { createMemoryHub } from '../../../support/network/memory-hub.ts'

describe('since when a peer answers', () => {
  const scene = () => {
    const clock = createManualClock(0)
    const standings = new Standings({ clock, transport: createMemoryHub().transport('one') })
    const answer = (): void => standings.answered('peer', { height: 7, time: 0 }, 0)
    return { clock, standings, answer }
  }

  it('is its first answer, as long as it gives each', async () => {
    const { clock, standings, answer } = scene()
    assert.equal(standings.answersSince('peer'), undefined)
    await clock.advance(1000)
    answer()
    await clock.advance(STATUS_SILENCE_MS)
    answer()
    assert.equal(standings.answersSince('peer'), 1000)
  })

  it('begins anew after a question without an answer, and after a long time without questions', async () => {
    const { clock, standings, answer } = scene()
    answer()
    standings.silent('peer')
    assert.equal(standings.answersSince('peer'), undefined)
    await clock.advance(2000)
    answer()
    assert.equal(standings.answersSince('peer'), 2000)
    await clock.advance(STATUS_SILENCE_MS + 1)
    answer()
    assert.equal(standings.answersSince('peer'), 2000 + STATUS_SILENCE_MS + 1)
  })
})
