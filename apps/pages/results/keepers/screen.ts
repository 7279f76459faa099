/** Draws the page "Who keeps this record". */

import { joinSentences } from '../../../../client/format/format.ts'
import type { CertifiedGenesis } from '../../../../client/types.ts'
import { equalBytes } from '../../../../core/base/bytes.ts'
import { unique } from '../../../../core/base/lists.ts'
import { quorum } from '../../../../core/base/quorum.ts'
import type { OfficeChange } from '../../../../core/ledger/state/measure.ts'
import type { Texts } from '../../../locales/compiled/keepers.ts'
import {
  definition,
  div,
  type ElementChild,
  element,
  isolated,
  li,
  paragraph,
  paragraphs,
  quietSpan,
  span,
  styled,
  userText,
} from '../../parts/element.ts'
import { table } from '../../parts/table.ts'
import { type ObserverLocale, section } from '../parts.ts'
import type { SignedBlock } from './blocks.ts'
import type { NetworkCondition } from './condition.ts'
import type { NetworkView } from './follower.ts'
import { LISTED_BLOCKS, MAX_LISTED_CHANGES, MAX_NAMED_INSTITUTIONS } from './limits.ts'
import { blockLink } from './link.ts'

/** The observers' texts and formats, with this page's texts. */
export interface KeepersLocale extends ObserverLocale {
  readonly keepers: Texts
}

/** A shape for each condition, so that its colour is never the only sign. */
const SIGNS: Readonly<Record<NetworkCondition, string>> = {
  working: '✓',
  quiet: '…',
  late: '…',
  stopped: '✕',
  unconfirmed: '?',
  mistimed: '?',
}

/** Returns the sentence that says what the page knows of the network's condition. */
export function describeCondition(locale: KeepersLocale, { condition, offices }: NetworkView): string {
  const { conditions } = locale.keepers
  return condition === 'quiet'
    ? conditions.quiet({ time: writeTime(locale, offices.time) })
    : conditions[condition]
}

/** Draws that sentence, and its reason. */
export function drawCondition(locale: KeepersLocale, view: NetworkView): HTMLElement {
  const { condition, restEnd, offices } = view
  const { reasons } = locale.keepers
  const time =
    condition === 'mistimed' ? locale.format.timeWithZone(offices.time) : writeTime(locale, offices.time)
  // Round up, because times are written without seconds.
  const until = writeTime(locale, (restEnd ?? 0) + 60_000)
  const reason = reasons[condition]({ time, until })

  const sign = element('span', { 'aria-hidden': 'true' }, SIGNS[condition])
  return drawPanel(condition, describeCondition(locale, view), paragraph(reason), sign)
}

/** Draws the panel at the top of the page. */
export function drawPanel(
  condition: string,
  text: string,
  more?: ElementChild,
  sign?: HTMLElement,
): HTMLElement {
  return element(
    'div',
    { class: 'panel condition', 'data-condition': condition },
    paragraph(sign, element('b', {}, text)),
    more,
  )
}

/** Says who the institutions are, how many must sign, and how many may fail. */
export function drawMembers({ keepers, format }: KeepersLocale, offices: CertifiedGenesis): HTMLElement {
  const names = offices.next.validators.map(({ name }) => isolated(name))
  const needed = quorum(names.length)
  const all = names.length
  const spare = all - needed
  const sentences = [
    all > MAX_NAMED_INSTITUTIONS ? keepers.many({ all }) : keepers.named({ all, names: format.all(names) }),
    spare === 0 ? keepers.noneMayFail : keepers.mayFail({ needed, spare }),
  ]
  return div(paragraphs(sentences))
}

/** Draws the block to which a link has led. */
export function drawLinked(
  locale: KeepersLocale,
  { linked, offices }: NetworkView,
  height: number,
): ElementChild {
  const { keepers, format } = locale
  const heading = keepers.block({ height: format.number(height) })
  if (linked === undefined)
    return section(heading, paragraph(height > offices.height ? keepers.notYet : keepers.notSent))

  const facts = [
    definition(keepers.time, format.timeWithZone(linked.time)),
    definition(keepers.proposer, userText(linked.proposer)),
    definition(keepers.signers, format.all(linked.signers.map(isolated))),
    definition(keepers.content, describeContent(locale, linked)),
    definition(keepers.fingerprint, element('code', { dir: 'ltr' }, linked.id)),
  ]
  return section(heading, styled('dl', 'facts linked', facts))
}

/**
 * Draws a row for each institution, with a mark for each block, oldest first. A mark proves that the institution
 * took part, but a gap proves nothing. So there are no shares of signed blocks, and no ranking.
 */
export function drawGrid({ keepers, format }: KeepersLocale, { blocks, offices }: NetworkView): ElementChild {
  const current = offices.next.validators.map(({ name }) => name)
  const oldestFirst = blocks.toReversed()
  const rows = unique([...current, ...blocks.flatMap(({ members }) => members)]).map((name) => {
    const marks = oldestFirst.map((block) =>
      element('i', {
        class: markOf(block, name),
        'data-height': block.height,
        title: format.number(block.height),
      }),
    )
    const last = blocks.find(({ signers, proposer }) => signers.includes(name) || proposer === name)
    const seen =
      last === undefined ? keepers.notSeen : keepers.lastSeen({ height: format.number(last.height) })
    return li(
      styled('span', 'keeper', userText(name), !current.includes(name) && ` ${keepers.former}`),
      quietSpan(seen),
      element('span', { class: 'marks', 'aria-hidden': 'true' }, marks),
    )
  })

  const range = { from: format.number(oldestFirst[0]?.height ?? 0), to: format.number(offices.height) }
  const hasGaps = blocks.some(({ members, signers }) => signers.length < members.length)
  const legend = (['signed', 'proposed', 'unsigned'] as const).map((mark) =>
    span(styled('i', mark), keepers[mark]),
  )
  return section(
    keepers.grid,
    paragraph(joinSentences([keepers.range(range), hasGaps && keepers.noFault])),
    element('p', { class: 'legend', 'aria-hidden': 'true' }, legend),
    styled('ul', 'signatures', rows),
  )
}

function markOf({ members, signers, proposer }: SignedBlock, name: string): string {
  if (proposer === name) return signers.includes(name) ? 'signed proposed' : 'proposed'
  if (signers.includes(name)) return 'signed'
  return members.includes(name) ? 'unsigned' : 'outside'
}

/** Draws the latest blocks, each with its proposer and its transactions. */
export function drawLatest(locale: KeepersLocale, { blocks }: NetworkView): ElementChild {
  const { keepers, format } = locale
  const rows = blocks.slice(0, LISTED_BLOCKS).map((block) => {
    const link = blockLink(block.height, format.number(block.height))
    // The id keeps the focus on the link when the page is redrawn.
    link.id = `block-${block.height}`
    const time = quietSpan(writeTime(locale, block.time))
    return [span(link, ' ', time), userText(block.proposer), describeContent(locale, block)]
  })

  const list = table([keepers.number, keepers.proposer, keepers.content], rows)
  list.className = 'blocks'
  return section(keepers.latest, list)
}

/** Draws the changes of validators that are decided and accepted, newest first. */
export function drawChanges(locale: KeepersLocale, { amendments, offices }: NetworkView): ElementChild {
  const { keepers, format } = locale
  const changes = amendments.flatMap(({ measure, isAccepted }) => {
    if (!isAccepted || measure.kind !== 'offices') return []
    const ofValidators = measure.changes.filter(({ office }) => office === 'validator')
    return ofValidators.map((change) => ({ change, from: measure.from }))
  })
  if (changes.length === 0) return section(keepers.changes, paragraph(keepers.noChanges))

  const items = changes.slice(-MAX_LISTED_CHANGES).map(({ change, from }) => {
    const when = keepers.from({ height: format.number(from) })
    const link = from <= offices.height ? blockLink(from, when) : when
    const text = describeChange(keepers, change, offices.at(from - 1).validators)
    return li(quietSpan(link), text)
  })

  const omitted = changes.length - items.length
  return section(
    keepers.changes,
    styled('ul', 'rows', items.reverse()),
    omitted > 0 && paragraph(keepers.earlierChanges({ count: omitted })),
  )
}

function describeChange(
  keepers: Texts,
  { leaving, joining }: OfficeChange,
  before: CertifiedGenesis['next']['validators'],
): string {
  const former = before.find(({ publicKey }) => leaving !== undefined && equalBytes(publicKey, leaving))?.name
  if (joining === undefined) return keepers.leaves({ name: isolated(former ?? '') })

  const name = isolated(joining.name)
  if (former === undefined) return keepers.joins({ name })
  return former === joining.name
    ? keepers.newKey({ name })
    : keepers.replaces({ name, former: isolated(former) })
}

function describeContent({ keepers, format }: KeepersLocale, { isEmpty, counts }: SignedBlock): ElementChild {
  if (isEmpty) return keepers.empty
  if (counts === undefined) return keepers.notLoaded
  const lines = [...counts].map(([subject, count]) =>
    div(keepers.count({ subject: keepers.subjects[subject], count: format.number(count) })),
  )
  return div(lines)
}

function writeTime({ format }: KeepersLocale, time: number): string {
  return format.recentTime(time, Date.now())
}
