/** Words who can decrypt the ballots. The page loads this file with the client. */

import { type CustodyLines, custodyLines } from '../../../client/custody/lines.ts'
import { CUSTODY_TEXTS } from '../../../client/custody/texts.ts'
import type { Custody } from '../../../client/pages.ts'
import { loadTexts as loadCustodyTexts } from '../../locales/compiled/custody.ts'
import { custodyLocale } from '../parts/custody-locale.ts'
import type { VoterSession } from './session.ts'

/**
 * Loads the texts about the trustees, and returns a function that gives those texts in the current language.
 * Also puts the warning of a lone validator below every screen of this election. In a practice, nothing is at
 * risk, so all warnings count as facts.
 */
export async function prepareCustody(
  session: VoterSession,
  uuid: string,
  custody: Custody,
): Promise<() => CustodyLines> {
  const texts = await session.addTexts(CUSTODY_TEXTS, loadCustodyTexts)
  const { loneValidator: lone, ...trustees } = custody
  const words = () => custodyLocale(session.language(), texts())

  if (lone !== undefined && !session.isPractice && session.election?.uuid === uuid)
    session.frame.setWarning(() => texts().loneValidator({ name: words().name(lone) }))

  return () => {
    if (!session.isPractice) return custodyLines(trustees, words())
    const { dangers, facts } = custodyLines(custody, words())
    return { dangers: [], facts: [...dangers, ...facts] }
  }
}
