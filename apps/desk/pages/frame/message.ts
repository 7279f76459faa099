/** Words the office's messages in the desk's languages, which commands do not load. */
import { ALL_TEXTS } from '../../../locales/compiled/office-eager.ts'
import type { DeskLanguage } from '../../../locales/languages.ts'
import type { TranslatableMessage } from '../../../office/base/diagnostics/message.ts'

export function translate(message: TranslatableMessage, language: DeskLanguage): string {
  return message(ALL_TEXTS[language])
}
