/** Draws parts of the observers' page without a browser, and keeps only their text. */

import assert from 'node:assert/strict'
import { setImmediate } from 'node:timers/promises'
import { TEXTS as acts } from '../../../apps/locales/compiled/acts.ts'
import { TEXTS as causes } from '../../../apps/locales/compiled/causes.ts'
import { TEXTS } from '../../../apps/locales/compiled/results.ts'
import { type ElementChild, present } from '../../../apps/pages/parts/element.ts'
import type { ObserverLocale } from '../../../apps/pages/results/parts.ts'
import { ENGLISH_CHANGES } from '../../../client/changes/texts.ts'
import { ENGLISH_CUSTODY } from '../../../client/custody/texts.ts'
import { createFormat } from '../../../client/format/format.ts'
import type { CertifiedElection } from '../../../client/types.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'

import { recordOf, type TestChain } from '../ledger/ledger-builders.ts'

const WORDS: ObserverLocale = {
  language: 'en',
  texts: TEXTS,
  format: createFormat('en'),
  custody: ENGLISH_CUSTODY,
  plans: { ...ENGLISH_CHANGES, acts, causes },
}

/** Returns an election as a page would read it at the head of the chain. */
export function readOf(chain: TestChain, uuid: string): CertifiedElection {
  const ceremony = electionCeremony(chain.state, uuid)
  assert.ok(ceremony)
  const { height, time } = chain.state.head
  return { record: recordOf(chain, uuid), ceremony, height, time }
}

/** Returns the English text that `draw` shows, once the parts that load later are drawn, too. */
export async function drawnText(
  draw: (words: ObserverLocale) => readonly ElementChild[],
  separator = '\n',
): Promise<string> {
  const createElement = (): object => {
    const children: unknown[] = []
    return {
      setAttribute: () => {},
      addEventListener: () => {},
      append: (...parts: unknown[]) => children.push(...parts),
      replaceChildren: (...parts: unknown[]) => children.splice(0, children.length, ...parts),
      toString: () => children.join(separator),
    }
  }
  const document = { createElement, createElementNS: createElement }
  Object.assign(globalThis, { document, location: { search: '' } })
  try {
    const parts = present(draw(WORDS))
    while (parts.join().includes(TEXTS.asking)) await setImmediate()
    return parts.join(separator).replace(/[\u2068\u2069]/g, '')
  } finally {
    for (const name of ['document', 'location']) Reflect.deleteProperty(globalThis, name)
  }
}
