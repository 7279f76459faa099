import { strict as assert } from 'node:assert'
import { taskLines } from '../../../../../apps/cli/operating/report-text.ts'
import { NEWEST_VERSION } from '../../../../../core/ledger/protocol-version.ts'
import { buildPackageInstallCommand } from '../../../../../node/home/service.ts'
import {
  BACKUP_AGE_MS,
  MAX_TASKS_OF_A_KIND,
  NIGHTLY_BACKUP_AGE_MS,
  URGENT_UPGRADE_MS,
} from '../../../../../node/monitoring/health/limits.ts'
import {
  type HomeFacts,
  listOperatorTasks,
  type NodeFacts,
  type OperatorTask,
} from '../../../../../node/monitoring/health/operator-tasks.ts'
import { aPresence } from '../../../../support/node/vitals.ts'

const DAY_MS = 86_400_000
const NOW = 1000 * DAY_MS
const GOOD = { at: NOW - DAY_MS, height: 90, place: '/mnt/backups/monday' }
const PROBLEM = { reason: 'port 80 is closed', advice: 'open it' }

const validators = (length: number): NodeFacts['validators'] =>
  Array.from({ length }, (_, index) => ({ ...aPresence(index), publicKey: '' }))

const NODE: NodeFacts = {
  name: 'city',
  peerId: 'own',
  role: 'validator',
  height: 100,
  blockId: '3fa29c1e'.padEnd(64, '0'),
  isCatchingUp: false,
  protocol: { version: NEWEST_VERSION, knownTo: NEWEST_VERSION },
  situations: [],
  motions: [],
  liveCopies: [],
  nearLimits: [],
  validators: validators(4),
}
const HOME: HomeFacts = {
  directory: '/srv/city',
  name: 'city',
  peerId: 'own',
  waiting: [],
  backup: { good: GOOD },
  changedAt: 0,
}

type Changes = Partial<NodeFacts> & { readonly home?: Partial<HomeFacts> }

const tasks = ({ home, ...node }: Changes): readonly OperatorTask[] =>
  listOperatorTasks({ ...NODE, ...node }, { ...HOME, ...home }, NOW)

const waiting = (reason: 'restored' | 'few-voters' | 'no-copy', name = 'The bridge'): Changes => ({
  home: { waiting: [{ election: 'TheBridgeVote27', name, kind: 'tally', reason }] },
})
const EARLY: Changes = {
  home: { waiting: [{ ...waiting('restored').home!.waiting![0]!, cause: 'copy-behind', isEarly: true }] },
}
const failed = (isDamage: boolean): Changes => ({
  home: { backup: { good: GOOD, failed: { at: NOW, isDamage, reason: 'it broke' } } },
})
const aged = (ageMs: number): Changes => ({ home: { backup: { good: { ...GOOD, at: NOW - ageMs } } } })
const certificate = (days: number, leftMs: number, problem?: typeof PROBLEM): Changes => {
  const served = { beginsAt: NOW + leftMs - days * DAY_MS, expiresAt: NOW + leftMs }
  return { home: { certificate: { served, problem } } }
}
const situation = (code: 'restored' | 'behind-journal', count: number): Changes => ({
  situations: [{ code, isWaiting: true, text: '' }],
  validators: validators(count),
})
const decided = (version: number, isKnown: boolean, aboutMs = DAY_MS): Changes => ({
  protocol: {
    version: version - 1,
    knownTo: 5,
    upgrade: { version, from: 900, blocksLeft: 1, aboutMs, isKnown },
  },
})
const motion = (isAwaited: boolean, kind: 'upgrade' | 'offices' = 'offices'): Changes => ({
  motions: [{ kind, proposer: 'University', until: 700, isAwaited }],
})
const nightly = (ageMs: number): Changes => ({ home: { ...aged(ageMs).home, backupFolder: '/mnt/backups' } })
const unconfined = (reason: 'filtered' | 'unproven' | 'other-system'): Changes => ({
  home: { confinement: { isConfined: false, reason, detail: '' } },
})
const faults = (some: Partial<NonNullable<NodeFacts['faults']>>): Changes => ({
  faults: { closedPorts: [], isShortOfFiles: false, ...some },
})
const AT_RISK: Changes = { protocol: { version: 3, knownTo: 5 } }

describe("the operator's tasks", () => {
  it('ask for no backup of a node that can be deleted', () => {
    const listCodes = (elections: readonly { uuid: string; name: string }[]): readonly string[] =>
      tasks({ home: { backup: undefined }, retirement: { count: elections.length, elections } }).map(
        ({ code }) => code,
      )
    assert.deepEqual(listCodes([{ uuid: 'TheBridgeVote27', name: 'The bridge' }]), ['backup', 'retired'])
    assert.deepEqual(listCodes([]), ['retired'])
  })

  it('begin one past each limit, and not at it', () => {
    const cases: readonly (readonly [string, Changes])[] = [
      ['', {}],
      ['decryption now', waiting('few-voters')],
      ['decryption soon', EARLY],
      ['damage now', failed(true)],
      ['damage now', { home: { damage: { at: NOW, uuid: 'TheBridgeVote27', name: 'The bridge' } } }],
      ['backup soon', failed(false)],
      ['backup soon', { home: { backup: undefined } }],
      ['', { home: { backup: undefined, changedAt: undefined } }],
      ['', aged(BACKUP_AGE_MS)],
      ['backup soon', aged(BACKUP_AGE_MS + 1)],
      ['', { home: { changedAt: GOOD.at } }],
      ['backup soon', { home: { changedAt: GOOD.at + 1 } }],
      [
        'disposal soon',
        { nextDisposal: { uuid: 'TheBridgeVote27', name: 'Bridge', dueAt: NOW + DAY_MS, others: 1 } },
      ],
      ['', { disposals: 0, home: { keptBackups: [GOOD] } }],
      ['old-backups soon', { disposals: 1, home: { keptBackups: [GOOD] } }],
      ['', { disposals: 1, home: { keptBackups: [{ ...GOOD, erased: 1 }] } }],
      ['old-backups soon', { disposals: 2, home: { keptBackups: [{ ...GOOD, erased: 1 }] } }],
      ['', { home: { setAside: ['/srv/city/data/chain.set-aside-1'] } }],
      ['old-backups soon', { disposals: 1, home: { setAside: ['/srv/city/data/chain.set-aside-1'] } }],
      ['', { home: { certificate: {} } }],
      ['certificate now', { home: { certificate: { problem: PROBLEM } } }],
      ['certificate soon', certificate(90, 30 * DAY_MS, PROBLEM)],
      ['', certificate(90, 14 * DAY_MS)],
      ['certificate soon', certificate(90, 14 * DAY_MS - 1)],
      ['certificate soon', certificate(90, 3 * DAY_MS)],
      ['certificate now', certificate(90, 3 * DAY_MS - 1)],
      ['', certificate(6, DAY_MS)],
      ['certificate soon', certificate(6, DAY_MS - 1)],
      ['certificate soon', certificate(6, DAY_MS / 4)],
      ['certificate now', certificate(6, DAY_MS / 4 - 1)],
      ['recovery now', situation('restored', 4)],
      ['recovery now', { awaitsConsent: true }],
      ['', situation('behind-journal', 4)],
      ['', decided(7, true, 0)],
      ['release soon', decided(7, false, URGENT_UPGRADE_MS)],
      ['release now', decided(7, false, URGENT_UPGRADE_MS - 1)],
      ['motion soon', motion(true)],
      ['', motion(false)],
      ['protocol soon', decided(3, true)],
      ['protocol soon', decided(4, true)],
      ['protocol soon', { ...decided(4, true), role: 'observer' }],
      ['', nightly(NIGHTLY_BACKUP_AGE_MS)],
      ['backup soon', nightly(NIGHTLY_BACKUP_AGE_MS + 1)],
      ['', faults({ isShortOfFiles: true })],
      ['port now', faults({ closedPorts: [{ setting: 'pages.listen', port: 443, code: 'EACCES' }] })],
      ['port soon', faults({ closedPorts: [{ setting: 'httpListen', port: 9700, code: 'EADDRINUSE' }] })],
      ['clock now', faults({ clockJump: { byMs: DAY_MS, isHeld: true } })],
      ['clock soon', faults({ clockJump: { byMs: -DAY_MS, isHeld: false } })],
      ['', { liveCopies: [{ peerId: 'copy', state: 'following' }] }],
      ['copy now', { liveCopies: [{ peerId: 'copy', state: 'behind' }] }],
      ['limit soon', { nearLimits: [{ limit: 'amendments', used: 384, max: 512 }] }],
      ['limit soon', { nearLimits: [{ limit: 'places', name: 'Clerk', used: 50_000, max: 65_536 }] }],
      ['log soon', faults({ droppedLogLines: { count: 1, agoMs: 0 } })],
      ['visitors soon', faults({ refusedVisitors: { count: 1, agoMs: 0 } })],
      ['', { home: { confinement: { isConfined: true } } }],
      ['confinement soon', unconfined('filtered')],
      ['confinement soon', unconfined('unproven')],
      ['', unconfined('other-system')],
      // A practice network, or a node without keys.
      ['', { home: { ...unconfined('filtered').home, changedAt: undefined } }],
      ['', { ...AT_RISK, isCatchingUp: true }],
    ]
    for (const [expected, changes] of cases) {
      const found = tasks(changes).map(({ code, urgency }) => `${code} ${urgency}`)
      assert.equal(found.join(), expected, JSON.stringify(changes))
    }
  })

  it('ask validators and observers for a protocol version that clerks can use', () => {
    for (let version = 1; version <= NEWEST_VERSION; version++) {
      const protocol = { version, knownTo: NEWEST_VERSION }
      assert.equal(tasks({ protocol }).length > 0, version < NEWEST_VERSION)
      assert.equal(tasks({ protocol, role: 'observer' }).length > 0, version < 7)
    }
    const lacking = { ...NODE.validators[1]!, name: 'University', knownTo: 3 }
    assert.match(tasks({ ...AT_RISK, validators: [lacking] })[0]!.text, /First ask University to install/)
  })

  it('give a command that can run, with all that is known filled in', () => {
    const cases: readonly (readonly [string, Changes])[] = [
      ['trustee allow TheBridgeVote27 --home /srv/city', waiting('restored')],
      ['backup --home /srv/city --into /mnt/backups', failed(false)],
      ["backup --home 'Ann'\\''s $HOME' --into FOLDER", { home: { directory: "Ann's $HOME", backup: {} } }],
      [
        'repair --home /srv/city --confirm-block 100-3fa29c1e',
        { ...situation('restored', 1), awaitsConsent: true },
      ],
      [
        'status --home /srv/city',
        { ...situation('restored', 1), liveCopies: [{ peerId: '', state: 'following' }] },
      ],
      ['status --home /srv/city', situation('restored', 4)],
      ['governance propose upgrade --protocol 4 --home /srv/city', AT_RISK],
      ['governance list --home /srv/city', { ...AT_RISK, role: 'observer' }],
      ['governance list --home /srv/city', { ...AT_RISK, ...motion(false, 'upgrade') }],
      ['governance list --home /srv/city', decided(3, true)],
    ]
    for (const [expected, changes] of cases) assert.equal(tasks(changes)[0]?.command, `psephos ${expected}`)
  })

  it('install a release in the way in which this one was installed', () => {
    assert.match(tasks(decided(6, false))[0]!.command, /^npm install/)
    assert.match(buildPackageInstallCommand('file:///usr/lib/psephos/dist/program/main.js'), /^apt install/)
  })

  it('give for a near limit only a command that the network takes now', () => {
    const amendments: Changes = {
      protocol: { version: 5, knownTo: 6 },
      nearLimits: [{ limit: 'amendments', used: 384, max: 512 }],
    }
    const places: Changes = { nearLimits: [{ limit: 'places', name: 'Town clerk', used: 3, max: 4 }] }
    const cases: readonly (readonly [string, Changes])[] = [
      ['propose upgrade --protocol 6', amendments],
      ['list', { ...amendments, role: 'observer' }],
      ['list', { ...amendments, ...motion(false, 'upgrade') }],
      ['list', { ...amendments, ...decided(7, true) }],
      ['propose join CARD --in-place-of "Town clerk"', places],
      ['list', { ...places, role: 'observer' }],
    ]
    for (const [expected, changes] of cases) {
      const task = tasks(changes).find(({ code }) => code === 'limit')
      assert.equal(task?.command, `psephos governance ${expected} --home /srv/city`)
    }
  })

  it('say what to mind before the command', () => {
    const cases: readonly (readonly [RegExp, Changes])[] = [
      [/restored.*\. Do not allow it if a count of this election may have begun/, waiting('restored')],
      [/will wait for your permission, because the live copy lacked blocks/, EARLY],
      [/because few voters have voted\.$/, waiting('few-voters')],
      [/it broke\. If .* a new backup ends this task\. .* Stop the node first\.$/, failed(true)],
      [/If this lasts, look again:$/, situation('restored', 1)],
      [/first: kill 7$/, { home: { ...failed(true).home, stop: 'kill 7' } }],
      [/Start the copy\. .* may have begun/, waiting('no-copy')],
      [/University .* lapses after height 700\.$/, motion(true)],
      [/expired 2 days ago, .*port 80 is closed\. .*open it\.$/, certificate(90, -2 * DAY_MS, PROBLEM)],
    ]
    for (const [expected, changes] of cases) assert.match(tasks(changes)[0]?.text ?? '', expected)
  })

  it("take only the network's risks from the report of another node", () => {
    const other = {
      ...AT_RISK,
      ...motion(true),
      ...situation('restored', 4),
      ...failed(true),
      peerId: 'other',
    }
    assert.deepEqual(
      tasks(other).map(({ command }) => command),
      ['psephos repair --home /srv/city', 'psephos governance list --home /srv/city'],
    )
  })

  it('stay few if a report names too many motions', () => {
    const motions = Array.from({ length: MAX_TASKS_OF_A_KIND + 1 }, () => motion(true).motions![0]!)
    assert.equal(tasks({ motions }).length, MAX_TASKS_OF_A_KIND)
  })

  it('are printed by urgency, and no name can add a line', () => {
    const lines = taskLines(tasks({ ...motion(true), ...waiting('few-voters', 'A\n    rm file') })).join('\n')
    assert.match(
      lines,
      /^To do now:\n {2}\S.*\n {4}psephos trustee .*\nTo do soon:\n {2}\S.*\n {4}psephos .*$/,
    )
  })
})
