/** Types into every control of a page at a copy of a desk, restarts that desk in German, and looks for the input. */
import { cpSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { startDesk } from '../../../apps/desk/server.ts'
import { DeskFolder } from '../../../apps/desk/store/folder.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { openTab } from '../../support/browser/clerk.ts'
import { aBrowser, type DeskBrowser, PASSPHRASE } from '../../support/desk/desk.ts'

/** The controls that must not come back: secrets, searches, confirmations, and those of signing pages. */
const FORGOTTEN =
  '[type=password], [name=code], [name=returned], [name=trust], [name=complete], [name=settled], ' +
  '[name=acceptance], form:has([type=search], [name=plan]) *, form[action=replace-key] [type=checkbox]'

const SOURCES = join(import.meta.dirname, '../../../apps/desk/pages')

/** Finds the name of a control in a source, up to its first computed part, and the control's other settings. */
const CONTROL =
  /\bcheckbox\(['`]([\w-]+)|\{\s+name: ['`]([\w-]+)\S*\s+((?:label|legend|\.\.\.).*?)\s\}[,)\n]/gs
const UNTYPED = /'(?:file|password)'|PICTURE_FILE|OTHER_PASSPHRASE/

/** The fields of a form that only asks for another form, which has no address of its own. */
export type Asking = Readonly<Record<string, string>>

/** Returns the controls of a page's forms that are posted, as `action name` without numbers. */
function listControls(html: string): readonly string[] {
  const forms = html
    .slice(html.indexOf('<main'))
    .matchAll(/<form method="post" action="([\w-]+).*?<\/form>/gs)
  return [...forms].flatMap(([form, action]) =>
    [...form.matchAll(/<(?:input(?! type="(?:hidden|file|password)")|textarea|select)[^>]* name="([^"]+)/g)]
      .filter(([, name]) => name !== 'username')
      .map(([, name]) => `${action} ${name!.replace(/\d+/g, '')}`),
  )
}

export class Typist {
  readonly faults: string[] = []
  /** The controls that were tried, as `action name` without numbers. */
  readonly tried = new Set<string>()
  readonly #browser: Browser

  constructor(browser: Browser) {
    this.#browser = browser
  }

  /** Returns the controls that the sources of the pages name, and that were not tried. */
  listUntried(): readonly string[] {
    const files = readdirSync(SOURCES, { recursive: true, encoding: 'utf8' })
    return files
      .filter((file) => file.endsWith('.ts'))
      .flatMap((file) => {
        const source = readFileSync(join(SOURCES, file), 'utf8')
        // A source that names no action can draw for any form.
        const actions = [...source.matchAll(/(?:Form\(\s*|^const PATH = )'([\w-]+)/gm)]
        const path = actions.map(([, action]) => action).join('|') || '.*'
        return [...source.matchAll(CONTROL)]
          .filter(([, , , settings = '']) => !UNTYPED.test(settings))
          .map(([, box, name = box]) => name)
          .filter((name) => !FORGOTTEN.includes(`[name=${name}]`))
          .filter((name) => ![...this.tried].some((one) => one.match(`^(?:${path}) ${name}-*(?:date)?$`)))
          .map((name) => `${file} ${name}`)
      })
  }

  /** Tries the page at `address`, or its answer to `asking`, if the `html` has a control that no earlier page had. */
  async visit(folder: string, address: string, html: string, asking?: Asking): Promise<void> {
    const untried = listControls(html).filter((control) => !this.tried.has(control))
    if (untried.length === 0) return
    for (const control of untried) this.tried.add(control)

    const open = async (context: BrowserContext, browser: DeskBrowser): Promise<Page> => {
      const election = /^motion\?election=(\w+)/.exec(address)?.[1]
      if (election) await browser.post('meeting', { election, does: 'unlock', passphrase: PASSPHRASE })
      const page = await openTab(context, browser, asking ? 'network' : address)
      if (asking) await Promise.all([page.waitForEvent('load'), page.evaluate(sendForm, { address, asking })])
      return page
    }
    await inTemporaryDirectory(async (copy) => {
      cpSync(folder, copy, { recursive: true, filter: (path) => !path.endsWith('open-desk.html') })
      const { before, typed } = await this.#atDesk(copy, open, async (page) => {
        const drawn = listControls(await page.content())
        for (const control of untried)
          if (!drawn.includes(control)) this.faults.push(`${control} is missing at the copy of the desk`)
        const before = await page.evaluate(readControls, FORGOTTEN)
        await page.evaluate(typeEverywhere)
        await page.waitForFunction(() => (window as { pending?: number }).pending === 0)
        return { before, typed: await page.evaluate(readControls, FORGOTTEN) }
      })
      await (await DeskFolder.open(copy)).settings.set({ language: 'de' })
      const after = await this.#atDesk(copy, open, async (page) => {
        const shown = await page.evaluate(readControls, FORGOTTEN)
        if (/^(mail-|spares|paper)/.test(address) && JSON.stringify(shown).match(/Typed (?!pasted)/))
          this.faults.push(`${address}: a form about a voter is filled without a click`)
        const buttons = page.locator('form p.unsent button:has(+ button)')
        while ((await buttons.count()) > 0) await buttons.first().dispatchEvent('click')
        return page.evaluate(readControls, FORGOTTEN)
      })

      for (const [name, { value, isKept }] of Object.entries(typed)) {
        // A password's field may have been out of sight before.
        const expected = isKept ? value : (before[name]?.value ?? '')
        // A draft stores a share in lower case.
        if (after[name]?.value.toLowerCase() !== expected.toLowerCase())
          this.faults.push(`${address}: ${name} has "${after[name]?.value}" instead of "${expected}"`)
      }
      const stored = readFileSync(join(copy, 'unsent.json'), { encoding: 'utf8', flag: 'a+' })
      if (stored.includes('Typed pasted')) this.faults.push(`${address}: the pasted list is not encrypted`)
    })
  }

  async #atDesk<T>(
    folder: string,
    open: (context: BrowserContext, browser: DeskBrowser) => Promise<Page>,
    use: (page: Page) => Promise<T>,
  ): Promise<T> {
    const [desk, context] = await Promise.all([startDesk({ folder }), this.#browser.newContext()])
    try {
      const browser = await aBrowser(desk.url)
      await browser.open('unlock?next=network')
      return await use(await open(context, browser))
    } finally {
      await context.close()
      await desk.stop()
    }
  }
}

/** Runs in a page, and leaves it by sending a form. */
function sendForm({ address, asking }: { address: string; asking: Asking }): void {
  const form = Object.assign(document.createElement('form'), { method: 'post', action: address })
  for (const [name, value] of Object.entries(asking))
    form.append(Object.assign(document.createElement('input'), { name, value }))
  document.body.appendChild(form).submit()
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
