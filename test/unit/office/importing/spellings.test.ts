/** Everyday spellings in drafts, lists and returned e-mails that are easy to misread. */
import { strict as assert } from 'node:assert'
import { readPaperCount } from '../../../../apps/office/acts/paper/totals-file.ts'
import { orFail } from '../../../../apps/office/base/error.ts'
import { readRankings } from '../../../../apps/office/counting/ballots/read.ts'
import { readRuled } from '../../../../apps/office/importing/drafts/rules.ts'
import { readTime } from '../../../../apps/office/importing/tables/times.ts'
import { readStructured } from '../../../../apps/office/importing/tables/yaml-or-json.ts'
import { formatAddressLines } from '../../../../apps/office/importing/voters/addresses/address.ts'
import { proposeAddress } from '../../../../apps/office/importing/voters/addresses/address-roles.ts'
import { extractAddresses } from '../../../../apps/office/importing/voters/addresses/mail-addresses.ts'
import { readVoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import { checkPostalAddresses, listWarnings } from '../../../../apps/office/importing/voters/warnings.ts'
import { utf8 } from '../../../../core/base/bytes.ts'

describe('everyday spellings', () => {
  it('a house number keeps the ids and columns that stored registers have', () => {
    for (const [text, ids, columns] of [
      ['Name;Str.;Nr.;Ort\nPia;Ring;3;Ulm\nBo;Weg;3;Ulm', ['3', '3'], ['Str.', 'Ort']],
      ['ID;Name;Str.;Nr.;Ort\n7;Pia;Ring;3;Ulm\n8;Bo;Weg;3;Ulm', ['7', '8'], ['Str.', 'Nr.', 'Ort']],
    ] as const) {
      const list = orFail(readVoterList(utf8(text)))
      assert.deepEqual(
        list.voters.map(({ id }) => id),
        ids,
      )
      assert.deepEqual(list.otherColumns, [...columns, 'Nr. (house number)'])
      assert.deepEqual([...listWarnings(list), ...checkPostalAddresses(list)], [])
    }
  })

  it('a time with two meanings is refused', () => {
    for (const text of [
      'um 12:30 am 5.5.2027',
      '5 May 2027 12:00a',
      '12:00 am Mittwoch, 5. Mai 2027',
      '5 May 2027 12:00 midnight',
      '5 May 2027 11:00 at night',
      '5 May 2027 8:00 -11:00',
      '2027-05-05 08:00-12:00',
      '5 May 2027 20:00 GMT',
    ])
      assert.equal(readTime(text, 0, 'Europe/London').ok, false, text)
  })

  it('a clear time is read', () => {
    for (const text of [
      'bis Sonnabend, 2. Januar 2027 20:00',
      '2027年1月2日 20時まで',
      'sabado 2 de enero de 2027 20:00',
      '2 Jan 2027 20:00 GMT',
      '2027-01-02 20:00 inclusive',
      'by 2 Jan 2027 8 pm at night',
      '2 Jan 2027 24:00 midnight Asia/Dubai',
      '3 Jan 2027 00:00 (midnight) Asia/Dubai',
      '2 Jan 2027 15:00 -05:00',
      '2 Jan 2027 15:00 US/Eastern',
      '2027-01-02T08:00-12:00',
    ])
      assert.equal(orFail(readTime(text, 0, 'Europe/London')), Date.UTC(2027, 0, 2, 20), text)
  })

  it('a translation that a comment cuts is refused', () => {
    assert.equal(readStructured(utf8('translations:\n  de:\n    "Motion #4": Antrag #4')).ok, false)
  })

  it('a text that may be cut is read with a warning', () => {
    for (const yaml of [
      'name: Pool # 2027 edition',
      'name: Pool\n  #min: 1\nmax: 1',
      'description: #1 priority\n  is the pool',
      'name: Pool #word',
      'answers: [50,100]',
      'answers: [8:00,9:00]',
      'answers: [May 5, 2027, Never]',
    ]) {
      const warnings: string[] = []
      assert.ok(readStructured(utf8(yaml), (line) => warnings.push(line)).ok, yaml)
      assert.equal(warnings.length, 1, yaml)
    }
  })

  it('a separator of thousands is refused in costs, and named in paper votes', () => {
    assert.throws(() => orFail(readStructured(utf8('costs: [1,500, 300]'))), /write 1500/)
    assert.ok(readStructured(utf8('costs: [10,500,300]')).ok)
    const warnings: string[] = []
    orFail(readPaperCount(utf8('ballots: 1500\nresult: [[1,200, 300]]'), (line) => warnings.push(line)))
    assert.match(warnings.join(), /1,200 is read as two numbers/)
  })

  it('the numbers of a Japanese address stay apart', () => {
    const cells = { 住所: '港区芝1', 番地: '2', 住居番号: '3' }
    assert.equal(formatAddressLines('林', proposeAddress(Object.keys(cells)), cells, 'ja')[0], '港区芝1-2-3')
  })

  it('a # in a ranked name begins no comment', () => {
    for (const [text, answers] of [
      ['2: Plan #1 > Plan #2\n3: Plan #2', ['Plan #1', 'Plan #2']],
      ['2: Plan # 1 > Plan # 2\n3: Plan # 2 # postal', ['Plan # 1', 'Plan # 2']],
      ['#/Candidates: Plan #1; Plan #2\nPlan #1 > Plan #2 * 3', ['Plan #1', 'Plan #2']],
      ['2: C# > Go\n3: Go > C#', ['C#', 'Go']],
      ['2: Ann > Bob #17\n3: Bob # was Ann > Bob', ['Ann', 'Bob']],
    ] as const)
      assert.deepEqual(orFail(readRankings(utf8(text))).answers, answers)
  })

  it('a line that is commented out causes a warning, unless all ids have a #', () => {
    const warnings = (first: string) =>
      orFail(readRankings(utf8(`id,Ann,Bob\n${first},1,2\n#2,2,1`))).warnings
    assert.match(warnings('1')!.join(), /counted despite # or \/\/: line 3/)
    assert.deepEqual(warnings('#1'), [])
    const doubts = (first: string) =>
      listWarnings(orFail(readVoterList(utf8(`id,name\n${first},Pia\n#2,Bo`))))
    assert.deepEqual([doubts('1').length, doubts('#1').length], [1, 0])
  })

  it('a ballot without separators, and ballots that quotation marks join, cause a warning', () => {
    const warnings = (rows: string) =>
      orFail(readRankings(utf8(`id,Ann,Bob,Comment\n1,1,2\n2,2,1\n${rows}`))).warnings!.join()
    for (const row of ['3 2 1', '321', '3\t2\t1']) assert.match(warnings(row), /blank ballots: line 4/)
    assert.match(warnings('3,1,2,"torn\n4,2,1,faint"'), /several lines begins on line 4/)
    assert.doesNotMatch(warnings('3,1,2,"thanks\n"\n4,2,1'), /empty row/)
    assert.equal(warnings('3,-,,"torn"'), '')
  })

  it('a ditto mark is no city', () => {
    const doubts = (city: string) =>
      checkPostalAddresses(orFail(readVoterList(utf8(`Name,Street,City\nPia,1 Elm St,${city}`)))).length
    assert.deepEqual(['Rye', '""'.repeat(2), 'ditto', '〃'].map(doubts), [0, 1, 1, 1])
  })

  it('an answer keeps its spelling as a key', () => {
    assert.deepEqual(orFail(readStructured(utf8('costs: {1.10: 5, True: 4}'))), {
      costs: { '1.10': '5', True: '4' },
    })
  })

  it('points are refused if the method would ignore them', () => {
    const question = { question: 'Who?', answers: ['Ada', 'Bo'], method: 'borda', points: 12 }
    assert.throws(() => orFail(readRuled({ questions: [question] })), /has no "points"/)
  })

  it('an apostrophe in a returned e-mail names no other voter', () => {
    assert.deepEqual(
      [...extractAddresses("pia.o&#39;neil@club.example, bo@club.example's box")],
      ["pia.o'neil@club.example", 'bo@club.example'],
    )
  })
})
