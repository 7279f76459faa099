import { strict as assert } from 'node:assert'
import { readStructured } from '../../../../apps/office/importing/tables/yaml-or-json.ts'
import { unwrap } from '../../../../core/base/result.ts'

const read = (text: string, encoding: 'utf8' | 'utf16le' = 'utf8') =>
  readStructured(new Uint8Array(Buffer.from(text, encoding)))

describe('a file with fields', () => {
  it('may be JSON or YAML, in any encoding, with typographic quotation marks', () => {
    const value = { name: 'The “old” pool', questions: [{ answers: ['Yes', 'No'], min: 1 }] }
    const json = JSON.stringify(value)
    assert.deepEqual(unwrap(read(json)), value)
    assert.deepEqual(unwrap(read(`\ufeff${json}`, 'utf16le')), value)
    assert.deepEqual(unwrap(read('{ “name”: “Pool”, “min”: 1 }')), { name: 'Pool', min: 1 })
    assert.deepEqual(unwrap(read('name: Pool\nquestions:\n  - answers: [Yes, No]\n    min: 1\n')), {
      name: 'Pool',
      questions: [{ answers: ['Yes', 'No'], min: 1 }],
    })
  })

  it('keeps texts that look like numbers', () => {
    assert.deepEqual(unwrap(read('answers: [2027, 007, true, 1e3]')), {
      answers: ['2027', '007', 'true', '1e3'],
    })
  })

  it('leaves out a field without a value, except in the JSON of Belenios', () => {
    const text = 'paper: true\nrelease:\ndescription: ~\nq: [{ blank: , min: 1, extra: { a: null } }]'
    assert.deepEqual(unwrap(read(text)), { paper: 'true', q: [{ min: 1, extra: { a: null } }] })
  })

  it('takes Null for a word', () => {
    assert.deepEqual(unwrap(read('name: Null\nanswers: [Yes, Null]')), {
      name: 'Null',
      answers: ['Yes', 'Null'],
    })
  })

  it('is refused with the line of the mistake', () => {
    for (const [text, message] of [
      ['{"name": "a",\n "name": "b"}', /^line 2: "name" is given twice/],
      ['a: 1\nb:\n  - c: 1\n    d: 2\n    "c": 3', /^line 5: "c" is given twice/],
      ['{"name": "a",\n "x" "b"}', /^line 2/],
      ['The town pool', /no fields/],
      ['a: &x [1]\nb: *x', /alias/i],
    ] as const) {
      const refused = read(text)
      assert.match(refused.ok ? 'accepted' : refused.error.detail, message)
    }
  })

  it('is refused if a sign cuts a text for voters', () => {
    for (const text of [
      'question: Shall motion #4 pass?',
      'statement: I am #1 for schools',
      'paperPlace: Town hall, room #12, until 18:00',
      'question: Shall motion\n  #4 pass?',
      'description: #1 priority',
      'name: !Urgent vote',
      'name: &more seats',
      'answers: [1,200 dollars, 2,500 dollars]',
      'answers: [1,000,2,000]',
      'answers: [1,5, 2,5]',
      'lists: { Red: [$1,200, "None"] }',
      'q: { question: Build, or not }',
    ]) {
      const refused = read(`min: 1\n${text}`)
      assert.match(refused.ok ? 'accepted' : refused.error.detail, /^line [23]: .*quotation marks/, text)
    }
  })

  it('warns only of comments, commas and lines that may belong to a text', () => {
    const warnings = (text: string): number => {
      const lines: string[] = []
      unwrap(readStructured(Buffer.from(text), (line) => lines.push(line)))
      return lines.length
    }
    for (const text of [
      'question: Raise the # of seats?',
      'question: Shall motion # 4 pass?',
      'paperPlace: Until 18:00 in room #12',
      'majority: more than 1/2 of valid votes #4 of the bylaws',
      'telephone: 5551234 #12',
      'colour: #ffcc00',
      'quorum: 10% of voters #12 of the bylaws',
      'registrars:\n  - Alice   #1',
      'opensAt: &start 2027-05-02 08:00',
      'tieOrder: [1,2, 3]',
      'answers: [Yes, with changes, No]',
      'answers: [“Falk, Ines”, Gade]',
      'answers: [Ann (Green, Ward 3), Bob]',
      'answers:\n  - Ann\n   - Bob\n  - Cy',
      'answers: [Ann\n  Bob]',
      'question: Who?\n  - Ann',
    ])
      assert.equal(warnings(text), 1, text)
    for (const text of [
      'name: "Motion #4" #draft',
      'name: C# club\n#old\nmin: 1 #one',
      'answers:\n  - Yes\n  #- Maybe\n  - No\n  #- Never',
      'answers: [1,2,10]',
      'answers: [100,200]',
      'answers: [50, 100]',
      'result: [[1,200]]',
      'name: Pool   # 2027 edition',
      'for: { Ward: [1,2, 3] }',
      'answers: [“Ann”, „Bob“, Cy (Red)]',
      'description: A long text\n  goes on',
      'opensAt: 2027-05-02 08:00 # Sunday\ntimeZone: Europe/Berlin # ours\nmethod: stv # as last year',
      'release:\n# The name\nname: Pool',
    ])
      assert.equal(warnings(text), 0, text)
  })

  it('may be typed and pasted in the usual ways', () => {
    const value = { name: 'Pool', questions: [{ answers: ['Yes', 'No'], blank: true, min: 1 }] }
    const yaml = 'name: Pool\nquestions:\n  - answers: [Yes, No]\n    blank: yes\n    min: "1"\n'
    for (const text of [
      yaml,
      yaml.replaceAll('\n', '\r'),
      yaml.replace(': ', ':\u00a0'),
      yaml.replace('"1"', '１'),
      yaml.replaceAll('  ', '\t'),
      `\`\`\`yaml\n${yaml}\`\`\`\n`,
    ])
      assert.deepEqual(unwrap(read(text)), value, JSON.stringify(text))
  })

  it('has numbers for seats and points, also in the form of the official server', () => {
    const extra = { type: 'PreferentialVoting', blank: true, seats: 2, method: 'STV', tieOrder: [1, 0] }
    assert.deepEqual(unwrap(read(JSON.stringify({ extra }))), { extra })
    assert.deepEqual(unwrap(read('method: score\npoints: 5')), { method: 'score', points: 5 })
  })

  it('does not guess whether a number has thousands', () => {
    assert.deepEqual(unwrap(read('{"ballots": 1.000, "result": [[2.0, 1]]}')), {
      ballots: '1.000',
      result: [[2, 1]],
    })
  })
})

describe('a YAML file that is no draft', () => {
  const faultOf = (text: string): string | undefined => {
    const read = readStructured(new TextEncoder().encode(text))
    return read.ok ? undefined : read.error.detail
  }

  it('is refused by its line if it is too deep or too long, or has an alias', () => {
    const nested = (depth: number): string => `a: 1\nb: ${'['.repeat(depth)}${']'.repeat(depth)}`
    assert.equal(faultOf(nested(98)), undefined)
    for (const depth of [99, 200_000]) assert.match(faultOf(nested(depth))!, /^line 2: .*100 levels/)
    assert.match(faultOf(`a: [${'1,'.repeat(100_000)}]`)!, /^line 1: .*too many/)
    assert.match(faultOf('a: [1]\nb: *a')!, /^line 2: .*alias/)
  })

  it('has the same checks if it names a mail server', () => {
    assert.match(faultOf('port: 25\nname: Union Local #12')!, /^line 2: "#12" is a comment/)
    assert.match(faultOf('port: 25\nname: Elections: Town')!, /^line 2: .*quotation marks/)
    const read = readStructured(new TextEncoder().encode('port: "25"\nuser: 007'))
    assert.deepEqual(read.ok && read.value, { port: 25, user: '007' })
  })
})
