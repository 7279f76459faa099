/**
 * Implements `psephos setup`. Each step looks at what exists and adds only what is missing, so the command
 * can run again after a wait or a failure.
 */
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { asResult, type CertifiedGovernance, certifiedGenesis } from '../../../client/index.ts'
import { toHex } from '../../../core/base/index.ts'
import { DEFAULT_PARAMETERS, genesisFile, networkIdOf } from '../../../core/ledger/index.ts'
import type { Card, ValidatorCard } from '../../../node/home/card.ts'
import { cardPath, isOfNoNetwork, readHome, settingsPath } from '../../../node/home/home.ts'
import { settingsFile } from '../../../node/home/settings.ts'
import { giveCheckpoint } from '../../office/checkpoint.ts'
import { interrupted, OfficeError, orFail, usageError } from '../../office/error.ts'
import { replaceFile } from '../../office/files.ts'
import { createFounderHome, joinNetwork, loadOwnCard } from '../../office/founding/founder-home.ts'
import { foundNetwork } from '../../office/founding/founding.ts'
import { fingerprintOfCards } from '../../office/founding/reply.ts'
import { LOOK_INTERVAL_MS } from '../../office/limits.ts'
import { trustOf, withClient } from '../../office/network.ts'
import { lookUntil } from '../../office/transact.ts'
import { networkOf, withNetwork } from '../connect.ts'
import type { Context } from '../context.ts'
import { readCard } from '../founding/genesis.ts'
import { genesisText } from '../founding/genesis-text.ts'
import { LONE_NOTICE_BLOCKS, SETUP_WAIT_MS } from '../limits.ts'
import { newPassphrase } from '../passphrase.ts'
import { lastPid, startInBackground } from './background.ts'
import { arrangeBackup } from './daily-backup.ts'
import { invitationOf } from './invite.ts'
import * as next from './next-steps.ts'
import { loadChoices, type SetupOptions, saveChoices, type Way } from './options.ts'
import { askPlan, earlyKeyLines, ID, type Plan, previewOf } from './plan.ts'
import { canAsk, requireAgreement, requireDictated } from './questions.ts'
import { publicAddresses } from './settings.ts'
import { passphrasePath, storePassphrase } from './stored-passphrase.ts'
import {
  AS_SERVICE,
  asServiceUser,
  createServiceUser,
  requireActive,
  requireRunnable,
  startService,
} from './systemd.ts'

export async function runSetup(way: Way | undefined, options: SetupOptions, context: Context): Promise<void> {
  const plan = await askPlan(way, options, context)
  const { home, choices, before } = plan
  const kept = await loadChoices(home)
  const hasNewChoices = JSON.stringify(choices) !== JSON.stringify(kept)
  if (hasNewChoices || hasNewSettings(plan)) await requireAgreement(previewOf(plan), context)
  await writeHome(plan, options, context)
  // A later run takes a stored choice of backup as arranged, so a run that fails must not store a new one.
  await asOwner(plan, () => saveChoices(home, { ...choices, backup: kept?.backup }))
  if (before === undefined) context.say('', next.MONTH_KEYS)
  if (choices.service === 'systemd') await tryAsService(plan, context)
  const card = await loadOwnCard(home)
  const waiting = (await isOfNoNetwork(home)) ? await enterNetwork(plan, card, options, context) : undefined
  const { lines, ...step } = waiting ?? (await runNode(plan, card, context))
  if (plan.setsBackup) await asOwner(plan, () => saveChoices(home, choices))
  await arrangeBackup(plan, context)
  context.say('', ...lines)
  context.end({
    ok: true,
    home,
    passphraseFile: passphrasePath(home, choices.service),
    cardFile: cardPath(home),
    check: fingerprintOfCards([card]),
    pid: choices.service === 'background' ? await lastPid(home) : undefined,
    ...step,
    next: lines.join('\n'),
  })
}

function hasNewSettings({ before, settings }: Plan): boolean {
  return before === undefined || settingsFile(before) !== settingsFile(settings)
}

function asOwner<T>({ choices }: Plan, act: () => Promise<T>): Promise<T> {
  return choices.service === 'systemd' ? asServiceUser(act) : act()
}

async function writeHome(plan: Plan, options: SetupOptions, context: Context): Promise<void> {
  const { home, choices, settings, before } = plan
  if (choices.service === 'systemd') await createServiceUser(home)
  await storePassphrase(home, choices.service, options.passphraseFile, context)
  if (before === undefined) {
    context.progress('making the keys')
    const protection = await newPassphrase(passphrasePath(home, choices.service), home, context)
    const founder = { settings, addresses: publicAddresses(settings), now: Date.now() }
    await asOwner(plan, () => createFounderHome(home, founder, protection))
  } else if (hasNewSettings(plan))
    await asOwner(plan, () => replaceFile(settingsPath(home), settingsFile(settings)))
}

/** Fails if the service's user could not run the node, and then puts the earlier settings back. */
async function tryAsService(plan: Plan, context: Context): Promise<void> {
  const { home, before } = plan
  try {
    await requireRunnable([...AS_SERVICE, ...context.self], plan, context)
  } catch (error) {
    // Otherwise the next run would find no new settings, and would not restart the node.
    if (before !== undefined && hasNewSettings(plan))
      await asOwner(plan, () => replaceFile(settingsPath(home), settingsFile(before)))
    throw error
  }
}

/** Gives the home its genesis file. Returns the next step if that has to wait for the other founders. */
async function enterNetwork(
  plan: Plan,
  own: Card,
  options: SetupOptions,
  context: Context,
): Promise<next.Step | undefined> {
  const { home, invitation } = plan
  if (invitation !== undefined) {
    // Write the checkpoint first, because the genesis file marks this step as done.
    await asOwner(plan, () => giveCheckpoint(home, invitation.trust))
    return void (await asOwner(plan, () => joinNetwork(home, invitation.genesis, true)))
  }
  const { way, network, notice = way === 'alone' ? LONE_NOTICE_BLOCKS : undefined } = plan.choices
  if (way === 'found' && options.card === undefined) return next.cardsStep(plan)
  const given = await Promise.all((options.card ?? []).map(readCard))
  const cards = [own, ...given.filter(({ publicKey }) => publicKey !== own.publicKey)]
  const parameters = { ...DEFAULT_PARAMETERS, ...(notice !== undefined && { noticeBlocks: notice }) }
  const genesis = orFail(foundNetwork(network!, cards, Date.now(), { parameters, allowsVacancies: true }))
  const file = genesisFile(genesis)
  if (way === 'found') {
    if (genesis.validators.length === 1) throw usageError('--card: give the cards of the other institutions')
    const id = networkIdOf(file)
    context.say(
      '',
      genesisText(genesis, id),
      '',
      ...earlyKeyLines(genesis.validators.length),
      ...next.COMPARING,
    )
    if (options.id === undefined && !canAsk(context)) return next.idStep(toHex(id))
    await requireDictated(ID, toHex(id), options.id, context)
  }
  return void (await asOwner(plan, () => joinNetwork(home, file)))
}

/** Starts the node unless it runs, and finds out what the network waits for. */
async function runNode(plan: Plan, card: ValidatorCard, context: Context): Promise<next.Step> {
  const { home, choices } = plan
  const { genesis, networkId } = await readHome(home)
  const network = toHex(networkId)
  if (choices.service === 'systemd') await runService(plan, context)
  else if (await isRunning(home, context)) {
    if (hasNewSettings(plan)) return { ...next.restartStep(plan), network }
  } else if (choices.service === 'background') {
    context.progress('starting the node')
    await startInBackground(home, passphrasePath(home, choices.service), context.self)
  } else return { ...next.startStep(plan), network }
  context.say('', ...next.runningLines(plan))
  const read = await askNetwork(home, context)
  const offices = read && certifiedGenesis(genesis, read)
  const members = offices?.next ?? genesis
  if (!next.hasSeat(members, card)) return { ...next.admissionStep(plan, card, read), network }
  const invitation = join(home, 'invitation.json')
  const content = await invitationOf(home, members)
  await asOwner(plan, () => replaceFile(invitation, content))
  return {
    ...next.invitationStep(plan, offices?.next, invitation, await trustOf({ home })),
    network,
    invitation,
  }
}

async function runService(plan: Plan, context: Context): Promise<void> {
  const { home } = plan
  context.progress('starting the service')
  await startService(home, context.self, hasNewSettings(plan))
  const until = performance.now() + SETUP_WAIT_MS
  for (let isUp = false; !isUp; ) {
    if (performance.now() > until)
      throw new OfficeError('start-failed', 'the node does not answer yet; run psephos setup again later')
    isUp = await isRunning(home, context)
    await wait(LOOK_INTERVAL_MS, undefined, { signal: context.signal() }).catch(interrupted)
    await requireActive(home)
  }
}

/** Whether the node of this home, and not just any program, answers on its port. */
async function isRunning(home: string, context: Context): Promise<boolean> {
  const { trust, ownPeers } = await networkOf({ home }, context)
  return withClient(trust, ownPeers, context, ({ transport }) =>
    transport.dial(ownPeers[0]!, AbortSignal.timeout(SETUP_WAIT_MS)).then(
      () => true,
      () => false,
    ),
  )
}

/** Reads the validators' decisions. Returns undefined if the network has no block yet, or does not answer. */
async function askNetwork(home: string, context: Context): Promise<CertifiedGovernance | undefined> {
  context.progress('asking the network')
  const read = await withNetwork({ home }, { ...context, warn: () => {} }, ({ client }) =>
    lookUntil(
      () => asResult(client.governance()),
      ({ ok }) => ok,
    ),
  )
  return read.ok ? read.value : undefined
}
