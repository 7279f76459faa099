/**
 * Tells the voter who can decrypt the ballots. The page fetches this information while the voter answers the
 * questions, so that the first screen does not wait for it.
 */
import type { CustodyLines } from '../../../../client/custody/index.ts'
import { joinSentences } from '../../../../client/format/index.ts'
import { takesBallots } from '../../../../core/ledger/record/status.ts'
import { element } from '../../parts/element.ts'
import { arrangeNotices, notice } from '../../parts/notices.ts'
import { electionOf, type Visit, type VotersClient } from '../visit.ts'
import { paragraph } from './parts.ts'

/** Asks the network who can decrypt, unless the page already has the answer or is waiting for it. */
export function askCustody(visit: Visit): void {
  const { memory } = visit
  memory.custody ??= loadCustody(visit)
  memory.custody.catch(() => {
    memory.custody = undefined
  })
}

/** Asks at once if the network began with one validator, so that the first screen has that warning, too. */
export function warnIfAlone(visit: Visit, voter: VotersClient): void {
  if (voter.hasBegunAlone === true && visit.election !== undefined) askCustody(visit)
}

async function loadCustody(visit: Visit): Promise<() => CustodyLines> {
  const { uuid } = electionOf(visit)
  const voter = await visit.voter()
  if (voter.custody === undefined) return () => ({ dangers: [], facts: [] })
  const [custody, { prepareCustody }] = await Promise.all([voter.custody(uuid), import('../custody.ts')])
  return prepareCustody(visit, uuid, custody)
}

/** Returns a place for the warning that one party could read the ballots. The network's answer fills it. */
export function custodyWarning(visit: Visit): HTMLElement {
  const place = element('div')
  void linesOf(visit).then(({ dangers }) => {
    if (dangers.length === 0) return
    place.append(notice('act', joinSentences(dangers)))
    if (place.isConnected) arrangeNotices()
  })
  return place
}

/** Draws "Rules and security of this vote", folded. The frame adds the screen's own background. */
export function rulesAndSecurity(visit: Visit): HTMLElement {
  const { rules, againUntilEnd, secret } = visit.texts()
  const election = electionOf(visit)
  const custody = element('div')
  const ontoggle = async (): Promise<void> => {
    const { dangers, facts } = await linesOf(visit)
    custody.replaceChildren(...[...dangers, ...facts].map((line) => paragraph(line)))
  }
  return element(
    'details',
    { id: 'security', class: 'unprinted', ontoggle },
    element('summary', {}, rules),
    ...(visit.notices?.changes(election) ?? []),
    visit.rules?.quorum(),
    takesBallots(election) && paragraph(joinSentences([againUntilEnd, secret])),
    custody,
  )
}

function linesOf(visit: Visit): Promise<CustodyLines> {
  askCustody(visit)
  return visit.memory.custody!.then(
    (lines) => lines(),
    () => ({ dangers: [visit.texts().custodyUnknown], facts: [] }),
  )
}
