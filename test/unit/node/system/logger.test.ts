import { strict as assert } from 'node:assert'
import { createLineFormatter, createLogger, type LogLevel } from '../../../../node/system/log/logger.ts'

/** A logger and the lines that it has written. */
function aLogger(level: LogLevel) {
  const lines: string[] = []
  const logger = createLogger(level, { write: (line) => void lines.push(line) })
  const parsed = (): readonly Record<string, unknown>[] => lines.map((line) => JSON.parse(line))
  return { logger, lines, parsed }
}

describe('the log', () => {
  it('has a JSON object a line, with time, level by name, message and fields', () => {
    const { logger, lines, parsed } = aLogger('debug')
    logger.child({ trustee: 'City' }).warn('not yet', { height: 7 })
    const [{ time, ...rest } = {}] = parsed()
    assert.match(String(time), /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/)
    assert.deepEqual(rest, { level: 'warn', trustee: 'City', height: 7, msg: 'not yet' })
    assert.match(lines[0] ?? '', /^[^\n]+\n$/)
  })

  it('writes a bigint as a number, and keeps the message of a line with a circular field', () => {
    const { logger, lines, parsed } = aLogger('info')
    const circle: unknown[] = []
    circle.push(circle)
    logger.info('large', { weight: 2n ** 70n })
    logger.warn('round', { circle })
    assert.match(lines[0]!, /,"weight":1180591620717411303424,/)
    assert.deepEqual({ ...parsed()[1], time: '' }, { level: 'warn', time: '', msg: 'round' })
  })

  it('writes what its level asks for, and another level from one line to the next', () => {
    const { logger, parsed } = aLogger('info')
    const child = logger.child({})
    const say = (): void => {
      for (const level of ['error', 'warn', 'info', 'debug'] as const) child[level](level)
    }
    const written = (level: LogLevel): readonly unknown[] => {
      const before = parsed().length
      logger.setLevel(level)
      say()
      return parsed()
        .slice(before)
        .map(({ msg }) => msg)
    }
    say()
    assert.equal(parsed().length, 3)
    assert.deepEqual(written('debug'), ['error', 'warn', 'info', 'debug'])
    assert.deepEqual(written('error'), ['error'])
    assert.deepEqual(written('silent'), [])
  })

  it('is readable in a file, without control characters of a peer', async () => {
    const { logger, lines } = aLogger('info')
    logger.info('refused', { height: 7, reason: 'a\u001b[2J\n\u009b31mb\u202e' })
    const text = (await createLineFormatter())(lines[0] ?? '')
    assert.match(text, /^\[\d{4}-.*Z\] INFO: refused \{"height":7,"reason":"a.*b\ufffd"\}\n$/)
    assert.doesNotMatch(text.trimEnd(), /\p{C}/u)
  })

  it('has short fields and the names of peers at a terminal, and colours only of its own', async () => {
    const { logger, lines } = aLogger('info')
    logger.info('refused', { node: 'Athens', peer: '12D3', blockId: 'ab'.repeat(32), why: ['a\u001b[2J\nb'] })
    const shown = async (hasColours: boolean): Promise<string> =>
      (await createLineFormatter({ hasColours, wrap: (line) => [line], nameOf: () => 'Sparta' }))(lines[0]!)
    assert.match(
      await shown(false),
      /^[\d:]{8} INFO: refused peer=Sparta blockId=abababab why=\["a\ufffd\[2J b"\]\n$/,
    )
    assert.ok((await shown(true)).includes('\u001b[32mINFO'))
  })
})
