/**
 * The link in the QR code of a letter: what it is, and what is still understood after scanners, mail programs
 * and people have changed it.
 */
import { strict as assert } from 'node:assert'
import { letterLink, parseLetterLink } from '../../../client/voting/letter-link.ts'
import { unwrap } from '../../../core/base/result.ts'
import { parsePageAddress } from '../../../network/page-addresses.ts'

const PAGE = 'https://vote.example.org/'
const LINK = { election: 'TheBridgeVote27', code: 'L3ZAs-KRownQ-HAFQG-wxSFgx' }
const FRAGMENT = `#${LINK.election}/${LINK.code}`

describe('the link of a letter', () => {
  it('is the address of the page, then the election and the voting code as printed', () => {
    assert.equal(letterLink(PAGE, LINK.election, LINK.code), `https://vote.example.org/${FRAGMENT}`)
    const withPath = letterLink('https://example.org/vote/2027', LINK.election, LINK.code)
    assert.equal(withPath, `https://example.org/vote/2027/${FRAGMENT}`)
    assert.equal(new URL(withPath).hash, FRAGMENT, 'a browser leaves it as it is')
  })

  it('is read from the address bar, and as people and programs hand it on', () => {
    for (const text of [
      FRAGMENT,
      FRAGMENT.slice(1),
      PAGE + FRAGMENT,
      `${PAGE}${FRAGMENT.slice(1)}`,
      encodeURIComponent(FRAGMENT),
      PAGE + encodeURIComponent(encodeURIComponent(FRAGMENT)),
      ` ${PAGE}${FRAGMENT}\r\n`,
      `${FRAGMENT.replaceAll('-', ' ')}%20`,
      FRAGMENT.replaceAll('-', '%E2%80%93'),
      FRAGMENT.replace('Bridge', 'Bri\u200bdge').replace('/', ' / '),
      `> ${PAGE}#TheBridge\n> Vote27/${LINK.code}`,
      `${FRAGMENT}/`,
      `${FRAGMENT}?fbclid=IwAR1`,
      `${PAGE}?utm_source=a/b${FRAGMENT}&utm_medium=c`,
    ])
      assert.deepEqual(unwrap(parseLetterLink(text)), LINK, text)
  })

  it('is refused if it names no election, and says what to do', () => {
    for (const text of ['', '#', '#/', LINK.code, PAGE, `#0OIl/${LINK.code}`, '#%/%']) {
      const read = parseLetterLink(text)
      assert.equal(read.ok ? '' : read.error.code, 'link-malformed', text)
    }
  })

  it('names the typing error in a code, and shows nothing else of it', () => {
    assert.match(JSON.stringify(parseLetterLink(`#${LINK.election}`)), /credential-mistyped.*it is empty/)
    const read = parseLetterLink(FRAGMENT.slice(0, -2))
    assert.ok(!read.ok)
    assert.equal(read.error.code, 'credential-mistyped')
    assert.match(read.error.detail, /has 20 letters and digits/)
    assert.doesNotMatch(read.error.detail, /L3ZAs|KRownQ/)
  })
})

describe("the address of a voters' page", () => {
  it('keeps its path and port, and ends with a slash', () => {
    for (const [text, address] of [
      ['https://vote.example.org', PAGE],
      [' HTTPS://Vote.Example.org/ ', PAGE],
      ['https://example.org:8443/a/b', 'https://example.org:8443/a/b/'],
      ['http://localhost:8080', 'http://localhost:8080/'],
      ['http://127.0.0.1/vote/', 'http://127.0.0.1/vote/'],
      ['https://wählen.example', 'https://xn--whlen-gra.example/'],
    ] as const)
      assert.equal(unwrap(parsePageAddress(text)), address)
  })

  for (const [what, text, reason] of [
    ['http', 'http://vote.example.org/', /^"http:\/\/vote\.example\.org\/" cannot be .*; use https$/],
    ['http to a name that only begins like its own', 'http://localhost.example.org/', /use https$/],
    ['no scheme', 'vote.example.org', /write it in full, such as https:/],
    ['another scheme', 'javascript:alert(1)', /write it in full/],
    ['no host', 'https://', /write it in full/],
    ['a password', 'https://ada:secret@example.org/', /^leave the user name and the password out/],
    ['a query', 'https://example.org/?vote', /leave out "\?" or "#"/],
    ['a fragment', 'https://example.org/#', /leave out "\?" or "#"/],
    ['a file', 'https://example.org/vote/index.html', /leave out the name of the file/],
  ] as const)
    it(`is refused with ${what}`, () => {
      const read = parsePageAddress(text)
      assert.match(read.ok ? '' : read.error.detail, reason)
    })
})
