/**
 * Logs all e-mails of an election in an append-only file with one JSON object per line. One entry
 * is written to disk before an e-mail is sent, and another after the mail server has answered. So if the
 * clerk's desk is killed, the state of at most one e-mail is unknown. Even if two desks share the folder, no
 * e-mail is sent twice.
 */

import { type FileHandle, open } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { jsonOf } from '../../../core/base/bytes.ts'
import { Mutex } from '../../../core/base/mutex.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { syncDirectory } from '../../../node/system/files/durable-writes.ts'
import { say } from '../base/diagnostics/message.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import { makePrivateDirectory } from '../base/files/read-write.ts'
import { MAIL_LOG_FILE } from '../register/codes/forget.ts'
import { MAIL_LOG_BYTES_MAX } from './limits.ts'
import { MAIL_ENTRY, type MailEntry, MailRecord } from './record.ts'
import type { Mailing } from './text.ts'

/** An entry without its time. */
export type NewMailEntry = MailEntry extends infer Entry
  ? Entry extends MailEntry
    ? Omit<Entry, 'at'>
    : never
  : never

/** Returns the path of the log for a directory of codes. A clerk's desk keeps it in the election's folder above. */
export function locateMailLog(directory: string, id: string): string {
  const isOfDesk = resolve(directory).endsWith(join('elections', id, 'credentials'))
  return resolve(directory, isOfDesk ? '..' : '.', MAIL_LOG_FILE)
}

/** The open books by path. All pages of the desk share them, so that only new entries have to be read. */
const books = new Map<string, MailLog>()

export class MailLog {
  readonly #path: string
  #record = new MailRecord()
  /** The inode of the file that was read, and the number of bytes read. */
  #file = 0n
  #length = 0
  #isBrokenOff = false
  readonly #turns = new Mutex()

  /** Does not create the file. That happens when the first entry is written. */
  constructor(path: string) {
    this.#path = path
  }

  /** Returns the log at a path. All callers get the same instance. */
  static at(path: string): MailLog {
    return books.getOrInsertComputed(path, () => new MailLog(path))
  }

  /** Reads the log, including entries that another desk has written meanwhile. */
  read(): Promise<MailRecord> {
    return this.#turns.runExclusive(async () => {
      await using file = await open(this.#path, 'r').catch(ignoreError)
      // The file may be missing: it is deleted after the election.
      if (file === undefined) [this.#record, this.#length] = [new MailRecord(), 0]
      else await this.#readNew(file)
      return this.#record
    })
  }

  /** Writes an entry, and resolves when it is on the disk. */
  note(entry: NewMailEntry): Promise<MailRecord> {
    return this.#turns.runExclusive(async () => {
      const unwritable = (error: unknown): never => {
        throw new Refusal('file-unwritable', say.mail.errors.logUnwritable({ file: this.#path })).causedBy(
          error,
        )
      }
      await makePrivateDirectory(dirname(this.#path))
      await using file = await open(this.#path, 'a+', 0o600).catch(unwritable)
      await this.#readNew(file)
      // If a power cut has left the last line incomplete, end that line first. `#take` skips such lines.
      const start = this.#isBrokenOff ? '\n' : ''
      const line = JSON.stringify({ ...entry, at: Date.now() })
      await file.appendFile(`${start}${line}\n`).catch(unwritable)
      await file.datasync().catch(unwritable)
      if (this.#length === 0) await syncDirectory(dirname(this.#path)).catch(unwritable)
      await this.#readNew(file)
      return this.#record
    })
  }

  /**
   * Records that an e-mail is about to be sent. `run` identifies the caller's pass through the list of
   * voters. Returns false if another pass, for example at a second desk, has claimed the e-mail first.
   */
  async claim(mailing: Mailing, voter: string, run: string): Promise<boolean> {
    const record = await this.note({ what: 'sending', mailing, voter, run })
    const state = record.stateOf(mailing, voter)
    return state.what === 'sending' && state.run === run
  }

  async #readNew(file: FileHandle): Promise<void> {
    const { size, ino } = await file.stat({ bigint: true })
    if (size > MAIL_LOG_BYTES_MAX)
      throw new Refusal('file-too-large', say.mail.errors.logTooLarge({ file: this.#path }))
    // Read from the start if the file was replaced, for example by a backup.
    if (ino !== this.#file || size < this.#length) [this.#record, this.#length] = [new MailRecord(), 0]
    this.#file = ino

    const bytes = Buffer.alloc(Number(size) - this.#length)
    const { bytesRead } = await file.read(bytes, 0, bytes.length, this.#length)
    const end = bytes.subarray(0, bytesRead).lastIndexOf(10) + 1
    for (const line of bytes.toString('utf8', 0, end).split('\n')) this.#take(line)
    this.#length += end
    this.#isBrokenOff = end < bytesRead
  }

  #take(line: string): void {
    const json = jsonOf(line)
    // Skip a line that a power cut left incomplete. If the line was written before sending, the e-mail was
    // not sent. If the line recorded the server's answer, the e-mail stays in the state `sending`.
    if (json === undefined) return
    const entry = MAIL_ENTRY.safeParse(json)
    if (!entry.success) throw new Refusal('desk-damaged', say.mail.errors.logDamaged({ file: this.#path }))
    this.#record.add(entry.data)
  }
}
