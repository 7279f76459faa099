import { strict as assert } from 'node:assert'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import moment from 'moment-timezone'
import { listRuntimeWarnings } from '../../../../node/system/process/runtime-warnings.ts'
import {
  computeIntlZoneOffset,
  readTimeZoneData,
  type ZoneData,
} from '../../../../node/system/time/time-zones.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { skipWithout } from '../../../support/programs/needs.ts'

const HOUR_MS = 3_600_000

describe('the runtime', () => {
  const found = (time: string, node: string, zones: string): readonly string[] =>
    listRuntimeWarnings(Date.parse(time), { node, zones }).map(({ code, advice }) => `${code}: ${advice}`)

  it('is old from the day after the last of its security updates', () => {
    assert.deepEqual(found('2029-04-30T23:59Z', '26.1.0', '2029a'), [])
    assert.match(found('2029-05-01T00:00Z', '26.1.0', '2029a').join(), /^old-node: install/)
    assert.deepEqual(found('2040-01-01T00:00Z', '40.0.0', '2039a'), [])
  })

  it('has old time zones from July of the year after theirs', () => {
    assert.deepEqual(found('2027-06-30T23:59Z', '26.1.0', '2026f'), [])
    assert.match(found('2027-07-01T00:00Z', '26.1.0', '2026f').join(), /^old-time-zones: update/)
  })
})

describe('the data about time zones', () => {
  const SYSTEM = '/usr/share/zoneinfo'
  const WINTER = Date.parse('2020-01-15')

  /** Reads a system whose Tokyo and Kolkata have the rules of Athens, or the first bytes of them. */
  const withSystem = (version: string, use: (data: ZoneData) => void, bytes?: number): Promise<void> =>
    inTemporaryDirectory(async (directory) => {
      mkdirSync(join(directory, 'Asia'))
      writeFileSync(join(directory, 'tzdata.zi'), `# version ${version}\nL Asia/Kolkata Asia/Calcutta\n`)
      const athens = readFileSync(join(SYSTEM, 'Europe/Athens'))
      for (const zone of ['Asia/Tokyo', 'Asia/Kolkata'])
        writeFileSync(join(directory, zone), athens.subarray(0, bytes))
      use(readTimeZoneData(directory))
    })

  it('has the offsets that the library reads from its own data, or newer ones', () => {
    const data = readTimeZoneData('/missing')
    const isBundled = data.version > process.versions.tz!
    assert.ok(data.version >= moment.tz.dataVersion)
    for (const zone of [
      'Africa/Casablanca',
      'America/St_Johns',
      'Asia/Calcutta',
      'Australia/Lord_Howe',
      'UTC',
    ]) {
      const changes = moment.tz.zone(zone)!.untils.filter((ms) => ms > 0 && ms < Date.UTC(2030, 0))
      for (const ms of [WINTER, ...changes.flatMap((change) => [change - 1, change])]) {
        const expected = isBundled
          ? 0 - moment.tz.zone(zone)!.utcOffset(ms) * 60_000
          : computeIntlZoneOffset(ms, zone)
        assert.ok(data.offsetAt(ms, zone.toLowerCase()) === expected, `${zone} at ${ms}`)
      }
    }
  })

  describe('of the system', () => {
    before(function () {
      skipWithout(this, { name: 'the package tzdata', isMet: existsSync(join(SYSTEM, 'Europe/Athens')) })
    })

    it('counts if it is the newest, to the millisecond of each change', () =>
      withSystem('2999a', ({ version, offsetAt }) => {
        assert.equal(version, '2999a')
        const change = Date.parse('2005-03-27T01:00Z')
        assert.equal(offsetAt(change - 1, 'Asia/Tokyo'), 2 * HOUR_MS)
        assert.equal(offsetAt(change, 'Asia/Tokyo'), 3 * HOUR_MS)
      }))

    it('follows the rule at the end of a file after its last change', () =>
      withSystem('2999a', ({ offsetAt }) => {
        const changes = ['2090-03-26T01:00Z', '2090-10-29T01:00Z'].map(Date.parse)
        const hours = changes.flatMap((ms) => [ms - 1, ms]).map((ms) => offsetAt(ms, 'Asia/Tokyo') / HOUR_MS)
        assert.deepEqual(hours, [2, 3, 3, 2])
      }))

    it('finds a zone by its former name, and leaves missing zones to the other sources', () =>
      withSystem('2999a', ({ offsetAt }) => {
        for (const zone of ['Asia/Kolkata', 'Asia/Calcutta'])
          assert.equal(offsetAt(WINTER, zone), 2 * HOUR_MS)
        assert.equal(offsetAt(WINTER, 'Asia/Kathmandu'), 5.75 * HOUR_MS)
      }))

    it('does not count if it is older, or cut off', async () => {
      const isIgnored = ({ offsetAt }: ZoneData): void =>
        assert.equal(offsetAt(WINTER, 'Asia/Tokyo'), 9 * HOUR_MS)
      await withSystem('2019a', isIgnored)
      for (const bytes of [0, 30, 500, -1]) await withSystem('2999a', isIgnored, bytes)
    })
  })
})
