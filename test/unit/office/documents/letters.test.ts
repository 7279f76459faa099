/**
 * Letters with private credentials: what they say, that no name in them can do more than be read, and how
 * they are forgotten.
 */
import { strict as assert } from 'node:assert'
import { existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import decodeQR from 'qr/decode.js'
import {
  ELECTION_NAME_LENGTH_MAX,
  LETTERS_IN_FILE_MAX,
  TEMPLATE_BYTES_MAX,
  WHERE_LENGTH_MAX,
} from '../../../../apps/office/base/limits.ts'
import { createTimeWriter, readLanguage } from '../../../../apps/office/documents/letters/language.ts'
import { drawLetter, LETTERS_END, lettersHead } from '../../../../apps/office/documents/letters/page.ts'
import { readTemplate } from '../../../../apps/office/documents/letters/template.ts'
import { buildTemplates } from '../../../../apps/office/documents/letters/texts.ts'
import { issueCredentials } from '../../../../apps/office/register/codes/credentials.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { publicCredentialsJson } from '../../../../core/election/voters/roll.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { htmlErrors, tagsOf } from '../../../support/desk/html.ts'
import { aPerson, type CommandRun, runCommand } from '../../../support/processes/command-line.ts'

const UUID = 'TheBridgeVote27'
const CREDENTIAL = 'L3ZAs-KRownQ-HAFQG-wxSFgx'
const HOSTILE =
  '</bdi></p></title><script>alert(1)</script>\'"><img src=https://example.org/x>\u202e\u2066--><!--'

function aPage(
  language: string,
  texts: string,
  text = readLanguage(language).templates?.plain ?? '',
): string {
  const content = {
    language: readLanguage(language),
    template: unwrap(readTemplate(text)),
    election: `The bridge${texts}`,
    uuid: UUID,
    opens: 'in May',
    closes: 'in June',
    where: `town hall${texts}`,
  }
  const voters = ['Ada', 'Bo'].map((name) => ({ name: `${name}${texts}`, credential: CREDENTIAL }))
  return [lettersHead(content, 2), ...voters.map((voter) => drawLetter(content, voter)), LETTERS_END].join('')
}

describe('the page of letters', () => {
  it('is valid HTML in every language that psephos has, with every field in it', async () => {
    for (const language of Object.keys(buildTemplates({}))) {
      const page = aPage(language, '')
      assert.deepEqual(await htmlErrors(page), [])
      for (const text of [
        '>Ada<',
        `>${CREDENTIAL}<`,
        '<svg ',
        'The bridge',
        UUID,
        'in May',
        'in June',
        'town hall',
      ])
        assert.ok(page.includes(text), `${language}: ${text}`)
    }
  })

  it('shows hostile texts as texts, of voters, elections and templates', async () => {
    const page = aPage('en', HOSTILE)
    assert.deepEqual(tagsOf(page), tagsOf(aPage('en', '')))
    assert.doesNotMatch(page, /[^\P{C}\n]/u)
    assert.deepEqual(await htmlErrors(page), [])
    const template = `# {election}\n{credential}`
    assert.deepEqual(tagsOf(aPage('en', '', `${template}${HOSTILE}`)), tagsOf(aPage('en', '', template)))
  })

  it('T37 loads nothing, and says so to the browser', () => {
    const page = aPage('en', '')
    assert.match(
      page,
      /content="default-src &#39;none&#39;; style-src &#39;sha256-[A-Za-z0-9+/]{43}=&#39;; base-uri/,
    )
    assert.doesNotMatch(
      page,
      /<(?:script|link|img|iframe|object|a)\b|url\(|@import|\s(?:style|on\w+|src|href)=/i,
    )
  })

  it('has a QR code that says the credential and nothing else', () => {
    const [, size, path] = /<svg viewBox="0 0 (\d+) .*?<path d="(.*?)"/.exec(aPage('en', '')) ?? []
    const side = Number(size)
    const scale = 4
    const data = new Uint8Array((side * scale) ** 2 * 3).fill(255)
    for (const [, x, y, width] of path?.matchAll(/M(\d+) (\d+)h(\d+)v1h-\3z/g) ?? [])
      for (let row = 0; row < scale; row++) {
        const start = ((Number(y) * scale + row) * side + Number(x)) * scale * 3
        data.fill(0, start, start + Number(width) * scale * 3)
      }
    assert.equal(decodeQR({ width: side * scale, height: side * scale, data }), CREDENTIAL)
  })

  it('is written from right to left where the language is, and keeps the marks of direction of its writer', () => {
    const page = aPage('ar', '', 'رمزك\u200f: {credential}')
    assert.match(page, /<html lang="ar" dir="rtl">/)
    assert.match(page, /رمزك\u200f: <code class="credential" dir="ltr">/)
    assert.equal(readLanguage('pa-PK').direction, 'rtl')
    assert.equal(readLanguage('pa-IN').direction, 'ltr')
  })

  it('has times in the words of the language and in the zone that was asked for', () => {
    const write = createTimeWriter(readLanguage('de'), 'Europe/Berlin')
    assert.match(write(Date.parse('2027-05-02T08:00:00+02:00')), /^Sonntag, 2\. Mai 2027 um 0?8:00 MESZ$/)
  })
})

describe('the template of a letter', () => {
  it('is lines, paragraphs and headings, with fields in them', () => {
    assert.deepEqual(unwrap(readTemplate('# Vote, {voter}\r\na\n{credential}\n\n \nb')), [
      { kind: 'heading', lines: [[{ text: 'Vote, ' }, { field: 'voter' }]] },
      { kind: 'paragraph', lines: [[{ text: 'a' }], [{ field: 'credential' }]] },
      { kind: 'paragraph', lines: [[{ text: 'b' }]] },
    ])
  })

  it('has the columns of the list as fields', () => {
    const template = readTemplate('{voter}, {street}, {credential}', ['name', 'Street'])
    const parts = unwrap(template)[0]?.lines[0]?.filter((part) => !('text' in part))
    assert.deepEqual(parts, [{ field: 'voter' }, { column: 'Street' }, { field: 'credential' }])
    const unknown = readTemplate('{credential} ｛Street｝', ['Street'])
    assert.match(unknown.ok ? '' : unknown.error.detail, /\{where\}, \{Street\}; correct "｛Street｝"$/)
  })

  for (const [what, text, message] of [
    [
      'an unknown field',
      '{credential}\n{name}',
      /^line 2: only fields may have braces; the fields are \{voter\}/,
    ],
    ['a field of every object', '{credential} {constructor}', /^line 1: only fields may have braces/],
    ['full-width braces', '{credential}\n｛voter｝ 様', /^line 2: only fields.*; correct "｛voter｝"$/],
    ['a brace that is not closed', '{credential', /^line 1: only fields may have braces/],
    ['no credential', '# Vote!', /^the field \{credential\} is missing/],
  ] as const)
    it(`is refused with ${what}`, () => {
      const read = readTemplate(text)
      assert.match(read.ok ? '' : read.error.detail, message)
    })
})

const DRAFT = {
  uuid: UUID,
  name: 'The bridge',
  questions: [],
  opensAt: '2027-05-02T08:00:00+02:00',
  closesAt: '2027-05-09T18:00:00+02:00',
}

interface Office {
  readonly dir: string
  readonly draft: string
  readonly out: string
  letters(...more: readonly string[]): Promise<CommandRun>
}

/** A registrar's machine, with credentials for three voters, or for those of a list. */
async function atAnOffice(
  use: (office: Office) => Promise<void>,
  list = 'name\nAda\n"Bo, <b>sen.</b>"\nCleo\n',
): Promise<void> {
  await inTemporaryDirectory(async (directory) => {
    const [voters, dir, draft, out] = ['voters.csv', 'letters', 'draft.json', 'letters/all.html'].map(
      (name) => join(directory, name),
    ) as [string, string, string, string]
    writeFileSync(voters, list)
    writeFileSync(draft, JSON.stringify(DRAFT))
    const made = await runCommand([
      'credentials',
      'generate',
      '--voters',
      voters,
      '--election',
      UUID,
      '--out',
      dir,
      '--spares',
      '0',
    ])
    assert.equal(made.exitCode, 0, made.stderr)
    const letters = (...more: readonly string[]): Promise<CommandRun> =>
      runCommand(['credentials', 'letters', dir, '--draft', draft, '--out', out, ...more])
    await use({ dir, draft, out, letters })
  })
}

const WHERE = ['--where', 'https://vote.example', '--time-zone', 'UTC'] as const

describe('psephos credentials letters', () => {
  it('writes a letter a voter, for its owner alone, and never over another file', () =>
    atAnOffice(async ({ dir, out, letters }) => {
      const run = await letters(...WHERE, '--json')
      assert.equal(run.exitCode, 0, run.stderr)
      const { opens: _, closes: __, ...result } = JSON.parse(run.stdout)
      assert.deepEqual(result, { ok: true, election: UUID, letters: 3, out, language: 'en' })
      assert.equal(statSync(out).mode & 0o777, 0o600)
      const page = readFileSync(out, 'utf8')
      assert.equal(page.split('<section>').length - 1, 3)
      assert.match(page, /<bdi>Bo, &lt;b&gt;sen\.&lt;\/b&gt;<\/bdi>/)
      assert.match(page, /It ends: Sunday, 9 May 2027 at 16:00 UTC/)
      for (const name of readdirSync(join(dir, 'voters')))
        assert.ok(page.includes(readFileSync(join(dir, 'voters', name), 'utf8').trim()), name)
      assert.doesNotMatch(run.stdout + run.stderr, /\w{5}-\w{6}-\w{5}-/, 'T38')
      const again = await letters(...WHERE)
      assert.match(again.stderr, /^error: file-exists: /)
      assert.equal(readFileSync(out, 'utf8'), page)
    }))

  it('takes what election show prints in place of the draft', () =>
    atAnOffice(async ({ draft, letters }) => {
      const { uuid, ...others } = DRAFT
      writeFileSync(draft, JSON.stringify({ ok: true, election: uuid, ...others }))
      assert.equal((await letters(...WHERE)).exitCode, 0)
    }))

  it('T38 leaves no file, and names no credential, where one is not on the roll', () =>
    atAnOffice(async ({ draft, out, letters }) => {
      writeFileSync(draft, JSON.stringify({ ...DRAFT, uuid: 'AnotherTownVote' }))
      const run = await letters(...WHERE)
      assert.equal(run.exitCode, 1)
      assert.match(run.stderr, /^error: credential-not-on-roll: the credential of voter 1 is not on the roll/)
      assert.doesNotMatch(run.stderr, /\w{5}-\w{6}-\w{5}-/)
      assert.equal(existsSync(out), false)
    }))

  it('warns where voters of the roll get no letter', () =>
    atAnOffice(async ({ dir, letters }) => {
      const csv = join(dir, 'credentials.csv')
      writeFileSync(csv, readFileSync(csv, 'utf8').split('\n').slice(0, 2).join('\n'))
      const run = await letters(...WHERE)
      assert.match(run.stderr, /^warning: the roll has 3 voters, but only 1 of them got a letter$/m)
    }))

  it('refuses each kind of bad input in a line, and leaves no file', () =>
    atAnOffice(async ({ dir, draft, out, letters }) => {
      const template = join(dir, 'letter.txt')
      const refused = async (message: RegExp, ...args: readonly string[]): Promise<void> => {
        const run = await letters(...args)
        assert.match(run.stderr, message)
        assert.equal(run.stderr.trimEnd().split('\n').length, 1)
        assert.equal(existsSync(out), false)
      }
      await refused(/^error: usage: the letter must say where to vote; add it, for example --where/)
      await refused(
        /^error: usage: --where: the text must have from 1 to 300/,
        '--where',
        'x'.repeat(WHERE_LENGTH_MAX + 1),
      )
      await refused(/^error: usage: --language: "_" is no language/, ...WHERE, '--language', '_')
      await refused(
        /^error: template-missing: psephos has no letter in the language "el"/,
        ...WHERE,
        '--language',
        'el',
      )
      await refused(/^error: usage: --where: .* is no link/, '--where', 'vote.example.org/2027')
      await refused(/^error: usage: --time-zone: "Mars" is no/, '--where', 'x', '--time-zone', 'Mars')
      await refused(/^error: file-not-found: .*letter\.txt/, '--template', template)
      writeFileSync(template, '{credential}\n{nobody}')
      await refused(
        /^error: template-invalid: .*letter\.txt: line 2: only fields may have braces/,
        '--template',
        template,
      )
      writeFileSync(template, `{credential}${' '.repeat(TEMPLATE_BYTES_MAX - 11)}`)
      await refused(/^error: file-too-large: /, '--template', template)
      const drafts: readonly (readonly [object, RegExp])[] = [
        [
          { ...DRAFT, uuid: undefined },
          /it has no uuid of an election, or a wrong one; save the whole output of "psephos election show/,
        ],
        [{ ...DRAFT, opensAt: '+10m' }, /"opensAt" is not a date with a time/],
        [{ ...DRAFT, name: 'x'.repeat(ELECTION_NAME_LENGTH_MAX + 1) }, /"name": /],
        [[], /^error: election-invalid: /],
      ]
      for (const [value, message] of drafts) {
        writeFileSync(draft, JSON.stringify(value))
        await refused(message, ...WHERE)
      }
    }))

  it('takes a template, where and name of the greatest length', () =>
    atAnOffice(async ({ dir, draft, letters }) => {
      const template = join(dir, 'letter.txt')
      writeFileSync(template, `{credential}${' '.repeat(TEMPLATE_BYTES_MAX - 12)}`)
      writeFileSync(draft, JSON.stringify({ ...DRAFT, name: '"'.repeat(ELECTION_NAME_LENGTH_MAX) }))
      const run = await letters('--template', template, '--where', 'x'.repeat(WHERE_LENGTH_MAX))
      assert.equal(run.exitCode, 0, run.stderr)
      const forgotten = await runCommand(['credentials', 'forget', dir, '--yes', '--json'])
      assert.deepEqual(
        JSON.parse(forgotten.stdout),
        { ok: true, done: true, files: 5 },
        'known again as letters',
      )
    }))

  it('begins with the address if the list has one, unless the template places it', () =>
    atAnOffice(async ({ dir, out, letters }) => {
      assert.equal((await letters(...WHERE, '--language', 'de')).exitCode, 0)
      const address = /<address>(.*?)<\/address>/.exec(readFileSync(out, 'utf8'))?.[1]
      assert.equal(address?.replace(/<bdi>|<\/bdi>/g, ''), 'Ada Weiß<br>Am Ring 7<br>01067 Dresden')
      const template = join(dir, 'letter.txt')
      writeFileSync(template, '{voter}\n{Straße}\n\n{credential}')
      rmSync(out)
      assert.equal((await letters('--template', template)).exitCode, 0)
      const page = readFileSync(out, 'utf8')
      assert.doesNotMatch(page, /<address>/)
      assert.match(page, /<bdi>Ada Weiß<\/bdi><br><bdi>Am Ring<\/bdi>/)
    }, 'Name;Straße;Hausnummer;PLZ;Ort\nAda Weiß;Am Ring;7;01067;Dresden\n'))

  it('addresses people in Japan from the postcode to the name, in the order of the list', () =>
    atAnOffice(async ({ out, letters }) => {
      assert.equal((await letters(...WHERE, '--language', 'ja')).exitCode, 0)
      const page = readFileSync(out, 'utf8')
      const addresses = [...page.matchAll(/<address>(.*?)<\/address>/g)].map(([, text = '']) =>
        text.replace(/<\/?bdi>/g, '').split('<br>'),
      )
      assert.deepEqual(addresses, [
        ['〒100-0001', '東京都千代田区千代田1-1', '桜ビル301', '山田 花子 様'],
        ['〒060-0001', '北海道札幌市北一条西2', '佐藤 健 様'],
      ])
      assert.match(page, /<bdi>山田 花子<\/bdi> 様</)
      assert.match(page, /投票終了：2027年5月9日日曜日 16:00 UTC/)
    }, '氏名,郵便番号,都道府県,市区町村,番地,建物名\n山田 花子,1000001,東京都,千代田区,千代田1-1,桜ビル301\n佐藤 健,〒060-0001,北海道,札幌市,北一条西2,\n'))

  it('writes more than 500 letters into several files, or none', () =>
    atAnOffice(async ({ dir, out, letters }) => {
      const voters = Array.from({ length: LETTERS_IN_FILE_MAX + 1 }, () => ({ name: 'Ada', weight: 1n }))
      const issued = issueCredentials(UUID, voters)
      const lines = issued.map(({ name, credential }) => `${name},${credential}`)
      const entries = issued.map(({ entry }) => entry)
      writeFileSync(join(dir, 'roll.json'), publicCredentialsJson(entries, false))
      const csv = join(dir, 'credentials.csv')
      writeFileSync(csv, [...lines.slice(0, -1), `Zoe,${CREDENTIAL}`].join('\n'))
      const files = [1, 2].map((number) => out.replace('.html', `-00${number}.html`))
      assert.match((await letters(...WHERE)).stderr, /credential of voter 501 is not on the roll/)
      assert.deepEqual(files.filter(existsSync), [])
      writeFileSync(csv, lines.join('\n'))
      assert.deepEqual(JSON.parse((await letters(...WHERE, '--json')).stdout).files, files)
      assert.equal(existsSync(out), false)
      const counts = files.map((file) => readFileSync(file, 'utf8').split('<section>').length - 1)
      assert.deepEqual(counts, [LETTERS_IN_FILE_MAX, 1])
      await runCommand(['credentials', 'forget', dir, '--yes'])
      assert.deepEqual(readdirSync(dir).sort(), ['mapping.json', 'register.csv', 'roll.json'])
    }))

  it('prints the template that it uses, to be changed', async () => {
    const run = await runCommand(['credentials', 'template', '--language', 'fr-CA'])
    assert.equal(run.stdout, buildTemplates({}).fr?.plain)
  })

  it('says that the first ballot is final, however the draft writes oneBallot', () =>
    atAnOffice(async ({ draft, out, letters }) => {
      for (const oneBallot of [true, 'True', 'yes', 'no']) {
        writeFileSync(draft, JSON.stringify({ ...DRAFT, oneBallot }))
        assert.doesNotMatch((await letters(...WHERE)).stderr, /one ballot only/)
        assert.match(readFileSync(out, 'utf8'), oneBallot === 'no' ? /may vote again/ : /only once/)
        rmSync(out)
      }
    }))

  it('warns that a template must not promise a second ballot, and prints one that does not', () =>
    atAnOffice(async ({ dir, draft, letters }) => {
      const template = join(dir, 'letter.txt')
      writeFileSync(draft, JSON.stringify({ ...DRAFT, oneBallot: true }))
      writeFileSync(template, (await runCommand(['credentials', 'template'])).stdout)
      const run = await letters(...WHERE, '--template', template)
      assert.match(run.stderr, /one ballot only.*letter\.txt.*--one-ballot/)
      const { stdout } = await runCommand(['credentials', 'template', '--one-ballot'])
      assert.match(stdout, /only once/)
      assert.doesNotMatch(stdout, /vote again/)
    }))
})

describe('psephos credentials forget', () => {
  it('says what is lost, asks, and removes what is private and nothing else', () =>
    atAnOffice(async ({ dir, letters }) => {
      assert.equal((await letters(...WHERE)).exitCode, 0)
      writeFileSync(join(dir, 'other.html'), '<!DOCTYPE html><title>Something else</title>')
      const before = readdirSync(dir)
      for (const run of [
        await runCommand(['credentials', 'forget', dir]),
        await runCommand(['credentials', 'forget', dir], '', aPerson('no')),
      ]) {
        assert.match(
          run.stdout,
          /all\.html\n.*voters\/ {2}3 files.*What is lost for good:.*Nothing was deleted/s,
        )
        assert.deepEqual(readdirSync(dir), before)
      }
      const run = await runCommand(['credentials', 'forget', dir], '', aPerson('yes'))
      assert.match(run.stdout, /5 files were deleted\.\nThe register and any spare codes stay/)
      assert.deepEqual(readdirSync(dir).sort(), ['mapping.json', 'other.html', 'register.csv', 'roll.json'])
      const again = await runCommand(['credentials', 'forget', dir, '--yes'])
      assert.match(again.stderr, /^error: nothing-to-forget: /)
    }))

  it('leaves alone what somebody else put beside the credentials', () =>
    atAnOffice(async ({ dir }) => {
      const note = join(dir, 'voters', 'notes.txt')
      writeFileSync(note, 'posted on Monday')
      assert.equal((await runCommand(['credentials', 'forget', dir, '--yes'])).exitCode, 0)
      assert.deepEqual(readdirSync(join(dir, 'voters')), ['notes.txt'])
    }))
})
