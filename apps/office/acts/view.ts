/**
 * Describes an act once, for all front ends. An {@link Act} says what its officer sees, how it is signed, and what
 * came of it. {@link wordView} words the view in one language. The terminal and the desk each have one renderer
 * for the result, and the library returns it.
 */

import type { ChangeLocale } from '../../../client/changes/texts.ts'
import type { CustodyLocale } from '../../../client/custody/texts.ts'
import type { Drawing } from '../../../client/drawing/tree.ts'
import type { Member } from '../../../client/group/member.ts'
import type { CertifiedGenesis } from '../../../client/types.ts'
import type { ChartLimit } from '../../../client/verdict/chart.ts'
import type { VerdictLocale } from '../../../client/verdict/texts.ts'
import { equalBytes } from '../../../core/base/bytes.ts'
import { mapValues } from '../../../core/base/collections.ts'
import { compact } from '../../../core/base/lists.ts'
import { companionOf, type WithCompanion } from '../../../core/ledger/record/companion.ts'
import type { Texts } from '../../locales/compiled/office.ts'
import { say } from '../base/diagnostics/message.ts'
import type { Remedy } from '../base/diagnostics/refusal.ts'
import { canShowTimesIn, machineTimeZone } from '../base/format/local-time.ts'
import { oneLine } from '../base/format/text.ts'
import { namesOf } from '../network/party-names.ts'
import { type MemberOrRecord, toRecord } from '../network/queries/records.ts'
import type { SignatureProgress } from '../network/queries/signatures.ts'
import type { SigningSession } from '../network/session.ts'
import type { WordedBallot } from './draft/worded-ballot.ts'
import type { ActPlan, ApprovedPlan } from './plan.ts'
import { electionName } from './requests/faults.ts'

export interface Act<P extends ActPlan, Outcome, Json = Readonly<Record<string, unknown>>> {
  /**
   * Gets the plan with its consequences; the front ends show its problems above the view. All that the signature
   * means must follow from the plan's `content`, because only that is hashed. Figures and signers can move.
   */
  view(plan: P, viewer: Viewer): View
  sign(plan: ApprovedPlan<P>, session: SigningSession): Promise<Outcome>
  /** Commands print `lines`, or `json` with `--json`. The library returns `json`. The desk shows its next page. */
  report(
    outcome: Outcome,
    plan: P,
    viewer: Viewer,
  ): { readonly lines: readonly string[]; readonly json: Json }
}

/** An act whose outcome matters less than the next steps, which each front end words for its user. */
export type UnreportedAct<P extends ActPlan, Outcome = unknown> = Omit<Act<P, Outcome>, 'report'>

/** The officer who is about to sign. */
export interface Viewer {
  readonly genesis: CertifiedGenesis
  /** Undefined at a desk that lacks the key. */
  readonly publicKey: Uint8Array | undefined
  readonly now: number
}

export interface View {
  /** The heading at the desk. */
  readonly title: Text
  /** Names the act, such as "Strike off 6 voters": the terminal's heading and question, and the desk's button. Default: the title. */
  readonly action?: Text
  /** A shorter text for the button. */
  readonly button?: Text
  /** The elections, or the name of their group. The desk has them in its frame. */
  readonly subject?: readonly (MemberOrRecord | string)[]
  readonly parts: Part
  /** The desk puts these parts below its button. */
  readonly details?: Part
  /** The signatures before this one. Undefined if the act needs only one. */
  readonly signatures?: SignatureProgress | undefined
  /** Whether the act can be taken back or corrected after its last signature. */
  readonly canBeUndone?: boolean
  /** What becomes impossible with the last signature. */
  readonly forGood?: Text
  /** The other ways on. */
  readonly ways?: readonly Remedy[]
}

/** The words of one language, also for the views of `client/`. */
export interface ViewLocale extends ChangeLocale, VerdictLocale {
  readonly office: Texts
  readonly custody: CustodyLocale
  /** The words for the ballots that a chart's bars leave out. A terminal draws no chart. */
  readonly chart?: ChartLimit['texts']
}

/** A text that a person has written, such as a name, or else a message. */
export type Text = string | ((texts: Texts, locale: ViewLocale) => string)

type Block<T, Inner, Gap = never> =
  | { readonly heading: T }
  /** A `mark` warns of its item. */
  | { readonly list: readonly (T | { readonly text: T; readonly mark: T })[]; readonly isNumbered?: boolean }
  | { readonly facts: readonly (readonly [label: T, value: T] | Gap)[] }
  /** The first row has the headings. Each other row has a label and its figures. */
  | { readonly table: readonly (readonly T[])[] }
  /** The desk shows the parts after a click. */
  | { readonly folded: T; readonly parts: Inner }

/** A text stands for a paragraph, and an array for its items. A function can word the views of `client/`. */
export type Part =
  | Text
  | Block<Text, readonly Part[], false>
  | readonly Part[]
  | ((texts: Texts, locale: ViewLocale) => WordedPart | readonly WordedPart[])
  | false
  | undefined

/** At the desk, names stand in Unicode isolation marks. */
export type WordedPart =
  | string
  | Block<string, readonly WordedPart[]>
  /** Ballot papers as voters will read them. */
  | { readonly sheet: readonly WordedBallot[] }
  /** What a corrected copy changes. Without `before`, words cannot show it. */
  | {
      readonly changes: readonly {
        readonly label: string
        readonly before?: string
        readonly after: string
      }[]
    }
  /** A result or another picture, and the same in `lines` for a terminal. */
  | { readonly drawing: Drawing; readonly lines: readonly string[] }

export interface WordedView extends Readonly<Record<'title' | 'action' | 'button', string>> {
  /** The action, with the ids and names of the elections. */
  readonly headline: string
  readonly subject: readonly string[]
  readonly parts: readonly WordedPart[]
  readonly details: readonly WordedPart[]
  /** Who has signed, who must sign after this officer, and by when. */
  readonly signing: readonly (readonly [label: string, value: string])[]
  /** Says that the act cannot be undone. */
  readonly finality: string | undefined
  readonly ways: readonly Remedy[]
}

/** Joins texts into one. */
export function joinTexts(texts: readonly (Text | false | undefined)[], separator = ' '): Text {
  return (_, locale) => texts.flatMap((text) => (text ? wordText(text, locale) : [])).join(separator)
}

export function wordView(view: View, viewer: Viewer, locale: ViewLocale): WordedView {
  const { title, action = title, button = action, ways = [] } = view
  const subject = (view.subject ?? []).map((one) => (typeof one === 'string' ? one : toRecord(one)))
  const [first] = subject
  const named = subject.map((one) => (typeof one === 'string' ? `"${one}"` : electionName(one))).join(', ')
  const texts = { title, action, button, headline: joinTexts([action, named], ': ') }
  return {
    ...(mapValues(texts, (text) => wordText(text, locale)) as Record<keyof typeof texts, string>),
    subject: subject.map((one) => (typeof one === 'string' ? one : one.draft.name)),
    parts: wordParts(view.parts, locale),
    details: wordParts(view.details, locale),
    ...wordSigning(view, viewer, typeof first === 'object' ? inZoneOf(first, locale) : locale),
    ways,
  }
}

export function wordParts(part: Part, locale: ViewLocale): readonly WordedPart[] {
  const word = (text: Text): string => wordText(text, locale)
  if (!part) return []
  if (typeof part === 'string') return [word(part)]
  if (typeof part === 'function') return [part(locale.office, locale)].flat()
  if ('heading' in part) return [{ heading: word(part.heading) }]
  if ('table' in part) return [{ table: part.table.map((row) => row.map(word)) }]
  if ('folded' in part) return [{ folded: word(part.folded), parts: wordParts(part.parts, locale) }]
  if ('facts' in part) {
    const facts = compact(part.facts)
    return facts.length === 0 ? [] : [{ facts: facts.map(([label, value]) => [word(label), word(value)]) }]
  }
  if (!('list' in part)) return mergeFacts(part.flatMap((inner) => wordParts(inner, locale)))

  const list = part.list.map((item) =>
    typeof item === 'object' ? { text: word(item.text), mark: word(item.mark) } : word(item),
  )
  return [{ ...part, list }]
}

/** Joins neighbouring blocks of facts, so that they are drawn as one. */
function mergeFacts(parts: readonly WordedPart[]): readonly WordedPart[] {
  const merged: WordedPart[] = []
  for (const part of parts) {
    const last = merged.at(-1)
    if (typeof last === 'object' && 'facts' in last && typeof part === 'object' && 'facts' in part)
      merged[merged.length - 1] = { facts: [...last.facts, ...part.facts] }
    else merged.push(part)
  }
  return merged
}

export function wordText(text: Text, locale: ViewLocale): string {
  return typeof text === 'string' ? locale.name(oneLine(text)) : text(locale.office, locale)
}

/** Lists registrars by their names. */
export function sayRegistrars(
  { genesis }: Pick<Viewer, 'genesis'>,
  keys: readonly Uint8Array[],
): Exclude<Text, string> {
  return (_, { format, name }) => format.names(namesOf(genesis, 'registrar', keys).map(name))
}

function wordSigning(
  { signatures, canBeUndone, forGood }: View,
  viewer: Viewer,
  locale: ViewLocale,
): Pick<WordedView, 'signing' | 'finality'> {
  const t = locale.office.signing
  if (signatures === undefined) return { signing: [], finality: canBeUndone ? undefined : t.final }

  const { signed, awaited, missing, deadline } = signatures
  const others = awaited.filter((key) => !viewer.publicKey || !equalBytes(key, viewer.publicKey))
  const count = missing - (awaited.length - others.length)
  const named = (keys: readonly Uint8Array[]): string => wordText(sayRegistrars(viewer, keys), locale)

  const signing = compact<readonly [string, string]>([
    signed.length > 0 && [t.signed, named(signed)],
    count > 0 && [t.awaited({ count, isSome: count < others.length }), named(others)],
    deadline !== undefined && [t.deadline, locale.format.timeWithZone(deadline, locale.timeZone)],
  ])
  const finality = joinTexts([say.signing[count > 0 ? 'finalLater' : 'finalNow'], forGood])
  return { signing, finality: canBeUndone ? undefined : wordText(finality, locale) }
}

/** Returns the zone in which officers see and type an election's times. */
export function zoneOfElection(election: Member | WithCompanion, fallback?: string): string {
  const { timeZone } = 'record' in election ? election : companionOf(election)
  return timeZone !== undefined && canShowTimesIn(timeZone) ? timeZone : (fallback ?? machineTimeZone())
}

export function inZoneOf<L extends ChangeLocale>(election: Member | WithCompanion, locale: L): L {
  return { ...locale, timeZone: zoneOfElection(election) }
}
