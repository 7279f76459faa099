/** Reads the ends of a node's logs. */
import { execFile } from 'node:child_process'
import { open } from 'node:fs/promises'
import { promisify } from 'node:util'
import { mapAsync } from '../../../core/base/lists.ts'
import { hasErrorCode } from '../../../core/base/unknown.ts'
import { systemdUnitNameOf } from '../../../node/home/service.ts'
import { MAX_JOURNAL_LINES, MAX_LOG_BYTES, PART_TIMEOUT_MS } from './limits.ts'

/** Joins the ends of the files that exist. */
export async function readLogFiles(paths: readonly string[]): Promise<string> {
  return (await mapAsync(paths, readEnd)).join('\n')
}

export async function readJournal(home: string): Promise<string> {
  const words = ['--quiet', '--output=cat', `--lines=${MAX_JOURNAL_LINES}`, '--unit', systemdUnitNameOf(home)]
  const limits = { timeout: PART_TIMEOUT_MS, maxBuffer: 4 * MAX_LOG_BYTES }
  const { stdout } = await promisify(execFile)('journalctl', words, limits)
  if (stdout === '') throw new Error('the journal shows this user nothing: run the command as root')
  return stdout
}

async function readEnd(path: string): Promise<string> {
  try {
    await using file = await open(path)
    const { size } = await file.stat()
    const length = Math.min(size, MAX_LOG_BYTES)
    const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, size - length)
    return buffer.toString('utf8', 0, bytesRead)
  } catch (error) {
    if (hasErrorCode(error, 'ENOENT')) return ''
    throw error
  }
}
