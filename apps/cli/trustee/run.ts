/**
 * `psephos trustee run` runs a trustee without a validator. `psephos trustee allow` gives a trustee
 * permission to decrypt.
 */

import { toHex } from '../../../core/base/bytes.ts'
import { shell } from '../../../core/base/shell.ts'
import { peerName } from '../../../node/chain/validators/validator-peers.ts'
import { readPartialHome } from '../../../node/home/home.ts'
import { createSettingsReloader } from '../../../node/home/reload.ts'
import { applyDefaultSettings } from '../../../node/home/settings.ts'
import { hideKeys } from '../../../node/keys/unlocked-keys.ts'
import {
  DISCLOSURE_WARNING,
  describeCountPatience,
  describeRestoreMarkCause,
  SECOND_COUNT_WARNING,
} from '../../../node/safety/trustee-advice.ts'
import { openDecryptionRecords, type WaitingDecryption } from '../../../node/safety/trustee-decryptions.ts'
import { createLogger, openDaemonLog } from '../../../node/system/log/logger.ts'
import { systemClock } from '../../../node/system/time/clock.ts'
import { OfficeError } from '../../office/base/error.ts'
import { oneLine } from '../../office/base/format/text.ts'
import { joinLines } from '../../office/base/lists.ts'
import { knownPeers, trustOf } from '../../office/network/connection.ts'
import { startTrustee } from '../../office/trustee/start.ts'
import type { CommandContext } from '../context.ts'
import { type DaemonOptions, unlockHome } from '../operating/start.ts'
import { sayDeclined } from '../prompter.ts'

/**
 * Runs the trustee, prints one line when it is ready, and resolves when it has stopped gracefully. The
 * trustee checks the state of the elections every `poll` seconds.
 */
export async function runTrustee(
  options: DaemonOptions & { readonly poll: number },
  context: CommandContext,
): Promise<void> {
  const { home, signal: listen } = await unlockHome(options, context)
  const { settings, genesis } = home
  const nameOf = (peer: string): string => peerName(genesis.validators, peer)
  const log = context.log ?? (await openDaemonLog(applyDefaultSettings(settings).logFormat, nameOf))
  const logger = createLogger(options.logLevel ?? settings.logLevel, log)
  const signal = listen()

  const trust = await trustOf({ home: home.directory })
  context.onHangUp?.(await createSettingsReloader(home, { logger }))
  const peers = options.peer ?? [...settings.peers, ...knownPeers(trust)]
  const trustee = await startTrustee({
    home: hideKeys(home),
    peers,
    pollMs: options.poll * 1000,
    logger,
    signal,
  })

  const publicKey = toHex(trustee.publicKey)
  context.say(`The trustee ${settings.name} is running: ${publicKey}`)
  context.end({ ready: true, name: settings.name, trustee: publicKey })
  await trustee.done
}

/**
 * Gives the trustee permission to decrypt a tally that it has asked about. Without `election`, lists the
 * tallies that are waiting for permission. The command talks to the trustee through files, because a running
 * trustee keeps its database locked.
 */
export async function runAllow(
  election: string | undefined,
  { home }: { readonly home: string },
  context: CommandContext,
): Promise<void> {
  await readPartialHome(home)
  const decryptions = openDecryptionRecords(home)
  const awaiting = await decryptions.loadAwaitingPermission()
  const { isForPerson, time } = context
  const textOf = ({ closedAt, ...decryption }: WaitingDecryption): string =>
    waitingText({
      ...decryption,
      closedAt: isForPerson && closedAt !== '' ? time(Date.parse(closedAt)) : closedAt,
    })

  if (election === undefined) {
    context.say(awaiting.map(textOf).join('\n\n') || 'No election waits for your permission.')
    return context.end({ waiting: awaiting, allowed: false })
  }

  const waiting = awaiting.filter((decryption) => decryption.election === election)
  if (waiting.length === 0)
    throw new OfficeError(
      'not-waiting',
      `election ${election} does not wait for permission to decrypt with ${home}; ` +
        shell`to list the elections that do, run psephos trustee allow --home ${home}`,
    )

  const allowed = await context.agrees(waiting.map(textOf).join('\n\n'), 'Allow this trustee to decrypt?')
  if (allowed) for (const decryption of waiting) await decryptions.allow(decryption, decryption.hash)
  const when = waiting.every(({ isEarly }) => isEarly) ? 'at the count' : 'within seconds, or when it starts'
  if (allowed) context.say(`\nAllowed. The trustee does its part ${when}.`)
  else sayDeclined(context, 'Nothing was allowed.', 'To allow it')
  context.end({ waiting, allowed })
}

const NO_COPY =
  'A live copy of this validator lacks the latest blocks. Start the copy, and no permission is needed. ' +
  'Without it, an old disk can lead to a second decryption, and the two together reveal votes. ' +
  SECOND_COUNT_WARNING

function markText({ cause }: WaitingDecryption): string {
  return (
    `The trustee may have forgotten a decryption, because ${describeRestoreMarkCause(cause)}. ` +
    `Two tallies of one election together reveal votes. ${SECOND_COUNT_WARNING} ` +
    'A count can begin as soon as the voting closes, and an old disk shows such an election as still open. ' +
    'It is safe only if the voting never closed before, or if another validator or your live copy has had ' +
    'that closing ever since.'
  )
}

function patienceText(waiting: WaitingDecryption): string {
  return oneLine(`The trustee ${describeCountPatience(waiting, systemClock.now())}`)
}

function waitingText(waiting: WaitingDecryption): string {
  const { kind, election, name, voters, closedAt, hash, reason } = waiting
  const title = `${oneLine(name)} (${election})`
  if (kind === 'ceremony')
    return [
      `${title}: the key ceremony, which an earlier release of psephos began`,
      '  Allow it only if the election with this id has never opened. Check the id with its administrator. ' +
        'If the election has opened, this is a made-up ceremony, and the answer can reveal its key.',
    ].join('\n')
  if (kind === 'tickets') return ticketsText(title, waiting)
  if (waiting.isEarly) return `${title}: the coming count\n  ${markText(waiting)}`

  const reasons: Partial<Record<typeof reason, string>> = {
    restored: `${markText(waiting)} Check the number of voters, too: your permission also lifts trusteeMinVoters.`,
    'no-copy': `${NO_COPY} Your permission also lifts trusteeMinVoters.`,
    'missing-validator': `${patienceText(waiting)} Your permission also lifts trusteeMinVoters.`,
  }
  const why =
    reasons[reason] ??
    'Fewer voters have voted than trusteeMinVoters in node.yaml or the draft asks for. ' +
      'The fewer voters there are, the more the result reveals about each of them.'
  return joinLines(
    `${title}, closed at ${closedAt}`,
    `  voters whose votes are in the sum: ${voters}`,
    `  encrypted tally: ${hash}`,
    reason !== 'weights' && `  ${why}`,
    waiting.isRevealing && `  ${DISCLOSURE_WARNING}`,
  )
}

function ticketsText(title: string, waiting: WaitingDecryption): string {
  const { closedAt, reason, cause, successors = [] } = waiting
  return joinLines(
    `${title}: voters who voted on paper, to be struck off by their tickets`,
    reason === 'restored' &&
      `  The trustee may have forgotten tickets that it opened after the exchange of ${closedAt}, because ` +
        `${describeRestoreMarkCause(cause)}. Two different batches together can reveal which credential is whose. ` +
        'Do not allow it if a strike may have begun in blocks that are now lost.',
    reason === 'no-copy' && `  ${NO_COPY}`,
    reason === 'missing-validator' && `  ${patienceText(waiting)}`,
    successors.length > 0 &&
      '  The validators state that these registrars have joined the election as successors. Check their ' +
        'keys with a registrar that you know. If the validators have invented these registrars, the ' +
        "validators could find out each voter's credential.",
    ...successors.map((successor) => `    ${oneLine(successor.name)}: ${successor.publicKey}`),
  )
}
