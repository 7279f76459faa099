/** Describes the plan of a publication in English, for commands and programs. */

import { oneLine } from '../../format/text.ts'
import { custodyText } from '../../plans/drafts/custody.ts'
import { byElectorate, type PublicationPlan } from '../../plans/drafts/plan.ts'
import { draftPreview } from '../../plans/drafts/preview.ts'
import { differenceLines } from '../../reading/drafts/differences.ts'
import { exchangePreview, exchangeWarnings, sizesPreview } from '../../reading/drafts/exchange-drafts.ts'
import type { ExchangePlan } from '../../reading/drafts/exchange-plan.ts'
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
    ...exchangeLines(plan, sizesPreview).map((line) => `   ${line}`),
    ...custodyPreview(plan),
    ...(original ? differenceLines(original, { ...draft, draft }, timeZone) : []),
  ]
}

/** Returns the warnings about the plan's exchanges. */
export function planWarnings(plan: PublicationPlan): readonly string[] {
  return exchangeLines(plan, (one) => exchangeWarnings(one, plan.content.drafts[0]!))
}

function exchangeLines(
  { poll, schedules = [] }: PublicationPlan,
  linesOf: (one: ExchangePlan) => readonly string[],
): readonly string[] {
  const all = schedules.map((one) => linesOf(one).map((line) => line.trim()))
  return byElectorate(poll?.names, all, String, (line, name) => `${name}: ${line}`)
}

/** Says who can decrypt. If the electorates of a poll have different trustees, lists each one separately. */
function custodyPreview({ content, custodies }: PublicationPlan): readonly string[] {
  const texts = custodies.map(custodyText)
  if (new Set(texts.map((lines) => lines.join('\n'))).size === 1) return ['', ...texts[0]!]
  return content.drafts.flatMap(({ name }, i) => ['', `${oneLine(name)}:`, ...texts[i]!])
}
