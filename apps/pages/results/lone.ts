/** Warns observers if one institution alone keeps, or has kept, the record. */
import { type CertifiedGenesis, type CustodySubject, custodyOf } from '../../../client/index.ts'
import { element } from '../parts/element.ts'
import type { GroupScreen } from './group.ts'
import { fold, type ObserverLocale } from './parts.ts'

/** Adds the warning to a screen about these elections, or about the whole network if there are none. */
export function withLoneWarning(
  screen: GroupScreen,
  { custody: { texts, name }, texts: { folds } }: ObserverLocale,
  offices: CertifiedGenesis,
  elections: readonly CustodySubject[] = [],
): GroupScreen {
  const { lone } = offices
  if (lone === undefined) return screen
  const isOver = lone.endHeight !== undefined
  if (isOver && !elections.some((election) => custodyOf(election, offices).loneValidator)) return screen

  const text = (isOver ? texts.loneValidator : texts.loneNetwork)({ name: name(lone.name) })
  const warning = screen.overview
    ? fold('lone', folds.lone, element('p', {}, text))
    : element('p', { class: 'panel' }, text)
  return { ...screen, above: [...(screen.above ?? []), warning] }
}
