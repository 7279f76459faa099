/** Draws the content of `<psephos-result>` from the parts of the observers' page. */
import { createFormat } from '../../../client/format/index.ts'
import type { ActLocale, CertifiedGenesis, GroupResult } from '../../../client/index.ts'
import { decide, type VerdictLocale } from '../../../client/verdict/index.ts'
import { companionOf, hasResult } from '../../../core/ledger/index.ts'
import { type Language, localeOf } from '../../locales/index.ts'
import { custodyLocale } from '../parts/custody-locale.ts'
import { type ElementChild, element, inOrder } from '../parts/element.ts'
import { setLanguage, setTranslations } from '../parts/original.ts'
import { loneWarning } from '../results/lone.ts'
import {
  createView,
  drawCertificate,
  drawName,
  drawParagraphs,
  drawProgress,
  drawStanding,
  explainPollSum,
  listPapers,
} from '../results/overview.ts'
import { linkTo, type ObserverLocale } from '../results/parts.ts'
import { listNotes } from '../results/standing.ts'
import { drawPapers, translateName } from '../results/verdict/drawer.ts'
import type { WidgetState } from './follow.ts'

/** The texts of one language, by part. `scripts/build/widget.ts` packs them. */
export interface WidgetTexts
  extends Pick<VerdictLocale, 'counting' | 'rules' | 'verdict'>,
    Pick<ActLocale, 'acts' | 'causes' | 'changes'> {
  readonly results: ObserverLocale['texts']
  readonly custody: ObserverLocale['custody']['texts']
}

export type WidgetLocale = ObserverLocale & { readonly verdict: VerdictLocale }

export function createLocale(language: Language, all: WidgetTexts): WidgetLocale {
  const format = createFormat(localeOf(language))
  const custody = custodyLocale(language, all.custody)
  const plans = { ...all, format, name: (name: string) => custody.name(inOrder(name)) }
  const verdict = { ...all, format, name: (name: string) => translateName(name) }
  return { language, format, custody, plans, verdict, texts: all.results }
}

/** Draws a state. Its links lead to the observers' page of a node. */
export function drawState(locale: WidgetLocale, { reading, problem }: WidgetState): readonly ElementChild[] {
  const { texts, format, language } = locale
  if (reading === undefined) return drawParagraphs([problem ? texts.widget[problem] : texts.asking])

  const { site, genesis, group } = reading
  const stale = problem && texts.hall.stale({ time: format.timeWithZone(genesis.time) })
  const content = element(
    'div',
    {},
    stale && element('p', { class: 'panel' }, stale),
    ...(group ? drawGroup(locale, group, genesis) : drawParagraphs([texts.widget.unpublished])),
  )
  for (const link of content.querySelectorAll('a'))
    link.href = `${site}results.html?lang=${language}${link.hash}`
  return [content]
}

function drawGroup(
  locale: WidgetLocale,
  group: GroupResult,
  genesis: CertifiedGenesis,
): readonly ElementChild[] {
  const { texts } = locale
  const reads = group.members.map(({ read }) => read)
  // All elements of a page share these two settings, so nothing below may wait.
  setLanguage(locale.language)
  const { record } = reads[0]!
  setTranslations((group.series === undefined && record.roll && companionOf(record).translations) || {})

  const view = createView(locale, group)
  const warnings = [genesis.next.practice && texts.widget.practice, loneWarning(locale, genesis, reads)]
  const hasPaper = view.isCounted && group.members.some(({ paper }) => paper !== undefined)
  const figure = view.isCounted
    ? drawPapers(listPapers(view), decide, locale.verdict, texts)
    : [drawProgress(view)]
  return [
    ...warnings.map((text) => text && element('p', { class: 'panel' }, text)),
    element('p', { class: 'name' }, drawName(group)),
    ...drawStanding(view),
    ...(view.isExchange ? [] : figure),
    element(
      'div',
      { class: 'notes' },
      ...drawParagraphs([...explainPollSum(view), ...listNotes(locale, group)]),
      hasPaper && element('p', {}, texts.paperUnchecked),
      reads.some(({ record }) => hasResult(record) && !record.result) && element('p', {}, texts.widget.large),
      element(
        'p',
        {},
        texts.widget.by({
          name: locale.plans.name(genesis.nameOf('administrator', record.administrator) ?? '?'),
        }),
      ),
    ),
    drawCertificate(view),
    element('p', { class: 'notes' }, linkTo(group.id, texts.widget.more)),
  ]
}
