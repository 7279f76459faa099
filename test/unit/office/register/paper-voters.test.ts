/** Which voter a line in the list of a polling station means. */

import { strict as assert } from 'node:assert'
import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { openPaperFile } from '../../../../apps/cli/roll/strike.ts'
import { orFail } from '../../../../apps/office/base/error.ts'
import { nameKey } from '../../../../apps/office/importing/voters/names.ts'
import { readVoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import { electorateOf, matchPaperList } from '../../../../apps/office/register/turnout/paper-list.ts'
import type { PaperVoter } from '../../../../apps/office/register/turnout/paper-voters.ts'
import { toHex, utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { compareCredentials } from '../../../../core/election/voters/credential-order.ts'
import { publicCredential } from '../../../../core/election/voters/credentials.ts'
import { publicCredentialsJson } from '../../../../core/election/voters/roll.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { atADesk } from '../../../support/desk/desk.ts'
import { seenIn } from '../../../support/desk/registrar.ts'
import { anOpenElection, aRoll, keyOf, secretOf } from '../../../support/ledger/ledger-builders.ts'
import { offering } from '../../../support/office/remedies.ts'

const UUID = 'WnyhTPYF4WmyKH'
const NAMES = ['Ada', 'Ben', 'Jina', 'Soma']
const KEYS = NAMES.map((_, i) => toHex(publicCredential(secretOf(i))))
const LINES = NAMES.map((name, i) => `${name},${KEYS[i]},${11 + i},v${i}@town.example`)
const REGISTER = ['name,credential,number,email', ...LINES].join('\n')
const MISSING = 'name,number,email\nBen,99,\n'

const OTHER_ADA = 'name,email\nAda,other@town.example\n'
const ONLY_NAMES = `name,credential\nAda,${KEYS[0]}\n`
const ONE_ADA = `name,credential,number\nAda,${KEYS[0]},1\n`
/** The second Ada has the credential that is Ben's in the other registers. */
const TWO_ADAS = `${ONE_ADA}Ada,${KEYS[1]},2\n`
const ONE_ADDRESS = `name,credential,email\nAda,${KEYS[0]},\nBen,${KEYS[1]},ben@town.example\n`
const exchanges = [UUID, 'xVDErXArD7asnG']
const RESERVE = `../${exchanges[1]}/register.csv`
const BEN_IN_RESERVE = { [RESERVE]: `${REGISTER}\nBen,${'5'.repeat(64)},99,` }

/** The voters 1 to 4, with the credentials of `NAMES`. */
const numbered = (...names: readonly string[]): Files => ({
  'register.csv': ['name,credential,number', ...names.map((name, i) => `${name},${KEYS[i]},${i + 1}`)].join(
    '\n',
  ),
})
const TOWN = numbered('Ada Lind', 'Ben Roe', 'Jina Falk', 'Soma Reed')
const MIRRORED = numbered('Kim Lee', 'Lee Kim', 'Block 1 Flat 2', 'Block 2 Flat 1')
const SIGN_IN = 'No.,Name\n1,"Falk, Jina"\n2,REED SOMA\n'

/** Texts by their paths, which start in the folder of the register. */
type Files = Readonly<Record<string, string>>
/** A list, and either the owners of the credentials that it means or the reason of its refusal. */
type Row = readonly [list: string, files: Files, expected: string | RegExp, code?: string]

const ownerOf = ({ credential }: PaperVoter): string | undefined => NAMES[KEYS.indexOf(toHex(credential))]

function read(list: string, files: Files, columns = {}, user = {}): Promise<readonly PaperVoter[]> {
  return inTemporaryDirectory(async (folder) => {
    const path = (name: string): string => join(folder, UUID, name)
    for (const [name, text] of Object.entries({ '../list.csv': list, 'register.csv': REGISTER, ...files })) {
      await mkdir(dirname(path(name)), { recursive: true })
      await writeFile(path(name), text)
    }
    const options = 'voters.csv' in files ? { voters: path('voters.csv') } : {}
    const prompter = { show() {}, include() {}, confirms: async () => true, warn() {}, ...user }
    const { findVoters } = await openPaperFile(UUID, path('../list.csv'), columns, prompter)
    return (await findVoters([path('register.csv')], { ...options, exchanges })).voters
  })
}

const LISTS: Readonly<Record<string, readonly Row[]>> = {
  'do not strike off the voter who has the number of a row': [
    [SIGN_IN, TOWN, /"Falk, Jina" .*belongs to "Ada Lind".*--id-column none$/],
    ['No.,Name\n1,J. Falk\n', TOWN, /belongs to "Ada Lind".*--id-column A$/],
    ['No.,Name\n1,Kim Lee\n', MIRRORED, /may only count the rows/],
    ['No.,Present\n1,Jina Falk\n2,Soma Reed\n', TOWN, /belongs to "Ada Lind"/],
    ['No.,Name\n1,Ada Lind\n2,\n', TOWN, /line 3/, 'voters-invalid'],
    ['No.,Name\n1,Kim Lee\n2,Lee Kim\n3,Block 1 Flat 2\n', MIRRORED, 'Ada,Ben,Jina'],
  ],
  'do not take row numbers for voters if the names have an unknown heading': [
    ['No.,Signature\n1,Falk\n2,Reed\n', TOWN, /belongs to "Ada Lind"/],
    ['No.,Etu,Suku\n1,Jina,Falk\n2,Ada,Lind\n', TOWN, /belongs to "Ada Lind"/],
    ['No.,Signature\n1,Falk\n3,Reed\n', TOWN, /belongs to "Ada Lind"/],
    ['No.,Signature\n2,Falk\n1,Reed\n', TOWN, /belongs to "Ben Roe"/],
    ['No.,Signature\n2,Roe\n1,Lind\n', TOWN, 'Ben,Ada'],
    ['No.,Signature\n4,J.F.\n1,S.R.\n', TOWN, /belongs to "Soma Reed".*--id-column none.*--id-column A$/],
    ['No.,Card\n4,2\n1,3\n', TOWN, /belongs to "Soma Reed".*--id-column A or --id-column B$/],
    ['Voter number,Station\n4,North\n1,South\n', TOWN, 'Soma,Ada'],
    ['No.,Card\n1,4\n2,3\n', TOWN, /belongs to "Ada Lind"/],
    ['No.,Etu,Suku\n1,Ada,Lind\n2,Ben,Roe\n', TOWN, 'Ada,Ben'],
    ['Number,Station,Time\n1,North,9:15 am\n2,North,9:20 am\n', TOWN, 'Ada,Ben'],
  ],
  'let no row number choose a namesake after a row was deleted': [
    ['No.,Name\n1,Kim Lee\n7,Block 1 Flat 2\n', MIRRORED, /may only count the rows/],
  ],
  'find a name in any order, unless it then fits two voters': [
    ['Name\n"Falk, Jina"\nREED SOMA\n', TOWN, 'Jina,Soma'],
    ['Name\nLEE KIM\n', MIRRORED, /several voters/],
    ['Name,Number\n"Kim, Lee",2\n', MIRRORED, 'Ben'],
    ['Name\nBlock 2 Flat 1\n', MIRRORED, 'Soma'],
  ],
  'do not strike off a voter whose number or address differs': [
    ['name,number\nBen,99\n', {}, /line 2: "Ben".*another number/],
    ['name,email\nBen,new@town.example\n', {}, /line 2: "Ben".*another number/],
  ],
  'do not strike off the namesake of a voter who has not enrolled': [
    { 'missing.csv': MISSING },
    { 'voters.csv': `${MISSING}Ben,12,\nAda,11,\n` },
  ].flatMap((files): Row[] => [
    ['Ada\nBen\n', files, /line 2: "Ben" \(several/],
    ['name,number\nBen,99\n', files, /line 2: "Ben".*not enrolled/],
    ['name,number\nBen,12\nAda,\n', files, 'Ben,Ada'],
  ]),
  'do not strike off the namesake of a voter who is only in the register of a reserve': [
    ['name\nBen\n', BEN_IN_RESERVE, /line 2: "Ben" \(several/],
    ['name,number\nAda,\nBen,12\n', BEN_IN_RESERVE, 'Ada,Ben'],
  ],
  "find no namesake in another election's register": [
    ['name\nBen\n', { '../AnotherVote234/register.csv': BEN_IN_RESERVE[RESERVE]! }, 'Ben'],
  ],
  'do not strike off a voter who is known only by name for a missing namesake with an address': [
    [OTHER_ADA, { 'register.csv': ONE_ADDRESS, '../missing.csv': OTHER_ADA }, /not enrolled.*--voters/],
  ],
  'do not strike off a voter for a missing namesake if the register has only names': [
    [OTHER_ADA, { 'register.csv': ONLY_NAMES, '../missing.csv': OTHER_ADA }, /not enrolled.*--voters/],
  ],
  'do not strike off a voter with a number for a missing namesake with an address': [
    [OTHER_ADA, { 'register.csv': ONE_ADA, 'missing.csv': OTHER_ADA }, /has not enrolled/],
  ],
  'do not let the list of missing voters decide between two people of the register': [
    [
      'name,street\nAda,Low Road\n',
      { 'register.csv': TWO_ADAS, 'missing.csv': 'name,number,street\nAda,1,Low Road\n' },
      /several voters/,
    ],
  ],
  'find a missing voter who has got a letter since': [
    ['name,number\nAda,2\n', { 'register.csv': TWO_ADAS, 'missing.csv': 'name,number\nAda,2\n' }, 'Ben'],
  ],
  'find a voter beside a register that cannot be read': [
    [OTHER_ADA, { 'register.csv': ONLY_NAMES, [RESERVE]: 'name,credential\nCy,x\n' }, 'Ada'],
  ],
  'lose no voter whose name reads as a heading or sum': [
    ['Jina\nAda\n', {}, /line 1: "Jina"/, 'voters-invalid'],
    ['Ada\nJina\nBen\n', {}, /line 1: "Ada"; line 2: "Jina"/, 'voters-invalid'],
    ['name,number\nSoma,14\nAda,11\n', {}, /line 2: "Soma"/, 'voters-invalid'],
  ],
  'can have titles, sums and addresses': [
    ['Station 3,,\nname,number,street\nAda,11,Hill 3\nBen,12,Dale 4\nTotal,13,\n', {}, 'Ada,Ben'],
    ['name,email\nAda,new@town.example\n', { 'missing.csv': MISSING }, 'Ada'],
    ['Jina\n13\nv3@town.example\n', {}, 'Jina,Soma'],
  ],
}

describe('the key of a name', () => {
  it('is the same for each Latin letter, with or without an invisible mark beside it', () => {
    for (let code = 0; code < 0x180; code++) {
      const name = `A ${String.fromCharCode(code)}b`
      assert.equal(nameKey(name), nameKey(`${name}\u200b`), name)
    }
  })
})

describe('lists of a polling station', () => {
  for (const [title, rows] of Object.entries(LISTS))
    it(title, async () => {
      for (const [list, files, expected, code = 'voters-unknown'] of rows) {
        if (expected instanceof RegExp) {
          const refused = read(list, files)
          await assert.rejects(refused, { code }, list)
          await assert.rejects(refused, offering(expected), list)
        } else assert.equal((await read(list, files)).map(ownerOf).join(), expected, list)
      }
    })

  it('follow what the clerk says about a column of numbers, but never against the name of another voter', async () => {
    const owners = async (list: string, idColumn: string, files = TOWN) =>
      (await read(list, files, { idColumn })).map(ownerOf).join()
    assert.equal(await owners(SIGN_IN, 'none'), 'Jina,Soma')
    assert.equal(await owners('No.,Name\n1,A. Lindt\n', 'A'), 'Ada')
    await assert.rejects(owners(SIGN_IN, 'A'), /belongs to "Ada Lind"/)
    await assert.rejects(owners('No.,Name\n2,Kim Lee\n', 'none', MIRRORED), /several voters/)
    assert.equal(await owners('No.,Card\n1,4\n2,3\n', 'A'), 'Ada,Ben')
    assert.equal(await owners('No.,Card\n1,4\n2,3\n', 'B'), 'Soma,Jina')
  })

  it('find a voter who is known only by name, marked as not checked, without a list of missing voters', async () => {
    const [voter] = await read(OTHER_ADA, { 'register.csv': ONLY_NAMES })
    assert.equal(voter?.isUnconfirmed, true)
  })

  it('leave such lines to the clerk at the desk, whose search shows a namesake who has not enrolled', () =>
    atADesk(async ({ chain, folder, restart }) => {
      const registrars = [keyOf('registrar 1'), keyOf('registrar 2')]
      const draft = { registrars, closesAt: Date.now() + 3_600_000 }
      const election = anOpenElection(chain, { voters: 4, draft })
      const place = join(folder, 'elections', election, 'credentials')
      const roll = aRoll(4).toSorted((a, b) => compareCredentials(a.credential, b.credential))
      await mkdir(place, { recursive: true })
      await writeFile(join(place, 'roll.json'), publicCredentialsJson(roll, false))
      await writeFile(join(place, 'register.csv'), REGISTER)
      await writeFile(join(place, 'missing.csv'), MISSING)
      const browser = await restart()
      const send = async (fields: Readonly<Record<string, string | Buffer>>): Promise<string> =>
        (await browser.send('paper', { election, ...fields })).text
      const text = await send({ does: 'bring', pasted: 'name,number\nBen,99\nSoma,14\nAda,7\n' })
      assert.match(text, /Found among the voters<\/dt><dd>0/)
      assert.match(
        text,
        /Ben \(99\): no enrolment.*Soma: looks like.*Ada \(7\): the list of voters has a different/,
      )
      const seen = seenIn(text)
      assert.match(await send({ does: 'take', seen }), /Still to be found.*Ben \(99\).*Soma.*Ada \(7\)/s)
      assert.match(await send({ does: 'find', name: 'Ben' }), /12, v1@.*no enrolment for them.*Ben.*99/s)
      const file = Buffer.from(`name,about,credential\nBen,99,${KEYS[1]}\n`)
      assert.doesNotMatch(await send({ does: 'take-over', file }), /1 voter is to be struck off/)
    }))
})

describe('a marked list of a polling station', () => {
  const marked = (...marks: readonly string[]): string =>
    ['Name,Voted', ...marks.map((mark, i) => `${NAMES[i]},${mark}`)].join('\n')
  const owners = async (list: string, options = {}, user = {}) =>
    (await read(list, {}, options, user)).map(ownerOf).join()
  const typing = (...answers: string[]) => ({
    ask: async () => answers.shift() ?? assert.fail(),
    confirms: async (_facts: unknown, question: string) =>
      !question.includes('selected lines') || answers.shift() === 'yes',
  })

  it('stops a script, and offers each value', async () => {
    for (const marks of ['yes,no', 'x,', 'Ja,NEIN,?', '1,0', 'TRUE,FALSE', 'J,N', 'no,no', '○,×'])
      await assert.rejects(
        owners(marked(...marks.split(','))),
        offering(/Column B "Voted".*--all-rows.*--only .?B=/),
        marks,
      )
    for (const heading of ['State', 'Mail'])
      await assert.rejects(owners(`Name,${heading}\nAda,yes\nBen,no`), offering(/--all-rows/))
    const mapping = { columns: { name: ['Name'] } }
    await assert.rejects(owners(marked('yes', 'no'), { mapping }), offering(/--all-rows/))
  })

  it('lets a script go on with a warning if the values are no marks', async () => {
    for (const marks of [
      'N,S,N',
      '1,2,1',
      'post,,post',
      'Marie,,',
      'called 3 times,-,',
      'x,x,x',
      ',-,',
      '9:41,9:52,9:53',
    ]) {
      const warnings: string[] = []
      assert.equal(
        await owners(marked(...marks.split(',')), {}, { warn: (line: string) => warnings.push(line) }),
        'Ada,Ben,Jina',
      )
      assert.match(warnings.join(), /Column B "Voted" is not used/)
    }
  })

  it('warns of no column that matches the register, or that has an address from the list of voters', async () => {
    const files = { 'voters.csv': 'Name,State,Country\nAda,OK,NO\nBen,,NO\nJina,KS,US\n' }
    for (const list of [
      'Name,State,Country\nAda,OK,NO\nBen,,NO',
      'Name,Xa,Xb,\nAda,011,v0@town.example,\nBen,12,v1@town.example,',
    ])
      assert.equal((await read(list, files, {}, { warn: assert.fail })).map(ownerOf).join(), 'Ada,Ben')
  })

  it('sees marks without a heading, which look like the second half of a name', async () => {
    for (const heading of ['Name,\n', ''])
      await assert.rejects(owners(`${heading}Ada,x\nBen,`), offering(/Column B.*--all-rows/))
  })

  it('takes the numbers of only some voters for marks, unless they tell namesakes apart', async () => {
    const list = 'Name,Number\nAda,\nBen,12'
    await assert.rejects(owners(list), offering(/Column B "Number".*--all-rows/))
    assert.equal((await read(list, { 'missing.csv': MISSING }, {}, { warn: assert.fail })).length, 2)
  })

  it('strikes off only the selected rows', async () => {
    const list = marked('yes', 'no', ' YES', 'no')
    assert.equal(await owners(list, { only: { column: 'voted', values: ['yes'] } }), 'Ada,Jina')
    assert.equal(await owners(marked('yes', 'no'), { allRows: true }), 'Ada,Ben')
    await assert.rejects(owners(list, { only: { column: 'B', values: ['ja'] } }), /"ja" \(0\).*"yes" \(2\)/)
    await assert.rejects(owners(list, { only: { column: 'Paper', values: ['yes'] } }), /no column "Paper"/)
  })

  it('lets no selection by station hide the marks', async () => {
    const [list, only] = ['Name,Station,Voted\nAda,N,x\nBen,N,\nJina,S,x', { column: 'B', values: ['N'] }]
    await assert.rejects(owners(list, { only }), /Column C "Voted"/)
    assert.equal(await owners(list, { only, allRows: true }), 'Ada,Ben')
    await assert.rejects(owners(list, {}, typing('N', 'no')), /Column C "Voted"/)
    assert.equal(await owners(list, {}, typing('N', 'yes')), 'Ada,Ben')
  })

  it('sees a column of marks that is empty in all selected rows', async () => {
    const only = { column: 'B', values: ['N'] }
    for (const mark of ['x', '9:41']) {
      const list = `Name,Station,Voted\nAda,N,\nBen,N,\nJina,S,${mark}`
      await assert.rejects(owners(list, { only }), /Column C "Voted"/)
      assert.equal(await owners(list, { only: { ...only, values: ['S'] } }), 'Jina')
    }
  })

  it('asks about the other columns after a selection, and lets a script go on', async () => {
    const list = 'Name,Station,Ballot\nAda,N,Returned\nBen,N,Not returned\nJina,S,Returned'
    await assert.rejects(owners(list, {}, typing('N', 'no')), /Column C "Ballot"/)
    assert.equal(await owners(list, {}, typing('Returned', 'yes')), 'Ada,Jina')
    assert.equal(await owners(list, { only: { column: 'B', values: ['N'] } }), 'Ada,Ben')
    const phones = 'Name,Voted,Xa\nAda,yes,555 01\nBen,yes,\nJina,no,'
    assert.equal(await owners(phones, { only: { column: 'B', values: ['yes'] } }), 'Ada,Ben')
  })

  it('stops a script if some rows have a date, a time or a number, and takes the filled rows', async () => {
    for (const mark of ['05/03/2027', '9:41 AM', 'B-0017', '17', '3 de mayo', '5月3日', '١٧']) {
      const list = marked(mark, '–', `${mark}1`)
      await assert.rejects(
        owners(list),
        offering(/filled cell \(2\).*--all-rows.*--only B for its filled/),
        mark,
      )
      assert.equal(await owners(list, { only: { column: 'B' } }, { warn: assert.fail }), 'Ada,Jina')
      assert.equal(await owners(list, {}, typing('#1, #2', 'filled')), 'Ada,Jina')
    }
    await assert.rejects(owners('Name,Mail\nAda,2027-05-03\nBen,'), offering(/--all-rows/))
  })

  it('does not take a no for a filled row', async () => {
    for (const marks of ['yes,no,', '1,0,', '9:41,absent,', 'Returned,Not returned', ',-'])
      await assert.rejects(
        owners(marked(...marks.split(',')), { only: { column: 'B' } }),
        offering(/=VALUE/),
        marks,
      )
    assert.equal(await owners(marked('x', '', '✓'), { only: { column: 'B' } }), 'Ada,Jina')
  })

  it('asks at a terminal until the answer is clear', async () => {
    assert.equal(await owners(marked('0', '1', '1'), {}, typing('', 'yes', '1')), 'Ben,Jina')
    assert.equal(await owners(marked('void', '', ''), {}, typing('#2')), 'Ben,Jina')
    assert.equal(await owners(marked('N', 'S', 'N'), {}, typing('all')), 'Ada,Ben,Jina')
  })
})

describe('a paper list whose rows fit all voters', () => {
  it('is read without comparing all pairs, and still strikes off a clear row', () => {
    const voters = Array.from({ length: 10_000 }, (_, i) => ({
      name: `Voter ${i}`,
      id: `${i}`,
      others: ['Athens'],
      weight: 1n,
    }))
    const list = orFail(readVoterList(utf8('name\nVoter 7\n')))
    const crowd = voters.map(() => ({ name: 'Athens', id: 'none', weight: 1n }))
    const hostile = { ...list, voters: [...crowd, ...list.voters], lines: [...crowd.map(() => 1), 2] }
    const rows = matchPaperList(hostile, electorateOf(voters, voters))
    assert.deepEqual(
      rows.flatMap((row) => ('voter' in row ? [row.voter.name] : [])),
      ['Voter 7'],
    )
  })
})

describe('an outdated list of voters', () => {
  it('does not get a namesake struck off whose number has moved', () => {
    const listOf = (rows: string) => unwrap(readVoterList(Buffer.from(`name,number,address\n${rows}`), {}))
    const { voters } = listOf('Ann,4,First Street\nAnn,5,Second Street\n')
    const rows = matchPaperList(
      listOf('Ann,4,Second Street\nAnn,5,Third Street\n'),
      electorateOf(voters, voters),
    )
    assert.deepEqual(
      rows.map((row) => ('doubt' in row ? row.doubt : row.voter.id)),
      ['several', '5'],
    )
  })
})
