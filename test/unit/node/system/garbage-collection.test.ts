import { strict as assert } from 'node:assert'
import { Session } from 'node:inspector/promises'
import { syncBuiltinESMExports } from 'node:module'
import { mock } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import v8 from 'node:v8'
import {
  collectUnderPressure,
  keepHeapSmall,
  sizeHeapForBlock,
} from '../../../../node/system/process/garbage-collection.ts'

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
      await collectUnderPressure(LARGE)
      assert.equal(garbage.deref(), undefined)
    }
  })

  it('is skipped if the step or the process is small', async () => {
    const post = mock.method(Session.prototype, 'post', async () => {})
    pretendResident(ROOMY_BYTES)
    await collectUnderPressure(LARGE)
    pretendResident(ROOMY_BYTES + 1)
    await collectUnderPressure(LARGE - 1)
    assert.equal(post.mock.callCount(), 0)
  })

  it('takes place if the process has no file descriptor with which to read its size', async () => {
    const post = mock.method(Session.prototype, 'post', async () => {})
    mock.method(process.memoryUsage, 'rss', () => {
      throw Object.assign(new Error('too many open files'), { code: 'EMFILE' })
    })
    await collectUnderPressure(LARGE)
    assert.equal(post.mock.callCount(), 1)
  })

  it('lets the count go on if the inspector fails', async () => {
    const post = mock.method(Session.prototype, 'post', () => Promise.reject(new Error('no inspector')))
    pretendResident(ROOMY_BYTES + 1)
    await collectUnderPressure(LARGE)
    assert.equal(post.mock.callCount(), 1)
  })
})

describe("a node's heap", () => {
  afterEach(() => {
    mock.reset()
    syncBuiltinESMExports()
  })

  it('stays small, and grows as usual only in a rush', () => {
    keepHeapSmall(false)
    const setFlags = mock.method(v8, 'setFlagsFromString', () => {})
    syncBuiltinESMExports()
    for (const transactions of [0, 255, 256, 2000]) sizeHeapForBlock(transactions)
    assert.deepEqual(
      setFlags.mock.calls.flatMap((call) => call.arguments),
      ['--heap-growing-percent=30', '--heap-growing-percent=0'],
    )
  })
})
