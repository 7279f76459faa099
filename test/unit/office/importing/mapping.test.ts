import { strict as assert } from 'node:assert'
import {
  readVoterList,
  type VoterList,
  type VoterOptions,
} from '../../../../apps/office/importing/voters/voter-list.ts'
import { allot } from '../../../../apps/office/register/rolls/series/allot.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import type { PaperSeries } from '../../../../core/election/rules/provisions.ts'
import { terminalLine } from '../../../support/office/remedies.ts'

const read = (text: string, options?: VoterOptions): VoterList => unwrap(readVoterList(utf8(text), options))

/** Returns the voters and the codes of the warnings in one line, or the refusal. */
function outcomeOf(text: string, options?: VoterOptions): string {
  const list = readVoterList(utf8(text), options)
  if (!list.ok) return terminalLine(list.error)
  const voters = list.value.voters.map(({ name, id, email, weight }) =>
    [name, id, email, weight].filter(Boolean).join(' '),
  )
  return [...voters, ...list.value.layout.doubts.map(({ code }) => code)].join('; ')
}

const PROPOSALS: readonly (readonly [behaviour: string, text: string, outcome: string])[] = [
  [
    'reads headings with underscores',
    'voter_id,last_name,first_name,voting_power\n7,Ash,Ida,2.000000\n8,Eld,Jon,3.000000',
    'Ida Ash 7 2; Jon Eld 8 3; weight-guessed',
  ],
  [
    'reads a heading of several known words',
    'Name,No. of shares\nIda Ash,40\nJon Eld,2',
    'Ida Ash 40; Jon Eld 2; weight-guessed',
  ],
  [
    'names numbers without a role',
    'Name,Holding\nIda Ash,40\nJon Eld,2',
    'Ida Ash 1; Jon Eld 1; numbers-unused',
  ],
  [
    'names a column that may have the voter numbers',
    'Nom,N° adhérent\nIda Ash,A-17\nJon Eld,A-18',
    'Ida Ash 1; Jon Eld 1; ids-unused',
  ],
  [
    'names addresses without a role',
    'Name,Lives at\nIda Ash,4 Mill Lane\nJon Eld,9 Quay Road',
    'Ida Ash 1; Jon Eld 1; addresses-unused',
  ],
  ['has no doubt about its own headings', 'name,weight\nIda,4\nJon,2', 'Ida 4; Jon 2'],
  [
    'leaves out sums of sections and of all',
    'name,weight\nIda,4\nJon,3\n,7\nKai,5\n,5\n,12',
    'Ida 4; Jon 3; Kai 5; sum-left-out; sum-left-out; sum-left-out',
  ],
  [
    'keeps a voter with half of all votes, and names the line',
    'name,weight\nIda,50\nJon,30\nKai,20',
    'Ida 50; Jon 30; Kai 20; sum-possible',
  ],
  [
    'names a first row that can be a heading',
    'Singers\nIda\nJon',
    'Singers 1; Ida 1; Jon 1; heading-possible',
  ],
  [
    'finds a heading with years',
    'Name,2030,Mail\nIda Ash,yes,i@a.example\nJon Eld,yes,j@a.example',
    'Ida Ash i@a.example 1; Jon Eld j@a.example 1',
  ],
  [
    'takes no status for the heading',
    'Who,Plot,Role\nIda Ash,P1,Guest\nJon Eld,P2,Member\nKai Cole,P3,Member\nLea Dunn,P4,Guest',
    'Line 1 ("Who Plot Role") is left out, but can be a voter; confirm the heading with --heading-row 1, or give another line or none',
  ],
  [
    'joins two surnames',
    'Apellido paterno;Apellido materno;Nombre\nPaz;Sol;Eva',
    'Eva Paz Sol 1; name-guessed',
  ],
  ['tells namesakes apart', 'Name,voter_id\nIda Ash,X1\nIda Ash,X2', 'Ida Ash X1 1; Ida Ash X2 1'],
  [
    'finds e-mail addresses by their form',
    'Name,Contact\nIda Ash,i@a.example',
    'Ida Ash i@a.example 1; email-guessed',
  ],
  ['lets one column be name and e-mail address', 'mail\ni@a.example', 'i@a.example i@a.example 1'],
  [
    "reads Belenios' lines with their defaults",
    'i@a.example,ida,4\nj@a.example\nk@a.example,,2',
    'ida i@a.example 4; j@a.example j@a.example 1; k@a.example k@a.example 2; weight-guessed',
  ],
  [
    "reads Belenios' JSON",
    '[{"address":"i@a.example","login":"ida","weight":4},{"login":"jon"}]',
    'ida i@a.example 4; jon 1',
  ],
  ['lets the whole column decide the decimal sign', 'name;weight\nIda;1.204\nJon;0,25', 'Ida 120400; Jon 25'],
  [
    'keeps a voter whose name has a word for a sum',
    'name,weight\nIda,1\nSuma Rao,1\nKai,1',
    'Ida 1; Suma Rao 1; Kai 1; note-possible',
  ],
  [
    'names a rounded sum before another figure',
    'name,weight\nIda,333\nJon,666\nIssued,1000\nQuorum,7',
    'Ida 333; Jon 666; Issued 1000; Quorum 7; sum-possible',
  ],
  [
    'names the sum of only one section',
    'name,weight\nIda,4\nJon,3\nTotal north,7\nKai,5\nLu,1\nMo,8',
    'Ida 4; Jon 3; Total north 7; Kai 5; Lu 1; Mo 8; note-possible',
  ],
  [
    'leaves out a count below the voter numbers',
    'name,id\nIda,7\nJon,8\nTotal,2',
    'Ida 7 1; Jon 8 1; sum-left-out',
  ],
  ['names a count of the rows', 'name\nIda\nJon\n2 records', 'Ida 1; Jon 1; 2 records 1; note-possible'],
  ['reads weights with a unit', 'name;weight\nIda;72 m²\nJon;55 m²', 'Ida 72; Jon 55'],
  [
    'finds numbered headings',
    'F_1,F_2,F_3\nIda Ash,i@a.example,K7',
    'Line 1 ("F_1 F_2 F_3") is left out, but can be a voter; confirm the heading with --heading-row 1, or give another line or none',
  ],
  [
    'names a round total',
    'name,weight\nIda,120.25\nJon,179.9\nHouse,300',
    'Ida 12025; Jon 17990; House 30000; sum-possible',
  ],
  [
    'leaves out a numbered sum',
    'id,name,weight\n1,Ida,3\n2,Jon,5\n3,Total,8',
    'Ida 1 3; Jon 2 5; sum-left-out',
  ],
  [
    'takes no numbers for the names',
    'No.,Present\n7,Ida Ash\n3,Jon Eld',
    'Ida Ash 7 1; Jon Eld 3 1; name-guessed',
  ],
  ['scales fractions exactly', 'name;weight\nIda;1/3\nJon;1/4', 'Ida 4; Jon 3'],
]

describe('the proposal of a mapping', () => {
  for (const [behaviour, text, outcome] of PROPOSALS)
    it(behaviour, () => assert.equal(outcomeOf(text), outcome))

  it('lets only the user drop a sum with a name, or split namesakes by an unknown number', () => {
    assert.match(
      outcomeOf('name,weight\nIda,4\nJon,3\nTotal Care Ltd,7'),
      /^Line 4 .*--keep-rows 4 .*--skip-rows 4$/,
    )
    assert.match(outcomeOf('Name,Invoice number\nIda,101\nIda,102'), /--skip-rows 3.*--id-column B$/)
  })

  it('offers each likely reading', () => {
    assert.match(
      outcomeOf('7,Ida Ash\n3,Jon Eld'),
      /--id-column A or --weight-column A or --weight-column none$/,
    )
    assert.match(
      outcomeOf('Ash,Ida,71\nEld,Jon,72'),
      /column A or .*column B or .*column A\+B or .*column B\+A/,
    )
  })

  it('drops no company whose name is in another column', () => {
    assert.match(
      outcomeOf('First name,Last name,Company,weight\nIda,Ash,,30\nKai,Orr,,20\n,,Bolt Ltd,50'),
      /--keep-rows 4/,
    )
  })

  it('gives the holder of two numbered shares no two codes', () => {
    assert.match(outcomeOf('Name,Share number\nIda Ash,1\nIda Ash,2'), /--skip-rows 3.*--id-column B$/)
  })

  it('lets no row that the user has left out hide a sum or a footer', () => {
    assert.match(
      outcomeOf('name,weight\nIda,4\nJon,3\nJon,3\nKai,9\nAll,16', { skipRows: [4] }),
      /sum-possible/,
    )
    assert.match(outcomeOf('name\nIda\nJon\nPrinted 2026-01-02\nPage 1', { skipRows: [5] }), /--skip-rows 4/)
  })

  it("confuses a column's letter with no cell and no heading", () => {
    assert.match(outcomeOf('Ash,Ida,A,71\nEld,Jon,B,72', { nameColumn: 'B+A' }), /^Ida Ash 1; Jon Eld 1/)
    assert.deepEqual(read('Name,A,B\nIda Ash,10,2').layout.doubts[0]!.values, {
      readings: [
        ['id', '2'],
        ['id', 'C'],
        ['weight', '2'],
        ['weight', 'C'],
        ['weight', 'none'],
      ],
    })
  })

  it('still finds a sum after the user has left out one of its rows', () => {
    assert.equal(
      outcomeOf('name,weight\nIda,4\nJon,3\nKai,2\nAll,9', { skipRows: [3] }),
      'Ida 4; Kai 2; All 9; sum-possible',
    )
  })

  it('asks before it drops a numbered voter whose name means a sum', () => {
    assert.match(outcomeOf('id,name,weight\n1,Ida,3\n2,Soma,5\n3,Kai,9'), /^Line 3 .*--keep-rows 3/)
    assert.match(outcomeOf('id,name,Ward\n1,Ida,N\n2,Soma,N\n3,Kai,S'), /^Line 3 .*--keep-rows 3/)
  })

  it('gives no code to a sum that leaves most cells empty, and takes no near miss for a sum', () => {
    assert.match(
      outcomeOf('name,weight,A,B,C\nIda,4,x,y,z\nJon,3,x,y,z\nKai,2,x,y,z\nAll,9'),
      /^Line 5 .*--skip-rows 5$/,
    )
    assert.equal(outcomeOf('name,weight\nIda,2000\nJon,2990\nKai,5010'), 'Ida 2000; Jon 2990; Kai 5010')
  })

  it('yields to each option, which also settles its warning', () => {
    assert.equal(outcomeOf('Name;Voix\nIda Ash;Alto', { weightColumn: 'none' }), 'Ida Ash 1')
    assert.equal(outcomeOf('Singers\nIda', { headingRow: 1 }), 'Ida 1')
    assert.equal(outcomeOf('name\nIda\nTotal', { keepRows: [3] }), 'Ida 1; Total 1')
    assert.equal(outcomeOf('name\nIda\nJon\nTotal', { skipRows: [2] }), 'Jon 1; sum-left-out')
    assert.equal(outcomeOf('Xx;Yy\nAsh;Ida', { nameColumn: 'Yy+Xx' }), 'Ida Ash 1')
    assert.equal(outcomeOf('name;weight\nIda;1.204\nJon;1', { decimalSign: ',' }), 'Ida 1204; Jon 1')
    assert.equal(outcomeOf('name;weight\nIda;1.204\nJon;1', { decimalSign: '.' }), 'Ida 1204; Jon 1000')
  })

  it('does not change a list that an election uses without a mapping', () => {
    const text = 'first_name,last_name,number\nIda,Ash,7\nJon,Eld,8'
    assert.equal(outcomeOf(text, { isInUse: true }), '7 1; 8 1; name-guessed')
  })
})

describe('a stored mapping', () => {
  const mappingOf = (text: string, options?: VoterOptions): VoterOptions => ({
    mapping: read(text, options).layout.mapping,
  })

  it('finds its columns in the next file, in any order and below other titles', () => {
    const stored = mappingOf('Who,Holding\nIda,4', { nameColumn: 'Who', weightColumn: 'Holding' })
    assert.equal(outcomeOf('The club\nHolding,Who\n2,Jon\n5,Kai', stored), 'Jon 2; Kai 5')
    assert.match(outcomeOf('Who,Fee\nJon,2', stored), /there is no column "Holding"/)
  })

  it('never applies its numbers of rows or columns to another file', () => {
    const stored = mappingOf('name\nIda\nJon', { skipRows: [3] })
    assert.match(outcomeOf('name\nIda\nKai\nJon', stored), /made for another file.*--skip-rows/)
    assert.equal(outcomeOf('name\nIda\nKai\nJon', { ...stored, skipRows: [4] }), 'Ida 1; Kai 1')
    const numbered = mappingOf('name,Held,Held\nIda,1,2', { headingRow: 1, weightColumn: 'C' })
    assert.match(
      outcomeOf('Ward,name,Held,Held\nN,Ida,1,2', numbered),
      /column 3 of a file with other columns/,
    )
  })

  it('doubts only the numbers that its own file lacked', () => {
    const stored = mappingOf('name,Age\nIda,40')
    assert.equal(outcomeOf('name,Age\nJon,30', stored), 'Jon 1')
    assert.equal(outcomeOf('name,Age,Shares\nJon,30,2', stored), 'Jon 1; numbers-unused')
  })

  it('names the column of the ballot papers, whatever the draft calls it', () => {
    const series: Pick<PaperSeries, 'papers' | 'audiences'> = {
      papers: ['All', 'North'],
      audiences: [null, { column: 'Ward', values: ['N'] }],
    }
    const list = read('name,District\nIda,S\nJon,N', { papersColumn: 'District' })
    assert.deepEqual(allot(series as PaperSeries, list).places, [[0, 1], [1]])
  })
})
