/**
 * `psephos repair --home DIR`: shows what is damaged or missing in a node's home directory, and how it can be
 * repaired. Makes the repair if the operator agrees.
 */

import { setTimeout as sleep } from 'node:timers/promises'
import { selectDialableAddressesOfOnePeer } from '../../../network/peers/addresses.ts'
import { type ConsentWait, OperatorConsent } from '../../../node/home/consent.ts'
import { MAX_PEER_ADDRESSES } from '../../../node/home/limits.ts'
import { memoizePassphraseProvider } from '../../../node/keys/files/key-files.ts'
import {
  describeRepairSteps,
  describeSoundHome,
  formatConsentWarning,
  type RepairAdvice,
} from '../../../node/offline/advice.ts'
import { describeDataConditions } from '../../../node/offline/check-data.ts'
import { CONSENT_EFFECT_MS } from '../../../node/offline/limits.ts'
import { restoreBlocksFromBackup } from '../../../node/offline/lost-blocks.ts'
import type { RepairChoices } from '../../../node/offline/plan.ts'
import {
  loadPendingConsentRequest,
  prepareRepair,
  type Repair,
  type RepairOptions,
  requireNamedLastBlock,
} from '../../../node/offline/repair.ts'
import { systemClock } from '../../../node/system/time/clock.ts'
import { OfficeError, usageError } from '../../office/base/error.ts'
import { count, indent } from '../../office/base/format/text.ts'
import type { CommandContext, PromptOptions } from '../context.ts'
import { sayDeclined } from '../prompter.ts'
import { sayAdvice } from '../say-advice.ts'
import { findPassphraseOption, OLD_PASSPHRASE, withHomePassphrase } from '../setup/stored-passphrase.ts'
import { createHeightReporter } from './db.ts'

interface Options extends RepairChoices, PromptOptions {
  readonly home: string
  readonly peer?: readonly string[]
  readonly confirmBlock?: string
}

export const LOCKED_KEYS = 'The keys are encrypted; --passphrase-file checks them, too.'

/** Prints the findings. Repairs the home if `--yes` is given or the person at the terminal agrees. */
export async function runRepair(options: Options, context: CommandContext): Promise<void> {
  const { home, passphraseFile, backup } = options
  const confirmBlock = options.confirmBlock?.toLowerCase()
  if (confirmBlock !== undefined && !/^\d+-[0-9a-f]{8}$/.test(confirmBlock))
    throw usageError('--confirm-block takes the block as psephos status prints it, like 1520-3fa29c1e')
  const asking = peerCheckOptions(options, context)
  const wait = confirmBlock === undefined ? undefined : await loadPendingConsentRequest(home)
  if (confirmBlock !== undefined && wait !== undefined) {
    requireNamedLastBlock(confirmBlock, wait.block)
    return giveConsent(home, wait, context)
  }

  const passphraseOption = await findPassphraseOption(home)
  const repair = await withHomePassphrase(options, context, async (ask, isKept) => {
    const canAsk = isKept || context.terminal !== undefined
    const opensKeys = passphraseFile !== undefined || (backup !== undefined && canAsk)
    const look = {
      home,
      choices: options,
      confirmBlock,
      ask: memoizePassphraseProvider(ask),
      opensKeys,
      passphraseOption,
      ...asking,
    }
    const first = await prepareRepair(look)
    if (backup === undefined || first.context.database.is !== 'damaged') return first
    await first.close()
    await offerBlocks(home, backup, context)
    return prepareRepair(look)
  })
  await offerRepair(repair, home, context).finally(repair.close)
  if (passphraseOption) context.warn(OLD_PASSPHRASE)
}

/** Takes damaged blocks from a backup. Fails if a person says no, so that no worse way is offered next. */
async function offerBlocks(home: string, backup: string, context: CommandContext): Promise<void> {
  const agrees = async (heights: readonly number[]): Promise<boolean> => {
    const more = heights.length > 1 ? ` and ${heights.length - 1} more` : ''
    const facts = `Block ${heights[0]}${more} can be taken from ${backup}. That loses no block.`
    if (await context.agrees(facts, `Take ${count(heights.length, 'block')} from the backup?`)) return true
    if (context.terminal === undefined) return false
    throw new OfficeError('not-confirmed', 'nothing was changed')
  }

  const taken = await restoreBlocksFromBackup({
    home,
    backup,
    agrees,
    onHeight: createHeightReporter(context),
  }).catch((error) => {
    if (error.code !== 'backup-invalid') throw error
    context.warn(`no block can be taken from ${backup}: ${error.message}`)
    return []
  })
  if (taken.length > 0) context.say('Done.', '')
}

async function giveConsent(home: string, wait: ConsentWait, context: CommandContext): Promise<void> {
  const consent = new OperatorConsent(home)
  const text = formatConsentWarning(wait)
  const done = await context.agrees(text, `Go on after block ${wait.height}?`)
  if (done) {
    await consent.confirmLastBlock(wait)
    context.say('', 'The consent is recorded.')
    context.say(await awaitEffect(consent, wait, context))
  } else context.say(`\nNothing was changed.${context.terminal ? '' : ' To confirm the block, add --yes'}`)

  context.end({
    found: { database: 'unchecked' },
    details: [],
    advice: text,
    next: [],
    steps: [`go on after block ${wait.height}`],
    done,
    setAside: [],
  })
}

/** Waits for the node, so that validators that are confirmed in a row act in that order. Returns the outcome. */
async function awaitEffect(
  consent: OperatorConsent,
  confirmed: ConsentWait,
  context: CommandContext,
): Promise<string> {
  context.progress('waiting for the node')
  const end = systemClock.monotonic() + CONSENT_EFFECT_MS
  let wait: ConsentWait | undefined = confirmed
  while (wait?.run === confirmed.run && systemClock.monotonic() < end) {
    await sleep(200)
    wait = await consent.loadRequest()
  }

  if (wait?.run === confirmed.run) return 'The node has not acted on it yet: see psephos status'
  if (wait !== undefined)
    throw new OfficeError('other-block', 'the node has restarted or got a later block: see psephos status')
  if (confirmed.validators?.length)
    return 'The validator is back. Blocks come once a quorum of validators votes.'
  return `The validator is back.${confirmed.copies.length > 0 ? ' It waits again at its next start, so replace a lost copy.' : ''}`
}

/** Returns the options with which `repair` and `restore` check a chain and ask other nodes. */
export function peerCheckOptions(
  { peer: peers = [] }: Pick<Options, 'peer'>,
  context: CommandContext,
): Required<Pick<RepairOptions, 'peers' | 'now' | 'onAsk' | 'onHeight'>> {
  if (
    peers.length > MAX_PEER_ADDRESSES ||
    peers.some((peer) => selectDialableAddressesOfOnePeer([peer]).length === 0)
  )
    throw usageError(
      `--peer takes at most ${MAX_PEER_ADDRESSES} multiaddrs, like /dns4/copy.example/tcp/7000/p2p/PEER`,
    )
  const onAsk = (): void => context.progress('asking the other nodes')
  return { peers, now: systemClock.now(), onAsk, onHeight: createHeightReporter(context) }
}

/** Returns the fields that `--json` has for an advice. */
export function adviceFields({ lines, way, next, loss }: RepairAdvice): object {
  return { advice: [...lines, ...way].join('\n'), next, loss }
}

async function offerRepair(repair: Repair, home: string, context: CommandContext): Promise<void> {
  const { context: conditions, plan, advice } = repair
  const details = describeDataConditions(conditions)
  const parts = Object.entries({ database: conditions.database, ...conditions.guards })
  const report = { found: Object.fromEntries(parts.map(([name, { is }]) => [name, is])), details }
  const refuse = (refusal: RepairAdvice): never => {
    const { code, detail } = refusal.error!
    if (refusal.way.length > 0) sayAdvice(context, '', ...refusal.way)
    context.end({ ok: false, ...report, ...adviceFields(refusal), error: { code, detail } })
    throw new OfficeError(code, detail)
  }

  sayAdvice(context, `Found in ${home}:\n${indent(details.join('\n'))}`, repair.isLocked && LOCKED_KEYS)
  if (advice.lines.length > 0) sayAdvice(context, '', ...advice.lines)
  if (!plan.ok) return refuse(advice)

  const steps = describeRepairSteps(plan, conditions)
  const result = { ...report, steps, ...adviceFields(advice) }
  const what =
    `\nTo be done:\n${indent(steps.join('\n'))}\n` +
    'Replaced files are kept beside the new ones, under another name.'
  if (steps.length > 0 && !(await context.agrees(what, 'Repair the home in this way?'))) {
    sayDeclined(context, 'Nothing was changed.', 'To repair this')
    return context.end({ ...result, done: false, setAside: [] })
  }

  const outcome = await repair.carryOut()
  if ('refusal' in outcome) return refuse(outcome.refusal)
  const { setAside } = outcome
  const keptText =
    setAside.length === 0 ? '' : ` Kept, until you no longer need it:\n${indent(setAside.join('\n'))}`
  const idle = plan.next === 'start' ? `\n${describeSoundHome(conditions)}` : ''
  sayAdvice(context, steps.length === 0 ? idle : `\nDone.${keptText}`, ...advice.way)
  context.end({ ...result, done: steps.length > 0, setAside })
}
