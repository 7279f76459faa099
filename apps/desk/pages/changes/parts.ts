/** Draws an election's provisions, and the preview of a change. */
import {
  type ChangeWords,
  changeText,
  originLines,
  provisionLines,
} from '../../../../client/changes/index.ts'
import { companionOf, provisionsOf, type WithCompanion } from '../../../../core/ledger/index.ts'
import { loadTexts } from '../../../locales/compiled/changes.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { ProposedChange } from '../../../office/changes/requests.ts'
import { type Html, listed, userText } from '../../../office/html.ts'
import { canShowTimesIn, machineTimeZone } from '../../../office/local-time.ts'
import { lineHtml } from '../../../office/report/custody.ts'
import { isolated } from '../../../office/report/words.ts'
import { type Act, isChangeable, type Scope } from '../../model/changes/acts.ts'
import { facts, heading, lead, list, panel, paragraph, stack } from '../frame/components.ts'
import { formatOf } from '../frame/format.ts'
import type { PageRequest } from '../page.ts'

/** Returns the zone in which the desk shows and reads an election's changed times. */
export function zoneOf(election: WithCompanion): string {
  const { timeZone } = companionOf(election)
  return timeZone !== undefined && canShowTimesIn(timeZone) ? timeZone : machineTimeZone()
}

export async function changeWords(texts: Texts, election: WithCompanion): Promise<ChangeWords> {
  return {
    changes: await loadTexts(texts.tag),
    format: formatOf(texts),
    name: isolated,
    timeZone: zoneOf(election),
  }
}

/** Says what will and will not be possible in an election of protocol version 4. */
export async function provisionsHtml(texts: Texts, election: WithCompanion): Promise<Html> {
  const t = texts.provisions
  const words = await changeWords(texts, election)
  const { closing, spares, withdrawals } = provisionsOf(election)
  // The first ballot paper stands for all of them here, so its number would mislead.
  const origin = companionOf(election).series?.kind === 'papers' ? [] : originLines(election, words)
  return stack([
    origin.map((line) => paragraph(lineHtml(line))),
    heading(t.title),
    list([
      t.cancel,
      ...provisionLines(election, words),
      (closing?.latest ?? 0) <= election.draft.closesAt && t.not.latest,
      spares === undefined && t.not.spares,
      withdrawals === undefined && t.not.withdrawals,
    ]),
  ])
}

/** One change with its reason, in one election or in several. */
export interface Proposal {
  readonly act: Act | undefined
  readonly wishes: readonly ProposedChange[]
  readonly reason: string
}

/** Shows what a signature will mean. */
export async function proposalHtml(
  { texts, now }: PageRequest,
  { all }: Scope,
  { act, wishes, reason }: Proposal,
): Promise<Html> {
  const t = texts.plans
  const records = wishes.map(({ record }) => record)
  const words = await changeWords(texts, records[0]!)
  const names = wishes.map(({ record, change }) =>
    act === 'draft' ? words.changes.kinds.draftWithdrawal : changeText(change, record.draft, words),
  )
  // A sum would count a voter once for each ballot paper.
  const turnouts = records.map(({ draft, voted }) =>
    records.length > 1 ? `${draft.name}: ${words.format.number(voted)}` : words.format.number(voted),
  )
  const hasCallers = wishes.some((wish) => provisionsOf(wish.record).returnCodes && endsEarlier(act, wish))
  return stack([
    [...new Set(names)].map((name) => lead(lineHtml(name))),
    act && paragraph(t.acts[act].story),
    hasCallers && panel(texts.digits.earlierEnd),
    facts([
      [t.reason, userText(reason)],
      [t.appliesTo, listed(records.map(({ draft }) => draft.name))],
      act !== 'draft' && [t.voted, listed(turnouts)],
      act !== 'draft' && [t.needed, Math.max(...records.map(({ draft }) => draft.registrarThreshold))],
    ]),
    records.length < all.filter((one) => isChangeable(one, now)).length && panel(t.someParts),
  ])
}

function endsEarlier(act: Act | undefined, { change }: ProposedChange): boolean {
  return act === 'close' || (change.kind === 'move' && change.to < change.from)
}
