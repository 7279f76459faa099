/** The report of an election: what it says, and that no name in it can do more than be read. */
import { strict as assert } from 'node:assert'
import { TEXTS as RESULT_TEXTS } from '../../../../apps/locales/compiled/results.ts'
import { DESK_LANGUAGES } from '../../../../apps/locales/languages.ts'
import { loadArchiveFacts } from '../../../../apps/office/documents/report/archive.ts'
import type { ReportContent } from '../../../../apps/office/documents/report/figures.ts'
import { groupPage } from '../../../../apps/office/documents/report/group-page.ts'
import { loadReportLocale } from '../../../../apps/office/documents/report/locale.ts'
import { reportPage } from '../../../../apps/office/documents/report/page.ts'
import { foundersOf } from '../../../../apps/office/network/party-names.ts'
import { condenseActs } from '../../../../client/records/condense.ts'
import { auditArchive } from '../../../../core/election/audit/audit.ts'
import { AUDIT_CHECKS } from '../../../../core/election/audit/checklist.ts'
import { choiceNames } from '../../../../core/election/setup/questions.ts'
import { aHub, aPeer, aSleepClock, viewOf } from '../../../support/client/certified-peers.ts'
import { createClient } from '../../../support/client/client.ts'
import { htmlErrors, tagsOf } from '../../../support/desk/html.ts'
import {
  archiveOf,
  aStage,
  aTalliedStage,
  type CeremonyStage,
} from '../../../support/ledger/ceremony-stage.ts'
import { extend, seededRandom } from '../../../support/ledger/ledger-builders.ts'

type Whole = Required<Omit<ReportContent, 'problem' | 'companion' | 'logo' | 'calls'>>

/** Everything that a report of this election is made of. */
async function contentOf(stage: CeremonyStage): Promise<Whole> {
  const { chain, draft } = stage
  const { hub, transport } = await aHub()
  const view = viewOf(chain)
  const { address } = await aPeer(hub, 'peer', () => view)
  const trust = { genesis: chain.genesis, networkId: chain.networkId }
  const options = { transport, random: seededRandom('client'), ...aSleepClock() }
  const client = createClient({ trust, peers: [address] }, options)
  const records = await client.records(draft.uuid)
  const archive = await archiveOf(stage)
  return {
    chain: { records, trust },
    board: { facts: loadArchiveFacts(archive), audit: auditArchive(archive) },
  }
}

/** Texts that people write, by the names of their fields. */
const TEXTS = new Set([
  'name',
  'description',
  'question',
  'answers',
  'network',
  'administrator',
  'credentialAuthority',
  'text',
  'signers',
  'reason',
  'detail',
])
const HOSTILE =
  '</bdi></td></table></style></title><script>alert(1)</script>\'"><img src=https://example.org/x>&lt;\u202e\u2066\u0007\u009b--><!--'

/** The same value with something hostile behind every text. */
function withHostileTexts<T>(value: T, field = ''): T {
  if (typeof value === 'string') return (TEXTS.has(field) ? `${value}${HOSTILE}` : value) as T
  if (Array.isArray(value)) return value.map((item) => withHostileTexts(item, field)) as T
  if (typeof value !== 'object' || value === null) return value
  if (Object.getPrototypeOf(value) !== Object.prototype) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, withHostileTexts(item, key)]),
  ) as T
}

/** Names of offices come out of a genesis file, which is hostile by now. */
function withHostileNames({ chain, board }: Whole): Whole {
  const { records, trust } = chain
  return { chain: { records: { ...records, genesis: foundersOf(trust) }, trust }, board }
}

describe('the report of an election', () => {
  let content: Whole
  before(async () => {
    content = await contentOf(aTalliedStage())
  })

  it('is valid HTML, of a network as of a file, at every time', async () => {
    const stage = aStage(2, 1, { hasRoll: true })
    extend(stage.chain, [], stage.draft.opensAt)
    const abandoned = await contentOf(stage).then(({ chain }) => ({ chain }))
    const damaged = { facts: loadArchiveFacts(new Uint8Array(3)), audit: auditArchive(new Uint8Array(3)) }
    for (const one of [content, { board: content.board }, abandoned, { board: damaged }])
      assert.deepEqual(await htmlErrors(reportPage(one)), [])
  })

  it('states the calls about check numbers as uncertified, and only if they were counted', () => {
    assert.match(reportPage({ ...content, calls: 0 }), /check numbers: 0\. .*does not certify/)
    assert.doesNotMatch(reportPage(content), /check numbers/)
  })

  it('T37 loads nothing, and says so to the browser', () => {
    const page = reportPage(content)
    assert.match(
      page,
      /content="default-src &#39;none&#39;; style-src &#39;sha256-[A-Za-z0-9+/]{43}=&#39;; base-uri/,
    )
    assert.doesNotMatch(
      page,
      /<(?:script|link|img|iframe|object|a)\b|url\(|@import|\s(?:style|on\w+|src|href)=/i,
    )
  })

  it('shows hostile texts as texts: no tag more, nothing that turns the direction of writing', async () => {
    const page = reportPage(withHostileNames(withHostileTexts(content)))
    assert.deepEqual(tagsOf(page.replaceAll('\ufffd', '')), tagsOf(reportPage(content)))
    assert.ok(page.split('&lt;script&gt;').length > 50, 'they are in many places')
    assert.doesNotMatch(page, /[^\P{C}\n]/u)
    assert.deepEqual(await htmlErrors(page), [])
  })

  it('is in German if that is asked for, except for the findings of the audit', async () => {
    const page = reportPage(content, await loadReportLocale('de'))
    assert.match(page, /<html lang="de" dir="ltr">/)
    assert.match(page, /Dieses Ergebnis ist vorläufig.*Alle 18 Prüfungen sind/)
    assert.match(page, /content: "Seite " counter\(page\) " von " counter\(pages\)/)
    assert.match(page, /<td>hat entschlüsselt<\/td>/)
    const text = page.replace(/<(style|code|small)>.*?<\/\1>|<[^>]*>/gs, ' ')
    assert.doesNotMatch(text, /\b(?:the(?! bridge| river)|of|has|and|ballots?|awaited|needed)\b/)
  })

  it('runs from right to left in Arabic', async () => {
    assert.match(reportPage(content, await loadReportLocale('ar')), /<html lang="ar" dir="rtl">/)
  })

  for (const language of DESK_LANGUAGES)
    it(`shows hostile texts as texts in ${language}, also for a poll`, async () => {
      const words = await loadReportLocale(language)
      const pagesOf = (one: Whole, name: string): string => {
        const poll = { id: 'id', name, members: [{ name }], missing: [], otherDescriptions: [name] }
        return reportPage(one, words) + groupPage(poll, [one], words)
      }
      const plain = pagesOf(content, 'North')
      const page = pagesOf(withHostileNames(withHostileTexts(content)), `North\u2069${HOSTILE}`)
      assert.doesNotMatch(plain, /\ufffd/)
      assert.deepEqual(tagsOf(page), tagsOf(plain))
      assert.doesNotMatch(page, /[^\P{C}\n]/u)
    })

  it('has electronic votes, paper votes and their sum, and says where paper ballots and strikes differ', async () => {
    const { chain, board } = content
    const { read } = chain.records
    const { questions, registrars, registrarThreshold } = read.record.draft
    const counts = questions.map((question) => choiceNames(question, 'blank').map(() => 1000n))
    const totals = { ballots: 9999, counts }
    const stated = registrars
      .slice(0, registrarThreshold)
      .map((_, registrar) => ({ registrar, number: 1, totals }))
    const numbers = { named: 10_001, struck: 9998, withdrawn: 5, leftOut: 6 }
    const paper = { strikesRoot: new Uint8Array(32), lists: [], ...numbers, totals: stated }
    const roll = { ...read.record.roll!, voters: 20_000, totalWeight: 20_000n }
    const safeguards = { ...read.record.safeguards!, agreement: { totals, numbers: [1, 1, 0] } }
    const ending = { ...read.record.ending!, unfinishedStrikes: 3 }
    const record = { ...read.record, roll, paper, safeguards, ending }
    const records = { ...chain.records, read: { ...read, record } }
    const page = reportPage({ chain: { ...chain, records }, board })
    assert.match(page, /Electronic<\/th>.*On paper<\/th>.*Sum<\/th>/s)
    const [electronic] = read.record.result![0]!
    assert.ok(page.includes(`"Sum">1,${String(electronic).padStart(3, '0')}<`))
    assert.match(page, /9,999: NOT as many as voters struck off/)
    assert.match(page, /named by too few registrars, so that their electronic ballots count<\/th><td>3</)
    assert.deepEqual(await htmlErrors(page), [])
  })

  it('has plain words for every check of the audit', () => {
    assert.deepEqual(Object.keys(RESULT_TEXTS.recount.words), Object.keys(AUDIT_CHECKS))
  })

  it('says loudly what failed', () => {
    const { facts, audit } = content.board
    const checks = audit.checks.map((check) =>
      check.id === 'A14' ? { ...check, ok: false, detail: 'event 3' } : check,
    )
    const page = reportPage({ board: { facts, audit: { ...audit, ok: false, checks } } })
    assert.match(page, /class="verdict">.*1 of 18 checks FAILED: this record does not prove its result/)
    const other = reportPage({ ...content, problem: 'two ballots too many' })
    assert.match(other, /class="verdict"><strong>This record is NOT SOUND: two ballots too many\./)
    assert.match(page, /A14.*<small>event 3<\/small>.*<strong>FAILED<\/strong>/)
  })
})

describe('acts for people', () => {
  it('have the parts of a large roll in one line, and those of a small one each for itself', () => {
    const by = { office: 'registrar', name: 'Ada', publicKey: 'aa' } as const
    const part = (index: number) =>
      ({
        kind: 'rollChunk',
        text: 'part',
        phrase: { key: 'roll', values: {} },
        by,
        height: index + 1,
        roll: { hash: 'bb', index, voters: 512 },
      }) as const
    const parts = (count: number) => Array.from({ length: count }, (_, i) => part(i))
    assert.deepEqual(condenseActs(parts(8)), parts(8))
    const [one, ...others] = condenseActs(parts(9))
    assert.deepEqual(others, [])
    assert.equal(one?.text, 'published 9 parts of a roll, with 4608 voters, up to this block')
    assert.equal(one?.height, 9)
    const withSpares = parts(9).map((act) => ({ ...act, roll: { ...act.roll, hasSpares: true as const } }))
    assert.match(condenseActs(withSpares)[0]!.text, /with 4608 codes/)
  })
})
