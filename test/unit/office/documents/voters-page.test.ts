/** Letters that lead to a voters' page: their text, their QR code, and what is refused. */
import { strict as assert } from 'node:assert'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { LANGUAGES } from '../../../../apps/locales/languages.ts'
import { CONTACT_LENGTH_MAX, PAGE_LENGTH_MAX } from '../../../../apps/office/base/limits.ts'
import { readLanguage } from '../../../../apps/office/documents/letters/language.ts'
import { drawLetter, LETTERS_END, lettersHead } from '../../../../apps/office/documents/letters/page.ts'
import { readTemplate } from '../../../../apps/office/documents/letters/template.ts'
import { buildTemplates } from '../../../../apps/office/documents/letters/texts.ts'
import { readPages } from '../../../../apps/office/register/codes/voters-page.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { htmlErrors, tagsOf } from '../../../support/desk/html.ts'
import { type CommandRun, runCommand } from '../../../support/processes/command-line.ts'

const UUID = 'TheBridgeVote27'
const HOSTILE = '</bdi></p><script>alert(1)</script>\'"><img src=https://example.org/x>\u202e'
const PAGES = ['https://vote.example.org', 'https://votes.uni.example/bridge'] as const

function aPage(language: string, contact: string, pages: readonly string[] = PAGES): string {
  const content = {
    language: readLanguage(language),
    template: unwrap(readTemplate(readLanguage(language).templates!.page)),
    election: 'The bridge',
    uuid: UUID,
    opens: 'in May',
    closes: 'in June',
    where: '',
    pages: readPages(pages),
    contact,
  }
  const voter = { name: 'Ada', credential: 'L3ZAs-KRownQ-HAFQG-wxSFgx' }
  return [lettersHead(content, 1), drawLetter(content, voter), LETTERS_END].join('')
}

describe("a letter that leads to a voters' page", () => {
  it('says in every language that psephos has when, where and with what to vote, and whom to ask', async () => {
    assert.deepEqual(
      Object.keys(buildTemplates({})),
      Object.keys(LANGUAGES),
      "the languages of the voters' page",
    )
    for (const language of Object.keys(buildTemplates({}))) {
      const page = aPage(language, '030 555 0100')
      assert.deepEqual(await htmlErrors(page), [])
      const texts = ['>Ada<', '>L3ZAs-KRownQ-HAFQG-wxSFgx<', '<svg ', 'The bridge', UUID, 'in May', 'in June']
      const places = ['>https://vote.example.org<', '>https://votes.uni.example/bridge/<', '030 555 0100']
      for (const text of [...texts, ...places]) assert.ok(page.includes(text), `${language}: ${text}`)
    }
  })

  it('joins two addresses with the word "or" of its language', () => {
    const joined = />https:\/\/vote\.example\.org<\/span>(.*?)<span/
    const words = ['en', 'de', 'fr', 'ja'].map((language) => joined.exec(aPage(language, ''))?.[1])
    assert.deepEqual(words, [' or ', ' oder ', ' ou ', 'または'])
  })

  it('prints an address with letters of any script as its readers know it', () => {
    assert.match(aPage('de', '', ['https://wählen.example/Straße']), />https:\/\/wählen\.example\/Straße\/</)
  })

  it('shows a hostile contact as a text', async () => {
    const page = aPage('en', HOSTILE)
    assert.deepEqual(tagsOf(page), tagsOf(aPage('en', '')))
    assert.deepEqual(await htmlErrors(page), [])
  })
})

/**
 * Runs `credentials letters` for the voters of a list, and gives the letters, or an empty text if there are
 * none.
 */
async function withLetters(
  use: (
    run: (...args: readonly string[]) => Promise<CommandRun & { readonly page: string }>,
    template: (text: string) => readonly string[],
  ) => Promise<void>,
  list = 'name\nAda\n',
): Promise<void> {
  await inTemporaryDirectory(async (directory) => {
    const at = (name: string): string => join(directory, name)
    const times = { opensAt: '2027-05-02T08:00:00Z', closesAt: '2027-05-09T18:00:00Z' }
    writeFileSync(at('voters.csv'), list)
    writeFileSync(at('draft.json'), JSON.stringify({ uuid: UUID, name: 'The bridge', ...times }))
    const people = ['--voters', at('voters.csv'), '--election', UUID, '--out', at('letters')]
    assert.equal((await runCommand(['credentials', 'generate', ...people])).exitCode, 0)
    const out = at('letters.html')
    await use(
      async (...args) => {
        rmSync(out, { force: true })
        const files = ['--draft', at('draft.json'), '--out', out]
        const run = await runCommand(['credentials', 'letters', at('letters'), ...files, ...args])
        return { ...run, page: existsSync(out) ? readFileSync(out, 'utf8') : '' }
      },
      (text) => {
        writeFileSync(at('letter.txt'), text)
        return ['--template', at('letter.txt')]
      },
    )
  })
}

describe('psephos credentials letters --page', () => {
  it('names both addresses and the contact, and says what the QR codes open', () =>
    withLetters(async (letters) => {
      const [first, second] = PAGES
      const run = await letters('--page', first, '--page', second, '--contact', 'Town hall')
      assert.equal(run.exitCode, 0, run.stderr)
      assert.match(run.stdout, /^The QR codes open https:\/\/vote\.example\.org\/ with/m)
      assert.match(
        run.page,
        /vote\.example\.org<.*votes\.uni\.example\/bridge\/<.*cannot vote: <bdi>Town hall</s,
      )
      const json = JSON.parse((await letters('--page', first, '--json')).stdout)
      assert.deepEqual(json.pages, [first])
    }))

  it('says without it that the QR codes open nothing, and which option helps', () =>
    withLetters(async (letters, template) => {
      const run = await letters('--where', 'x')
      assert.match(run.stdout, /^The QR codes open nothing.* --page ADDRESS.*$/m)
      assert.doesNotMatch((await letters(...template('{credential}'))).stdout, /QR codes/)
    }))

  it('leaves out the line with a contact that is not given, and never the credential', () =>
    withLetters(async (letters, template) => {
      const page = ['--page', PAGES[0]]
      assert.doesNotMatch((await letters(...page)).page, /cannot vote/)
      const run = await letters(...page, ...template('{page}\n{credential} {contact}'))
      assert.match(run.stderr, /^error: usage: the line with \{credential\} also has \{contact\}/)
      assert.equal(run.page, '')
    }))

  it('fills {where} of an older template, and leaves columns of the list their names', () =>
    withLetters(async (letters, template) => {
      const older = template('{where}: {contact}, {page}\n{credential}')
      assert.match((await letters(...older, '--where', 'hall')).page, />hall<.*>Bea<.*>12</)
      const run = await letters(...older, '--page', PAGES[0], '--contact', 'Cy')
      assert.match(run.page, />https:\/\/vote\.example\.org<.*>Cy<.*>https:\/\/vote\.example\.org</)
    }, 'name,Contact,page\nAda,Bea,12\n'))

  it('warns if the text names no address, because not everybody has a camera', () =>
    withLetters(async (letters, template) => {
      const run = await letters('--page', PAGES[0], ...template('{code} {credential}'))
      assert.match(run.stderr, /^warning: .*people can only scan it; add \{page\}/m)
      const named = await letters('--page', PAGES[0], ...template('Vote.Example.org {credential}'))
      assert.doesNotMatch(named.stderr, /can only scan/)
    }))

  it('refuses what would mislead voters in a line, and writes no letters', () =>
    withLetters(async (letters, template) => {
      const tooLong = `https://example.org/${'x'.repeat(PAGE_LENGTH_MAX - 20)}`
      const [page, mine] = [['--page', PAGES[0]], template('{page} {credential}')]
      for (const [args, message] of [
        [
          ['--page', 'http://vote.example.org'],
          /^error: usage: --page: "http:.*with http, anybody.*; use https$/,
        ],
        [['--page', tooLong], /has 81 characters; with more than 80, the QR code is hard to scan/],
        [[...page, ...page, ...page], /name one address, or 2 of two institutions, not 3$/],
        [[...page, '--where', 'hall'], /has no field \{where\}; leave out --where/],
        [['--where', 'hall', '--contact', 'x'], /has no field \{contact\}; leave out --contact/],
        [
          [...page, '--contact', 'x'.repeat(CONTACT_LENGTH_MAX + 1)],
          /--contact: the text must have from 1 to 300/,
        ],
        [mine, /^error: usage: the letter names your voters' page; add its address/],
      ] as const) {
        const run = await letters(...args)
        assert.match(run.stderr.trimEnd(), message)
        assert.equal(run.stderr.trimEnd().split('\n').length, 1)
        assert.equal(run.page, '')
      }
      assert.equal((await letters('--page', tooLong.slice(0, -1))).exitCode, 0)
    }))

  it('prints its text, to be changed', async () => {
    const run = await runCommand(['credentials', 'template', '--page', '--language', 'de'])
    assert.equal(run.stdout, buildTemplates({}).de?.page)
  })
})
