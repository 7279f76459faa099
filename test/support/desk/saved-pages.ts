/**
 * Saves the desk's pages that tests visit, if `PSEPHOS_KEEP_PAGES` names a directory.
 * `test/browser/desk/pages.test.ts` checks them in a real browser.
 */
import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { LANGUAGES } from '../../../apps/locales/index.ts'
import { tagsOf } from './html.ts'

const DIRECTORY = process.env.PSEPHOS_KEEP_PAGES

/** The browser opens only the longest pages in other languages, and those have more characters than this. */
const TRANSLATED_FROM = 8000

/**
 * Saves a page unless a similar one is saved already. `translated` reloads it in another language; pages that
 * answer a form cannot be reloaded.
 */
export async function savePage(
  page: string,
  html: string,
  translated?: (language: string) => Promise<string | undefined>,
): Promise<void> {
  if (DIRECTORY === undefined) return
  const path = /^[\w-]*/.exec(page)?.[0] ?? ''
  const name = join(DIRECTORY, `${path}-${stateOf(html)}`)
  if (existsSync(`${name}.en.html`)) return
  await writeFile(`${name}.en.html`, html)
  if (translated === undefined || html.length < TRANSLATED_FROM) return
  for (const language of Object.keys(LANGUAGES)) {
    const text = language === 'en' ? undefined : await translated(language)
    if (text?.includes(`<html lang="${language}"`)) await writeFile(`${name}.${language}.html`, text)
  }
}

/** Names the state of a page by its kinds of tags. */
function stateOf(html: string): string {
  return createHash('sha256').update(kindsIn(html).join('\n')).digest('hex').slice(0, 8)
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
      if (!EMPTY.includes(name)) around.push(name)
    }
  }
  return [...kinds].sort()
}

/** Tags without an end. */
const EMPTY: readonly string[] = ['br', 'hr', 'img', 'input', 'link', 'meta']
