import { strict as assert } from 'node:assert'
import { atTerminal, inPipe } from '../../../apps/cli/layout/layout.ts'
import { createOutput } from '../../../apps/cli/output.ts'
import { printable, table, toJson } from '../../../apps/office/base/format/text.ts'

function aSink() {
  let text = ''
  return { write: (more: string) => (text += more), text: () => text }
}

describe("the commands' output", () => {
  it('keeps text and progress apart, and has one JSON object only with --json', () => {
    for (const isJson of [true, false]) {
      const [stdout, stderr] = [aSink(), aSink()]
      const output = createOutput(isJson, stdout, stderr)
      output.progress('working')
      output.say('done')
      output.end({ ok: true, weight: 2n ** 40n })
      assert.equal(stderr.text(), 'working\n')
      assert.equal(stdout.text(), isJson ? '{"ok":true,"weight":1099511627776}\n' : 'done\n')
    }
  })

  it('prints the object of a failure unless the command printed its own', () => {
    const [stdout, stderr] = [aSink(), aSink()]
    const output = createOutput(true, stdout, stderr)
    output.end({ ok: false })
    output.fail('audit-failed', 'two failures')
    assert.equal(stdout.text(), '{"ok":false}\n')
    assert.equal(stderr.text(), 'error: audit-failed: two failures\n')
  })

  it('never writes control characters of others', () => {
    const [stdout, stderr] = [aSink(), aSink()]
    const output = createOutput(false, stdout, stderr)
    output.say(`name: ${'\u001b'}[2J`)
    output.fail('code', 'bell \u0007')
    assert.equal(stdout.text(), 'name: �[2J\n')
    assert.equal(stderr.text(), 'error: code: bell �\n')
    assert.equal(printable('Zoë\tψ\n'), 'Zoë\tψ\n')
  })

  it('wraps and colours only the stream that is a terminal, at its present width', () => {
    const [stdout, stderr] = [aSink(), { ...aSink(), isTTY: true, columns: 0 }]
    const output = createOutput(false, stdout, stderr, { hasColours: true })
    const long = 'word '.repeat(16)
    output.say([long, { state: 'ok', text: 'up' }])
    output.progress(`${long}end`)
    stderr.columns = 17
    output.warn('how they voted')
    assert.equal(stdout.text(), `${long}up\n`)
    assert.equal(stderr.text(), `${long.trim()}\n   end\n\x1b[33mwarning:\x1b[39m how they\n   voted\n`)
  })

  it('keeps one line of progress at a terminal, and erases it before other text', () => {
    const stderr = { ...aSink(), isTTY: true, columns: 12 }
    const output = createOutput(false, aSink(), stderr, { canEraseLines: true })
    output.progress('one')
    output.progress('a line that is too long')
    output.show('a fact')
    output.endProgress()
    assert.deepEqual(stderr.text().split('\r\x1b[K'), ['', 'one', 'a line tha…', 'a fact\n'])
  })

  it('gives a terminal and a pipe their own lines', () => {
    for (const isTTY of [true, false]) {
      const stdout = { ...aSink(), isTTY }
      const output = createOutput(false, stdout, aSink())
      output.say('both', atTerminal('person'), inPipe('script'))
      output.say(inPipe('more'))
      assert.equal(stdout.text(), isTTY ? 'both\nperson\n' : 'both\nscript\nmore\n')
    }
  })

  it('aligns columns, numbers to the right', () => {
    assert.equal(
      table([
        ['answer', 'votes'],
        ['Ada', 5n],
        ['Bo', 12n],
      ]),
      'answer  votes\n------  -----\nAda         5\nBo         12',
    )
  })

  it('refuses to print a number that JSON readers would round', () => {
    assert.throws(() => toJson({ weight: 2n ** 53n }), /below 2\^53/)
  })
})
