/** Reports the ballot papers that `psephos election draft` has drafted. */

import { isoTime } from '../../../core/base/iso-time.ts'
import { shell } from '../../../core/base/shell.ts'
import { localTime } from '../../office/base/format/local-time.ts'
import { table } from '../../office/base/format/text.ts'
import type { PlannedPapers } from '../../office/importing/drafts/papers-file.ts'
import { codesFolder } from '../../office/register/codes/codes-folder.ts'
import type { CommandContext } from '../context.ts'
import { atTerminal, inPipe } from '../layout/layout.ts'
import { printerAdvice } from '../roll/return-key.ts'

/** `voters` is the list from which the codes are made, or false if voters log in. */
export async function reportDraftedPapers(
  { id, drafts }: PlannedPapers,
  voters: string | false,
  context: CommandContext,
): Promise<void> {
  const { opensAt, closesAt } = drafts[0]!
  const { folder } = await codesFolder(id)
  const save = shell`psephos election show ${id} --json ${context.given.network} > papers.json`
  const generate = shell`psephos credentials generate --voters ${voters || ''} --election ${id} --draft papers.json --out ${folder}`
  const making = [
    'Their trustees make the keys by themselves. Before they open, a registrar makes the codes:',
    inPipe(`  ${save}`, `  ${generate}`),
    atTerminal(`  ${save} && ${generate}`),
  ]
  const enrolling = [
    'Their trustees make the keys by themselves. Each registrar sets up one enrolment server for all papers:',
    shell`  psephos enrolment key ${id} --out desk.key ${context.given.registrar}`,
  ]

  context.say(
    `The ballot papers ${id} are drafted.`,
    `They open on ${localTime(opensAt)} and close on ${localTime(closesAt)}.`,
    '',
    table([['uuid', 'ballot paper'], ...drafts.map(({ uuid, name }) => [uuid, name])]),
    '',
    ...(voters === false ? enrolling : making),
    ...printerAdvice(drafts[0]!, context),
  )
  const papers = drafts.map(({ uuid, name }) => ({ election: uuid, name }))
  context.end({ election: id, opensAt: isoTime(opensAt), closesAt: isoTime(closesAt), papers })
}
