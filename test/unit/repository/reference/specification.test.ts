import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { SUMMARY_FIELDS } from '../../../../core/ledger/proofs/outline.ts'
import { DRAFT_FIELDS, RECORD_FIELDS } from '../../../../core/ledger/record/record.ts'
import { LIMIT_VALUES } from '../../../../scripts/reference/limits.ts'
import { ledgerSources, rejectionsPage } from '../../../../scripts/reference/rejections.ts'
import { ROOT } from '../../../support/source/source-files.ts'

const FOLDER = join(ROOT, 'docs/specification')
const read = (name: string): string => readFileSync(join(FOLDER, name), 'utf8')

describe('the specification', () => {
  it('names no source file', () => {
    for (const name of readdirSync(FOLDER))
      assert.equal(read(name).match(/\S+\.ts\b|\b(core|node|client|network|apps)\/\w+/g), null, name)
  })

  it('has every limit with its value', () => {
    const page = read('limits.md')
    for (const [name, value] of LIMIT_VALUES) assert.ok(page.includes(`| \`${name}\` | ${value} |`), name)
  })

  it('has every place that refuses', () => {
    assert.equal(read('refusals.md'), rejectionsPage(), 'state the rule on its page, then npm run reference')
  })

  it('says when each code is given', () => {
    const types = [...ledgerSources().values()].join('').match(/type \w*RejectionCode =[\s\S]*?\n\n/g)!
    const codes = types.join('').match(/(?<=\| ')[a-z-]+/g)!
    assert.ok(codes.includes('already-approved') && codes.includes('wrong-parent'))
    for (const text of [read('refusals.md'), ['checks.md', 'blocks.md', 'versions.md'].map(read).join('')])
      assert.deepEqual(
        codes.filter((code) => !text.includes(`\`${code}\``)),
        [],
      )
  })

  it('has the fields of a record and of a summary in their order', () => {
    const record = /^ElectionRecord +\{[^}]*/m.exec(read('state.md'))![0]
    assert.deepEqual(record.match(/\w+(?=:)/g), Object.keys(RECORD_FIELDS))
    const summary = /^\| `SummaryProof` \|(.*)/m.exec(read('proofs.md'))![1]!
    const fields = Object.keys({ ...RECORD_FIELDS, ...DRAFT_FIELDS })
    assert.deepEqual(
      summary.match(/\w+/g),
      fields.filter((name) => SUMMARY_FIELDS.some((one) => one === name)),
    )
  })
})

describe('the table of refusals', () => {
  const rowsOf = (source: string, file = 'drafts/new') =>
    rejectionsPage(new Map([[file, source]])).match(/^\| `.*/gm)

  it('gets a row for each place, also with a known code or only a sentence', () => {
    const source = `
      if (a) return refuse('malformed', f(a) ? 'too long' : 'too ' + "short")
      if (b) return refuse('malformed', b.detail)
      return /['(]/.test(c) ? \`\${c} is above \${limits.MAX_CHOICES}\` : undefined`
    assert.deepEqual(rowsOf(source), [
      '| `malformed` | too long |',
      '| `malformed` | too short |',
      '| `malformed` | *passed on* |',
      '| `draft-invalid` | … is above 512 |',
    ])
  })

  it('skips comments and assertions', () => {
    assert.equal(rowsOf("/** 'no rule' */ assert(f(a), 'it holds') // refuse('a', 'no rule')"), null)
  })

  it('fails at a sentence in a file that it cannot place', () => {
    assert.throws(() => rowsOf("return 'too long'", 'new/rule'), /give it a subject and a code/)
  })
})
