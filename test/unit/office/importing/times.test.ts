import { strict as assert } from 'node:assert'
import { TIME_LENGTH_MAX } from '../../../../apps/office/base/limits.ts'
import { readTime } from '../../../../apps/office/importing/tables/times.ts'
import { unwrap } from '../../../../core/base/result.ts'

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

  it('uses the part of the day, the minutes and the weekday', () => {
    for (const text of [
      '5 de mayo de 2037, 8:30 p. m.',
      '5 de mayo de 2037 a las 8:30 de la tarde',
      '2037年5月5日(火) 午後8時30分',
      '2037年5月5日 午後8時半',
      '2037년 5월 5일 오후 8시 30분',
      'mar. 5 mai 2037 à 20 h 30',
      '20h30 le 5 mai 2037',
      'Di., 5.5.2037, 8 Uhr 30 abends',
      '20.30 Uhr am 5. Mai 2037',
      '8:30pm on Tues, May 5th, 2037',
      '5 мая 2037 г. в 8:30 вечера',
      '٥ مايو ٢٠٣٧ ٨:٣٠ م',
      '05-May-2037 - 20:30',
    ])
      assert.equal(inAthens(text), '2037-05-05T17:30:00.000Z', text)
    assert.equal(inAthens('Mar 5 2037 12 am'), '2037-03-04T22:00:00.000Z')
  })

  it('uses the zone that it names', () => {
    for (const time of [
      '11:00 UTC',
      '11:00Z',
      '11 a.m. (GMT)',
      '20:00 +09:00',
      '8 pm UTC+9',
      '16:30 GMT+0530',
      '06:00 −05:00',
      '20:00 (Asia/Tokyo)',
      '07:00 America/New_York',
      '14:00 EEST',
      '14:00 Athens time',
    ])
      for (const date of ['5 May 2037', '2037-05-05'])
        assert.equal(inAthens(`${date} ${time}`), '2037-05-05T11:00:00.000Z', time)
  })

  it('is refused if a word is left over or contradicts another', () => {
    for (const time of [
      '20:00 EST',
      '20:00 CET',
      '20:00 Tokyo time',
      '20:00 or later',
      '8:00-12:00',
      '8:00 - 20:00',
      '20:00 am',
      'AM 12:15',
      '8:30 em',
      '20:00:75',
      '24:00:01',
      '午後12時',
      '12 de la noche',
      '20:00 +02:00 Asia/Tokyo',
      '20:00 UTC + 2',
      '20:00 Wed',
      '20:00 June',
    ])
      for (const date of ['5 May 2037', '5.5.2037'])
        assert.equal(readTime(`${date} ${time}`, NOW, 'Europe/Athens').ok, false, time)
    assert.match(inAthens('5 May 2037 20:00 EST'), /has "est".*add UTC/)
  })

  it('has a greatest length', () => {
    assert.equal(inAthens('2027-05-02 08:00'.padEnd(TIME_LENGTH_MAX)), '2027-05-02T05:00:00.000Z')
    assert.match(inAthens('2027-05-02 08:00'.padEnd(TIME_LENGTH_MAX + 1)), /more than 200 characters/)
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
