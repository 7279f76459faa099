/** Draws a result with the code of the observers' page, without a browser. */
import { TEXTS } from '../../../apps/locales/compiled/results.ts'
import { loadDrawer } from '../../../apps/pages/results/verdict/drawer.ts'
import { createFormat } from '../../../client/format/format.ts'
import type { ElectionFigures } from '../../../client/result/figures.ts'

function anElement(tag: string): object {
  const children: unknown[] = []
  return {
    setAttribute: () => {},
    append: (...more: unknown[]) => children.push(...more),
    toString: () => `<${tag}>${children.join('')}</${tag}>`,
  }
}

/** Returns the result and the turnout in English, as HTML without attributes. */
export async function observersHtml(figures: ElectionFigures): Promise<string> {
  const drawer = await loadDrawer({ language: 'en', format: createFormat('en'), texts: TEXTS })
  const createElementNS = (_: string, tag: string): object => anElement(tag)
  Object.assign(globalThis, { document: { createElement: anElement, createElementNS } })
  try {
    return [...drawer.result(figures), ...drawer.turnout(figures)].join('')
  } finally {
    Reflect.deleteProperty(globalThis, 'document')
  }
}
