/** A few hosts fill what the visitors of the web pages share. */
import { strict as assert } from 'node:assert'
import { createApi } from '../../../node/web/api/addresses.ts'
import { ApiError } from '../../../node/web/api/reading.ts'
import { MAX_HELD_BYTES, MAX_HELD_HOST_BYTES } from '../../../node/web/limits.ts'
import { RequestQueue, Room } from '../../../node/web/request-queue.ts'

describe('a few hosts that fill the web server', () => {
  it('lose their newest unfinished upload to the ballot of a further host', () => {
    const room = new Room(MAX_HELD_BYTES, MAX_HELD_HOST_BYTES)
    const ended: string[] = []
    const take = (host: string, name: string, bytes: number): boolean =>
      room.take({ host, end: () => ended.push(`${host} ${name}`) }, bytes)
    for (const host of 'abcd')
      for (const name of ['old', 'new']) assert.ok(take(host, name, MAX_HELD_HOST_BYTES / 2))
    assert.ok(take('voter', 'ballot', 2500))
    assert.equal(take('a', 'again', MAX_HELD_HOST_BYTES / 2), false)
    assert.deepEqual(ended, ['a new'])
  })

  it('lose their newest waiting question to a further host', async () => {
    const line = new RequestQueue({ atOnce: 1, atOncePerHost: 1, waiting: 4, waitingPerHost: 2 })
    const leave = await line.enter('a')
    const asked = ['a', 'a', 'b', 'b', 'voter'].map(async (host) => {
      const next = await line.enter(host)
      next?.()
      return next !== undefined
    })
    leave?.()
    assert.deepEqual(await Promise.all(asked), [true, false, true, true, true])
  })

  it('lose a long answer that they read slowly, but not their only one', async () => {
    const line = new RequestQueue({ atOnce: 3, atOncePerHost: 2, waiting: 4, waitingPerHost: 2 }, 1)
    const ended: number[] = []
    const leaves = await Promise.all(
      ['a', 'a', 'b'].map((host, i) => line.enter(host, undefined, () => ended.push(i))),
    )
    assert.ok(await line.enter('auditor'))
    leaves[1]?.()
    assert.equal(await line.enter('c'), undefined)
    assert.deepEqual(ended, [1])
  })

  it('cannot leave a refusal below api/ for later readers', async () => {
    let asked = 0
    const api = createApi(async () => {
      asked++
      throw new ApiError('unreachable', 'busy')
    })
    for (const _ of [1, 2]) assert.equal((await api('elections.json', true)).status, 503)
    assert.equal(asked, 2)
  })
})
