/** Opens the folds of the observers' page. */
import type { Page } from 'playwright-core'

/** Opens each closed fold, as a visitor does. */
export async function unfoldAll(page: Page): Promise<void> {
  const closed = page.locator('.fold:not([open]) > summary')
  while ((await closed.count()) > 0) await closed.first().click()
}
