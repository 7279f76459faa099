/** Reads the page "Who keeps this record" (`results.html#keepers`), which refreshes itself every five seconds. */
import type { Page } from 'playwright-core'

export interface ShownKeepers {
  /** A `NetworkCondition`, or `failed`, `asking` or `paused` if the page has no current one. */
  readonly state: string
  /** The blocks of the grid, newest first. A live validator need not be among a block's signers. */
  readonly blocks: readonly { readonly height: number; readonly signers: readonly string[] }[]
}

/** Waits for the page's first read, and returns what the page shows now. */
export function readKeepers(page: Page): Promise<ShownKeepers> {
  return page.locator('.keepers').evaluate((keepers) => {
    const signers = new Map<number, string[]>()
    for (const row of keepers.querySelectorAll('.signatures li')) {
      const name = row.querySelector('.keeper span')?.textContent ?? ''
      for (const mark of row.querySelectorAll<HTMLElement>('.marks i')) {
        const height = Number(mark.dataset.height)
        signers.set(height, [...(signers.get(height) ?? []), ...(mark.matches('.signed') ? [name] : [])])
      }
    }
    return {
      state: keepers.querySelector<HTMLElement>('.condition')?.dataset.condition ?? '',
      blocks: [...signers].map(([height, names]) => ({ height, signers: names })).reverse(),
    }
  })
}
