/** The client's English words, with the times of `local-time.ts`. Commands print these. */
import { ENGLISH_CHANGES as CHANGES, type ChangeLocale } from '../../../../client/changes/texts.ts'
import { ENGLISH_VERDICTS as VERDICTS, type VerdictLocale } from '../../../../client/verdict/texts.ts'
import { previewFormat } from './local-time.ts'

const { recentTime, timeWithZone } = previewFormat('en')
const TIMES = { recentTime, timeWithZone }

export const ENGLISH_CHANGES: ChangeLocale = { ...CHANGES, format: { ...CHANGES.format, ...TIMES } }
export const ENGLISH_VERDICTS: VerdictLocale = { ...VERDICTS, format: { ...VERDICTS.format, ...TIMES } }
