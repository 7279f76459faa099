/**
 * Lists the languages in which reports are available. This is a separate module so that the command line can
 * list the languages without loading their texts.
 */
import { DESK_LANGUAGES } from '../../../locales/languages.ts'

export type { DeskLanguage as Language } from '../../../locales/languages.ts'

export const REPORT_LANGUAGES: readonly string[] = DESK_LANGUAGES
