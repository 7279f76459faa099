/**
 * Lists what an operator must do. `psephos status`, `top` and `doctor`, the route `/status` and the metric
 * `psephos_operator_tasks` all show this list.
 *
 * The reader makes the list, from a node's report and from the files of a home. So tasks cost a daemon
 * nothing until it is asked, peers learn nothing about the home,
 * and a peer cannot choose a command that the operator is told to run.
 */
import { dirname } from 'node:path'
import { optionArgs, shell } from '../../../core/base/shell.ts'
import { durationText, listText } from '../../../core/base/text.ts'
import { applies } from '../../../core/ledger/protocol-version.ts'
import { formatShortBlockName } from '../../home/consent.ts'
import type { HomeNotes, NotedBackup } from '../../home/notes.ts'
import { buildPackageInstallCommand } from '../../home/service.ts'
import { NTP_WAIT_MS } from '../../safety/limits.ts'
import {
  DISCLOSURE_WARNING,
  describeCountPatience,
  describeRestoreMarkCause,
  SECOND_COUNT_WARNING,
} from '../../safety/trustee-advice.ts'
import type { WaitingDecryption } from '../../safety/trustee-decryptions.ts'
import { describeClosedPort } from '../../system/http/closed-port.ts'
import { CLOCK_HOLD_MS } from '../../system/limits.ts'
import type { Retirement } from '../tolerance/monitor.ts'
import { describeClockDoubt } from './checks.ts'
import { adviseOnConfinement, describeConfinement } from './confinement.ts'
import type { CopyReport } from './copies.ts'
import type { Diagnostics } from './diagnostics.ts'
import {
  BACKUP_AGE_MS,
  CERTIFICATE_LEFT,
  MAX_TASKS_OF_A_KIND,
  NIGHTLY_BACKUP_AGE_MS,
  URGENT_UPGRADE_MS,
} from './limits.ts'

export type OperatorTaskCode = keyof typeof RULES

/** `now` is worth waking the operator. */
export const URGENCIES = ['now', 'soon'] as const
export type TaskUrgency = (typeof URGENCIES)[number]

export interface OperatorTask {
  readonly code: OperatorTaskCode
  readonly urgency: TaskUrgency
  /** May quote names from the chain, so a terminal needs `oneLine`. */
  readonly text: string
  readonly command: string
}

/** The facts in the files of a home (`home-facts.ts`). */
export interface HomeFacts {
  readonly directory: string
  readonly name: string
  readonly peerId?: string | undefined
  /** The command that stops the node, if psephos knows how it is run. */
  readonly stop?: string | undefined
  readonly waiting: readonly Pick<
    WaitingDecryption,
    'election' | 'name' | 'kind' | 'reason' | 'cause' | 'isEarly' | 'isRevealing' | 'until' | 'missing'
  >[]
  readonly damage?: HomeNotes['damage'] | undefined
  readonly backup?: HomeNotes['backup'] | undefined
  /** Whether the last good backup has certainly been deleted or moved. */
  readonly isBackupGone?: boolean
  /** The noted backups that are not known to be gone, the oldest first. */
  readonly keptBackups?: readonly NotedBackup[]
  /** The paths of the databases and WALs that a repair has set aside. */
  readonly setAside?: readonly string[]
  /** The folder for backups that `psephos setup` was given. */
  readonly backupFolder?: string | undefined
  /** When a key or the checkpoint last changed. Absent if the home has nothing that needs a backup. */
  readonly changedAt?: number | undefined
  /** Whether a rotation has added keys to the home. */
  readonly hasLaterKeys?: boolean
  readonly certificate?: HomeNotes['certificate'] | undefined
  /** The result of the web server's last start. */
  readonly confinement?: HomeNotes['confinement'] | undefined
  /** The settings that have changed since the node took them. */
  readonly outdatedSettings?: readonly string[]
}

export type NodeFacts = Pick<
  Diagnostics,
  | 'name'
  | 'peerId'
  | 'role'
  | 'height'
  | 'blockId'
  | 'isCatchingUp'
  | 'protocol'
  | 'motions'
  | 'situations'
  | 'validators'
  | 'faults'
  | 'liveCopies'
  | 'awaitsConsent'
  | 'patienceMs'
  | 'nearLimits'
  | 'disposals'
  | 'nextDisposal'
  | 'retirement'
  | 'rotation'
>

interface Facts {
  readonly home: HomeFacts | undefined
  /** The report of the operator's own node. */
  readonly node: NodeFacts | undefined
  /** The report of any node of the network. */
  readonly network: NodeFacts | undefined
  readonly now: number
  /** The option `--home` of a command. */
  readonly atHome: readonly string[]
}

/** Tasks of one kind. `listOperatorTasks` adds their code. */
type Tasks = readonly Omit<OperatorTask, 'code'>[]

const RULES = {
  decryption: listDecryptionApprovalTasks,
  damage: listDamageTasks,
  clock: listClockTasks,
  port: listPortTasks,
  certificate: listTlsCertificateTasks,
  recovery: listRecoveryTasks,
  keys: listRotationTasks,
  backup: listBackupTasks,
  'old-backups': listOldBackupTasks,
  copy: listLiveCopyTasks,
  release: listInstallReleaseTasks,
  motion: listMotionTasks,
  disposal: listDisposalTasks,
  protocol: listOutdatedProtocolTasks,
  limit: listLifetimeLimitTasks,
  retired: listRetirementTasks,
  log: listDroppedLogTasks,
  visitors: listRefusedVisitorTasks,
  restart: listRestartTasks,
  confinement: listConfinementTasks,
} satisfies Record<string, (facts: Facts) => Tasks>

/** The kinds of task, in the order of the list. */
export const TASK_CODES = Object.keys(RULES) as readonly OperatorTaskCode[]

/** Lists the tasks. If the report is not of the home's own node, only its facts about the network count. */
export function listOperatorTasks(
  report: NodeFacts | undefined,
  home: HomeFacts | undefined,
  now: number,
): readonly OperatorTask[] {
  const node = report !== undefined && (home === undefined || isOwnReport(home, report)) ? report : undefined
  const facts = { home, node, network: report, now, atHome: optionArgs('--home', home?.directory ?? 'DIR') }
  return TASK_CODES.flatMap((code) => RULES[code](facts).map((task) => ({ code, ...task })))
}

export function isOwnReport({ peerId, name }: HomeFacts, report: NodeFacts): boolean {
  return peerId === undefined ? name === report.name : peerId === report.peerId
}

function listDecryptionApprovalTasks({ home, now, atHome }: Facts): Tasks {
  return (home?.waiting ?? []).map((waiting) => ({
    urgency: waiting.isEarly || waiting.until !== undefined ? 'soon' : 'now',
    text: describeWaitingDecryption(waiting, now) + (waiting.isRevealing ? ` ${DISCLOSURE_WARNING}` : ''),
    command: shell`psephos trustee allow ${waiting.election} ${atHome}`,
  }))
}

function describeWaitingDecryption(waiting: HomeFacts['waiting'][number], now: number): string {
  const { name, kind, reason, cause, isEarly } = waiting
  if (reason === 'missing-validator')
    return `A decryption for "${name}" ${describeCountPatience(waiting, now)}`
  if (kind === 'ceremony')
    return (
      `The key ceremony of "${name}" waits for your permission, because an earlier release began it. ` +
      'Do not allow it if the election has ever opened.'
    )
  if (reason === 'no-copy')
    return (
      `A decryption for "${name}" waits until the live copy has its block. Start the copy. Give your ` +
      `permission only if the copy is lost. ${SECOND_COUNT_WARNING}`
    )
  if (kind === 'tickets') {
    const why = reason === 'restored' ? describeRestoreMarkCause(cause) : 'a registrar has a successor'
    return `Striking off the paper voters of "${name}" waits for your permission, because ${why}.`
  }

  const waits = `The result of "${name}" ${isEarly ? 'will wait' : 'waits'} for your permission, because`
  if (reason === 'weights') return `${waits} of a small subtotal.`
  return reason === 'restored'
    ? `${waits} ${describeRestoreMarkCause(cause)}. ${SECOND_COUNT_WARNING}`
    : `${waits} few voters have voted.`
}

function formatStopNodeAdvice(home: HomeFacts | undefined): string {
  return home?.stop === undefined ? 'Stop the node first.' : `Stop the node first: ${home.stop}`
}

function usableBackupOf(home: HomeFacts | undefined): NotedBackup | undefined {
  return home?.isBackupGone ? undefined : home?.backup?.good
}

function listDamageTasks({ home, now, atHome }: Facts): Tasks {
  const failed = home?.backup?.failed
  const damage = home?.damage
  const askForRepair = (found: string, backup?: string): Tasks => {
    const command = shell`psephos repair ${atHome} ${optionArgs('--backup', backup)}`
    return [{ urgency: 'now', text: `${found} ${formatStopNodeAdvice(home)}`, command }]
  }

  const found = damage && `The node found damage ${durationText(now - damage.at)} ago in`
  if (damage?.table !== undefined) {
    const effect = 'It fetches damaged blocks from its peers, but stops once it must rewrite that file.'
    return askForRepair(
      `${found} the file ${damage.table} of its database. ${effect}`,
      usableBackupOf(home)?.place,
    )
  }

  const [first, ...others] = damage?.blocks ?? []
  if (first !== undefined) {
    const blocks = `block ${first}${others.length > 0 ? ` and ${others.length} more` : ''}`
    const advice = 'It asks its peers for a sound copy. Repair it only if this task stays for a minute.'
    return askForRepair(`${found} ${blocks}. ${advice}`, usableBackupOf(home)?.place)
  }

  if (failed?.isDamage)
    return askForRepair(
      `A backup found damage ${durationText(now - failed.at)} ago: ${endWithFullStop(failed.reason)} ` +
        'If the node has fetched the damaged blocks since, a new backup ends this task. Otherwise repair it.',
    )

  if (damage?.uuid === undefined) return []
  const election = `the ended election "${damage.name}" (${damage.uuid})`
  return askForRepair(`${found} ${election}, and cannot serve its receipts or its archive.`)
}

function listClockTasks({ node, atHome }: Facts): Tasks {
  const { clockDoubt: doubt, clockJump: jump } = node?.faults ?? {}
  const confirm = shell`psephos confirm-clock ${atHome}`
  if (doubt !== undefined) {
    const isNtp = doubt.reason === 'ntp'
    const advice = isNtp
      ? `It waits for NTP for at most ${durationText(NTP_WAIT_MS)}.`
      : 'Correct the wrong clock (timedatectl set-ntp true), and the node goes on by itself.'
    const text = `For now, ${describeClockDoubt(doubt)}. ${advice} Only if this machine's clock is right, confirm it:`
    return [{ urgency: isNtp ? 'soon' : 'now', text, command: confirm }]
  }

  if (jump === undefined) return []
  const distance = `${durationText(Math.abs(jump.byMs))} ${jump.byMs > 0 ? 'forward' : 'back'}`
  const jumped = `The clock of this machine has jumped ${distance}.`
  if (!jump.isHeld) {
    const text = `${jumped} Check the time, and find out what has set it.`
    return [{ urgency: 'soon', text, command: 'timedatectl' }]
  }
  const text =
    `${jumped} The node believes that after ${durationText(CLOCK_HOLD_MS)}. If the time is wrong, correct ` +
    'it or stop the node now, because elections could close early. Only if it is right, confirm it:'
  return [{ urgency: 'now', text, command: confirm }]
}

function listPortTasks({ node, atHome }: Facts): Tasks {
  return (node?.faults?.closedPorts ?? []).slice(0, MAX_TASKS_OF_A_KIND).map((closed) => ({
    urgency: closed.setting === 'httpListen' ? 'soon' : 'now',
    text: `The node keeps trying, but ${describeClosedPort(closed)}.`,
    command:
      closed.code === 'EADDRINUSE'
        ? shell`ss -ltnp sport eq ${closed.port}`
        : shell`psephos doctor ${atHome}`,
  }))
}

function listDroppedLogTasks({ node }: Facts): Tasks {
  const dropped = node?.faults?.droppedLogLines
  if (dropped === undefined) return []
  const text =
    `The node has dropped ${dropped.count} of its log lines, the last one ${durationText(dropped.agoMs)} ` +
    "ago. Make room on the log's disk, or restart the program that reads the log."
  return [{ urgency: 'soon', text, command: 'df -h' }]
}

function listRefusedVisitorTasks({ node, atHome }: Facts): Tasks {
  const { refusedVisitors: refused, isShortOfFiles } = node?.faults ?? {}
  if (refused === undefined) return []
  const advice = isShortOfFiles
    ? "Raise the node's limit of open files to 16384 (LimitNOFILE or ulimit -n), and restart it."
    : 'If few people are voting, block the flood in the firewall. Otherwise serve the pages on more nodes.'
  const text =
    `The pages had no room for ${refused.count} of their connections, the last one ` +
    `${durationText(refused.agoMs)} ago. ${advice}`
  return [{ urgency: 'soon', text, command: shell`psephos doctor ${atHome}` }]
}

function listRestartTasks({ home, node, atHome }: Facts): Tasks {
  if (node === undefined || !home?.outdatedSettings?.length) return []
  const text = `The node still has its old settings for ${listText(home.outdatedSettings)}. Restart it, once this succeeds:`
  return [{ urgency: 'soon', text, command: shell`psephos status --can-stop ${atHome}` }]
}

/** A practice network and a node without keys have nothing to protect. Other systems than Linux have no cure. */
function listConfinementTasks({ home, node }: Facts): Tasks {
  if (node === undefined || home?.changedAt === undefined) return []
  const { confinement, directory } = home
  if (confinement?.isConfined !== false || confinement.reason === 'other-system') return []

  const { advice, command } = adviseOnConfinement(confinement, directory)
  const text = `The web server is ${describeConfinement(confinement)}. A flaw in it could expose the keys. ${advice}`
  return [{ urgency: 'soon', text, command }]
}

/** Returns undefined if the certificate has enough time left. */
export function rateTlsRenewalUrgency(
  { beginsAt, expiresAt }: NonNullable<HomeNotes['certificate']['served']>,
  now: number,
): TaskUrgency | undefined {
  return URGENCIES.find((urgency) => {
    const { share, ms } = CERTIFICATE_LEFT[urgency]
    return expiresAt - now < Math.min(share * (expiresAt - beginsAt), ms)
  })
}

function listTlsCertificateTasks({ home, now, atHome }: Facts): Tasks {
  const { served, problem } = home?.certificate ?? {}
  const command = shell`psephos doctor ${atHome}`
  const cause =
    problem &&
    `The node gets no new one: ${endWithFullStop(problem.reason)} What to do: ${endWithFullStop(problem.advice)}`
  if (served === undefined) {
    const text = `The pages have no certificate, so voters cannot open them. ${cause}`
    return cause === undefined ? [] : [{ urgency: 'now', text, command }]
  }

  const urgency = rateTlsRenewalUrgency(served, now)
  if (urgency === undefined && cause === undefined) return []
  const leftMs = served.expiresAt - now
  const state =
    leftMs > 0
      ? `The certificate of the pages expires in ${durationText(leftMs)}.`
      : `The certificate of the pages expired ${durationText(-leftMs)} ago, so voters cannot open them.`
  return [{ urgency: urgency ?? 'soon', text: `${state} ${cause ?? 'Renew it.'}`, command }]
}

function endWithFullStop(text: string): string {
  return text.endsWith('.') ? text : `${text}.`
}

function listBackupTasks({ home, node, now, atHome }: Facts): Tasks {
  if (node?.retirement?.count === 0) return []

  const good = usableBackupOf(home)
  const keyless = home?.backup?.keyless
  // A key that has come back is newer than the backup without it.
  if (good !== undefined && keyless !== undefined && keyless.at > Math.max(good.at, home?.changedAt ?? 0)) {
    const text =
      `The last backup lacks a key that ${good.place} has. Stop the node, and take the key from there. ` +
      'If you have removed it on purpose, delete the backups that have it, and make a new one.'
    return [{ urgency: 'soon', text, command: shell`psephos repair ${atHome} --backup ${good.place}` }]
  }

  if (home?.changedAt === undefined) return []
  const text = describeBackupProblem(home, home.changedAt, now)
  if (text === undefined) return []
  const folder = home.backup?.good === undefined ? home.backupFolder : dirname(home.backup.good.place)
  return [{ urgency: 'soon', text, command: shell`psephos backup ${atHome} --into ${folder ?? 'FOLDER'}` }]
}

function describeBackupProblem(
  { backup, backupFolder, isBackupGone }: HomeFacts,
  changedAt: number,
  now: number,
): string | undefined {
  const { good, failed } = backup ?? {}
  // A damaged home must be repaired before it can have a backup.
  if (failed?.isDamage === true) return undefined
  if (failed !== undefined)
    return `The last backup failed ${durationText(now - failed.at)} ago: ${endWithFullStop(failed.reason)}`
  if (good === undefined)
    return `This home has no checked backup.${backupFolder ? '' : ' Choose a FOLDER on another disk.'}`
  if (isBackupGone) return `The last checked backup is no longer in ${good.place}.`
  if (changedAt > good.at) return 'The validators or the keys have changed since the last backup.'

  const ageMs = now - good.at
  const age = `The last checked backup is ${durationText(ageMs)} old.`
  if (backupFolder === undefined) return ageMs > BACKUP_AGE_MS ? age : undefined
  return ageMs > NIGHTLY_BACKUP_AGE_MS ? `${age} Find out why last night's backup did not run.` : undefined
}

function listOldBackupTasks({ home, network, atHome }: Facts): Tasks {
  const disposals = network?.disposals ?? 0
  const tasks: Tasks[number][] = []
  const places = (home?.keptBackups ?? [])
    .filter(({ height, erased = 0 }) => height > 0 && erased < disposals)
    .map(({ place }) => place)
  if (places[0] !== undefined) {
    const text =
      `These backups can still hold disposed elections or removed files: ${listText(places)}. Nightly backups ` +
      'with --keep replace them in time. Otherwise make a new backup, and then delete them and their copies.'
    tasks.push({
      urgency: 'soon',
      text,
      command: shell`psephos backup ${atHome} --into ${dirname(places[0])}`,
    })
  }

  if (disposals > 0 && home?.setAside?.length) {
    const text =
      'What a repair has set aside can hold disposed records. Delete it, unless it is evidence of a fork, or ' +
      'the node still lacks blocks:'
    tasks.push({ urgency: 'soon', text, command: shell`rm -r ${home.setAside}` })
  }
  return tasks
}

function listDisposalTasks({ node, now, atHome }: Facts): Tasks {
  if (node?.role !== 'validator' || node.nextDisposal === undefined) return []

  const { uuid, name, dueAt, others } = node.nextDisposal
  const when = dueAt > now ? `in ${durationText(dueAt - now)}` : 'now'
  const text =
    `The ballots, rolls and files of "${name}" will be deleted ${when}.` +
    (others > 0 ? ` The disposal of ${others} more is scheduled.` : '') +
    ' If they are still needed, for example in court, `psephos governance hold` stops it.'
  return [{ urgency: 'soon', text, command: shell`psephos election show ${uuid} ${atHome}` }]
}

function listLiveCopyTasks({ node, atHome }: Facts): Tasks {
  const failing = (node?.liveCopies ?? []).filter(({ state }) => state !== 'following')
  return failing.slice(0, MAX_TASKS_OF_A_KIND).map(({ peerId, state }) => {
    const [fault, advice] = describeCopyFault(state)
    const text =
      `The live copy ${peerId} ${fault}. New ballots would be lost with this disk, and results wait for ` +
      `the copy. ${advice} Then check it:`
    return { urgency: 'now', text, command: shell`psephos status ${atHome}` }
  })
}

function describeCopyFault(state: CopyReport['state']): readonly [fault: string, advice: string] {
  if (state === 'other-chain')
    return ['has another chain', 'Keep both homes, and see docs/guides/recovery.md.']
  if (state === 'silent')
    return ['does not answer', 'Start it. If it is lost, replace it under peers in node.yaml.']
  return ['lacks blocks', 'If it does not catch up, read its log.']
}

function listRecoveryTasks({ node, atHome }: Facts): Tasks {
  if (node?.awaitsConsent === true) {
    const block = formatShortBlockName(node.height, node.blockId)
    const command = shell`psephos repair ${atHome} --confirm-block ${block}`
    const why =
      node.patienceMs === undefined
        ? `The validator signs nothing, because it cannot prove that block ${block} is the last one.`
        : `The validator goes on by itself after block ${block} in ${durationText(node.patienceMs)}.`
    const text =
      `${why} If another machine runs this validator, stop this one. Otherwise start every other node that ` +
      'still has a disk, and compare the last blocks by telephone. Only if none has a later one:'
    return [{ urgency: node.patienceMs === undefined ? 'now' : 'soon', text, command }]
  }

  if (node?.patienceMs !== undefined || !node?.situations.some(({ code }) => code === 'restored')) return []
  const text = 'The validator has no vote yet, because its home was restored. If this lasts, look again:'
  return [{ urgency: 'now', text, command: shell`psephos status ${atHome}` }]
}

function listInstallReleaseTasks({ node }: Facts): Tasks {
  const upgrade = node?.protocol.upgrade
  if (upgrade === undefined || upgrade.isKnown) return []
  const { version, from, aboutMs } = upgrade
  const text =
    `The node will stop before height ${from}, in about ${durationText(aboutMs)}. ` +
    `Install a release that knows protocol version ${version}, and restart the node.`
  const urgency = aboutMs < URGENT_UPGRADE_MS ? 'now' : 'soon'
  return [{ urgency, text, command: buildPackageInstallCommand() }]
}

function listMotionTasks({ node, atHome }: Facts): Tasks {
  const awaited = (node?.motions ?? []).filter(({ isAwaited }) => isAwaited)
  return awaited.slice(0, MAX_TASKS_OF_A_KIND).map(({ proposer, until }) => ({
    urgency: 'soon',
    text: `A motion of ${proposer} waits for your decision. Undecided, it lapses after height ${until}.`,
    command: shell`psephos governance list ${atHome}`,
  }))
}

function listLifetimeLimitTasks({ node, network, atHome }: Facts): Tasks {
  if (network === undefined || network.isCatchingUp) return []
  const { version, upgrade } = network.protocol
  const isUpgrading = upgrade !== undefined || network.motions?.some(({ kind }) => kind === 'upgrade')
  const askForMotion = (text: string, motion: readonly string[] | undefined): Tasks[number] => {
    const command = motion && node?.role === 'validator' ? ['propose', ...motion] : ['list']
    return { urgency: 'soon', text, command: shell`psephos governance ${command} ${atHome}` }
  }

  return (network.nearLimits ?? []).slice(0, MAX_TASKS_OF_A_KIND).map(({ limit, name, used, max }) => {
    if (limit === 'amendments')
      return askForMotion(
        `The validators have made ${used} of ${max} possible amendments. Protocol version 6 allows more.`,
        isUpgrading ? undefined : ['upgrade', '--protocol', `${version + 1}`],
      )
    return askForMotion(
      `The administrator ${name} has used ${Math.floor((100 * used) / max)}% of the room that one key has ` +
        'for elections. The validators must admit the card of a new key, between two elections.',
      ['join', 'CARD', ...optionArgs('--in-place-of', name)],
    )
  })
}

function formatElections({ count, elections }: Retirement): string {
  const names = elections.map(({ name, uuid }) => `"${name}" (${uuid})`)
  return listText(count > names.length ? [...names, `${count - names.length} more`] : names)
}

function listRotationTasks({ node, home, atHome }: Facts): Tasks {
  const rotation = node?.rotation
  const task = (text: string, command: string, urgency: TaskUrgency = 'soon'): Tasks => [
    { urgency, text, command: shell`psephos ${command.split(' ')} ${atHome}` },
  ]
  const isUnknownToNode = home?.hasLaterKeys && node?.role === 'validator' && !node.isCatchingUp
  if (rotation?.step === 'unproposed' || (rotation === undefined && isUnknownToNode))
    return task(
      'The new keys have no open motion, so the old ones stay. Go on, or see psephos keys retire:',
      'keys rotate',
    )
  if (rotation === undefined) return []

  const { step, from, count } = rotation
  if (step === 'missing') {
    const text =
      'The validators have given this node new keys, but its home lacks them. Delete no backup. Stop the node, ' +
      'and restore the newest backup. Only if no backup has the keys, make others:'
    return task(text, 'keys rotate', 'now')
  }
  if (step === 'proposed')
    return task(`The new keys wait for the other validators' approvals.`, 'governance list')
  if (step === 'decided')
    return task(`The node changes to its new keys by height ${from}. Keep it running.`, 'governance list')
  return count > 0
    ? task(
        `The new keys are in use. The old ones are needed to count ${formatElections(rotation)}.`,
        'keys retire',
      )
    : task('The new keys are in use. Destroy the old ones once no result can be contested:', 'keys retire')
}

function listRetirementTasks({ node, atHome }: Facts): Tasks {
  if (node?.retirement === undefined) return []
  const [first] = node.retirement.elections
  if (first === undefined) {
    const text =
      'This node has left the network, and no election needs its key. Stop it, and delete its directory and ' +
      'all its backups. First check that no other node needs it as a link, or for its history:'
    return [{ urgency: 'soon', text, command: shell`psephos status --can-stop ${atHome}` }]
  }

  const all = formatElections(node.retirement)
  const text = `This node has left the network. Keep it running, because its key is needed to count ${all}.`
  return [{ urgency: 'soon', text, command: shell`psephos election show ${first.uuid} ${atHome}` }]
}

function listOutdatedProtocolTasks({ node, network, atHome }: Facts): Tasks {
  // A node that catches up reports a version of the past.
  if (network === undefined || network.isCatchingUp) return []
  const { version, upgrade, knownTo } = network.protocol
  const decided = upgrade?.version ?? version
  const isTooOld = !applies('secrecy', decided)
  if (!isTooOld && (decided >= knownTo || node?.role !== 'validator')) return []

  const why = isTooOld
    ? 'is too old for clerks to draft elections with this release'
    : `lacks the protections of version ${knownTo}, which CHANGELOG.md lists`
  const advise = (advice: string, command = ['list']): Tasks => [
    {
      urgency: 'soon',
      text: `Protocol version ${version} ${why}. ${advice}`,
      command: shell`psephos governance ${command} ${atHome}`,
    },
  ]

  // The ledger takes a motion only for the version after the present one.
  if (upgrade !== undefined)
    return advise(`Version ${upgrade.version} begins at height ${upgrade.from}, and needs a further upgrade.`)
  if (network.motions?.some(({ kind }) => kind === 'upgrade'))
    return advise('An upgrade waits for approvals.')
  if (node?.role !== 'validator') return advise('Ask the validators to upgrade.')
  const lacking = node.validators
    .filter((validator) => (validator.knownTo ?? knownTo) <= version)
    .map(({ name }) => name)
  if (lacking.length > 0) return advise(`First ask ${listText(lacking)} to install a newer release.`)
  return advise('Propose the next version.', ['propose', 'upgrade', '--protocol', `${version + 1}`])
}
