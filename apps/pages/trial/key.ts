/**
 * Lets a clerk try out a draft for an election in which voters log in. In a real election, these voters have
 * a key on their device. In a trial, the dummy voting code takes the place of that key.
 */

import type { Texts } from '../../locales/compiled/vote.ts'
import { loadTexts, TEXTS } from '../../locales/compiled/vote-enrolment.ts'
import type { PageTranslation } from '../parts/translation.ts'
import type { EnrolmentLoader } from '../vote/enrolment/part.ts'
import type { TrialFile } from './file.ts'

/**
 * Returns a stand-in for the part of the voters' page that handles enrolment. The `file` callback returns the
 * current drafts.
 */
export function createTrialKeys(
  file: () => TrialFile,
  addTexts: PageTranslation<Texts>['add'],
): EnrolmentLoader {
  return {
    hasServers: false,
    open: async ({ uuid }) => {
      const { elections, code } = file()
      if (elections.find((draft) => draft.uuid === uuid)?.hasKeys !== true) return undefined

      const texts = await addTexts(TEXTS, loadTexts)
      return {
        start: () => undefined,
        end: () => undefined,
        voting: () => ({ need: texts().ready, code }),
        has: () => false,
        resumes: () => false,
        draw: () => undefined,
        continue: () => false,
      }
    },
  }
}
