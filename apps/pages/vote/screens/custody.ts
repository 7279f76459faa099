/**
 * Tells the voter who can decrypt. The page asks while the voter answers, so that the first screen does not
 * wait.
 */
import { type Child, element } from '../../parts/element.ts'
import { electionOf, type Visit } from '../visit.ts'

/** Asks the network, unless it was asked before. */
export function askCustody(visit: Visit): void {
  const { memory } = visit
  memory.custody ??= custodyDrawer(visit)
  memory.custody.catch(() => {
    memory.custody = undefined
  })
}

async function custodyDrawer(visit: Visit): Promise<() => readonly Child[]> {
  const { uuid } = electionOf(visit)
  const voter = await visit.voter()
  if (voter.custody === undefined) return () => []
  const [custody, { prepareCustody }] = await Promise.all([voter.custody(uuid), import('../custody.ts')])
  return prepareCustody(visit, custody)
}

/** Returns a place for a screen, which fills in as soon as the answer is there. */
export function custodyPlace(visit: Visit): HTMLElement {
  const place = element('div', { id: 'custody' })
  askCustody(visit)
  visit.memory.custody?.then(
    (draw) => place.append(element('div', {}, ...draw())),
    () => place.append(element('p', { class: 'panel' }, visit.texts().custodyUnknown)),
  )
  return place
}
