/**
 * The languages of reports. This module is separate, so that the command line can list them without loading
 * their texts.
 */
import { LANGUAGES } from '../../locales/index.ts'

export type { Language } from '../../locales/index.ts'

export const REPORT_LANGUAGES: readonly string[] = Object.keys(LANGUAGES)
