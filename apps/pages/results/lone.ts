/** Warns observers if one institution alone keeps, or has kept, the record. */

import { type CustodySubject, custodyOf } from '../../../client/custody/holders.ts'
import type { CertifiedGenesis } from '../../../client/types.ts'
import { panel, paragraph } from '../parts/element.ts'
import type { GroupScreen } from './group.ts'
import { fold, type ObserverLocale } from './parts.ts'

/** Returns the warning about these elections, or about the whole network if there are none. */
export function loneWarning(
  { custody: { texts, name } }: ObserverLocale,
  offices: CertifiedGenesis,
  elections: readonly CustodySubject[],
): string | undefined {
  const { lone } = offices
  if (lone === undefined) return undefined
  const isOver = lone.endHeight !== undefined
  if (isOver && !elections.some((election) => custodyOf(election, offices).loneValidator)) return undefined
  return (isOver ? texts.loneValidator : texts.loneNetwork)({ name: name(lone.name) })
}

/** Adds that warning to a screen. */
export function withLoneWarning(
  screen: GroupScreen,
  locale: ObserverLocale,
  offices: CertifiedGenesis,
  elections: readonly CustodySubject[] = [],
): GroupScreen {
  const text = loneWarning(locale, offices, elections)
  if (text === undefined) return screen
  const warning = screen.overview ? fold('lone', locale.texts.folds.lone, paragraph(text)) : panel(text)
  return { ...screen, above: [screen.above, warning] }
}
