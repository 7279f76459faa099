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
  const short = withoutRepeats(page)
  const mark = join(VALID, hash('sha256', withNumberedIds(withoutWords(short))))
  if (existsSync(mark)) return []
  // A fault of the short page can be a reference to a dropped row, so the whole page decides.
  const faults = (await validate(short)).length === 0 ? [] : await validate(page)
  if (faults.length === 0) writeFileSync(mark, '')
  return faults
}

async function validate(page: string): Promise<readonly string[]> {
  const { results } = await validator.validateString(page)
  return results.flatMap(({ messages }) =>
    messages.map(({ line, column, ruleId, message }) => `${line}:${column} ${ruleId}: ${message}`),
  )
}

/** An element with the text after it. */
interface Element {
  readonly name: string
  html: string
  /** The same without words and numbers. */
  shape: string
  /** How many children have each shape. */
  counts?: Map<string, number>
}

/** A hash, or any number but the level of a heading. */
const NUMBER = /\b[\da-f]{40}\b|(?<!<\/?h)\d+/g
const EMPTY_ELEMENT = /^<(?:!|(?:br|col|hr|img|input|link|meta|source|wbr)\b)|\/>$/

/**
 * Drops each element that differs from two earlier siblings only in its words and numbers, such as a table's rows.
 * It is as valid as they are. A page stays whole if it repeats or lacks an id, or if its tags do not pair.
 */
function withoutRepeats(page: string): string {
  const ids: readonly string[] = page.match(/(?<= id=")[^"]*/g) ?? []
  const references = page.match(/(?<= (?:for|form|list|headers|aria-(?:controls|\w+edby))=")[^"]*/g) ?? []
  const known = new Set(ids)
  if (known.size < ids.length || references.some((list) => !known.isSupersetOf(new Set(list.split(' ')))))
    return page

  const open: Element[] = [{ name: '', html: '', shape: '' }]
  const close = (): void => {
    const [{ html, shape }, parent] = [open.pop()!, open.at(-1)!]
    parent.counts ??= new Map()
    const count = (parent.counts.get(shape) ?? 0) + 1
    parent.counts.set(shape, count)
    if (count <= 2) Object.assign(parent, { html: parent.html + html, shape: parent.shape + shape })
  }
  // Each part is a tag and the text after it.
  const shapes = withoutWords(page).replace(NUMBER, '0').split(/(?=<)/)
  for (const [index, part] of page.split(/(?=<)/).entries()) {
    const [tag = '', slash, name = ''] = /^<(\/?)([\w!-]+)[^>]*>/.exec(part) ?? []
    if (tag === '' || (slash && open.at(-1)!.name !== name)) return page
    if (!slash) open.push({ name, html: '', shape: '' })
    open.at(-1)!.html += part
    open.at(-1)!.shape += shapes[index]
    if (slash || EMPTY_ELEMENT.test(tag)) close()
  }
  return open.length === 1 ? open[0]!.html : page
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
