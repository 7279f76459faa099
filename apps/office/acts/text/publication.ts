/** Describes the plan of a publication in English, for commands and programs. */

import { isDeepStrictEqual } from 'node:util'
import type { AccompaniedDraft } from '../../../../core/ledger/index.ts'
import { oneLine } from '../../base/format/text.ts'
import { FOR_SCRIPTS, type Wording } from '../../base/format/wording.ts'
import { differenceLines } from '../../importing/drafts/differences.ts'
import { exchangePreview, sizesPreview } from '../../importing/drafts/exchange-drafts.ts'
import { audienceOf, audienceText } from '../../register/rolls/series/allot.ts'
import { electionCard } from '../draft/card.ts'
import { custodyText } from '../draft/custody.ts'
import { byElectorate, type PublicationPlan } from '../draft/plan.ts'
import { draftPreview } from '../draft/preview.ts'

/** Returns the lines that an administrator reads before signing. A person gets a card for each ballot paper. */
export function planLines(
  plan: PublicationPlan,
  timeZone: string,
  wording: Wording = FOR_SCRIPTS,
): readonly string[] {
  const { isForPerson, stress } = wording
  const { content, custodies, papers, poll, schedules, original } = plan
  const draft = content.drafts[0]!
  const [custody] = custodies
  const texts = custodies.map(custodyText)
  const isShared = new Set(texts.map((lines) => lines.join('\n'))).size === 1
  const hasCards =
    isForPerson &&
    custody !== undefined &&
    custodies.every((custodyOfPaper) => isDeepStrictEqual(custodyOfPaper, custody))
  const preview = (paper: AccompaniedDraft): readonly string[] =>
    hasCards ? electionCard(paper, custody, { timeZone }) : draftPreview(paper, timeZone)

  const ballots = papers?.drafts.flatMap((paper, i) => [
    '',
    `${stress('Ballot paper')} ${i + 1} of ${papers.drafts.length}, for ${audienceText(audienceOf(papers.series, i))}`,
    ...preview(paper),
  ])
  const trust = isShared
    ? ['', ...texts[0]!]
    : content.drafts.flatMap(({ name }, i) => ['', `${oneLine(name)}:`, ...texts[i]!])
  return [
    ...(ballots ?? preview(draft)),
    ...(poll ? [`electorates  ${poll.names.join(', ')}`] : []),
    ...(schedules ? exchangePreview(schedules[0]!, draft, timeZone) : []),
    ...sizeLines(plan).map((line) => `   ${line}`),
    ...(hasCards ? [] : trust),
    ...(original ? differenceLines(original, { ...draft, draft }, timeZone, wording) : []),
  ]
}

function sizeLines({ poll, schedules = [] }: PublicationPlan): readonly string[] {
  const lines = schedules.map((schedule) => sizesPreview(schedule).map((line) => line.trim()))
  return byElectorate(poll?.names, lines, String, (line, name) => `${name}: ${line}`)
}
