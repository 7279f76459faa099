/**
 * Stores the data about e-mails in these files:
 * - `mail-server.json`: the settings of the office's mail server. Its secret is kept only in memory.
 * - `mail.json`, one per election: the texts of the e-mails.
 * - `mail.jsonl`, one per election: the log of all e-mails.
 */

import { join } from 'node:path'
import * as z from 'zod'
import { toHex } from '../../../core/base/bytes.ts'
import { rollEntries } from '../../../core/election/voters/roll.ts'
import { createReadCache } from '../../office/base/files/read-cache.ts'
import { OAUTH } from '../../office/mail/grants.ts'
import { MAILS_PER_MINUTE } from '../../office/mail/limits.ts'
import { MailLog } from '../../office/mail/mail-log.ts'
import type { MailServer } from '../../office/mail/server.ts'
import { MAILINGS } from '../../office/mail/text.ts'
import { readRoll, rollOfPeople } from '../../office/register/codes/roll.ts'
import type { ElectionFolder } from './election.ts'
import { fileIn } from './files.ts'
import type { DeskFolder } from './folder.ts'
import {
  BOOLEAN_OR_FALSE,
  electionFile,
  fileSchema,
  JsonFile,
  migratedSchema,
  STRING_OR_EMPTY,
} from './json-file.ts'

const SERVER = fileSchema({
  host: STRING_OR_EMPTY,
  port: z.int().default(587),
  encryption: z.enum(['starttls', 'tls', 'none']).default('starttls'),
  user: STRING_OR_EMPTY,
  oauth: OAUTH.optional(),
  from: STRING_OR_EMPTY,
  name: STRING_OR_EMPTY,
  replyTo: STRING_OR_EMPTY,
  pace: z.int().default(MAILS_PER_MINUTE),
  /** Whether the server has accepted a test e-mail with these settings. */
  isTested: BOOLEAN_OR_FALSE,
})
export type ServerSettings = MailServer & Pick<z.infer<typeof SERVER>, 'version' | 'isTested'>

export function serverFile({ path }: DeskFolder): JsonFile<ServerSettings> {
  return new JsonFile(join(path, 'mail-server.json'), SERVER)
}

const TEXT = z.object({ subject: z.string(), text: z.string() })
const TEXTS = { texts: z.partialRecord(z.enum(MAILINGS), TEXT).default({}) }
const SETTINGS = migratedSchema(
  {
    ...TEXTS,
    /** The mailings whose warning the clerk has accepted. */
    agreed: z.array(z.enum(MAILINGS)).default([]),
  },
  TEXTS,
  // Before release 0.10, the link had the code.
  ({ texts, texts: { codes } }) =>
    codes && !codes.text.includes('{code}')
      ? { texts: { ...texts, codes: { ...codes, text: `${codes.text}\n{code}\n` } } }
      : {},
)
export type DeskMailSettings = z.infer<typeof SETTINGS>

export const mailFile = electionFile('mail.json', SETTINGS)

export function mailLogOf({ path }: ElectionFolder): MailLog {
  return MailLog.at(fileIn(path, 'mail.jsonl'))
}

export interface MailsSent {
  /**
   * Whether the `notice` or the `codes` mailing is finished, meaning that each of its e-mails was sent or has
   * failed.
   */
  readonly isAnnounced: boolean
  /** Whether all voters got their codes by e-mail, so that no letter is needed. */
  readonly hasReplacedLetters: boolean
  readonly isReminded: boolean
  /** Whether the `cast` mailing is finished, and the clerk has reached each voter whose e-mail failed. */
  readonly isCastTold: boolean
  /**
   * The number of voters whose e-mail was refused or has bounced, and who have not been reached in another
   * way.
   */
  readonly unreached: number
}

const rollCache = createReadCache<readonly string[]>()

/** Summarises the sent e-mails for the list of tasks. */
export async function summariseMails(folder: ElectionFolder): Promise<MailsSent> {
  const record = await mailLogOf(folder).read()
  const roll = record.isDone('codes') && folder.roll()
  // Unlike the register, the roll needs no key.
  const voters =
    roll &&
    (await rollCache.read([roll], async () =>
      rollEntries(rollOfPeople(await readRoll(roll))).map(({ credential }) => toHex(credential)),
    ))

  return {
    hasReplacedLetters: !!voters && voters.every((voter) => record.stateOf('codes', voter).what === 'handed'),
    isAnnounced: record.isDone('notice') || record.isDone('codes'),
    isReminded: record.isDone('reminder') || record.isDone('absent'),
    isCastTold: record.isDone('cast') && record.unreached === 0,
    unreached: record.unreached,
  }
}
