/** Checks the HTML that the product writes: whether it is valid, and which tags it has. */
import { HtmlValidate, type ResolvedConfig, StaticConfigLoader } from 'html-validate'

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

/** Pages without a fault, without their words. Tests open most pages again with others. */
const valid = new Set<string>()

/** Returns all faults of a document, one line each: syntax, structure and accessibility. */
export async function htmlFaults(page: string): Promise<readonly string[]> {
  const short = withShortLists(page)
  const form = withNumberedIds(withoutWords(short))
  if (valid.has(form)) return []
  const { results } = await validator.validateString(short)
  const faults = results.flatMap(({ messages }) =>
    messages.map(({ line, column, ruleId, message }) => `${line}:${column} ${ruleId}: ${message}`),
  )
  if (faults.length === 0) valid.add(form)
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
