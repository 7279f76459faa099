/** Drafts several ballot papers. */

import { isVoid } from '../../../core/ledger/index.ts'
import { sendFiles } from '../appearance/send.ts'
import { draftPreview } from '../drafts/preview.ts'
import { knownUuids, sendDrafts } from '../drafts/send-drafts.ts'
import { OfficeError } from '../error.ts'
import type { Connection } from '../network.ts'
import type { SigningKey } from '../offices.ts'
import type { Prompter } from '../prompter.ts'
import { audienceOf, audienceText } from './allot.ts'
import type { PlannedPapers } from './papers-file.ts'

/** Returns lines with each paper as voters will see it, and with the voters who get it. */
export function papersPreview({ series, drafts }: PlannedPapers, timeZone: string): readonly string[] {
  return drafts.flatMap((draft, i) => [
    '',
    `BALLOT PAPER ${i + 1} of ${drafts.length}, for ${audienceText(audienceOf(series, i))}`,
    ...draftPreview(draft, timeZone),
  ])
}

/** Drafts the papers that the network does not have yet, and waits until all are final. */
export async function draftPapers(
  connection: Connection,
  { id, drafts }: PlannedPapers,
  administrator: SigningKey,
  timeoutS: number,
  prompter: Pick<Prompter, 'progress'>,
): Promise<void> {
  const known = await knownUuids(connection)
  for (const { uuid, name } of drafts.filter((draft) => known.has(draft.uuid)))
    if (isVoid((await connection.client.election(uuid)).record))
      throw new OfficeError(
        'election-exists',
        `you have drafted this file before, and its paper "${name}" has ended without a result. ` +
          'To draft all papers anew, add a line such as "nonce: 2" to the file',
      )
  for (const draft of drafts)
    if (draft.files && known.has(draft.uuid))
      await sendFiles(connection, draft, administrator, timeoutS, prompter)
  const missing = drafts.filter(({ uuid }) => !known.has(uuid))
  prompter.progress(`drafting ${missing.length} of the ${drafts.length} ballot papers of ${id}`)
  if (missing.length > 0) await sendDrafts(connection, missing, administrator, timeoutS, prompter)
}
