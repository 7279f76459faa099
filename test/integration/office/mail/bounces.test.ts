/** Which addresses a returned e-mail names as failed. */
import { strict as assert } from 'node:assert'
import { findFailedAddresses, findInnocentAddresses } from '../../../../apps/office/mail/bounces.ts'

const failedIn = (text: string): readonly string[] => [
  ...findFailedAddresses(text, 'Ask clerk@club.example.'),
]
const report = (name: string, action: string): string =>
  `Final-Recipient: rfc822;\r\n ${name}@club.example\r\nAction: ${action}\r\n\r\nTo: ${name}@club.example\r\n\r\n`

describe('a returned e-mail', () => {
  it('gives the whole address, however it is escaped or quoted', () => {
    for (const text of [
      "Final-Recipient: utf-8; zo\\x{EB}.o'neil\\x{2B}a&b@club.example",
      'Content-Transfer-Encoding: quoted-printable\n\nzo=C3=\n=AB.o=27neil+a&b@club.example=20\n',
      '&lt;zo&#235;.o&#x27;neil&#43;a&amp;b@club.example&gt;',
      "宛先「zoë.o'neil+a&b@club.example」は不明です。",
      "an „zoë.o'neil+a&b@club.example“",
      "إلى \u202azoë.o'neil+a&b@club.example\u202c،",
    ])
      assert.deepEqual(failedIn(text), ["zoë.o'neil+a&b@club.example"], text)
  })

  it('does not count its sender, or an address in the quoted text, unless that one has failed', () => {
    const text = 'From: Bo <bo@club.example>\n\nada@club.example is unknown.\n\n> Ask clerk@club.example.'
    assert.deepEqual(failedIn(text), ['ada@club.example'])
    assert.deepEqual(failedIn(report('clerk', 'failed')), ['clerk@club.example'])
    assert.deepEqual(failedIn(' clerk@club.example\n'), ['clerk@club.example'])
  })

  const sorted = (text: string): unknown => [
    failedIn(text),
    Object.fromEntries(findInnocentAddresses(text, '')),
  ]

  it('blames an address only if its own status code does', () => {
    const statuses = { ada: '5.7.233', bo: '5.1.1', cy: '5.7.26', di: '4.7.28', ed: '5.0.0' }
    const reports = Object.entries(statuses).map(([name, status]) =>
      report(name, `failed\r\nStatus: ${status}`),
    )
    assert.deepEqual(sorted(report('bo', 'delayed\r\nStatus: 4.4.1') + reports.join('')), [
      ['bo@club.example', 'ed@club.example'],
      { 'ada@club.example': '5.7.233', 'cy@club.example': '5.7.26', 'di@club.example': '4.7.28' },
    ])
  })

  it('blames an address that the server has tried in vain for days', () => {
    for (const status of ['4.4.1', '4.4.7', '4.2.2'])
      assert.deepEqual(sorted(report('ada', `failed\nStatus: ${status}`)), [['ada@club.example'], {}], status)
  })

  it('finds the status code in the words that a mail program shows, and takes no date for one', () => {
    for (const text of [
      'Your message to ada@club.example was blocked.\n\nThe response was:\n\n550 5.7.26 no SPF',
      '<ada@club.example>: host mx[192.0.2.7] said: 550\n    5.7.26 no SPF',
      report('ada', 'failed\nStatus: 5.0.0\nDiagnostic-Code: smtp; 550 5.7.26 no SPF'),
    ])
      assert.deepEqual(sorted(text), [[], { 'ada@club.example': '550 5.7.26 no SPF' }], text)
    assert.deepEqual(sorted('ada@club.example is unknown.\n\nVote until 5.7.27.'), [['ada@club.example'], {}])
  })

  it('does not count a delay, also among other reports and typed addresses', () => {
    const text = `${report('ada', 'delayed')}${report('bo', 'delayed')}${report('bo', 'failed')}cy@club.example`
    for (const pasted of [text, text.replace(/(^|\n)/g, '$1> ')])
      assert.deepEqual(failedIn(pasted), ['bo@club.example', 'cy@club.example'])
  })
})
