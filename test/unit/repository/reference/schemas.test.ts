/** The JSON Schemas for editors against the readers of the same files. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Ajv } from 'ajv'
import { parse } from 'yaml'
import { planPublication } from '../../../../apps/office/acts/draft/plan.ts'
import { planMeeting } from '../../../../apps/office/acts/meeting/drafts.ts'
import { OfficeError } from '../../../../apps/office/base/error.ts'
import { readStructured } from '../../../../apps/office/importing/tables/yaml-or-json.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { checkSettings } from '../../../../node/home/settings.ts'
import { aChain, aGenesis } from '../../../support/ledger/ledger-builders.ts'
import { aPlanContext } from '../../../support/office/publication.ts'
import { ROOT } from '../../../support/source/source-files.ts'

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8')

/** Returns the errors that an editor finds in a text. */
function editor(schema: string): (text: string) => string | undefined {
  const ajv = new Ajv({ validateFormats: false })
  const json = JSON.parse(read(`docs/reference/${schema}`))
  return (text) => (ajv.validate(json, parse(text)) ? undefined : ajv.errorsText())
}

/** Returns the reason why psephos refuses a draft file. */
async function refusalOf(kind: string, text: string): Promise<string | undefined> {
  const context = aPlanContext(aChain(aGenesis({ trustees: aGenesis().validators })), Date.UTC(2027, 0))
  const json = unwrap(readStructured(utf8(text)))
  try {
    if (kind === 'meeting') return void planMeeting(json, context)
    const plan = await planPublication(json, context)
    return plan.ok ? undefined : plan.error.detail
  } catch (error) {
    if (error instanceof OfficeError) return error.message
    throw error
  }
}

describe('the schema of drafts', () => {
  const errorsIn = editor('draft.schema.json')
  const MISTAKES = {
    election: [
      ['closesAt', '#'],
      ['spares: 5', 'spares: -1'],
      ['paper: true', 'paper: maybe'],
      ['seats: 2', 'seats: 1.5'],
      ['dhondt', 'hondt'],
      ['min: 1, ', ''],
      [', against: No', ''],
      ['tooCostly', 'tooCostIy'],
      ['statement', 'slogan'],
      ['colour:', 'color:'],
    ],
    poll: [
      ['registrars: [registrar 2]', 'spares: 3'],
      ['reserve', 'spare'],
    ],
    papers: [
      ['nonce: 2', 'eligible: 200'],
      ['for:', 'to:'],
    ],
    meeting: [
      ['leastVoters: 5', 'leastVoters: 2'],
      ['spares: 3', 'withdrawals: true'],
    ],
  } as const

  for (const [kind, mistakes] of Object.entries(MISTAKES)) {
    const text = read(`test/fixtures/drafts/${kind}.yaml`)

    it(`accepts ${kind}.yaml, as psephos does`, async () => {
      assert.deepEqual([errorsIn(text), await refusalOf(kind, text)], [undefined, undefined])
    })

    it(`refuses mistakes in ${kind}.yaml, as psephos does`, async () => {
      for (const [right, wrong] of mistakes) {
        assert.ok(errorsIn(text.replace(right, wrong)), right)
        assert.ok(await refusalOf(kind, text.replace(right, wrong)), right)
      }
    })
  }

  it('has no field of an election that the help of its command leaves out', () => {
    const help = /^### psephos election draft$[\s\S]*?^###/m.exec(read('docs/reference/commands.md'))![0]
    const {
      MeetingFile: _,
      BeleniosQuestion: __,
      ...types
    } = JSON.parse(read('docs/reference/draft.schema.json')).definitions
    const fields = Object.values<{ properties: object }>(types).flatMap((one) => Object.keys(one.properties))
    assert.deepEqual(
      [...new Set(fields)].filter((name) => !new RegExp(`\\b${name}\\b`).test(help)),
      [],
    )
  })
})

describe('the schema of node.yaml', () => {
  const errorsIn = editor('node.schema.json')

  it('accepts the files that releases wrote', () => {
    for (const name of ['0.5-node', '0.5-late-node', '0.5-late-testnet'])
      assert.equal(errorsIn(read(`test/fixtures/promises/${name}.yaml`)), undefined)
  })

  it('refuses mistakes, as a node does', () => {
    const least = 'name: Athens\nlisten: []\n'
    assert.equal(errorsIn(least), undefined)
    for (const line of ['peer: []', 'logLevel: loud', 'verifierThreads: 0', 'pages: {}', 'peers: none'])
      assert.ok(errorsIn(least + line) && checkSettings(least + line).faults.length > 0, line)
  })
})

describe('the settings and the fields of drafts', () => {
  it('all have a description', () => {
    for (const page of ['settings.md', 'drafts.md'])
      assert.equal(read(`docs/reference/${page}`).match(/^.*(?:\| (?:Default: .*)? \|$|\{ \**`).*/gm), null)
  })
})
