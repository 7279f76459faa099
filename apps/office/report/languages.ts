/** The languages of reports. The command line lists them without loading any text. */
import { LANGUAGES } from '../../locales/index.ts'

export type { Language } from '../../locales/index.ts'

export const REPORT_LANGUAGES: readonly string[] = Object.keys(LANGUAGES)
