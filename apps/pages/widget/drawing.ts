/** Draws the content of `<psephos-result>` from the parts of the observers' page. */

import { readLink, writeLink } from '../../../client/links.ts'
import type { CertifiedGenesis } from '../../../client/types.ts'
import type { VerdictLocale } from '../../../client/verdict/texts.ts'
import { hasResult } from '../../../core/ledger/record/status.ts'
import type { Language } from '../../locales/languages.ts'
import { div, type ElementChild, panel, paragraph, paragraphs, styled } from '../parts/element.ts'
import { setLanguage, setTranslations } from '../parts/original.ts'
import { loneWarning } from '../results/lone.ts'
import {
  approvedTranslations,
  type CountedGroup,
  createView,
  drawCertificate,
  drawName,
  drawProgress,
  drawStanding,
  explainPollSum,
  listPapers,
} from '../results/overview.ts'
import { createObserverLocale, linkTo, type ObserverLocale, type ObserverTexts } from '../results/parts.ts'
import { listNotes } from '../results/standing.ts'
import { drawPapers, translateName } from '../results/verdict/drawer.ts'
import type { WidgetState } from './follow.ts'

/** The texts of one language, by part. `scripts/build/widget.ts` packs them. */
export interface WidgetTexts extends Pick<VerdictLocale, 'counting' | 'rules' | 'verdict'>, ObserverTexts {}

export type WidgetLocale = ObserverLocale & { readonly verdict: VerdictLocale }

export function createLocale(language: Language, all: WidgetTexts): WidgetLocale {
  const locale = createObserverLocale(language, all)
  return { ...locale, verdict: { ...all, format: locale.format, name: (name) => translateName(name) } }
}

/** Draws a state. Its links lead to the observers' page of a node. */
export function drawState(locale: WidgetLocale, { reading, problem }: WidgetState): readonly ElementChild[] {
  const { texts, format, language } = locale
  if (reading === undefined) return [paragraph(problem ? texts.widget[problem] : texts.asking)]

  const { site, genesis, group } = reading
  const stale = problem && texts.hall.stale({ time: format.timeWithZone(genesis.time) })
  const content = div(
    stale && panel(stale),
    group ? drawGroup(locale, group, genesis) : paragraph(texts.widget.unpublished),
  )
  for (const link of content.querySelectorAll('a'))
    link.href = writeLink(readLink('results', link.hash), site, `?lang=${language}`)
  return [content]
}

function drawGroup(
  locale: WidgetLocale,
  group: CountedGroup,
  genesis: CertifiedGenesis,
): readonly ElementChild[] {
  const { texts } = locale
  const { members } = group
  // All elements of a page share these two settings, so nothing below may wait.
  setLanguage(locale.language)
  const { record, draftedBy } = members[0]!
  setTranslations(group.series === undefined ? approvedTranslations(record) : {})

  const view = createView(locale, group)
  const warnings = [genesis.next.practice && texts.widget.practice, loneWarning(locale, genesis, members)]
  const hasPaper = view.isCounted && group.members.some(({ paper }) => paper !== undefined)
  const figure = view.isCounted ? drawPapers(listPapers(view), locale.verdict, texts) : drawProgress(view)
  return [
    warnings.map((text) => text && panel(text)),
    styled('p', 'name', drawName(group)),
    drawStanding(view),
    !view.isExchange && figure,
    styled(
      'div',
      'notes',
      paragraphs([...explainPollSum(view), ...listNotes(locale, group)]),
      hasPaper && paragraph(texts.paperUnchecked),
      members.some((member) => hasResult(member) && !member.isCounted) && paragraph(texts.widget.large),
      paragraph(
        texts.widget.by({
          name: locale.plans.name(genesis.nameOf('administrator', draftedBy) ?? '?'),
        }),
      ),
    ),
    drawCertificate(view),
    styled('p', 'notes', linkTo(group.id, texts.widget.more)),
  ]
}
