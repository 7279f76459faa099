/** The formatter of desk, reports and pages. */
import { strict as assert } from 'node:assert'
import { createFormat } from '../../../client/format/format.ts'

const english = createFormat('en')

describe('the formatter', () => {
  it('writes a share with one decimal place, rounded half up', () => {
    const shares = [
      english.share(1, 2),
      english.share(2n, 3n),
      english.share(1001, 2000),
      english.share(0, 7),
    ]
    assert.deepEqual(shares, ['50.0%', '66.7%', '50.1%', '0.0%'])
    assert.equal(createFormat('de').share(1, 2), '50,0\u00a0%')
    assert.equal(english.share(0, 0), '')
  })

  it('groups digits, and writes weights above 2^53 exactly', () => {
    assert.equal(english.number(2n ** 53n + 1n), '9,007,199,254,740,993')
    assert.equal(createFormat('de').number(1234.5, 2), '1.234,50')
  })

  it('writes English counts and shares exactly as Intl does', () => {
    // This tag has the same numbers as `en`, but always uses `Intl`.
    const byIntl = createFormat('en-IE')
    for (const value of [0, -0, 7, 999, 1000, -123, -123_456, 1234.5, 1e21, Number.NaN, -(10n ** 30n)])
      assert.equal(english.number(value), byIntl.number(value))
    for (let digits = 0n; digits < 20n; digits++) {
      const whole = 6n * 10n ** digits
      for (const sixths of [0n, 1n, 3n, 4n, 6n, 600n])
        for (const part of [-1n, 0n, 1n].map((off) => (sixths * whole) / 6n + off))
          assert.equal(english.share(part, whole), byIntl.share(part, whole))
    }
  })

  it('writes the digits 0 to 9 in every country, and numbers without direction marks', () => {
    const format = createFormat('ar-EG')
    const time = Date.UTC(2027, 4, 2, 8)
    const numbers = [format.number(1234), format.share(1, 2), format.size(7_100_000), format.duration(3e8)]
    for (const text of numbers) assert.doesNotMatch(text, /\p{Bidi_Control}/u)
    for (const text of [
      ...numbers,
      format.recentTime(time, time),
      format.timeWithZone(time),
      format.days(0, time),
    ]) {
      assert.match(text, /[0-9]/)
      assert.doesNotMatch(text, /[\u0660-\u0669]/)
    }
    assert.equal(createFormat('ar').share(1, 2), '50.0%')
  })

  it('writes times as people of the language do', () => {
    const at = (tag: string): string =>
      createFormat(tag).timeWithZone(Date.UTC(2027, 4, 2, 18), 'Europe/Berlin')
    assert.equal(at('en'), 'Sunday, 2 May 2027 at 20:00 CEST')
    assert.equal(at('de'), 'Sonntag, 2. Mai 2027 um 20:00 MESZ')
    assert.equal(at('es'), 'domingo, 2 de mayo de 2027, 20:00 CEST')
    assert.equal(at('ru'), 'воскресенье, 2 мая 2027 года в 20:00 GMT+2')
    assert.equal(createFormat('ru').day('2027-05-02'), 'воскресенье, 2 мая 2027 года')
  })

  it('leaves out the date of a time within twelve hours', () => {
    const time = Date.UTC(2027, 4, 2, 20)
    assert.equal(english.recentTime(time, time + 43_200_000, 'UTC'), '20:00 UTC')
    assert.equal(english.recentTime(time, time + 43_200_001), english.timeWithZone(time))
  })

  it('writes durations and sizes in the units that suit them', () => {
    assert.deepEqual([561_600_000, 59_000].map(english.duration), ['6 days, 12 hours', '59 seconds'])
    assert.deepEqual([1, 7_140_000].map(english.size), ['1 kB', '7.1 MB'])
  })

  it('separates names by the comma of the language, and isolates right-to-left names in a sentence', () => {
    const lists = ['en', 'ja', 'ar'].map((tag) => createFormat(tag).names(['Ada', 'Ben']))
    assert.deepEqual(lists, ['Ada, Ben', 'Ada、Ben', 'Ada، Ben'])
    assert.equal(english.all(['Ada', 'Ben', 'ليلى']), 'Ada, Ben and \u2068ليلى\u2069')
  })
})
