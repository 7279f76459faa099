/** Reads signing pages, and checks that they sign only what they showed. */
import assert from 'node:assert/strict'
import type { DeskReply, DeskScene } from './desk.ts'

/** Returns the codes of the problems that a page shows. */
export function problemCodes({ text }: Pick<DeskReply, 'text'>): readonly string[] {
  return [...text.matchAll(/data-code="([^"]*)"/g)].map(([, code]) => code!)
}

/** Lets `change` act in a second window, then signs the page of the first one. No block may follow. */
export async function assertStaleSignsNothing(
  { browser, chain }: Pick<DeskScene, 'browser' | 'chain'>,
  preview: DeskReply,
  change: () => unknown,
): Promise<DeskReply> {
  await change()
  const { height } = chain.state.head
  const reply = await browser.sign(preview)
  assert.equal(chain.state.head.height, height, `${preview.page} has signed`)
  return reply
}
