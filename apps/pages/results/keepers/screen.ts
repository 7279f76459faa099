/** Draws the page "Who keeps this record". */
import { joinSentences } from '../../../../client/format/index.ts'
import type { CertifiedGenesis } from '../../../../client/index.ts'
import { equalBytes, quorum } from '../../../../core/base/index.ts'
import type { OfficeChange } from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/keepers.ts'
import { type ElementChild, element, isolated, userText } from '../../parts/element.ts'
import { type ObserverLocale, section, table } from '../parts.ts'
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
  const time = writeTime(locale, offices.time)
  // Round up, because times are written without seconds.
  const until = writeTime(locale, (restEnd ?? 0) + 60_000)
  const reason = {
    working: () => reasons.working({ time }),
    quiet: () => reasons.quiet({ until }),
    late: () => reasons.late({ time }),
    stopped: () => reasons.stopped({ time }),
    unconfirmed: () => reasons.unconfirmed({ time }),
    mistimed: () => reasons.mistimed({ time: locale.format.timeWithZone(offices.time) }),
  }[condition]()

  const sign = element('span', { 'aria-hidden': 'true' }, SIGNS[condition])
  return element(
    'div',
    { class: 'panel condition', 'data-condition': condition },
    element('p', {}, sign, element('b', {}, describeCondition(locale, view))),
    element('p', {}, reason),
  )
}

/** Says who the institutions are, how many must sign, and how many may fail. */
export function drawMembers({ keepers, format }: KeepersLocale, offices: CertifiedGenesis): HTMLElement {
  const names = offices.next.validators.map(({ name }) => isolated(name))
  const needed = quorum(names.length)
  const counts = { all: names.length, needed, spare: names.length - needed }
  const sentences = [
    names.length > MAX_NAMED_INSTITUTIONS
      ? keepers.many({ all: counts.all })
      : keepers.named({ all: counts.all, names: format.all(names) }),
    counts.spare === 0 ? keepers.noneMayFail : keepers.mayFail({ needed, spare: counts.spare }),
  ]
  return element('div', {}, ...sentences.map((sentence) => element('p', {}, sentence)))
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
    return section(heading, element('p', {}, height > offices.height ? keepers.notYet : keepers.notSent))

  const facts: readonly (readonly [string, ElementChild])[] = [
    [keepers.time, format.timeWithZone(linked.time)],
    [keepers.proposer, userText(linked.proposer)],
    [keepers.signers, format.all(linked.signers.map(isolated))],
    [keepers.content, describeContent(locale, linked)],
    [keepers.fingerprint, element('code', { dir: 'ltr' }, linked.id)],
  ]
  const rows = facts.map(([name, value]) =>
    element('div', {}, element('dt', {}, name), element('dd', {}, value)),
  )
  return section(heading, element('dl', { class: 'facts linked' }, ...rows))
}

/**
 * Draws a row for each institution, with a mark for each block, oldest first. A mark proves that the institution
 * took part, but a gap proves nothing. So there are no shares of signed blocks, and no ranking.
 */
export function drawGrid({ keepers, format }: KeepersLocale, { blocks, offices }: NetworkView): ElementChild {
  const current = offices.next.validators.map(({ name }) => name)
  const oldestFirst = [...blocks].reverse()
  const rows = [...new Set([...current, ...blocks.flatMap(({ members }) => members)])].map((name) => {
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
    return element(
      'li',
      {},
      element('span', { class: 'keeper' }, userText(name), !current.includes(name) && ` ${keepers.former}`),
      element('span', { class: 'quiet' }, seen),
      element('span', { class: 'marks', 'aria-hidden': 'true' }, ...marks),
    )
  })

  const range = { from: format.number(oldestFirst[0]?.height ?? 0), to: format.number(offices.height) }
  const hasGaps = blocks.some(({ members, signers }) => signers.length < members.length)
  const drawKey = (mark: string, text: string): HTMLElement =>
    element('span', {}, element('i', { class: mark }), text)
  const legend = [
    drawKey('signed', keepers.signed),
    drawKey('proposed', keepers.proposed),
    drawKey('unsigned', keepers.unsigned),
  ]
  return section(
    keepers.grid,
    element('p', {}, joinSentences([keepers.range(range), hasGaps && keepers.noFault])),
    element('p', { class: 'legend', 'aria-hidden': 'true' }, ...legend),
    element('ul', { class: 'signatures' }, ...rows),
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
    const time = element('span', { class: 'quiet' }, writeTime(locale, block.time))
    return [element('span', {}, link, ' ', time), userText(block.proposer), describeContent(locale, block)]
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
  if (changes.length === 0) return section(keepers.changes, element('p', {}, keepers.noChanges))

  const items = changes.slice(-MAX_LISTED_CHANGES).map(({ change, from }) => {
    const when = keepers.from({ height: format.number(from) })
    const link = from <= offices.height ? blockLink(from, when) : when
    const text = describeChange(keepers, change, offices.at(from - 1).validators)
    return element('li', {}, element('span', { class: 'quiet' }, link), text)
  })

  const omitted = changes.length - items.length
  return section(
    keepers.changes,
    element('ul', { class: 'rows' }, ...items.reverse()),
    omitted > 0 && element('p', {}, keepers.earlierChanges({ count: omitted })),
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
    element('div', {}, keepers.count({ subject: keepers.subjects[subject], count: format.number(count) })),
  )
  return element('div', {}, ...lines)
}

function writeTime({ format }: KeepersLocale, time: number): string {
  return format.recentTime(time, Date.now())
}
