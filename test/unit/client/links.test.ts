import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { readLink, writeLink } from '../../../client/links.ts'
import { letterLink, parseLetterLink } from '../../../client/voting/letter-link.ts'
import { BASE58 } from '../../../core/election/voters/base58.ts'

const SITE = 'https://vote.example.org/town/'

const base58 = (minLength: number, maxLength = minLength): fc.Arbitrary<string> =>
  fc.string({ unit: fc.constantFrom(...BASE58), minLength, maxLength, size: 'max' })
const IDS = base58(14, 64)
const CODES = fc.tuple(base58(5), base58(6), base58(5), base58(6)).map((groups) => groups.join('-'))
const SEARCHES = fc.constantFrom('', '?lang=ar')

describe('a link to the pages', () => {
  it("names its election and its code on the voters' page, whatever the id", async () => {
    await fc.assert(
      fc.property(IDS, fc.option(CODES, { nil: undefined }), SEARCHES, (id, code, search) => {
        const link = { page: 'vote', id, code } as const
        const written = writeLink(link, SITE, search)
        for (const text of [written, new URL(written).hash, encodeURIComponent(written), `${written}?utm=1`])
          assert.deepEqual(readLink('vote', text), link, text)
        if (code)
          assert.deepEqual(parseLetterLink(letterLink(SITE, id, code)), {
            ok: true,
            value: { election: id, code },
          })
      }),
      { numRuns: 1000, examples: [['MyFirstTownVote', undefined, '']] },
    )
  })

  it("names its election and its screen on the observers' page", async () => {
    const ids = fc.option(fc.oneof(IDS, fc.constant('keepers')), { nil: undefined })
    const places = fc.constantFrom(undefined, 'details', 'hall', '60')
    await fc.assert(
      fc.property(ids, places, SEARCHES, (id, place, search) => {
        const link = { page: 'results', id, place } as const
        const { pathname, hash } = new URL(writeLink(link, SITE, search))
        assert.deepEqual([pathname, readLink('results', hash)], ['/town/results.html', link])
      }),
    )
  })

  it('is read without the punctuation of its sentence, and is unclear if it is damaged otherwise', () => {
    const id = 'Abcdefghijkmn2'
    for (const end of ['.', ')', '"', '%22).', '/,', '。']) {
      assert.equal(readLink('vote', `#${id}${end}`).id, id, end)
      assert.equal(readLink('results', `#${id}${end}`).id, id, end)
    }
    for (const unclear of [id.slice(0, -1), `${id}.Thanks`, `0${id}`])
      assert.deepEqual(readLink('vote', `#${unclear}`), { page: 'vote', unclear })
    for (const text of ['', '#']) assert.equal(readLink('vote', text).unclear, undefined)
  })

  it('never gives a voting code or a log-in as the id, which the page would send', async () => {
    await fc.assert(
      fc.property(CODES, (code) => {
        const plain = code.replaceAll('-', '')
        for (const text of [
          code,
          `${code}/`,
          plain,
          `%20${plain}`,
          plain.slice(1),
          `x/${plain}/`,
          `${plain}?a`,
        ])
          assert.equal(readLink('vote', `#${text}`).id, undefined, text)
      }),
    )
    for (const text of ['#log-in=eyJhbGciOiJFUzI1NiJ9.e30.c2ln', '#', ''])
      assert.equal(readLink('vote', text).id, undefined, text)
    assert.deepEqual(readLink('vote', '#MyFirstTownVote'), { page: 'vote', unclear: 'MyFirstTownVote' })
  })
})
