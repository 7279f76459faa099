/** The documents against the checkout that they describe; first the checks are checked. */
import assert from 'node:assert/strict'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import manifest from '../../../package.json' with { type: 'json' }
import { commandsOf } from '../../support/source/document-commands.ts'
import {
  checkCitations,
  checkFileNames,
  checkIndex,
  checkLinks,
  checkScripts,
  checkTestTitles,
  type MarkdownFile,
} from '../../support/source/document-rules.ts'
import { filesBelow, ROOT, SOURCE_FOLDERS } from '../../support/source/source-files.ts'

const FOLDERS: readonly string[] = [
  ...new Set(SOURCE_FOLDERS.map((folder) => folder.split('/')[0]!)),
  'test',
  'docs',
  'scripts',
]
const AT_THE_TOP = ['README.md', 'ARCHITECTURE.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'SECURITY.md'] as const
const DOCUMENTS: readonly MarkdownFile[] = [...AT_THE_TOP, ...FOLDERS.flatMap(filesBelow)]
  .filter((path) => path.endsWith('.md') && exists(path))
  .map((path) => ({ path, text: readFileSync(join(ROOT, path), 'utf8') }))

describe('the documents', () => {
  it('link to files and headings that exist', () => {
    assert.deepEqual(checkLinks(DOCUMENTS, exists), [])
  })

  it('name tests that exist', () => {
    assert.deepEqual(
      checkTestTitles(DOCUMENTS, (path) => readFileSync(join(ROOT, path), 'utf8')),
      [],
    )
  })

  it('name npm scripts that exist', () => {
    assert.deepEqual(checkScripts(DOCUMENTS, Object.keys(manifest.scripts)), [])
  })

  it('name source files that exist', () => {
    assert.deepEqual(checkFileNames(DOCUMENTS, FOLDERS, exists), [])
  })

  it('never start psephos with npx, which would fetch that name from the public registry', () => {
    const wrong = DOCUMENTS.filter(({ text }) => /npx\s+psephos/.test(text)).map(({ path }) => path)
    assert.deepEqual(wrong, [])
  })

  it('link only to files of the package, if the package has them', () => {
    const isShipped = (path: string): boolean =>
      exists(path) && ['package.json', ...manifest.files].some((one) => `${path}/`.startsWith(`${one}/`))
    assert.deepEqual(
      checkLinks(
        DOCUMENTS.filter(({ path }) => isShipped(path)),
        isShipped,
      ),
      [],
    )
  })

  it('have a written manual of at most 51,000 words, without the specification and generated pages', () => {
    const words = DOCUMENTS.filter(({ path }) => /^docs\/(?!specification)/.test(path))
      .filter(({ text }) => !text.startsWith('<!-- Generated'))
      .flatMap(({ text }) => text.trim().split(/\s+/))
    assert.ok(words.length <= 51_000, `${words.length} words: cut what stands twice, or has lost its subject`)
  })

  it('are all in the index', () => {
    const specification = DOCUMENTS.filter(({ path }) => path.startsWith('docs/specification/'))
    const manual = DOCUMENTS.filter((document) => !specification.includes(document))
    assert.deepEqual(checkIndex(manual, 'docs/README.md'), [])
    assert.deepEqual(checkIndex(specification, 'docs/specification/README.md'), [])
  })

  it('have the pages and headings that the source, its texts and ops/ cite', () => {
    const files = [...SOURCE_FOLDERS, 'scripts', 'ops']
      .flatMap(filesBelow)
      .filter((path) => !path.includes('/compiled/'))
      .map((path) => ({ path, text: readFileSync(join(ROOT, path), 'utf8') }))
    assert.deepEqual(checkCitations(files, DOCUMENTS), [])
  })

  it('give the commands of the first screen, one of which CI runs', () => {
    const firstScreen = readFileSync(join(ROOT, 'README.md'), 'utf8').split('\n').slice(0, 25).join('\n')
    assert.match(firstScreen, /^ {4}npm ci && npm run demo\b/m)
    assert.match(firstScreen, /^ {4}npm ci && npm test\b/m)
  })
})

describe('the checks of the documents', () => {
  const there = (path: string): boolean => ['a.md', 'docs/b.md', 'ledger/x.ts'].includes(path)

  it('convict links to nowhere', () => {
    const documents = [
      {
        path: 'a.md',
        text: '# One Two\n[b](docs/b.md) [c](docs/c.md) [d](#one-two) [e](#three) [f](docs/b.md#none)',
      },
      {
        path: 'docs/b.md',
        text: '[a](../a.md#one-two) [up](../../a.md) <https://x.org> [web](https://x.org)\n[r]: gone.md',
      },
    ]
    assert.deepEqual(checkLinks(documents, there), [
      'a.md: docs/c.md: there is no docs/c.md',
      'a.md: #three: a.md has no such heading',
      'a.md: docs/b.md#none: docs/b.md has no such heading',
      'docs/b.md: ../../a.md: there is no ../a.md',
      'docs/b.md: gone.md: there is no docs/gone.md',
    ])
  })

  it('convict a page that the index leaves out', () => {
    const pages = ['a.md', 'docs/b.md', 'docs/guides/b.md'].map((path) => ({ path, text: '' }))
    assert.deepEqual(checkIndex([...pages, { path: 'docs/i.md', text: '[b](b.md#one)' }], 'docs/i.md'), [
      'docs/i.md: there is no link to docs/guides/b.md',
    ])
  })

  it('convict citations of missing pages and headings', () => {
    const text = 'See docs/b.md#one. Or (docs/b.md#two), docs/c/d.md and https://x.org/docs/e.md.'
    assert.deepEqual(checkCitations([{ path: 'x.ts', text }], [{ path: 'docs/b.md', text: '# One' }]), [
      'x.ts: docs/b.md has no heading #two',
      'x.ts: there is no docs/c/d.md',
    ])
  })

  it('convict a test that is not in its file', () => {
    const text = '[a]: ../a.test.ts "holds"\n[b]: ../a.test.ts "is gone"\n'
    assert.deepEqual(
      checkTestTitles([{ path: 'docs/b.md', text }], () => "it('holds')"),
      ['docs/b.md: a.test.ts has no test "is gone"'],
    )
  })

  it('acquit links that are only quoted', () => {
    const text = 'Write `[text](gone.md)`.\n\n```\n[text](gone.md)\n```\n'
    assert.deepEqual(checkLinks([{ path: 'a.md', text }], there), [])
  })

  it("take a section's commands out of its indented blocks, with the empty lines in them", () => {
    const text =
      '# A\n\n## One\n\nDo this:\n\n    a <<END\n    b\n\n      c\n    END\n\nthen\n\n    d\n\n## Two\n\n    e\n'
    assert.equal(commandsOf(text, 'One'), 'a <<END\nb\n\n  c\nEND\nd\n')
    assert.equal(commandsOf(text, 'Three'), '')
  })

  it('convict scripts and files that are not there', () => {
    const text =
      'npm ci && npm test, `npm run --silent build`, npm run demo -- --json; `ledger/x.ts`, `ledger/y.ts`, `a/b.ts`'
    assert.deepEqual(checkScripts([{ path: 'a.md', text }], ['build']), [
      'a.md: npm run test: package.json has no such script',
      'a.md: npm run demo: package.json has no such script',
    ])
    assert.deepEqual(checkFileNames([{ path: 'a.md', text }], ['ledger'], there), [
      'a.md: there is no ledger/y.ts',
    ])
  })
})

function exists(path: string): boolean {
  return existsSync(join(ROOT, path))
}
