/**
 * Tells the voter who can decrypt the ballots. The page fetches this information while the voter answers the
 * questions, so that the first screen does not wait for it.
 */
import type { CustodyLines } from '../../../../client/custody/lines.ts'
import { joinSentences } from '../../../../client/format/format.ts'
import type { Election } from '../../../../client/pages.ts'
import { mapAsync, unique } from '../../../../core/base/lists.ts'
import { takesBallots } from '../../../../core/ledger/record/status.ts'
import { disclosure, div, type ElementChild, paragraph, paragraphs } from '../../parts/element.ts'
import { arrangeNotices, notice } from '../../parts/notices.ts'
import { electionOf, type VoterSession, type VotersClient } from '../session.ts'

/** Asks the network who can decrypt, unless the page already has the answer or is waiting for it. */
export function fetchCustody(session: VoterSession): void {
  const { memory } = session
  memory.custody ??= loadCustody(session)
  memory.custody.catch(() => {
    memory.custody = undefined
  })
}

/** Asks at once if the network began with one validator, so that the first screen has that warning, too. */
export function warnIfAlone(session: VoterSession, voter: VotersClient): void {
  if (voter.hasBegunAlone === true && session.election !== undefined) fetchCustody(session)
}

async function loadCustody(session: VoterSession): Promise<() => CustodyLines> {
  const { uuid } = electionOf(session)
  const voter = await session.voter()
  if (voter.custody === undefined) return () => ({ dangers: [], facts: [] })
  const [custody, { prepareCustody }] = await Promise.all([voter.custody(uuid), import('../custody.ts')])
  return prepareCustody(session, uuid, custody)
}

/** Returns a place for the warning that one party could read the ballots. The network's answer fills it. */
export function drawCustodyWarning(papers: readonly VoterSession[]): HTMLElement {
  const container = div()
  void fetchAllLines(papers).then(({ dangers }) => {
    if (dangers.length === 0) return
    container.append(notice('act', joinSentences(dangers)))
    if (container.isConnected) arrangeNotices()
  })
  return container
}

/** Draws "Rules and security of this vote", folded. The frame adds the screen's own background. */
export function drawRulesFold(
  session: VoterSession,
  papers: readonly VoterSession[] = [session],
  rules: readonly ElementChild[] = drawRules(session),
): HTMLElement {
  const custody = div()
  const ontoggle = async (): Promise<void> => {
    const { dangers, facts } = await fetchAllLines(papers)
    custody.replaceChildren(...paragraphs([...dangers, ...facts]))
  }
  return disclosure(session.texts().rules, [rules, custody], { id: 'security', class: 'unprinted', ontoggle })
}

/** Draws an election's changes of plans, its quorum, and whether voters can vote again. */
export function drawRules(
  session: VoterSession,
  election: Election = electionOf(session),
): readonly ElementChild[] {
  const { againUntilEnd, secret } = session.texts()
  return [
    session.notices?.changes(election),
    session.rules?.quorum(),
    takesBallots(election) && paragraph(joinSentences([againUntilEnd, secret])),
  ]
}

/** Returns the lines of all papers, each line once. */
async function fetchAllLines(papers: readonly VoterSession[]): Promise<CustodyLines> {
  const linesByPaper = await mapAsync(papers, (paper): Promise<CustodyLines> => {
    fetchCustody(paper)
    return paper.memory.custody!.then(
      (lines) => lines(),
      () => ({ dangers: [paper.texts().custodyUnknown], facts: [] }),
    )
  })
  const once = (kind: keyof CustodyLines): readonly string[] =>
    unique(linesByPaper.flatMap((lines) => lines[kind]))
  return { dangers: once('dangers'), facts: once('facts') }
}
