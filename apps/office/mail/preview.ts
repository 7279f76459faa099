/** Describes a mailing before it is sent, for all front ends. */

import { draw } from '../../../client/drawing/tree.ts'
import type { View } from '../acts/view.ts'
import { say } from '../base/diagnostics/message.ts'
import { oneLine } from '../base/format/text.ts'
import { createMailWriter, type MailContent } from './compose.ts'
import type { MailRecipient } from './recipients.ts'
import type { MailServer } from './server.ts'

interface MailingPreview {
  readonly content: MailContent
  readonly server: MailServer
  /** The voter of the example. */
  readonly specimen: MailRecipient
  readonly count: number
  /** False if `count` is only the highest possible number, because the desk has not looked up who has voted. */
  readonly isCountExact: boolean
}

/** Returns a view whose parts are a heading and an example. The example's code is invented. */
export async function viewMailing({
  content,
  server,
  specimen,
  count,
  isCountExact,
}: MailingPreview): Promise<View> {
  const { mailing } = content
  const { subject, text } = await (await createMailWriter(content))(specimen)
  const t = say.mail
  const title = isCountExact ? t.send({ count, mailing }) : mailing === 'cast' ? t.sendCast : t.sendAbsent
  const lines = [
    '',
    ...text
      .trimEnd()
      .split('\n')
      .map((line) => `  ${oneLine(line)}`),
    '',
  ]
  return {
    title,
    subject: [content.name],
    parts: [
      { heading: (mailing === 'cast' ? t.castSpecimen : t.specimen)({ name: specimen.name }) },
      {
        facts: [
          [t.from, `${server.name} <${server.from}>`],
          [t.to, specimen.address ?? ''],
          [t.subject, subject],
        ],
      },
      () => ({ drawing: draw('p', { class: 'lines', dir: 'auto' }, text), lines }),
    ],
    details: [
      mailing === 'codes' && t.falseCode,
      t.sendStory({ minutes: Math.max(1, Math.ceil(count / server.pace)) }),
    ],
    canBeUndone: true,
  }
}
