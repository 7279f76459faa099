/** Asks questions at the terminal. Secret input is never shown and never kept in a history. */

import { createInterface } from 'node:readline'
import { Writable } from 'node:stream'
import { setImmediate } from 'node:timers/promises'
import { COLUMNS_USUAL, columnsOf } from '../../node/system/terminal/text.ts'
import { OfficeError } from '../office/base/error.ts'
import type { PromptTerminal } from './context.ts'
import { layOut, plainText } from './layout/layout.ts'

/** Minimum number of columns that a question leaves for its answer. */
const ANSWER_COLUMNS_MIN = 8
const CTRL_C = '\x03'

type Keyboard = NodeJS.ReadableStream & { setRawMode?(isOn: boolean): unknown }

/**
 * Creates a terminal from two streams. If `input` supports raw mode, raw mode is on while a question waits
 * for its answer.
 */
export function createTerminal(input: Keyboard, output: NodeJS.WritableStream): PromptTerminal {
  return {
    ask: async (question, typing, signal) => {
      if (typing === 'fresh') await discardTypedAhead(input)
      const columns = (columnsOf(output) ?? COLUMNS_USUAL) - ANSWER_COLUMNS_MIN
      const words = question.trimEnd()
      const text = layOut([words], { columns }).join('\n') + plainText([question.slice(words.length)])
      // `readline` draws its prompt again when the user edits the answer.
      const prompt = text.slice(text.lastIndexOf('\n') + 1)
      const echo = typing === 'hidden' ? new Writable({ write: (_chunk, _encoding, done) => done() }) : output
      const lines = createInterface({ input, output: echo, prompt, terminal: true, historySize: 0 })
      output.write(text)

      return new Promise((resolve, reject) => {
        let isLineEnded = false
        const close = (): void => lines.close()
        lines.once('line', (line) => {
          isLineEnded = echo === output
          resolve(line)
          close()
        })
        // Ctrl+C and the end of the input both cancel the question.
        lines.once('SIGINT', close)
        signal?.addEventListener('abort', close, { once: true })
        lines.once('close', () => {
          if (!isLineEnded) output.write('\n')
          reject(unansweredError())
        })
      })
    },
  }
}

/** Reads and drops all waiting keys. Fails if Ctrl+C is among them. Leaves raw mode on for the question. */
async function discardTypedAhead(input: Keyboard): Promise<void> {
  // Only raw mode gives out a line that has no Enter yet.
  input.setRawMode?.(true)
  let typed = ''
  const collect = (keys: Buffer | string): void => {
    typed += keys.toString()
  }
  input.on('data', collect).resume()
  // Between two turns of the event loop, Node.js reads all keys that wait.
  for (let before: string | undefined; before !== typed; await setImmediate()) {
    before = typed
    await setImmediate()
  }
  input.off('data', collect).pause()

  if (!typed.includes(CTRL_C)) return
  input.setRawMode?.(false)
  throw unansweredError()
}

function unansweredError(): OfficeError {
  return new OfficeError('interrupted', 'the question was not answered')
}
