/** Checks the HTML that the product writes: whether it is valid, and which tags it has. */
import { hash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { HtmlValidate, type ResolvedConfig, StaticConfigLoader, version } from 'html-validate'
import { ROOT } from '../source/source-files.ts'

/** All documents have the same settings, whose preparation takes a third of the time of a check. */
class SameSettings extends StaticConfigLoader {
  #settings: ResolvedConfig | Promise<ResolvedConfig> | undefined

  override getConfigFor(handle: string): ResolvedConfig | Promise<ResolvedConfig> {
    this.#settings ??= super.getConfigFor(handle)
    return this.#settings
  }
}

const validator = new HtmlValidate(
  new SameSettings({
    root: true,
    extends: ['html-validate:recommended', 'html-validate:document'],
    rules: {
      // The name of an election may be long.
      'long-title': 'off',
      // Files of the page's own server need no hash.
      'require-sri': ['error', { target: 'crossorigin' }],
    },
  }),
)

/**
 * Has an empty file for each page that these rules have found valid, named by the page without its words. Tests
 * open most pages again with other words, also in other processes.
 */
const VALID = join(
  ROOT,
  '.cache/valid-pages',
  hash('sha256', `${version}${readFileSync(import.meta.filename)}`),
)
mkdirSync(VALID, { recursive: true })

/** Returns all faults of a document, one line each: syntax, structure and accessibility. */
export async function htmlErrors(page: string): Promise<readonly string[]> {
  const short = withShortLists(page)
  const mark = join(VALID, hash('sha256', withNumberedIds(withoutWords(short))))
  if (existsSync(mark)) return []
  const { results } = await validator.validateString(short)
  const faults = results.flatMap(({ messages }) =>
    messages.map(({ line, column, ruleId, message }) => `${line}:${column} ${ruleId}: ${message}`),
  )
  if (faults.length === 0) writeFileSync(mark, '')
  return faults
}

/** Keeps the first of each run of plain options, such as the time zones. The others are as valid as it is. */
function withShortLists(page: string): string {
  return page.replace(/(?:<option value="[\w/+-]+">\p{L}[^<>&'"\n]*<\/option>){2,}/gu, (run) =>
    run.slice(0, run.indexOf('<option', 1)),
  )
}

/**
 * Leaves only what can make a page invalid: of texts, links and values whether they are empty, and their
 * quotes and character references.
 */
function withoutWords(page: string): string {
  return page.replace(/(?<=>)[^<]+|(?<= (?:value|href|action|data-[a-z]+)="|\?election=)[^"#]+/g, (text) =>
    [text.trim() === '' ? '' : 'a', ...(text.match(/&[#\w]*;?|['">]/g) ?? [])].join(''),
  )
}

/** Numbers the ids that end in a hash. It matters only which of them are equal. */
function withNumberedIds(page: string): string {
  const hash = /(?<=-)[\da-f]{40}\b/g
  const all: readonly string[] = page.match(hash) ?? []
  return page.replace(hash, (one) => `#${all.indexOf(one)}`)
}

/** Returns the tags of a page in order, with their attributes. */
export function tagsOf(page: string): readonly string[] {
  return page.match(/<[^>]*>/g) ?? []
}
