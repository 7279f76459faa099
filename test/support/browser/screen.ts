/**
 * What every screen must be: the expected tree for screen readers, no finding of axe, and in each language no
 * wider than the window.
 */
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import type axe from 'axe-core'
import type { CDPSession, Page } from 'playwright-core'
import { LANGUAGES } from '../../../apps/locales/languages.ts'
import { byDepth, IS_DEEP } from '../basics/depth.ts'
import { MAX_WAIT_MS } from '../basics/max-wait.ts'
import { htmlErrors, tagsOf } from '../desk/html.ts'

const TREES = join(import.meta.dirname, '../../browser/trees')
const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

/** The rules of axe whose outcome depends on the language or the words of a page. */
const TEXT_RULES = [
  'aria-command-name',
  'aria-input-field-name',
  'aria-progressbar-name',
  'aria-valid-attr-value',
  'button-name',
  'document-title',
  'empty-heading',
  'empty-table-header',
  'html-has-lang',
  'html-lang-valid',
  'image-alt',
  'image-redundant-alt',
  'label',
  'landmark-unique',
  'link-name',
  'role-img-alt',
  'scrollable-region-focusable',
  'select-name',
  'summary-name',
  'svg-img-alt',
  'valid-lang',
]

const TREE_PAUSE_MS = 50

/** What differs between two runs. */
const CHANGING: readonly (readonly [pattern: RegExp, name: string])[] = [
  [/\w+day, \d+ \w+ \d{4} at \d\d:\d\d [\w+:]+/g, 'TIME'],
  [/[\u0600-\u06ff]+، \d+ [\u0600-\u06ff]+ \d{4} في [\d:]+ [صم] غرينتش\+\d/g, 'TIME'],
  [/psephos:paper[\w:/-]+/g, 'PAPER-CODE'],
  [/[A-Za-z0-9+/]{43}/g, 'TRACKER'],
  [/(?!X{5})\w{5}-\w{6}-\w{5}-\w{6}/g, 'CODE'],
  [/#\w{14}$/gm, '#ELECTION'],
  [/"#\w{14,30}/g, '"#ELECTION'],
  [/\?lang=en/g, ''],
  // The tests of a file share an election, and vote in it one after the other.
  [/"(?:Voted online|On the list of voters): [^"]+"/g, 'TURNOUT'],
  // An act has a time if it is in another minute than the one before.
  [/(?<=listitem: "?)TIME /g, ''],
  [/(?<=link ")[\d,]+(?=":\n.*#keepers)|(?<=#keepers\/)\d+/g, 'HEIGHT'],
  [/\d+ kB/g, 'SIZE'],
  // Each skip of the clock is an outage, and so is a long pause of a busy machine.
  [/ *- heading "Outages of the network".*\n *- list:\n(?: *- listitem: .*\n)+/g, ''],
  // It depends on how far the trustees have come.
  [/The reason: [^"\n]+/g, 'The reason: REASON'],
]

/** The trustees make the key while registrars sign the roll. The trees have the key first. */
const ROLL_BEFORE_KEY =
  /((?: *- listitem: "?(?:registrar-|The roll )[^\n]*\n)+)((?: *- listitem: (?:node-\d+ \(trustee\)|The election key) [^\n]*\n)+)/

/** Waits for a heading, then checks the screen. */
export async function assertScreen(page: Page, heading: string, tree: string): Promise<void> {
  await atHeading(page, heading)
  await assertTree(page, tree)
  await assertVotersScreen(page, tree)
}

/** Checks a voter's screen in several languages, and that at most one notice precedes its button. */
export async function assertVotersScreen(page: Page, state: string): Promise<void> {
  const parts = page.locator('main :is([data-rank], .actions):visible')
  const above = await parts.evaluateAll((all) => all.findIndex((one) => one.matches('.actions')))
  assert.ok(above <= 1, `${state} has ${above} notices above its button`)
  await assertLanguages(page, state)
}

/**
 * Compares what screen readers get with the expected tree, and waits for the page to get there: a
 * busy machine still encrypts when the heading is there. `PSEPHOS_WRITE_TREES=1` writes the tree instead.
 */
export async function assertTree(page: Page, tree: string): Promise<void> {
  const file = join(TREES, `${tree}.yml`)
  if (process.env.PSEPHOS_WRITE_TREES === '1') writeFileSync(file, await treeOf(page))
  const expected = readFileSync(file, 'utf8')
  const end = performance.now() + MAX_WAIT_MS
  let found = await treeOf(page)
  while (found !== expected && performance.now() < end) {
    await setTimeout(TREE_PAUSE_MS)
    found = await treeOf(page)
  }
  assert.equal(found, expected, `${file} has another tree`)
}

async function treeOf(page: Page): Promise<string> {
  let tree = await page.locator('main').ariaSnapshot()
  for (const [pattern, name] of CHANGING) tree = tree.replace(pattern, name)
  while (ROLL_BEFORE_KEY.test(tree)) tree = tree.replace(ROLL_BEFORE_KEY, '$2$1')
  return `${tree}\n`
}

/** Returns the other languages for a state: one that differs from state to state, or all in a deep run. */
function otherLanguages(own: string, state: string): readonly string[] {
  const others = Object.keys(LANGUAGES).filter((other) => other !== own)
  const sum = Buffer.from(state).reduce((sum, byte) => sum + byte, 0)
  return byDepth([others[sum % others.length]!], others)
}

/** Loads the languages in which a state will be checked, for a test that goes offline before that. */
export async function loadLanguages(page: Page, state: string): Promise<void> {
  const own = await page.locator('#language').inputValue()
  for (const language of [...otherLanguages(own, state), own])
    await page.evaluate(overflowIn, [language, MAX_WAIT_MS] as const)
}

/**
 * Shows the current state in other languages and then in the first one again. All of them must fit into the
 * window. Each language has the same elements, so axe checks the first language fully, and only the texts of
 * the others. Because axe is slow, the usual run leaves it out if the screen has no new kind of tag. The focus
 * stays where it is.
 */
export async function assertLanguages(page: Page, state: string): Promise<void> {
  const own = await page.locator('#language').inputValue()
  const needsAxe = IS_DEEP || (await noteKinds(page))
  for (const language of [...otherLanguages(own, state), own]) {
    const width = await page.evaluate(overflowIn, [language, MAX_WAIT_MS] as const)
    const faults = needsAxe ? await axeViolations(page, language === own ? 'all' : 'texts') : []
    assert.deepEqual(faults, [], `${state} in ${language}: faults that axe finds`)
    assert.ok(width <= 0, `${state} in ${language} is ${width} px wider than the window`)
  }
  await page.evaluate(() => {
    if (document.activeElement !== document.body) return
    const heading = document.querySelector('h1')
    heading?.setAttribute('tabindex', '-1')
    heading?.focus({ preventScroll: true })
  })
}

const notedKinds = new Set<string>()

/** Notes a screen's kinds of tags. Returns whether one is new for its page, language and colours. */
async function noteKinds(page: Page): Promise<boolean> {
  const { look, html } = await page.evaluate(() => ({
    look: [
      location.pathname.replace('index.html', ''),
      document.documentElement.lang,
      matchMedia('(prefers-color-scheme: dark)').matches,
    ].join(),
    html: document.body.outerHTML,
  }))
  const { size } = notedKinds
  for (const kind of kindsIn(html)) notedKinds.add(`${look} ${kind}`)
  return notedKinds.size > size
}

/** Runs in a page. Chooses a language, and returns by how many pixels the page is then too wide. */
async function overflowIn([language, limitMs]: readonly [string, number]): Promise<number> {
  const root = document.documentElement
  const list = document.querySelector<HTMLSelectElement>('#language')!
  list.value = language
  list.dispatchEvent(new Event('change'))
  const end = performance.now() + limitMs
  do {
    if (performance.now() > end) throw new Error(`the page does not change to ${language}`)
    await new Promise((resolve) => window.setTimeout(resolve, 4))
  } while (root.lang !== language)
  return root.scrollWidth - window.innerWidth
}

/** Waits until a screen with this heading is there, and has the focus for people who listen to it. */
export async function atHeading(page: Page, heading: string): Promise<void> {
  await page.getByRole('heading', { level: 1, name: heading }).waitFor()
}

/** Returns the kinds of tags in a page, each with its parent. Ignores texts, ids and the number of rows. */
export function kindsIn(html: string): readonly string[] {
  const kinds = new Set<string>()
  const around: string[] = []
  for (const tag of tagsOf(html)) {
    const [, end, name = ''] = /^<(\/?)([a-z]\w*)/.exec(tag) ?? []
    if (end === '/') around.length = Math.max(0, around.lastIndexOf(name))
    else if (name !== '') {
      const parts = tag.match(/ (?:class|type|role|open|hidden|aria-invalid)(?:="[^"]*")?/g) ?? []
      kinds.add(`${around.at(-1)} ${name}${parts.join('')}`)
      if (!EMPTY_TAGS.includes(name)) around.push(name)
    }
  }
  return [...kinds].sort()
}

/** Tags without an end. */
const EMPTY_TAGS: readonly string[] = ['br', 'hr', 'img', 'input', 'link', 'meta']

/** Pages without a finding: their server, the rules, their language, and their kinds of tags. */
const accessible = new Set<string>()

const sessions = new WeakMap<Page, CDPSession>()

/** Returns what axe finds in the current state of the page, for WCAG 2.2 AA and good practice. */
export async function axeViolations(page: Page, rules: 'all' | 'texts' = 'all'): Promise<readonly string[]> {
  const { language, html, hasAxe } = await page.evaluate(() => ({
    language: document.documentElement.lang,
    html: document.documentElement.outerHTML,
    hasAxe: 'axe' in globalThis,
  }))
  const form = [new URL(page.url()).host, rules, language, ...kindsIn(html)].join('\n')
  if (accessible.has(form)) return []
  if (!hasAxe) await loadAxe(page)
  const faults = await page.evaluate(
    async (options) => {
      const { axe: inPage } = globalThis as unknown as { readonly axe: typeof axe }
      const { violations } = await inPage.run({ resultTypes: ['violations'], selectors: false, ...options })
      return violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html}`))
    },
    rules === 'texts' ? { runOnly: TEXT_RULES } : {},
  )
  if (faults.length === 0) accessible.add(form)
  return faults
}

/**
 * Loads axe through the debugger, because the page's policy allows no foreign script. Unlike with
 * `page.evaluate`, Chromium keeps the compiled code for the next page.
 */
async function loadAxe(page: Page): Promise<void> {
  const session = sessions.get(page) ?? (await page.context().newCDPSession(page))
  sessions.set(page, session)
  await session.send('Runtime.evaluate', { expression: AXE })
}

/** What html-validate says of forms that are sent. Those of the pages never are. */
const ABOUT_SENDING = /form-dup-name|no-implicit-button-type/

/** Returns what html-validate finds in the current state of the page. */
export async function markupErrors(page: Page): Promise<readonly string[]> {
  // Browsers write an empty value for attributes without one.
  const faults = await htmlErrors((await page.content()).replaceAll('=""', ''))
  return faults.filter((fault) => !ABOUT_SENDING.test(fault))
}
