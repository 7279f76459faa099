import { strict as assert } from 'node:assert'
import { layOut } from '../../../../apps/cli/layout/layout.ts'
import { readReport, type StatusReport } from '../../../../apps/cli/operating/report.ts'
import { reportView } from '../../../../apps/cli/operating/report-view.ts'
import { createScreen } from '../../../../apps/cli/operating/screen.ts'
import { drawFrame, pipeText } from '../../../../apps/cli/operating/top-frame.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { aRunningNetwork } from '../../../support/node/node-network.ts'

const SIZE = { columns: 80, rows: 24 }

/** The report of a node that waits for two others. */
async function aReport(): Promise<StatusReport> {
  const network = await aRunningNetwork(4)
  await network.stop(2)
  await network.stop(3)
  await network.run(12_000)
  const report = network.running.get(0)!.node.diagnostics()
  await network.stopAll()
  return readReport(utf8(JSON.stringify(report)))
}

describe('a frame of psephos top', () => {
  let report: StatusReport
  before(async () => {
    report = await aReport()
  })

  it('says first how the node is and whom it waits for, then who said what, who is there and what there is to do', () => {
    const text = pipeText(report)
    const places = [
      /^validator 1 of .*: not ready: progress, validators$/m,
      /^It waits: .*validator\s3\sand\svalidator\s4\sare\sstopped/ms,
      /^round of height \d+ +proposer/m,
      /^validator 3 .* silent$/m,
      /^pool: 0 transactions/m,
      /^elections: none$/m,
    ].map((part) => text.search(part))
    assert.ok(!places.includes(-1), text)
    assert.deepEqual(
      places,
      [...places].sort((a, b) => a - b),
    )
  })

  it('fits terminals of any size, and says what it leaves out', () => {
    for (const columns of [1, 20, 40, 80, 200])
      for (const rows of [1, 5, 24, 100]) {
        const lines = drawFrame(report, { columns, rows })
        const used = lines.reduce((sum, { length }) => sum + Math.max(1, Math.ceil(length / columns)), 0)
        assert.ok(used <= rows, `${used} rows for ${rows}`)
      }
    const validators = Array.from({ length: 25 }, () => report.validators).flat()
    assert.match(drawFrame({ ...report, validators }, SIZE).join('\n'), / down .*\n\(\d+ more lines.*\npool/)
  })

  it('shows all in 80 columns and 24 rows while two of four validators are down', () => {
    const text = drawFrame(report, SIZE).join('\n')
    assert.match(text, /^validator 4 +down .*^validator 2 +up .*^checks: progress failed/ms)
    assert.doesNotMatch(text, /more lines|there|.{81}/)
    assert.match(text, /^ {2}round \d+ of validator \d.*: validator 1 and validator 2 /m)
  })

  it('has its details in psephos status, which fits 80 columns and names the peers', () => {
    const text = layOut(
      reportView(report, [], () => 'Sparta'),
      SIZE,
    ).join('\n')
    assert.match(text, /^peer +height.*\n.*\nSparta /m)
    assert.doesNotMatch(text, /.{81}/)
  })

  it('keeps the command of a task whole', () => {
    const command = 'psephos trustee allow TheBridgeVote27 --home /var/lib/psephos/city'
    const tasks = [{ code: 'decryption', urgency: 'now', text: 'It waits.', command }] as const
    const text = drawFrame({ ...report, tasks }, { columns: 40, rows: 100 }).join(' ')
    assert.ok(text.includes(`To do now:   It waits.     ${command}`), text)
  })

  it('lets no name rule the terminal', () => {
    const text = drawFrame({ ...report, name: '\x1b[2J' }, SIZE).join('')
    assert.ok(!text.includes('\x1b'))
  })

  it('says that it is old when the node no longer answers', () => {
    assert.match(drawFrame(report, SIZE, 'it does not answer')[0] ?? '', /: no answer; .* old$/)
  })
})

describe('the screen of a command', () => {
  it('gives the terminal back as it was, once', () => {
    let written = ''
    const raw: boolean[] = []
    const input = {
      setRawMode: (on: boolean) => raw.push(on),
      on: () => {},
      off: () => {},
      resume: () => {},
      pause: () => {},
    }
    const output = {
      write: (text: string) => (written += text),
      on: () => {},
      off: () => {},
      columns: 0,
      rows: 0,
    }
    const listeners = process.listenerCount('exit')
    const screen = createScreen(input as never, output as never).open(
      () => {},
      () => {},
    )
    assert.deepEqual(screen.size(), { columns: 80, rows: 24 })
    screen.draw(['a', 'b'])
    screen.close()
    screen.close()
    screen.draw(['late'])
    assert.equal(written, '\x1b[?1049h\x1b[?25l\x1b[Ha\x1b[K\r\nb\x1b[K\x1b[J\x1b[?25h\x1b[?1049l')
    assert.deepEqual(raw, [true, false])
    assert.equal(process.listenerCount('exit'), listeners)
  })
})
