/** The draft file of several ballot papers, and who gets which. */

import { strict as assert } from 'node:assert'
import { truncate, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { textOf } from '../../../../apps/office/base/diagnostics/message.ts'
import { REGISTERS_BYTES_MAX } from '../../../../apps/office/base/limits.ts'
import { contentFields } from '../../../../apps/office/importing/drafts/copy.ts'
import { planPapers } from '../../../../apps/office/importing/drafts/papers-file.ts'
import { readVoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import { allot } from '../../../../apps/office/register/rolls/series/allot.ts'
import { withRegisters } from '../../../../apps/office/register/rolls/series/registers.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { choicesIn } from '../../../../core/election/rules/choice.ts'
import { MAX_SERIES } from '../../../../core/election/rules/limits.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { aGenesis, aTrustee, keyOf, QUESTIONS as questions } from '../../../support/ledger/ledger-builders.ts'

const MAYOR = { name: 'Mayor', questions }
const NORTH = { name: 'North', for: { Ward: 1 }, questions }
const SOUTH = { name: 'South', for: { Ward: [2, 'Old town'] }, questions }

function plan(changes: object = {}, now = 0): ReturnType<typeof planPapers> {
  const file = {
    name: 'Town',
    opensAt: '2030-05-01T08:00Z',
    closesAt: '2030-05-09T08:00Z',
    papers: [MAYOR, NORTH, SOUTH],
  }
  const origin = { networkId: new Uint8Array(32), administrator: keyOf('administrator 1') }
  const genesis = aGenesis({ trustees: [aTrustee('trustee 1')] })
  return planPapers({ ...file, ...changes }, origin, { genesis, now, newUuid: () => '11111111111111' })
}

function faultOf(changes: object): string {
  const planned = plan(changes)
  return planned.ok ? '' : planned.error.detail
}

function allotted(list: string, changes?: object): { places: unknown; faults: string; doubts: string } {
  const { places, faults, doubts } = allot(unwrap(plan(changes)).series, unwrap(readVoterList(utf8(list))))
  return {
    places,
    faults: faults.map((one) => textOf(one)).join(),
    doubts: doubts.map((one) => textOf(one)).join(),
  }
}

describe('the draft of several ballot papers', () => {
  it('has the same id when it is repeated, and another after any change', () => {
    assert.equal(unwrap(plan()).id, unwrap(plan({}, 5000)).id)
    for (const changes of [
      { description: 'Vote!' },
      { nonce: 2 },
      { papers: [MAYOR, { ...NORTH, for: { Ward: 3 } }, SOUTH] },
    ])
      assert.notEqual(unwrap(plan(changes)).id, unwrap(plan()).id)
    assert.notEqual(unwrap(plan({ opensAt: '+1h' })).id, unwrap(plan({ opensAt: '+1h' }, 60_000)).id)
  })

  it('gives each paper the translations of its own texts', () => {
    const { drafts } = unwrap(plan({ translations: { de: { North: 'Nord', Yes: 'Ja' } } }))
    const [mayor, north] = drafts.map((draft) => ({ ...companionOf({ ...draft, draft }).translations?.de }))
    assert.deepEqual([mayor, north], [{ Yes: 'Ja' }, { North: 'Nord', Yes: 'Ja' }])
    const named = unwrap(plan({ name: 'Day', translations: { de: { Day: 'Tag', Yes: 'Ja' } } })).drafts[1]!
    const record = { ...named, draft: named } as unknown as ElectionRecord
    assert.deepEqual({ ...companionOf(record).translations?.de }, { Day: 'Tag', Yes: 'Ja' })
    assert.deepEqual(contentFields(record).translations, { de: { Yes: 'Ja' } }, 'a copy has no series')
    assert.match(faultOf({ translations: { de: { East: 'Ost' } } }), /no ballot paper has the text "East"/)
  })

  it('says what is wrong, and where', () => {
    assert.match(faultOf({ papers: [MAYOR] }), /from 2 to/)
    assert.match(faultOf({ papers: [MAYOR, MAYOR] }), /same name/)
    assert.match(faultOf({ papers: [MAYOR, { ...NORTH, for: { Ward: 1, Age: 2 } }] }), /one column/)
    assert.match(faultOf({ papers: [MAYOR, { ...NORTH, questions: [] }] }), /^paper "North"/)
    assert.match(faultOf({ exchange: true }), /need voting codes/)
  })

  it('lets voters log in, and refuses what a log-in cannot make safe', () => {
    const papers = [MAYOR, { ...NORTH, for: 'choice' }, { ...SOUTH, for: 'choice' }]
    const { series, drafts } = unwrap(plan({ papers, logIn: true }))
    assert.deepEqual(choicesIn(series), [1, 2])
    assert.equal(companionOf({ ...drafts[0]!, draft: drafts[0]! }).provisions?.paper, false)
    assert.equal(faultOf({ papers, exchange: false }), '', 'as a desk writes it')

    const many = (length: number): object[] =>
      Array.from({ length }, (_, i) => ({ ...NORTH, name: `Ward ${i}` }))
    assert.equal(faultOf({ logIn: true, papers: many(63) }), '')
    assert.match(faultOf({ logIn: true, papers: many(64) }), /at most 63/)
    assert.match(faultOf({ papers }), /add logIn/)
    assert.match(faultOf({ logIn: true, papers: papers.slice(0, 2) }), /at least two/)
    assert.match(faultOf({ logIn: true, papers, paper: true }), /cannot vote on paper/)
    assert.match(faultOf({ logIn: true, spares: 5 }), /^paper "Mayor".*spare/i)
    assert.match(faultOf({ logIn: true, quorum: 'at least 1/4 of eligible voters' }), /say how many may vote/)
  })

  it('has a limited number of papers', () => {
    const papers = (length: number): object[] =>
      Array.from({ length }, (_, i) => ({ ...NORTH, name: `Council of ward ${i}` }))
    assert.equal(faultOf({ papers: papers(MAX_SERIES) }), '')
    assert.match(faultOf({ papers: papers(MAX_SERIES + 1) }), /from 2 to/)
  })
})

describe('a list of voters for several ballot papers', () => {
  it('is read without regard to case and leading zeros', () => {
    assert.deepEqual(allotted('Name,ward\nAda,OLD TOWN\nBen,01\nCy,2'), {
      places: [[0, 1, 2], [1], [0, 2]],
      faults: '',
      doubts: '',
    })
  })

  it('has its unused and missing values named', () => {
    assert.match(
      allotted('Name,Ward\nAda,1\nBen,2\nCy,22\nDora,').doubts,
      /"22" \(1\), empty cell \(1\).*no voter has them: "Old town"/,
    )
  })

  it('is refused without the column, with a voter who has no paper, or with a paper that has no voter', () => {
    assert.match(allotted('Name,Street\nAda,Hill').faults, /column "Ward"/)
    assert.match(
      allotted('Name,Ward\nAda,1\nBen,2\nCy,3', { papers: [NORTH, SOUTH] }).faults,
      /no ballot paper: "Cy"\./,
    )
    assert.match(allotted('Name,Ward\nAda,1\nBen,1').faults, /these ballot papers: "South"\./)
  })
})

describe('the file with all registers', () => {
  it('is refused if it is damaged or too large', () =>
    inTemporaryDirectory(async (directory) => {
      const file = join(directory, 'registers.zip')
      const unpack = (): Promise<void> => withRegisters(file, unwrap(plan()), async () => {})
      await writeFile(file, 'name,credential')
      await assert.rejects(unpack, { code: 'register-unfit' })
      await truncate(file, REGISTERS_BYTES_MAX + 1)
      await assert.rejects(unpack, { code: 'file-too-large' })
    }))
})
