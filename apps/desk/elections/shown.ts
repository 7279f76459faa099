/** How most pages of one election are shown. */
import { workingScreen } from '../frame/working.ts'
import { type Answer, linkTo, type Page, type Visit } from '../page.ts'
import { type ElectionVisit, visitElection } from './situation.ts'
import { unknownElection } from './tasks-page.ts'

/**
 * Returns the function that shows the page at `path`: while work goes on there, its progress; otherwise what
 * `screenOf` makes of the election in the address.
 */
export function shown(
  path: string,
  screenOf: (visit: Visit, election: ElectionVisit) => Answer | Promise<Answer>,
): Page['show'] {
  return async (visit) => {
    const uuid = visit.query.election ?? ''
    const working = workingScreen(visit, linkTo(path, { election: uuid }))
    if (working !== undefined) return working
    const election = await visitElection(visit, uuid)
    return election === undefined ? unknownElection(visit) : screenOf(visit, election)
  }
}
