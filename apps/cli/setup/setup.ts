/**
 * Implements `psephos setup`. Each step looks at what exists and adds only what is missing, so the command
 * can run again after a wait or a failure.
 */

import { spawn } from 'node:child_process'
import { open, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { asResult } from '../../../client/error.ts'
import { certifiedGenesis } from '../../../client/queries/offices.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { mapAsync, unique } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { PRIVATE_KEY_BYTES } from '../../../core/crypto/signatures.ts'
import { DEFAULT_PARAMETERS, genesisFile, networkIdOf } from '../../../core/ledger/genesis.ts'
import type { Card, ValidatorCard } from '../../../node/home/card.ts'
import { cardPath, isHomeWithoutGenesis, readHome, settingsPath } from '../../../node/home/home.ts'
import { logPath, pidPath } from '../../../node/home/service.ts'
import { formatSettingsYaml, type NodeSettings } from '../../../node/home/settings.ts'
import { createHome } from '../../../node/keys/files/home-keys.ts'
import { createDirectoryAtomically } from '../../../node/system/files/durable-folders.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { OfficeError, orFail, usageError } from '../../office/base/error.ts'
import { replaceFile } from '../../office/base/files/read-write.ts'
import { giveCheckpoint } from '../../office/founding/checkpoint.ts'
import { createFounderHome, joinNetwork, loadOwnCard } from '../../office/founding/founder-home.ts'
import { foundNetwork } from '../../office/founding/founding.ts'
import { fingerprintOfCards } from '../../office/founding/reply.ts'
import { trustOf } from '../../office/network/connection.ts'
import { pollUntil } from '../../office/network/transactions.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { detachChild } from '../detached.ts'
import { readCard } from '../founding/genesis.ts'
import { genesisText } from '../founding/genesis-text.ts'
import { atTerminal, type OutputPassage, plainText, selectPassages } from '../layout/layout.ts'
import { LONE_NOTICE_BLOCKS } from '../limits.ts'
import { withNode } from '../operating/ask-node.ts'
import { asHomeOwner, findOtherOwner } from '../operating/owner.ts'
import { taskLines } from '../operating/report-text.ts'
import { loadTasks } from '../operating/status.ts'
import { loadNewPassphrase } from '../passphrase.ts'
import { isListedAt } from '../peer-names.ts'
import { type Drift, findDrift, hasNewSettings, isAnswering } from './changes.ts'
import { arrangeBackup } from './daily-backup.ts'
import { buildInvitation } from './invite.ts'
import * as next from './next-steps.ts'
import { type SetupMode, type SetupOptions, saveChoices } from './options.ts'
import { earlyKeyLines, ID, previewLines, promptPlan, type SetupPlan } from './plan.ts'
import { canPrompt, requireAgreement, requireDictated } from './prompts.ts'
import { publicAddresses, TOKEN_FILE } from './settings.ts'
import { type StoredPassphrase, storePassphrase } from './store-passphrase.ts'
import { AS_SERVICE, createServiceUser, requireRunnable, requireRuns, startSystemdUnit } from './systemd.ts'

export async function runSetup(
  way: SetupMode | undefined,
  options: SetupOptions,
  around: CommandContext,
): Promise<void> {
  const said: OutputPassage[] = []
  const context: CommandContext = {
    ...around,
    say: (...lines) => {
      said.push(...lines)
      around.say(...lines)
    },
  }
  const plan = await promptPlan(way, options, context)
  const drift = await findDrift(plan, options, context)
  const outcome = await (options.dryRun ? describe : converge)(plan, drift, context, options)
  const text = plainText(selectPassages('atTerminal', said)).trim()
  context.end({ home: plan.home, changed: outcome.changes.length > 0, ...outcome, text })
}

/** The fields of the JSON object that differ between a dry run and a real one. */
type Outcome = Pick<Drift, 'changes' | 'needsRestart'> & Readonly<Record<string, unknown>>

function describe(plan: SetupPlan, { changes, needsRestart }: Drift, context: CommandContext): Outcome {
  if (changes.length === 0) context.say('Setup would change nothing.')
  else
    context.say(...previewLines(plan), '', `Setup would change: ${changes.join(', ')}. This was a dry run.`)
  if (needsRestart) context.say('The node needs a restart to use these settings.')
  return { changes, needsRestart }
}

async function converge(
  plan: SetupPlan,
  drift: Drift,
  context: CommandContext,
  options: SetupOptions,
): Promise<Outcome> {
  const { home, choices } = plan
  const { service, backup } = choices
  const storedBackup = plan.stored?.backup
  const restarts = drift.changes.includes('restart') ? ['Setup restarts the node.'] : []
  if (drift.needsAgreement)
    await requireAgreement([...previewLines(plan), ...restarts], 'Set up the node in this way?', context)

  const stored = await writeHome(plan, options, context)
  // A later run takes a stored choice of backup as arranged, so a run that fails must not store a new one.
  const saveBackupChoice = (chosen: string | undefined): Promise<void> =>
    asHomeOwner(home, () => saveChoices(home, { ...choices, backup: chosen }))
  await saveBackupChoice(storedBackup)

  const card = choices.way === 'copy' ? undefined : await loadOwnCard(home)
  // If the service's user could not run the node, put the earlier settings back.
  if (service === 'systemd')
    await requireRunnable([...AS_SERVICE, ...context.self], plan, context).catch(async (error: unknown) => {
      await replaceSettings(plan, plan.before)
      throw error
    })
  const waiting =
    card && (await isHomeWithoutGenesis(home)) ? await enterNetwork(plan, card, options, context) : undefined
  const { lines, ...step } = waiting ?? {
    ...(await runNode(plan, drift, card, stored, context)),
    network: toHex((await readHome(home)).networkId),
  }

  // Store the choice first, because a restored home takes it from the backup.
  if (plan.setsBackup) await saveBackupChoice(backup)
  const backupLines = await arrangeBackup(plan, backup !== storedBackup, context).catch(
    async (error: unknown) => {
      await saveBackupChoice(storedBackup)
      throw error
    },
  )
  context.say(...backupLines, '', ...stored.lines)
  if (waiting === undefined && step.waitsFor !== 'start') await reportState(plan, context)
  context.say('', ...lines)

  // Only this run has found out whether the TPM still decrypts its file.
  const renewed = stored.isChanged ? (['passphrase'] as const) : []
  return {
    changes: unique([...drift.changes, ...renewed]),
    needsRestart: drift.needsRestart && service !== 'systemd',
    passphraseFile: stored.path,
    passphraseStore: stored.store,
    ...(card && { cardFile: cardPath(home), check: fingerprintOfCards([card]) }),
    pid:
      service === 'background' ? await readFile(pidPath(home), 'utf8').then(Number, ignoreError) : undefined,
    ...step,
    backup: backupLines.join('\n').trim() || undefined,
    next: lines.join('\n'),
  }
}

async function writeHome(
  plan: SetupPlan,
  options: SetupOptions,
  context: CommandContext,
): Promise<StoredPassphrase> {
  const { home, choices, settings, before, token, invitation } = plan
  const hasUnit = choices.service === 'systemd'
  if (hasUnit) await createServiceUser(home)
  const store = (): Promise<StoredPassphrase> => storePassphrase(home, choices, options, context)
  const stored = await (hasUnit ? store() : asHomeOwner(home, store, options))

  if (before === undefined) {
    context.progress('making the keys')
    const protection = await loadNewPassphrase(stored.path, home, context)
    const founder = { settings, addresses: publicAddresses(settings, choices.address), now: Date.now() }
    await asHomeOwner<unknown>(home, () =>
      choices.way === 'copy'
        ? createDirectoryAtomically(home, 'home-exists', async (draft) => {
            const keys = { network: systemRandom(PRIVATE_KEY_BYTES) }
            await createHome(draft, { genesisFile: invitation!.genesis, settings, keys }, protection)
            await giveCheckpoint(draft, invitation!.trust)
            await saveChoices(draft, { ...choices, backup: undefined })
          })
        : createFounderHome(home, founder, protection),
    )
  }
  if (token !== undefined)
    await asHomeOwner(home, () => replaceFile(join(home, TOKEN_FILE), `${token}\n`, 0o600))
  await replaceSettings(plan, settings)
  return stored
}

/** Writes settings into a home that had some, if the plan changes them. */
async function replaceSettings(plan: SetupPlan, settings: NodeSettings | undefined): Promise<void> {
  if (settings && plan.before && hasNewSettings(plan))
    await asHomeOwner(plan.home, () => replaceFile(settingsPath(plan.home), formatSettingsYaml(settings)))
}

/** Gives the home its genesis file. Returns the next step if that has to wait for the other founders. */
async function enterNetwork(
  plan: SetupPlan,
  ownCard: Card,
  options: SetupOptions,
  context: CommandContext,
): Promise<next.NextStep | undefined> {
  const { home, invitation } = plan
  if (invitation !== undefined) {
    // Write the checkpoint first, because the genesis file marks this step as done.
    return asHomeOwner(home, async (): Promise<undefined> => {
      await giveCheckpoint(home, invitation.trust)
      await joinNetwork(home, invitation.genesis, true)
    })
  }

  const { way, network, notice = way === 'alone' ? LONE_NOTICE_BLOCKS : undefined } = plan.choices
  if (way === 'found' && options.card === undefined) return next.cardsStep(plan)

  const otherCards = await mapAsync(options.card ?? [], readCard)
  const cards = [ownCard, ...otherCards.filter(({ publicKey }) => publicKey !== ownCard.publicKey)]
  const parameters = { ...DEFAULT_PARAMETERS, ...present({ noticeBlocks: notice }) }
  const genesis = orFail(foundNetwork(network!, cards, Date.now(), { parameters, allowsVacancies: true }))
  const file = genesisFile(genesis)
  if (way === 'found') {
    if (genesis.validators.length === 1) throw usageError('--card: give the cards of the other institutions')
    const id = networkIdOf(file)
    context.say(
      '',
      genesisText(genesis, id, context),
      '',
      ...earlyKeyLines(genesis.validators.length),
      ...next.COMPARING,
    )
    if (options.id === undefined && !canPrompt(context))
      return {
        waitsFor: 'id',
        lines: ['Next: run this command again, and add --id with the id that the others read to you.'],
        network: toHex(id),
      }
    await requireDictated(ID, toHex(id), options.id, context)
  }
  return void (await asHomeOwner(home, () => joinNetwork(home, file)))
}

/** Starts the node unless it runs, and finds out what the network waits for. */
async function runNode(
  plan: SetupPlan,
  { isRunning, needsRestart }: Drift,
  card: ValidatorCard | undefined,
  stored: StoredPassphrase,
  context: CommandContext,
): Promise<next.NextStep> {
  const { home, choices } = plan
  const { genesis, peerId } = await readHome(home)

  if (choices.service === 'systemd') {
    context.progress('starting the service')
    await startSystemdUnit(
      home,
      context.self,
      needsRestart || hasNewSettings(plan) || plan.token !== undefined || stored.isChanged,
    )
  } else if (isRunning) {
    if (needsRestart) return next.restartStep(plan)
  } else if (choices.service === 'background') {
    context.progress('starting the node')
    await startInBackground(home, stored.path, context.self)
  } else return next.startStep(plan)
  if (card === undefined) return next.copyStep(plan, peerId!)

  context.progress('asking the network')
  // The network may have no block yet, or may not answer.
  const answer = await withNetwork({ home }, { ...context, warn: ignoreError }, ({ client }) =>
    pollUntil(
      () => asResult(client.governance()),
      ({ ok }) => ok,
    ),
  )
  const read = answer.ok ? answer.value : undefined
  const offices = read && certifiedGenesis(genesis, read)
  const members = offices?.next ?? genesis
  // The node may have its seat with a later key than that of its card.
  const hasSeat = members.validators.some(
    (validator) => toHex(validator.publicKey) === card.publicKey || isListedAt(validator, peerId),
  )
  if (!hasSeat) return next.admissionStep(plan, card, read)

  const invitation = join(home, 'invitation.json')
  const content = await buildInvitation(home, members)
  await asHomeOwner(home, () => replaceFile(invitation, content))
  return {
    ...next.invitationStep(plan, offices?.next, genesis, invitation, await trustOf({ home })),
    invitation,
  }
}

/** Fails if the node has stopped, or lacks a port. Otherwise says that it runs, and what is urgent. */
async function reportState(plan: SetupPlan, context: CommandContext): Promise<void> {
  const { home, choices } = plan
  const report = await withNode({ home }, context, (ask) => ask()).catch(ignoreError)
  if (choices.service === 'systemd') await requireRuns('is-active', home)
  else if (report === undefined && !(await isAnswering(home, context)))
    throw new OfficeError('start-failed', 'the node has stopped; the last line of its log says why')

  const tasks = await loadTasks(report, { home })
  const port = tasks.find(({ code }) => code === 'port')
  if (port !== undefined)
    throw new OfficeError('start-failed', `the node runs, but is not ready. ${port.text}`)
  context.include({ tasks })
  const urgent = tasks.filter(({ urgency }) => urgency === 'now')
  context.say('', ...next.runningLines(plan), atTerminal(...next.watchingLines(plan)), ...taskLines(urgent))
}

/**
 * Starts the node without systemd, so nothing restarts it, and waits until it is ready. Fails with the node's own
 * error if it cannot start.
 */
async function startInBackground(
  home: string,
  passphraseFile: string,
  [program, ...words]: readonly string[],
): Promise<void> {
  const start = [...words, 'start', '--json', '--home', home, '--passphrase-file', passphraseFile]
  const owner = await findOtherOwner(home)
  const log = await asHomeOwner(home, () => open(logPath(home), 'a', 0o600))
  const node = spawn(program!, start, {
    uid: owner?.uid,
    gid: owner?.gid,
    detached: true,
    stdio: ['ignore', 'pipe', log.fd],
  })
  const { ok, error } = (await detachChild(node).finally(() => log.close())) as {
    ok?: boolean
    error?: { detail: string }
  }
  if (ok) return asHomeOwner(home, () => replaceFile(pidPath(home), `${node.pid}\n`))
  const reason = error?.detail ?? `see ${logPath(home)}`
  throw new OfficeError('start-failed', `the node did not start: ${reason}. Then run psephos setup again`)
}
