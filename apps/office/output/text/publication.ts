/** Describes the plan of a publication in English, for commands and programs. */

import { oneLine } from '../../format/text.ts'
import { custodyText } from '../../plans/drafts/custody.ts'
import { byElectorate, type PublicationPlan } from '../../plans/drafts/plan.ts'
import { draftPreview } from '../../plans/drafts/preview.ts'
import { differenceLines } from '../../reading/drafts/differences.ts'
import { exchangePreview, sizesPreview } from '../../reading/drafts/exchange-drafts.ts'
import { audienceOf, audienceText } from '../../register/rolls/series/allot.ts'

/** Returns the lines that an administrator reads before signing. */
export function planLines(plan: PublicationPlan, timeZone: string): readonly string[] {
  const { content, papers, poll, schedules, original } = plan
  const draft = content.drafts[0]!
  const ballots = papers?.drafts.flatMap((paper, i) => [
    '',
    `BALLOT PAPER ${i + 1} of ${papers.drafts.length}, for ${audienceText(audienceOf(papers.series, i))}`,
    ...draftPreview(paper, timeZone),
  ])
  return [
    ...(ballots ?? draftPreview(draft, timeZone)),
    ...(poll ? [`electorates  ${poll.names.join(', ')}`] : []),
    ...(schedules ? exchangePreview(schedules[0]!, draft, timeZone) : []),
    ...sizeLines(plan).map((line) => `   ${line}`),
    ...custodyPreview(plan),
    ...(original ? differenceLines(original, { ...draft, draft }, timeZone) : []),
  ]
}

function sizeLines({ poll, schedules = [] }: PublicationPlan): readonly string[] {
  const all = schedules.map((one) => sizesPreview(one).map((line) => line.trim()))
  return byElectorate(poll?.names, all, String, (line, name) => `${name}: ${line}`)
}

/** Says who can decrypt. If the electorates of a poll have different trustees, lists each one separately. */
function custodyPreview({ content, custodies }: PublicationPlan): readonly string[] {
  const texts = custodies.map(custodyText)
  if (new Set(texts.map((lines) => lines.join('\n'))).size === 1) return ['', ...texts[0]!]
  return content.drafts.flatMap(({ name }, i) => ['', `${oneLine(name)}:`, ...texts[i]!])
}
