/** The renderer of views for the terminal. The library's `text` has the same lines. */

import { ENGLISH_CUSTODY } from '../../../client/custody/texts.ts'
import { TEXTS } from '../../locales/compiled/office.ts'
import { ENGLISH_CHANGES, ENGLISH_VERDICTS } from '../base/format/english.ts'
import { indent, oneLine } from '../base/format/text.ts'
import type { SigningSession } from '../network/session.ts'
import { sheetLines } from './sheet-lines.ts'
import {
  type Part,
  type Viewer,
  type ViewLocale,
  type WordedPart,
  type WordedView,
  wordParts,
} from './view.ts'

export const ENGLISH_VIEWS: ViewLocale = {
  ...ENGLISH_VERDICTS,
  ...ENGLISH_CHANGES,
  office: TEXTS,
  custody: ENGLISH_CUSTODY,
  name: oneLine,
}

export function viewerOf({ genesis, key }: SigningSession): Viewer {
  return { genesis, publicKey: key.publicKey, now: Date.now() }
}

export function viewLines({ headline, parts, details, signing, finality }: WordedView): readonly string[] {
  const effect = [...signing.map(([label, value]) => `${label}: ${value}.`), finality ?? ''].join(' ').trim()
  return partLines([headline, ...parts, ...details, ...(effect ? [effect] : [])])
}

/** Words a part of a view outside an act. */
export function englishLines(part: Part): readonly string[] {
  return partLines(wordParts(part, ENGLISH_VIEWS))
}

export function partLines(parts: readonly WordedPart[]): readonly string[] {
  const below = (lines: readonly string[]): readonly string[] => lines.map((line) => indent(oneLine(line)))
  return parts.flatMap((part): readonly string[] => {
    if (typeof part === 'string') return [oneLine(part)]
    if ('lines' in part) return part.lines
    if ('sheet' in part) return sheetLines(part.sheet)
    if ('changes' in part)
      return below(
        part.changes.map(
          ({ label, before, after }) => `${label}: ${before ? `"${before}" -> "${after}"` : after}`,
        ),
      )
    if ('heading' in part) return [oneLine(part.heading)]
    if ('folded' in part) {
      const inner = partLines(part.parts)
      return inner.length === 0 ? [] : [oneLine(part.folded), ...inner.map(indent)]
    }
    if ('facts' in part) return part.facts.map((fact) => oneLine(fact.join(': ')))
    if ('list' in part)
      return below(part.list.map((item) => (typeof item === 'string' ? item : `${item.text} ${item.mark}`)))

    const [[caption = '', ...columns] = [], ...rows] = part.table
    const named = (figure: string, i: number): string =>
      columns.length > 1 ? `${figure} (${columns[i]})` : figure
    const lines = rows.map(([label, ...figures]) => `${label}: ${figures.map(named).join(', ')}`)
    const inline = oneLine(`${caption}  ${lines.join('; ')}`)
    return inline.length < 80 ? [inline] : [oneLine(caption), ...below(lines)]
  })
}
