/** `psephos election files`: saves an election's logo, pictures and documents, and shows its statements. */

import { requireFree } from '../../office/base/files/read-write.ts'
import { oneLine } from '../../office/base/format/text.ts'
import { fetchPublished, savePublished } from '../../office/importing/drafts/appearance/published.ts'
import { profileLines } from '../../office/importing/drafts/appearance/text.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { fetchMember } from '../../office/network/queries/members.ts'
import { withVoterNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'

export async function runFiles(
  uuid: string,
  options: ConnectionOptions & { readonly out: string },
  context: CommandContext,
): Promise<void> {
  const { out } = options
  await requireFree(out)

  await withVoterNetwork(options, context, async ({ client }) => {
    const member = await fetchMember(client, uuid)
    const published = await fetchPublished(client, member)
    const files = await savePublished(out, published)

    for (const [i, profiles] of (published.booklet?.profiles ?? []).entries())
      for (const [answer, name] of member.questions[i]!.answers.flat().entries())
        context.say(
          `question ${i + 1}, answer ${answer + 1}: ${oneLine(name)}`,
          ...profileLines(profiles[answer]),
        )
    context.say(
      files.length === 0
        ? 'This election has no files.'
        : `${out} has the certified files: ${files.join(', ')}`,
    )
    context.end({ election: uuid, files })
  })
}
