import { strict as assert } from 'node:assert'
import { readTime } from '../../../../apps/office/reading/times.ts'
import { unwrap } from '../../../../core/base/index.ts'

const NOW = Date.UTC(2027, 0, 1)
const inAthens = (text: string): string => {
  const read = readTime(text, NOW, 'Europe/Athens')
  return read.ok ? new Date(read.value).toISOString() : read.error.detail
}

describe('a time that a person types', () => {
  it('is read in the usual forms', () => {
    for (const text of [
      '2027-05-02 08:00',
      '2027/5/2 8:00',
      '2 May 2027, 8 am',
      'May 2, 2027 8:00 AM',
      'Sunday, 2 May 2027, 08:00',
      '2.5.2027 8:00',
      '2. Mai 2027, 8 Uhr',
      '2 mai 2027 à 8h00',
      '2 de mayo de 2027, 8:00',
      '2 мая 2027 г., 8:00',
      '2027年5月2日 8時',
      '２０２７-05-02 08:00',
      '2027-05-02T08:00:00+03:00',
      '2027-05-02 08:00:00+03:00',
      '2027-05-02T08:00:00.000000+0300',
      '2027-05-02 05:00 UTC',
    ])
      assert.equal(inAthens(text), '2027-05-02T05:00:00.000Z', text)
    assert.equal(inAthens('2 May 2027, 24:00'), '2027-05-02T21:00:00.000Z')
    assert.equal(unwrap(readTime('+90m', NOW)), NOW + 5_400_000)
  })

  it('is refused with both readings if it has two', () => {
    assert.match(inAthens('5/2/2027 8:00'), /can be Friday, 5 February 2027 or Sunday, 2 May 2027/)
    assert.match(inAthens('2027-10-31 03:30'), /happens twice in Europe\/Athens/)
  })

  it('is refused if there is no such time', () => {
    for (const [text, message] of [
      ['31 April 2027 8:00', /no 31 in month 4/],
      ['2027-02-30T08:00:00+02:00', /no 30 in month 2/],
      ['2027-03-28 03:30', /does not exist in Europe\/Athens/],
      ['Monday 2 May 2027 8:00', /it is a Sunday/],
      ['2 May 2027 25:00', /no such time of day/],
      ['2 May 2027', /has no time of day/],
      ['2.5.27 8:00', /year of two digits/],
      ['tomorrow 8:00', /is not a date and time/],
    ] as const)
      assert.match(inAthens(text), message)
  })

  it('needs a time zone, which is never guessed', () => {
    const read = readTime('2027-05-02 08:00', NOW)
    assert.match(read.ok ? '' : read.error.detail, /in which time zone/)
    const unknown = readTime('2027-05-02 08:00', NOW, 'Athens')
    assert.match(unknown.ok ? '' : unknown.error.detail, /no time zone "Athens"/)
  })
})
