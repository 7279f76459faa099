/** The settings of an enrolment server, and how log-ins find people on lists of voters. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type PersonRule, VoterIndex } from '../../../apps/enrolment/entries/people.ts'
import { parseSettings } from '../../../apps/enrolment/settings.ts'
import { readVoterList } from '../../../apps/office/importing/voters/voter-list.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { ROOT } from '../../support/source/source-files.ts'

const FILE = `election: ENroLmentE1ect
genesis: genesis.json
opens: 2027-04-01 08:00
closes: 2027-04-20 12:00
timeZone: Europe/Athens
listen: 127.0.0.1:9800
address: https://enrol.athens.example/
key: desk.key
data: data
provider:
  issuer: https://login.university.example/
  name: University account
  clientId: enrolment
voters: { file: voters.csv }
person: { email: email }
confirmation: post
`

describe('the settings of an enrolment server', () => {
  it('have times in a time zone, and paths from their own place', () => {
    const settings = parseSettings(FILE, '/srv/enrolment/enrolment.yaml')
    assert.equal(new Date(settings.opensAt).toISOString(), '2027-04-01T05:00:00.000Z')
    assert.equal(settings.key, '/srv/enrolment/desk.key')
    assert.equal(settings.voters.file, '/srv/enrolment/voters.csv')
  })

  it('are those that the manual shows', () => {
    const manual = readFileSync(join(ROOT, 'docs/guides/log-in.md'), 'utf8')
    const [, example = ''] = /```yaml\n([\s\S]*?)```/.exec(manual) ?? []
    assert.equal(parseSettings(example, 'enrolment.yaml', assert.fail).provider.clientId, 'enrolment-athens')
  })

  it('have the default of a field without a value, and a warning about a text that may be cut', () => {
    const warnings: string[] = []
    const file = `${FILE.replace('University account', 'University account # two')}logFormat:\n`
    const settings = parseSettings(file, 'enrolment.yaml', (line) => warnings.push(line))
    assert.deepEqual(settings, parseSettings(FILE, 'enrolment.yaml'))
    assert.match(warnings.join(), /^enrolment\.yaml:12: "# two" is a comment/)
    assert.throws(
      () => parseSettings(file.replace('# two', '#2'), 'enrolment.yaml'),
      /:12: "#2" is a comment/,
    )
  })

  it('are refused with the name of what is wrong', () => {
    for (const [from, to, expected] of [
      ['opens: 2027-04-01 08:00', 'opens: +1h', /opens: expected a date/],
      ['opens: 2027-04-01 08:00', 'opens: 2028-04-01 08:00', /closes: must be later/],
      ['timeZone: Europe/Athens\n', '', /opens: .*zone/],
      ['https://login', 'http://login', /provider\.issuer: must begin with https/],
      ['https://enrol', 'http://enrol', /address: .* has no TLS/],
      ['person: { email: email }\n', '', /person: is missing/],
      ['person: { email: email }', 'person: email', /person: expected record/],
      ['email: email }', 'email: email, id: }', /person\.id: expected/],
      ['listen: 127.0.0.1:9800', 'listen: 9800', /listen: expected string/],
      ['confirmation: post', 'confirmation: { host: mail.example }', /confirmation: expected post, or/],
      ['clientId', 'client', /provider\.clientId: is missing.*provider\.client: there is no such setting/],
      ['key: desk.key', 'key', /enrolment\.yaml:\d+: "key" is not a field/],
    ] as const) {
      assert.notEqual(FILE.replace(from, to), FILE)
      assert.throws(() => parseSettings(FILE.replace(from, to), 'enrolment.yaml'), expected, to)
    }
  })
})

describe('the person of a log-in', () => {
  const people = (rows: string, rule: PersonRule): VoterIndex =>
    new VoterIndex(unwrap(readVoterList(utf8(rows))), rule)
  const LIST = `name,number,birthday,email
Zoë  Łukasz,0017,1990-01-02,zoe@x.example
Ann Lee,18,1970-05-05,ann@x.example
Ann Lee,19,1980-05-05,
`

  it('has the same number, or the same name and birthday, whatever the blanks and capitals', () => {
    const byNumber = people(LIST, { employee: 'number' })
    assert.equal((byNumber.find({ employee: '0017' }) as { name: string }).name, 'Zoë Łukasz')
    assert.equal(byNumber.find({ employee: '17' }), undefined)
    assert.equal((byNumber.find({ employee: 18 }) as { place: number }).place, 1)
    const byBoth = people(LIST, { name: 'name', birthdate: 'birthday' })
    const zoe = { name: 'zoe\u0308 łUKASZ', birthdate: '1990-01-02' }
    assert.equal((byBoth.find(zoe) as { place: number }).place, 0)
    assert.equal(byBoth.find({ name: 'Zoe Lukasz', birthdate: '1990-01-02' }), undefined)
    assert.equal(byBoth.find({ name: 'Ann Lee' }), undefined)
  })

  it('is nobody if several fit, or if the list says nothing', () => {
    const byName = people(LIST, { name: 'name' })
    assert.equal(byName.find({ name: 'Ann Lee' }), 'several')
    assert.deepEqual(byName.unfindable(), [{ lines: [3, 4], names: ['Ann Lee', 'Ann Lee'], reason: 'same' }])
    const byEmail = people(LIST, { email: 'email' })
    assert.equal(byEmail.find({ email: '' }), undefined)
    assert.equal(byEmail.find({ email: 'ann@x.example', email_verified: false }), undefined)
    assert.deepEqual(byEmail.unfindable(), [{ lines: [4], names: ['Ann Lee'], reason: 'empty' }])
  })
})
