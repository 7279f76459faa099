/** Asks questions at the terminal. Secret input is never shown and never kept in a history. */
import { createInterface } from 'node:readline'
import { Writable } from 'node:stream'
import { OfficeError } from '../office/error.ts'
import type { PromptTerminal } from './context.ts'
import { COLUMNS_USUAL, columnsOf, layOut, plainText } from './layout/layout.ts'

/** Minimum number of columns that a question leaves for its answer. */
const ANSWER_COLUMNS_MIN = 8

/**
 * Creates a terminal from two streams. If `input` supports raw mode, raw mode is on while a question waits
 * for its answer.
 */
export function createTerminal(input: NodeJS.ReadableStream, output: NodeJS.WritableStream): PromptTerminal {
  return {
    ask: (question, typing, signal) =>
      ask(question, typing === 'shown' ? output : nowhere(), input, output, signal),
  }
}

/** Reads a line with Node's `readline`. The typed characters are echoed to the stream `echo`. */
function ask(
  question: string,
  echo: NodeJS.WritableStream,
  input: NodeJS.ReadableStream,
  output: NodeJS.WritableStream,
  signal?: AbortSignal,
): Promise<string> {
  return new Promise((resolve, reject) => {
    const columns = (columnsOf(output) ?? COLUMNS_USUAL) - ANSWER_COLUMNS_MIN
    const words = question.trimEnd()
    const text = layOut([words], { columns }).join('\n') + plainText([question.slice(words.length)])
    // `readline` draws its prompt again when the user edits the answer.
    const prompt = text.slice(text.lastIndexOf('\n') + 1)
    const lines = createInterface({ input, output: echo, prompt, terminal: true, historySize: 0 })
    output.write(text)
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
      reject(new OfficeError('interrupted', 'the question was not answered'))
    })
  })
}

function nowhere(): Writable {
  return new Writable({ write: (_chunk, _encoding, done) => done() })
}
