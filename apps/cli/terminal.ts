/** Asks questions at the terminal. Secret input is never shown and never kept in a history. */
import { createInterface } from 'node:readline'
import { Writable } from 'node:stream'
import { OfficeError } from '../office/error.ts'
import { printable } from '../office/text.ts'
import type { Terminal } from './context.ts'

/**
 * Creates a terminal from two streams. If `input` supports raw mode, raw mode is on while a question waits
 * for its answer.
 */
export function createTerminal(input: NodeJS.ReadableStream, output: NodeJS.WritableStream): Terminal {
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
    output.write(printable(question))
    const lines = createInterface({ input, output: echo, terminal: true, historySize: 0 })
    const close = (): void => {
      lines.close()
      if (echo !== output) output.write('\n')
    }
    lines.once('line', (line) => {
      resolve(line)
      close()
    })
    // Ctrl-C and the end of the input both cancel the question.
    lines.once('SIGINT', close)
    signal?.addEventListener('abort', close, { once: true })
    lines.once('close', () => reject(new OfficeError('interrupted', 'the question was not answered')))
  })
}

function nowhere(): Writable {
  return new Writable({ write: (_chunk, _encoding, done) => done() })
}
