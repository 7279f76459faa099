/**
 * Runs the terminal in full-screen mode: switches to the ANSI alternate screen, reads single key presses, and
 * tracks the window size. The terminal is always restored on exit, unless the process is killed with SIGKILL.
 */

import type { ReadStream, WriteStream } from 'node:tty'
import widthOf from 'fast-string-width'
import { COLUMNS_USUAL } from '../../../node/system/terminal/text.ts'

export interface FrameSize {
  readonly columns: number
  readonly rows: number
}

export interface FullScreen {
  /**
   * Takes over the terminal. Calls `onKey` for each key press, and `onResize` when the terminal's size
   * changes.
   */
  open(onKey: (key: string) => void, onResize: () => void): OpenScreen
}

export interface OpenScreen {
  size(): FrameSize
  /** Replaces the screen's content with these lines. The caller must make them fit the terminal. */
  draw(lines: readonly string[]): void
  /** Restores the terminal. Idempotent. */
  close(): void
}

const ENTER = '\x1b[?1049h\x1b[?25l'
const LEAVE = '\x1b[?25h\x1b[?1049l'
const HOME = '\x1b[H'
const CLEAR_LINE = '\x1b[K'
const CLEAR_BELOW = '\x1b[J'

export function createScreen(
  input: Pick<ReadStream, 'setRawMode' | 'on' | 'off' | 'resume' | 'pause'>,
  output: Pick<WriteStream, 'write' | 'on' | 'off' | 'columns' | 'rows'>,
): FullScreen {
  return {
    open: (onKey, onResize) => {
      let isOpen = true
      const onData = (data: Uint8Array): void => onKey(new TextDecoder().decode(data))
      const close = (): void => {
        if (!isOpen) return
        isOpen = false
        process.off('exit', close)
        output.off('resize', onResize)
        input.off('data', onData)
        input.setRawMode(false)
        input.pause()
        output.write(LEAVE)
      }

      process.on('exit', close)
      output.on('resize', onResize)
      input.on('data', onData)
      input.setRawMode(true)
      input.resume()
      output.write(ENTER)

      // Some terminals report a size of 0.
      const size = (): FrameSize => ({ columns: output.columns || COLUMNS_USUAL, rows: output.rows || 24 })
      // After a full row, the cursor is still on the last character, which clearing would erase.
      const cleared = (line: string): string =>
        line !== '' && widthOf(line) % size().columns === 0 ? line : line + CLEAR_LINE
      return {
        size,
        draw: (lines) => {
          if (isOpen) output.write(`${HOME}${lines.map(cleared).join('\r\n')}${CLEAR_BELOW}`)
        },
        close,
      }
    },
  }
}
