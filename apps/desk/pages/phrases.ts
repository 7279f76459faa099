/** The names and phrases that many pages need. */

import type { Member } from '../../../client/group/member.ts'
import type { Texts } from '../../locales/compiled/desk.ts'
import { say, type TranslatableMessage } from '../../office/base/diagnostics/message.ts'
import { type Html, userText } from '../../office/base/format/html.ts'
import type { ClerkTask } from '../model/tasks/task.ts'
import { formatOf, type LocalTexts } from './frame/format.ts'
import { translate } from './frame/message.ts'

/** Names a change of an election. */
export function actName({ tag }: Texts, act: keyof typeof say.request.acts): string {
  return translate(say.request.acts[act], tag)
}

export function translateAll({ tag }: Texts, messages: readonly TranslatableMessage[]): string[] {
  return messages.map((message) => translate(message, tag))
}

/** Says why a task cannot start; undefined if nothing blocks it. */
export function describeObstacle({ elections }: Texts, task: ClerkTask | undefined): string | undefined {
  return task?.obstacle && elections.obstacles[task.obstacle]
}

/** Writes a time in the zone of the page's election. */
export function timeText(texts: LocalTexts, ms: number): string {
  return formatOf(texts).time(ms)
}

/** Lists names in a sentence. */
export function namesText(texts: LocalTexts, names: readonly string[]): string {
  return formatOf(texts).names(names)
}

/** Writes the name of an election or ballot paper. */
export function recordName({ title }: Member): Html {
  return userText(title)
}
