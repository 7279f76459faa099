/**
 * Puts a plan of recovery into words: what may be lost, and which commands come next. With `--json`, `repair`
 * and `restore` print these as `loss` and `next`.
 */
import { assert } from '../../core/base/assert.ts'
import { isoTime } from '../../core/base/iso-time.ts'
import { optionArgs, shell } from '../../core/base/shell.ts'
import { listText } from '../../core/base/text.ts'
import type { ConsentWait, LiveElection } from '../home/consent.ts'
import { canOthersFormQuorum } from '../safety/signing-recovery.ts'
import { describeLastSignedSlot } from './last-signed.ts'
import type { OtherNode, RespondingNode } from './peer-heads.ts'
import {
  canCopiesRestore,
  databaseHeightOf,
  findForkedNode,
  findNodeAhead,
  type HomeState,
  inferGuardedHeight,
  needsBackup,
  type RepairObstacle,
  type RepairPlan,
  type RepairStep,
} from './plan.ts'

/** A home's state, with the facts that only the texts need. */
export interface RepairContext extends HomeState {
  /** The home's path in commands. */
  readonly home: string
  /** The command that runs the home. */
  readonly start: string
  /** The folder for new backups, and the backup from which to take files, or placeholders for them. */
  readonly backupFolder: string
  readonly fileBackup: string
  /** The name and time of the last block. */
  readonly block: string | undefined
  readonly time: number | undefined
  readonly elections: readonly LiveElection[]
}

/** The blocks above `after` are lost. `upTo` is the last of them, if that is known. */
export interface BlockLoss {
  readonly after: number
  readonly upTo?: number | undefined
  readonly elections: readonly LiveElection[]
}

export interface RepairAdvice {
  /** What the operator must know before any step. */
  readonly lines: readonly string[]
  /** The commands that come next. Capitals mark what the operator fills in. None of them gives up a block. */
  readonly next: readonly string[]
  /** How to go on, with these commands, for people. */
  readonly way: readonly string[]
  readonly loss?: BlockLoss
  /** Set if the plan is a refusal. */
  readonly error?: { readonly code: string; readonly detail: string }
}

export const STOP_THE_OLD = 'Make sure that the old machine never runs again with these keys.'

export function buildRepairAdvice(plan: RepairPlan, context: RepairContext): RepairAdvice {
  if (!plan.ok) return buildRepairObstacleAdvice(plan.obstacle, context)
  if (plan.next === 'catch-up') return buildCatchUpAdvice(context)
  if (plan.next === 'repair') {
    const ahead = findNodeAhead(context)
    return {
      lines: describeOtherNodeChains(context),
      ...buildCommandAdvice('Then look again:', buildRepairCommand(context, ahead)),
    }
  }
  if (plan.isLoss) {
    const backUp = shell`psephos backup --home ${context.home} --into ${context.backupFolder}`
    return {
      ...assessBlockLoss(context),
      ...buildCommandAdvice('Start the node, and make a new backup:', context.start, backUp),
    }
  }

  const lines = describeOtherNodeChains(context)
  return {
    lines: context.isKeyInUse ? [STOP_THE_OTHER, ...lines] : lines,
    ...buildCommandAdvice(formatStartInstruction(plan.steps, context), context.start),
  }
}

const STOP_THE_OTHER = 'Go on only if no other machine ever runs with these keys again.'

function formatStartInstruction(steps: readonly RepairStep[], context: RepairContext): string {
  const asks = context.isRestored || steps.some(({ act }) => act === 'ask-others')
  if (!asks || context.guards === undefined || steps.some(({ act }) => act === 'bar')) return 'Start it:'
  return canCopiesRestore(context)
    ? 'Start the node. It takes the missing blocks from its live copy, and goes on from there:'
    : 'Start the node. It fetches the missing blocks, asks the other validators how far it may have\n' +
        'signed, and votes again. If too few answer, psephos status says what to do:'
}

/** Says what the operator confirms, and what is lost if that is wrong. */
export function formatConsentWarning(wait: ConsentWait): string {
  const { copies, validators, elections } = wait
  return [
    `The chain ends with block ${wait.block} of ${formatUtcTime(wait.time)}.`,
    ...copies.map((address) => `The live copy ${address} has not confirmed it.`),
    // Such a home was not restored. It only waits for a missing validator.
    ...(wait.keepsTrustee ? [NO_LATER_BLOCK] : formatRecoveryPrecautions(validators)),
    '',
    ...formatBlockLossWarning({ after: wait.height, upTo: wait.lostUpTo, elections }),
    ...(wait.keepsTrustee ? [] : [TRUSTEE_WILL_ASK]),
  ].join('\n')
}

const TRUSTEE_WILL_ASK =
  'In any case, the trustee will ask you before it decrypts an election that may have closed by now.'
const NO_LATER_BLOCK =
  'Go on only if this disk is no snapshot, or the operators of the missing nodes know of no later block.'
const ALL_MUST_RUN =
  'Each node must be connected and have a right clock, unless it is lost for good.\nNo node or copy may have a later block.'

function formatRecoveryPrecautions(validators: readonly string[]): readonly string[] {
  const lines = [STOP_THE_OLD]
  if (validators.length > 0) lines.push(`Call ${listText(validators)}. ${ALL_MUST_RUN}`)
  lines.push(
    'If other institutions have joined since, the network may run without this node, and it would sign a\n' +
      "second chain. Call them first. The clerk's desk or any voter's page shows the present validators.",
  )
  return lines
}

function formatBlockLossWarning({ after, upTo, elections }: BlockLoss): readonly string[] {
  return [
    upTo === undefined
      ? 'If a later block was ever final, and it signs again from here:'
      : `Blocks ${after + 1} to ${upTo} were final. If it signs again from here:`,
    '  - Every ballot and act that became final later is lost, although voters have receipts for them.',
    ...elections.flatMap(describeElectionBallotLoss),
    '  - Elections that were drafted later are lost whole.',
    '  - Nodes, desks and voters that have seen a later block stop with "fork".',
  ]
}

function buildCommandAdvice(text: string, ...next: readonly string[]): Pick<RepairAdvice, 'next' | 'way'> {
  return { next, way: [text, ...next.map((command) => `  ${command}`)] }
}

function buildRepairCommand({ home }: RepairContext, peer?: Pick<OtherNode, 'address'>): string {
  return shell`psephos repair --home ${home} ${optionArgs('--peer', peer?.address)}`
}

const formatUtcTime = (time: number): string => `${isoTime(time).slice(0, 19).replace('T', ' ')} UTC`

function describeOtherNodeChains({ others, database }: RepairContext): readonly string[] {
  return others.map(
    (other) => `${other.address} ${describeOtherNodeChain(other, databaseHeightOf(database))}.`,
  )
}

function describeOtherNodeChain(other: OtherNode, height: number): string {
  if (!('height' in other))
    return other.is === 'silent' ? 'does not answer' : "shows no chain that fits this home's checkpoint"
  if (other.is === 'other-chain') return `has another block ${Math.min(other.height, height)} than this home`
  if (other.height !== height) return `has blocks up to ${other.height}, of ${formatUtcTime(other.time)}`
  return 'ends with the same block'
}

function describeNodeValidators({ validators }: RespondingNode): string {
  return validators.length === 1
    ? 'one validator'
    : `${validators.length} validators: ${listText(validators)}`
}

function buildCatchUpAdvice(context: RepairContext): RepairAdvice {
  const rival = findForkedNode(context)
  const peer = rival ?? findNodeAhead(context)
  assert(peer !== undefined, 'a home catches up only with a node that has other blocks')

  const isWhole = rival === undefined && peer.validators.length > 1
  const lines = [
    ...describeOtherNodeChains(context),
    `By then, the network has ${describeNodeValidators(peer)}.${isWhole ? ' No block is lost.' : ''}`,
  ]
  const way = buildCommandAdvice(
    shell`Fetch the blocks, stop the node when psephos status shows height ${peer.height}, and look again:`,
    shell`psephos start --observe --home ${context.home} --peer ${peer.address}`,
    buildRepairCommand(context, peer),
  )
  if (rival === undefined) return { lines, ...way }
  return { lines: [...lines, FORK_LOSS], loss: buildForkLoss(context), ...way }
}

const FORK_LOSS =
  'If this home takes that chain, its own blocks are set aside, and ballots that only they have are lost.\n' +
  'If its key has signed both chains, the institution then needs new keys.'

function buildForkLoss({ database, elections }: RepairContext): BlockLoss {
  return { after: 0, upTo: databaseHeightOf(database), elections }
}

/** Says what is lost if the validator signs again from its own chain. */
function assessBlockLoss(context: RepairContext): Pick<RepairAdvice, 'lines' | 'loss'> {
  const { database, guards, members, time, elections, others } = context
  const after = databaseHeightOf(database)
  const final = (guards && inferGuardedHeight(database, guards)) ?? 0
  const loss = { after, upTo: final > after ? final : undefined, elections }

  const lines = [
    time === undefined
      ? 'The home has no block.'
      : `The chain ends with block ${after} of ${formatUtcTime(time)}.`,
    ...formatRecoveryPrecautions(members.isLone ? [] : ['the other validator']),
  ]
  if (members.isJoinDecided) lines.push('This chain has decided that another validator joins.')
  if (others.length === 0) lines.push('No other node is known.')
  lines.push(...describeOtherNodeChains(context))
  if (others.some(({ is }) => is === 'same-chain'))
    lines.push('A node that had fallen behind lacks later blocks too.')
  lines.push('', ...formatBlockLossWarning(loss))
  return { lines, loss }
}

function describeElectionBallotLoss({ name, uuid, ballots, hasClosed }: LiveElection): readonly string[] {
  const kept = `  - "${name}" (${uuid}) keeps ${ballots} ${ballots === 1 ? 'ballot' : 'ballots'}.`
  if (!hasClosed) return [`${kept} Tell the registrars that later voters must vote again.`]
  return [
    `${kept} It has closed, and must be held again if it loses any.`,
    '    If its count may have begun, do not allow another: the difference reveals votes.',
  ]
}

function buildRestoreCommand({ backup }: RepairContext): string {
  return shell`psephos restore ${backup?.place ?? 'BACKUP'} --home NEW`
}

function buildBlockLossAdvice(context: RepairContext): RepairAdvice {
  const { backup, database } = context
  const height = databaseHeightOf(database)

  const steps = []
  if (backup !== undefined && backup.height > height)
    steps.push(
      buildCommandAdvice(
        `A backup has ${backup.height} blocks, and this home ${height}. Restore it:`,
        buildRestoreCommand(context),
      ),
    )
  if (context.copies?.some(({ is }) => is === 'silent'))
    steps.push(buildCommandAdvice('Start the live copy, and look again:', buildRepairCommand(context)))
  steps.push(
    buildCommandAdvice(
      'If any other node may have the chain, ask it:',
      buildRepairCommand(context, { address: 'ADDRESS' }),
    ),
  )

  const confirm = shell`--confirm-block ${context.block ?? 'BLOCK'}`
  const giveUp = buildCommandAdvice(
    'Only if none has, give up the later blocks:',
    `${buildRepairCommand(context)} ${confirm}`,
  )
  const detail =
    `final blocks above ${height} may exist, and would be lost with their ballots. Ask a node that has ` +
    `them with --peer ADDRESS. Only if there is none, consent with ${confirm}`
  return {
    ...assessBlockLoss(context),
    next: steps.flatMap(({ next }) => next),
    way: [...steps, giveUp].flatMap(({ way }) => way),
    error: { code: 'others-too-few', detail },
  }
}

function buildUnrecoverableChainAdvice(context: RepairContext): RepairAdvice {
  const { backup, database, guards } = context
  const upTo = (guards && inferGuardedHeight(database, guards)) || undefined
  const after = backup?.height ?? 0

  const lost =
    backup === undefined || upTo === undefined || upTo <= after
      ? `all blocks after ${backup === undefined ? 'the backup' : `block ${after}`}`
      : `blocks ${after + 1} to ${upTo}`
  const detail =
    'the whole chain in data/chain cannot be recovered, and no other node is known to have it. Nothing was ' +
    'changed. If one has, add --peer ADDRESS, or --fetch if it cannot be asked. Otherwise keep this home, ' +
    `and use psephos restore with your newest backup: ${lost} are then lost, with their ballots`
  const way = buildCommandAdvice(
    'Without another node, restore the newest backup:',
    buildRestoreCommand(context),
  )
  return { lines: [], ...way, loss: { after, upTo, elections: [] }, error: { code: 'only-copy', detail } }
}

function buildDamagedFileAdvice({ faults, home, fileBackup }: RepairContext): RepairAdvice {
  const lost = faults.filter(needsBackup)
  const command = shell`psephos repair --home ${home} --backup ${fileBackup}`
  const isOptional = lost.every(({ kind }) => kind === 'missing-key')
  return {
    lines: isOptional ? ['If you have removed a key on purpose, the node starts without it.'] : [],
    ...buildCommandAdvice('Take the files from a backup. That loses no block:', command),
    error: { code: 'file-damaged', detail: `${lost.map(({ what }) => what).join('; ')}. Run ${command}` },
  }
}

function buildRepairObstacleAdvice(obstacle: RepairObstacle, context: RepairContext): RepairAdvice {
  const chains = describeOtherNodeChains(context)
  switch (obstacle) {
    case 'loss':
      return buildBlockLossAdvice(context)
    case 'only-copy':
      return buildUnrecoverableChainAdvice(context)
    case 'file-damaged':
      return buildDamagedFileAdvice(context)
    case 'behind': {
      const ahead = findNodeAhead(context)
      assert(ahead !== undefined, 'a home is behind another node')
      const { address, height } = ahead
      const detail = `${address} has block ${height}, which this home lacks: fetch the blocks first`
      return { ...buildCatchUpAdvice(context), error: { code: 'not-alone', detail } }
    }
    case 'fork': {
      const rival = findForkedNode(context)
      assert(rival !== undefined, 'a fork has a node with another chain')
      return {
        error: {
          code: obstacle,
          detail: `${rival.address} has another chain than this home: keep this node stopped`,
        },
        next: [],
        lines: [...chains, `That chain has ${describeNodeValidators(rival)}.`, FORK_LOSS],
        way: [
          'Keep this node stopped, and compare with the other operators.',
          ...buildCommandAdvice(
            'Only if that chain is the true one:',
            `${buildRepairCommand(context, rival)} --fetch`,
          ).way,
        ],
        loss: buildForkLoss(context),
      }
    }
    case 'key-in-use': {
      const detail = `a node with the keys of this home runs at ${context.runsAt}: use only one of the two`
      return { lines: chains, next: [], way: [], error: { code: obstacle, detail } }
    }
  }
}

/** Describes a home that needs no step. Its own files cannot show that the other validators have its chain. */
export function describeSoundHome({ others, members, database }: HomeState): string {
  const isCompared = others.some(({ is }) => is === 'same-chain')
  if (isCompared || members.isLone || databaseHeightOf(database) === 0) return 'Nothing has to be repaired.'
  return (
    'The files are sound, but no other node has confirmed their chain. If this node has stopped with "fork", ' +
    'look again while another validator runs.'
  )
}

/** Describes the steps of a plan. */
export function describeRepairSteps(
  { steps, isLoss }: Extract<RepairPlan, { ok: true }>,
  state: HomeState,
): readonly string[] {
  return steps.map((step) => {
    const loss = isLoss && step.act === 'bar' ? `give up all blocks after ${step.height}, and ` : ''
    return `${loss}${describeRepairStep(step, state)}`
  })
}

function describeRepairStep(step: RepairStep, { members }: HomeState): string {
  switch (step.act) {
    case 'take-file':
      return `take ${step.path} from the backup`
    case 'forget-record':
      return step.isLasting
        ? `go on without ${step.path}: the trustee then asks you before it decrypts a closed election`
        : `set ${step.path} aside`
    case 'write-record':
      return `write the last-signed record that follows from the journal: ${describeLastSignedSlot(step.recorded)}`
    case 'bar':
      return step.isSilent
        ? `sign nothing up to height ${step.height}: writes a last-signed record and a journal that ` +
            `prevent it${canOthersFormQuorum(members.count) ? '; the other validators finalise these heights' : ''}`
        : `begin the journal anew and go on: the last-signed record stays, ${describeLastSignedSlot(step.recorded)}`
    case 'ask-others':
      return 'mark the home as restored, so that it signs nothing until it knows how far the chain is'
    case 'try-on-copy':
      return (
        'recover a copy of the database first, because no other node is known to have the chain; if a ' +
        'block would be lost, stop and change nothing'
      )
    case 'leave-chain':
      return 'set the database aside, so that the node fetches the other chain'
    case 'mend-database':
      return (
        'recover the database with LevelDB and check its chain; if the chain is not complete and another ' +
        'node has it, set the database aside, and the node fetches the chain again (if only blocks ' +
        'are damaged and a peer has them, start the node instead: it fetches just those)'
      )
  }
}
