import { strict as assert } from 'node:assert'
import { LOG_RETRY_MS, MAX_LOG_BACKLOG_BYTES } from '../../../../node/system/limits.ts'
import { LogWriter } from '../../../../node/system/log/writer.ts'
import { createManualClock } from '../../../support/basics/manual-clock.ts'

/** A log that takes `room` bytes, and then fails with `code`. */
function aLog(code: string, room: number) {
  const file = { room, text: '' }
  const clock = createManualClock(0)
  const writer = new LogWriter((bytes) => {
    if (file.room === 0) throw Object.assign(new Error(code), { code })
    const taken = Buffer.from(bytes.subarray(0, file.room))
    file.text += taken
    file.room -= taken.length
    return taken.length
  }, clock)
  return { file, clock, writer }
}

describe('the writer of a log', () => {
  it('keeps lines for a slow reader up to its limit, and drops the next one whole', async () => {
    const { file, clock, writer } = aLog('EAGAIN', 2)
    const long = `${'x'.repeat(MAX_LOG_BACKLOG_BYTES - 5)}\n`
    for (const line of ['one\n', long, '\n']) writer.write(line)
    assert.deepEqual([file.text, writer.droppedLines()], ['on', 1])
    file.room = Number.POSITIVE_INFINITY
    await clock.advance(LOG_RETRY_MS)
    assert.deepEqual([file.text, clock.nextTimer()], [`one\n${long}`, undefined])
  })

  it('drops lines while the disk is full, and completes the line that it has begun', () => {
    const { file, writer } = aLog('ENOSPC', 6)
    for (const line of ['one\n', 'two\n', 'three\n', 'four\n']) writer.write(line)
    file.room = Number.POSITIVE_INFINITY
    writer.write('five\n')
    assert.deepEqual([file.text, writer.droppedLines()], ['one\ntwo\nfive\n', 2])
  })
})
