/** Words the office's messages in the desk's languages, which commands do not load. */
import { ALL_TEXTS } from '../../../locales/compiled/office-eager.ts'
import type { DeskLanguage } from '../../../locales/index.ts'
import type { TranslatableMessage } from '../../../office/base/index.ts'

export function translate(message: TranslatableMessage, language: DeskLanguage): string {
  return message(ALL_TEXTS[language])
}
