/** Types into every control of a page at a copy of a desk, restarts that desk, and looks for the input. */
import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { startDesk } from '../../../apps/desk/index.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { openTab } from '../../support/browser/clerk.ts'
import { aBrowser } from '../../support/desk/desk.ts'

/** The controls that must not come back: secrets, searches, confirmations, and those of signing pages. */
const FORGOTTEN =
  '[type=password], [name=code], [name=returned], [name=trust], [name=complete], [name=acceptance], ' +
  'form:has([type=search], [name=plan]) *, form[action=replace-key] [type=checkbox]'

export class Typist {
  readonly faults: string[] = []
  /** The controls that were tried, as `path name` without numbers. */
  readonly tried = new Set<string>()
  readonly #browser: Browser

  constructor(browser: Browser) {
    this.#browser = browser
  }

  /** Tries the page at `address`, if its `html` has a control that no earlier page had. */
  async visit(folder: string, address: string, html: string): Promise<void> {
    const { size } = this.tried
    const main = html.slice(html.indexOf('<main'))
    for (const [, name] of main.matchAll(
      /<(?:input(?! type="(?:hidden|file|password)")|textarea|select)[^>]* name="([^"]+)/g,
    ))
      if (name !== 'username') this.tried.add(`${address.split('?')[0]} ${name!.replace(/\d+/g, '')}`)
    if (this.tried.size === size) return

    await inTemporaryDirectory(async (copy) => {
      cpSync(folder, copy, { recursive: true, filter: (path) => !path.endsWith('open-desk.html') })
      const { before, typed } = await this.#atDesk(copy, address, async (page) => {
        const before = await page.evaluate(readControls, FORGOTTEN)
        await page.evaluate(typeEverywhere)
        await page.waitForFunction(() => (window as { pending?: number }).pending === 0)
        return { before, typed: await page.evaluate(readControls, FORGOTTEN) }
      })
      const after = await this.#atDesk(copy, address, async (page) => {
        const shown = await page.evaluate(readControls, FORGOTTEN)
        if (/^(mail-|spares|paper)/.test(address) && JSON.stringify(shown).match(/Typed (?!pasted)/))
          this.faults.push(`${address}: a form about a voter is filled without a click`)
        const buttons = page.locator('form p.unsent button').getByText('Bring back')
        while ((await buttons.count()) > 0) await buttons.first().dispatchEvent('click')
        return page.evaluate(readControls, FORGOTTEN)
      })

      for (const [name, { value, isKept }] of Object.entries(typed)) {
        // A password's field may have been out of sight before.
        const expected = isKept ? value : (before[name]?.value ?? '')
        if (after[name]?.value !== expected)
          this.faults.push(`${address}: ${name} has "${after[name]?.value}" instead of "${expected}"`)
      }
      const stored = readFileSync(join(copy, 'unsent.json'), { encoding: 'utf8', flag: 'a+' })
      if (stored.includes('Typed pasted')) this.faults.push(`${address}: the pasted list is not encrypted`)
    })
  }

  async #atDesk<T>(folder: string, address: string, use: (page: Page) => Promise<T>): Promise<T> {
    const [desk, context] = await Promise.all([startDesk({ folder }), this.#browser.newContext()])
    try {
      const browser = await aBrowser(desk.url)
      await browser.open('unlock?next=network')
      return await use(await openTab(context, browser, address))
    } finally {
      await context.close()
      await desk.stop()
    }
  }
}

/** Runs in a page, and returns the value of each control by its form and its name. */
function readControls(forgotten: string): Record<string, { value: string; isKept: boolean }> {
  const controls = [...document.querySelectorAll<HTMLInputElement>('main form[method=post] [name]')]
    .filter((control) => control.matches('input:not([type=hidden], [type=file], [hidden]), textarea, select'))
    // A draft stores no settings of a rule that is no longer chosen.
    .filter((control) => getComputedStyle(control.closest('[data-for]') ?? control).display !== 'none')
    .map((control) => {
      const isBox = ['radio', 'checkbox'].includes(control.type)
      const name = [[...document.forms].indexOf(control.form!), control.name, isBox ? control.value : '']
      const value = isBox ? `${control.checked}` : control.value
      return [name.join(' '), { value, isKept: !control.matches(forgotten) }]
    })
  return Object.fromEntries(controls)
}

/** Runs in a page, and changes each control. `window.pending` then counts the requests that are under way. */
function typeEverywhere(): void {
  const counter = Object.assign(window, { pending: 0 })
  const send = window.fetch
  window.fetch = (...request) => {
    counter.pending++
    return send(...request).finally(() => setTimeout(() => counter.pending--))
  }

  const texts: Record<string, string> = { number: '2', date: '2099-03-04', time: '11:22' }
  const chosen = new Set<string>()
  for (const form of document.querySelectorAll<HTMLFormElement>('main form[method=post]')) {
    for (const control of form.querySelectorAll<HTMLInputElement | HTMLSelectElement>('[name]')) {
      if (!control.matches('input:not([type=hidden], [type=file], [hidden]), textarea, select')) continue
      if ('options' in control) control.selectedIndex = (control.selectedIndex + 1) % control.length
      else if (control.type === 'checkbox') control.checked = !control.checked
      else if (control.type !== 'radio') control.value = texts[control.type] ?? `Typed ${control.name}`
      else if (!control.checked && !chosen.has(control.name))
        control.checked = Boolean(chosen.add(control.name))
    }
    form.dispatchEvent(new Event('change'))
  }
}
