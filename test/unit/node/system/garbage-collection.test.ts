import { strict as assert } from 'node:assert'
import { Session } from 'node:inspector/promises'
import { mock } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import {
  collectGarbageIfMemoryTight,
  ThrottledCollector,
} from '../../../../node/system/process/garbage-collection.ts'
import { createManualClock } from '../../../support/basics/manual-clock.ts'

const LARGE = 32_768
const ROOMY_BYTES = 350_000_000

function pretendResident(bytes: number): void {
  mock.method(process.memoryUsage, 'rss', () => bytes)
}

describe('the collection before a step of a count', () => {
  afterEach(() => mock.reset())

  it('has freed the garbage when it resolves, each time', async () => {
    pretendResident(ROOMY_BYTES + 1)
    for (const _ of [1, 2]) {
      const garbage = new WeakRef({})
      // A weak reference keeps its object until the current task ends.
      await setImmediate()
      await collectGarbageIfMemoryTight(LARGE)
      assert.equal(garbage.deref(), undefined)
    }
  })

  it('is skipped if the step or the process is small', async () => {
    const post = mock.method(Session.prototype, 'post', async () => {})
    pretendResident(ROOMY_BYTES)
    await collectGarbageIfMemoryTight(LARGE)
    pretendResident(ROOMY_BYTES + 1)
    await collectGarbageIfMemoryTight(LARGE - 1)
    assert.equal(post.mock.callCount(), 0)
  })

  it('takes place if the process has no file descriptor with which to read its size', async () => {
    const post = mock.method(Session.prototype, 'post', async () => {})
    mock.method(process.memoryUsage, 'rss', () => {
      throw Object.assign(new Error('too many open files'), { code: 'EMFILE' })
    })
    await collectGarbageIfMemoryTight(LARGE)
    assert.equal(post.mock.callCount(), 1)
  })

  it('lets the count go on if the inspector fails', async () => {
    const post = mock.method(Session.prototype, 'post', () => Promise.reject(new Error('no inspector')))
    pretendResident(ROOMY_BYTES + 1)
    await collectGarbageIfMemoryTight(LARGE)
    assert.equal(post.mock.callCount(), 1)
  })
})

describe('the collections that readers cause', () => {
  afterEach(() => mock.reset())

  it('are a minute apart, and a postponed one takes place unless the node stops', async () => {
    const post = mock.method(Session.prototype, 'post', async () => {})
    const clock = createManualClock(0)
    const collector = new ThrottledCollector(clock)
    const countAfter = async (ms: number): Promise<number> => {
      await clock.advance(ms)
      await setImmediate()
      return post.mock.callCount()
    }

    for (const voters of [LARGE, LARGE, LARGE]) await collector.collectIfLarge(voters)
    assert.deepEqual([await countAfter(59_999), await countAfter(1)], [1, 2])

    await collector.collectIfLarge(LARGE - 1)
    assert.equal(await countAfter(60_000), 2)

    for (const voters of [LARGE, LARGE]) await collector.collectIfLarge(voters)
    collector.stop()
    assert.equal(await countAfter(60_000), 3)
  })
})
