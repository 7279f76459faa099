import { strict as assert } from 'node:assert'
import { PassThrough } from 'node:stream'
import { setImmediate } from 'node:timers/promises'
import type { PromptTerminal } from '../../../apps/cli/context.ts'
import { askYesOrNo } from '../../../apps/cli/prompter.ts'
import { createTerminal } from '../../../apps/cli/terminal.ts'
import { aPerson } from '../../support/processes/command-line.ts'

/** A terminal whose keys are struck by the test. */
function aTerminal(): {
  readonly terminal: PromptTerminal
  readonly strike: (keys: string) => void
  readonly end: () => void
  readonly shown: () => string
  readonly modes: readonly boolean[]
} {
  const modes: boolean[] = []
  const input = Object.assign(new PassThrough(), { setRawMode: (mode: boolean) => void modes.push(mode) })
  const output = new PassThrough()
  let shown = ''
  output.setEncoding('utf8').on('data', (text: string) => (shown += text))
  return {
    terminal: createTerminal(input, output),
    strike: (keys) => void input.write(keys),
    end: () => void input.end(),
    shown: () => shown,
    modes,
  }
}

describe('a question at the terminal', () => {
  it('in secret shows the question and nothing of the answer, in raw mode while it is open', async () => {
    const { terminal, strike, shown, modes } = aTerminal()
    const answer = terminal.ask('Passphrase: ', 'hidden')
    strike('\u03c8\u1fc6\u03c6\u03bf\u03c2 12x\u007f3\r')
    assert.equal(await answer, '\u03c8\u1fc6\u03c6\u03bf\u03c2 123')
    assert.equal(shown(), 'Passphrase: \n')
    assert.deepEqual(modes, [true, false])
  })

  it("passes on no control code of an election's texts", async () => {
    const { terminal, strike, shown } = aTerminal()
    const answer = terminal.ask('\u009b2JAda: ', 'hidden')
    strike('\r')
    await answer
    assert.ok(shown().includes('Ada') && !shown().includes('\u009b'))
  })

  it('in the open shows what is typed', async () => {
    const { terminal, strike, shown } = aTerminal()
    const answer = terminal.ask('Type yes: ', 'shown')
    strike('yes\r')
    assert.equal(await answer, 'yes')
    assert.match(shown(), /Type yes: .*yes/s)
  })

  it('is wrapped, and stays on the screen when the answer is edited', async () => {
    const { terminal, strike, shown } = aTerminal()
    const answer = terminal.ask(`\n${'word '.repeat(14)}Type yes: `, 'shown')
    strike('yx\u007fes\r')
    assert.equal(await answer, 'yes')
    const afterErasing = shown().split('\u001b[0J')[1]!
    assert.ok(afterErasing.startsWith('   Type yes: y'), afterErasing)
  })

  it('can be asked again, and an earlier secret is no history', async () => {
    const { terminal, strike } = aTerminal()
    for (const line of ['first secret', '']) {
      const answer = terminal.ask('? ', 'hidden')
      strike(line === '' ? '\u001b[A\r' : `${line}\r`)
      assert.equal(await answer, line)
    }
  })

  it('is not answered by Ctrl+C, by Ctrl+D or by the end of the input', async () => {
    for (const keys of ['secret\u0003', '\u0004', undefined]) {
      const { terminal, strike, end, modes } = aTerminal()
      const answer = terminal.ask('? ', 'hidden')
      if (keys === undefined) end()
      else strike(keys)
      await assert.rejects(answer, { code: 'interrupted' })
      assert.deepEqual(modes, [true, false], 'the terminal is as it was')
    }
  })
})

describe('a question for a yes or no', () => {
  const answering = async (...typed: readonly string[]): Promise<[boolean, number]> => {
    const person = aPerson(...typed)
    return [await askYesOrNo(person, 'Publish it?'), person.questions.length]
  }

  it('takes y, yes, n and no in any case', async () => {
    for (const typed of ['y', 'Y', 'yes', 'Yes', ' YES ']) assert.deepEqual(await answering(typed), [true, 1])
    for (const typed of ['n', 'N', 'no', 'No']) assert.deepEqual(await answering(typed), [false, 1])
  })

  it('asks again after any other answer, also after Enter alone', async () => {
    assert.deepEqual(await answering('', 'ja', 'yess', 'y'), [true, 4])
  })

  it('discards the keys that were pressed before it', async () => {
    const { terminal, strike, shown, modes } = aTerminal()
    strike('yes\r\ry')
    const answer = askYesOrNo(terminal, 'Publish it?')
    while (!shown().includes('Publish it? (yes/no) ')) await setImmediate()
    strike('n\r')
    assert.equal(await answer, false)
    assert.equal(modes.at(-1), false)
  })

  it('ends at a Ctrl+C that was pressed before it', async () => {
    const { terminal, strike, modes } = aTerminal()
    strike('\x03')
    await assert.rejects(askYesOrNo(terminal, 'Publish it?'), { code: 'interrupted' })
    assert.equal(modes.at(-1), false)
  })
})
