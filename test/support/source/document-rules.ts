/**
 * Checks what the documents claim about the files of the checkout. Each rule returns complaints, one line
 * each.
 */
import { posix } from 'node:path'

/** A Markdown file. Its path is relative to the checkout. */
export interface MarkdownFile {
  readonly path: string
  readonly text: string
}

/** Finds relative links to missing files or headings. */
export function checkLinks(
  documents: readonly MarkdownFile[],
  exists: (path: string) => boolean,
): readonly string[] {
  const headings = new Map(documents.map(({ path, text }) => [path, headingsOf(text)]))
  return documents.flatMap(({ path, text }) =>
    linksOf(text).flatMap((link) => {
      if (/^[a-z]+:/i.test(link)) return []
      const [file = '', heading] = link.split('#')
      const target = file === '' ? path : posix.join(posix.dirname(path), decodeURIComponent(file))
      if (target.startsWith('..') || !exists(target)) return [`${path}: ${link}: there is no ${target}`]
      const known = headings.get(target)
      if (heading === undefined || known === undefined || known.includes(heading)) return []
      return [`${path}: ${link}: ${target} has no such heading`]
    }),
  )
}

/** Finds the pages in and below the folder of `index` to which it does not link. */
export function checkIndex(documents: readonly MarkdownFile[], index: string): readonly string[] {
  const folder = posix.dirname(index)
  const links = linksOf(documents.find(({ path }) => path === index)?.text ?? '')
  const linked = [index, ...links.map((link) => posix.join(folder, link.replace(/#.*/, '')))]
  return documents
    .filter(({ path }) => path.startsWith(`${folder}/`) && !linked.includes(path))
    .map(({ path }) => `${index}: there is no link to ${path}`)
}

/** Finds the missing pages and headings that files of any kind cite by their path from the checkout. */
export function checkCitations(
  files: readonly MarkdownFile[],
  documents: readonly MarkdownFile[],
): readonly string[] {
  const headings = new Map(documents.map(({ path, text }) => [path, headingsOf(text)]))
  return files.flatMap(({ path, text }) =>
    [...text.replace(/https?:\S+/g, '').matchAll(/(docs\/[\w/-]+\.md)(?:#([\w-]+))?/g)].flatMap(
      ([, page = '', heading]) => {
        const known = headings.get(page)
        if (known === undefined) return [`${path}: there is no ${page}`]
        return heading === undefined || known.includes(heading)
          ? []
          : [`${path}: ${page} has no heading #${heading}`]
      },
    ),
  )
}

/**
 * Finds links of the form `[name]: FILE.test.ts "title"` whose file has no test with these words in its
 * title.
 */
export function checkTestTitles(
  documents: readonly MarkdownFile[],
  textOf: (path: string) => string,
): readonly string[] {
  return documents.flatMap(({ path, text }) =>
    [...text.matchAll(/^\[[^\]]+\]: (\S+\.test\.ts) "(.+)"$/gm)].flatMap(([, link = '', title = '']) => {
      const file = posix.join(posix.dirname(path), link)
      return textOf(file).includes(title) ? [] : [`${path}: ${file} has no test "${title}"`]
    }),
  )
}

/** Finds `npm run X`, `npm test` and `npm start` if package.json has no such script. */
export function checkScripts(
  documents: readonly MarkdownFile[],
  scripts: readonly string[],
): readonly string[] {
  return documents.flatMap(({ path, text }) =>
    [...text.matchAll(/\bnpm (?:run (?:--?[\w-]+ )*([\w:-]+)|(test|start)\b)/g)]
      .map((match) => match[1] ?? match[2] ?? '')
      .filter((script) => !scripts.includes(script))
      .map((script) => `${path}: npm run ${script}: package.json has no such script`),
  )
}

/**
 * Finds source files that are named in backticks, such as `core/ledger/kinds/check.ts`, but do not
 * exist.
 */
export function checkFileNames(
  documents: readonly MarkdownFile[],
  folders: readonly string[],
  exists: (path: string) => boolean,
): readonly string[] {
  return documents.flatMap(({ path, text }) =>
    [...text.matchAll(/`([\w.-]+(?:\/[\w.-]+)+)`/g)]
      .map((match) => match[1]!)
      .filter((name) => folders.includes(name.split('/')[0]!) && /\.\w+$/.test(name) && !exists(name))
      .map((name) => `${path}: there is no ${name}`),
  )
}

/** Maximum length of a line of text, as in the source. */
const FENCED_CODE = /^(```|~~~)[\s\S]*?^\1/gm

function linksOf(text: string): readonly string[] {
  const prose = withoutFences(text).replace(/`[^`\n]*`/g, '')
  const inline = [...prose.matchAll(/\]\(\s*<?([^)\s>]+)>?[^)]*\)/g)]
  const references = [...prose.matchAll(/^\s*\[[^\]]+\]:\s*(\S+)/gm)]
  return [...inline, ...references].map((match) => match[1]!)
}

/** Returns the headings in the form that GitHub uses as link targets. */
function headingsOf(text: string): readonly string[] {
  return [...withoutFences(text).matchAll(/^#{1,6}\s+(.+?)\s*#*$/gm)].map((match) =>
    match[1]!
      .toLowerCase()
      .replace(/[^\p{L}\p{N}\s_-]/gu, '')
      .replace(/\s/g, '-'),
  )
}

function withoutFences(text: string): string {
  return text.replace(FENCED_CODE, '')
}
