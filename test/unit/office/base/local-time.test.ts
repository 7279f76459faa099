/** Morocco, British Columbia and Alberta changed their clocks in 2026, after the data of Node.js 20 was made. */
import { strict as assert } from 'node:assert'
import { formatOf, type LocalTexts, previewFormatOf } from '../../../../apps/desk/pages/frame/format.ts'
import { ENGLISH_CHANGES } from '../../../../apps/office/base/format/english.ts'
import { fieldTime, localTimeText } from '../../../../apps/office/base/format/local-time.ts'
import { createTimeWriter } from '../../../../apps/office/documents/letters/language.ts'
import { readTime } from '../../../../apps/office/importing/tables/times.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { computeIntlZoneOffset } from '../../../../node/system/time/time-zones.ts'
import { sourceFiles } from '../../../support/source/source-files.ts'

const OFFSETS = {
  'Europe/Athens': '+02:00',
  'Asia/Kathmandu': '+05:45',
  'America/Vancouver': '-07:00',
  'America/Edmonton': '-06:00',
  'Africa/Casablanca': '+00:00',
}

describe('a closing that is typed as 20:00', () => {
  for (const [timeZone, offset] of Object.entries(OFFSETS)) {
    const closesAt = Date.parse(`2027-01-17T20:00${offset}`)

    it(`happens at 20:00 in ${timeZone}`, () => {
      assert.equal(unwrap(readTime('2027-01-17 20:00', 0, timeZone)), closesAt)
    })

    it(`is 20:00 in previews, letters and at the desk in ${timeZone}`, () => {
      const texts = { tag: 'en', timeZone } as LocalTexts
      assert.equal(fieldTime(closesAt, timeZone), '2027-01-17 20:00')
      assert.ok(localTimeText(closesAt, timeZone).endsWith(`2027, 20:00 (${timeZone}, UTC${offset})`))
      assert.equal(
        previewFormatOf(texts).time(closesAt),
        ENGLISH_CHANGES.format.timeWithZone(closesAt, timeZone),
      )
      assert.match(ENGLISH_CHANGES.format.timeWithZone(closesAt, timeZone), /20:00 .*(?:GMT|UTC)/)
      for (const text of [
        previewFormatOf(texts).time(closesAt),
        formatOf(texts).time(closesAt),
        formatOf(texts).recentTime(closesAt, 0),
        createTimeWriter({ tag: 'fr' }, timeZone)(closesAt),
      ])
        assert.match(text, /\b17 \w+ 2027\D+20:00/)
    })
  }

  it('is refused with the name of an offset that its zone has left', () => {
    const read = (name: string) => readTime(`2027-01-17 20:00 ${name}`, 0, 'America/Vancouver')
    assert.equal(unwrap(read('Vancouver time')), Date.parse('2027-01-17T20:00-07:00'))
    // Newer data of Node.js may give this name to the new offset.
    const isOld = computeIntlZoneOffset(Date.parse('2027-01-17'), 'America/Vancouver') === -8 * 3_600_000
    if (isOld) assert.equal(read('PST').ok, false)
  })
})

describe('commands, desk and letters', () => {
  it('write no local time past local-time.ts', () => {
    const byOldData =
      /\.toLocale(?:Date|Time)String\(|\bcreateFormat\(|import \{[^}]*\bENGLISH_(?:CHANGES|VERDICTS)\b[^}]*\} from '[./]+client\//
    const files = sourceFiles(['apps/office', 'apps/cli', 'apps/desk', 'apps/enrolment'])
    assert.deepEqual(
      files.flatMap(({ path, text }) => (byOldData.test(text) ? [path] : [])),
      // An audit uses the client's words only for an archive, which has no times.
      [
        'apps/office/audit/results.ts',
        'apps/office/base/format/english.ts',
        'apps/office/base/format/local-time.ts',
      ],
    )
  })
})
