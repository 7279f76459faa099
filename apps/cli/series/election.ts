/** Reports the ballot papers that `psephos election draft` has drafted. */

import { isoTime, shell } from '../../../core/base/index.ts'
import { localTime, table } from '../../office/base/index.ts'
import type { PlannedPapers } from '../../office/importing/index.ts'
import { codesFolder } from '../../office/register/index.ts'
import type { CommandContext } from '../context.ts'
import { atTerminal, inPipe } from '../layout/layout.ts'
import { printerAdvice } from '../roll/return-key.ts'

export async function reportDraftedPapers(
  { id, drafts }: PlannedPapers,
  voters: string,
  context: CommandContext,
): Promise<void> {
  const { opensAt, closesAt } = drafts[0]!
  const { folder } = await codesFolder(id)
  const save = shell`psephos election show ${id} --json ${context.given.network} > papers.json`
  const generate = shell`psephos credentials generate --voters ${voters} --election ${id} --draft papers.json --out ${folder}`

  context.say(
    `The ballot papers ${id} are drafted.`,
    `They open on ${localTime(opensAt)} and close on ${localTime(closesAt)}.`,
    '',
    table([['uuid', 'ballot paper'], ...drafts.map(({ uuid, name }) => [uuid, name])]),
    '',
    'Their trustees make the keys by themselves. Before they open, a registrar makes the codes:',
    inPipe(`  ${save}`, `  ${generate}`),
    atTerminal(`  ${save} && ${generate}`),
    ...printerAdvice(drafts[0]!, context),
  )
  const papers = drafts.map(({ uuid, name }) => ({ election: uuid, name }))
  context.end({ election: id, opensAt: isoTime(opensAt), closesAt: isoTime(closesAt), papers })
}
