/**
 * `psephos trustee run` runs a trustee without a validator. `psephos trustee allow` gives a trustee
 * permission to decrypt.
 */

import { shell, toHex } from '../../../core/base/index.ts'
import {
  createReload,
  openDecryptions,
  readAnyHome,
  type WaitingDecryption,
} from '../../../node/home/index.ts'
import { OfficeError } from '../../office/error.ts'
import { oneLine } from '../../office/format/text.ts'
import { knownPeers, trustOf } from '../../office/network/connection.ts'
import { startTrustee } from '../../office/plans/trustee/standalone.ts'
import type { CommandContext } from '../context.ts'
import { type DaemonOptions, prepareDaemon } from '../operating/start.ts'

/**
 * Runs the trustee, prints one line when it is ready, and resolves when it has stopped gracefully. The
 * trustee checks the state of the elections every `poll` seconds.
 */
export async function runTrustee(
  options: DaemonOptions & { readonly poll: number },
  context: CommandContext,
): Promise<void> {
  const { home, logger, signal } = await prepareDaemon(options, context)
  const { settings } = home
  const trust = await trustOf({ home: home.directory })
  context.onHangUp?.(createReload(home, { logger }))
  const peers = options.peer ?? [...settings.peers, ...knownPeers(trust)]
  const trustee = await startTrustee({ home, peers, pollMs: options.poll * 1000, logger, signal })
  const publicKey = toHex(trustee.publicKey)
  context.say(`The trustee ${settings.name} is running: ${publicKey}`)
  context.end({ ok: true, ready: true, name: settings.name, trustee: publicKey })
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
  await readAnyHome(home)
  const decryptions = openDecryptions(home)
  const all = await decryptions.waiting()
  if (election === undefined) {
    context.say(all.map(waitingText).join('\n\n') || 'No election waits for your permission.')
    return context.end({ ok: true, waiting: all, allowed: false })
  }
  const waiting = all.filter((one) => one.election === election)
  if (waiting.length === 0)
    throw new OfficeError(
      'not-waiting',
      `election ${election} does not wait for permission to decrypt with ${home}; ` +
        shell`to list the elections that do, run psephos trustee allow --home ${home}`,
    )
  const allowed = await context.agrees(waiting.map(waitingText).join('\n\n'))
  if (allowed) for (const one of waiting) await decryptions.allow(one, one.hash)
  context.say(
    allowed
      ? '\nAllowed. The trustee does its part within seconds, or when it starts.'
      : '\nNothing was allowed. To allow it, repeat the command with --yes',
  )
  context.end({ ok: true, waiting, allowed })
}

const NO_COPY =
  'A live copy of this validator lacks the latest blocks. Start the copy, and no permission is needed. ' +
  'Without it, an old disk can lead to a second decryption, and the two together reveal votes. ' +
  'So do not allow it if a result of this election was ever published.'

function waitingText(waiting: WaitingDecryption): string {
  const { kind, election, name, voters, closedAt, hash, reason } = waiting
  if (kind === 'ceremony')
    return [
      `${oneLine(name)} (${election}): the key ceremony, which an earlier release of psephos began`,
      '  Allow it only if the election with this id has never opened. Check the id with its administrator. ' +
        'If the election has opened, this is a made-up ceremony, and the answer can reveal its key.',
    ].join('\n')
  if (kind === 'tickets') return ticketsText(waiting)
  const why =
    reason === 'restored'
      ? 'This home was restored from a backup after the earliest time at which the election could close. ' +
        'If its trustee has decrypted another tally of this election since the backup was made, the two ' +
        'together reveal votes. So do not allow it if a result of this election was ever published. ' +
        'Check the number of voters, too: your permission also lifts trusteeMinVoters.'
      : reason === 'no-copy'
        ? `${NO_COPY} Your permission also lifts trusteeMinVoters.`
        : 'Fewer voters have voted than trusteeMinVoters in node.yaml or the draft asks for. ' +
          'The fewer voters there are, the more the result reveals about each of them.'
  return [
    `${oneLine(name)} (${election}), closed at ${closedAt}`,
    `  voters whose votes are in the sum: ${voters}`,
    `  encrypted tally: ${hash}`,
    `  ${why}`,
  ].join('\n')
}

function ticketsText({ election, name, closedAt, reason, successors = [] }: WaitingDecryption): string {
  const lines = [
    `${oneLine(name)} (${election}): voters who voted on paper, to be struck off by their tickets`,
  ]
  if (reason === 'restored')
    lines.push(
      `  This home was restored from a backup after the exchange of ${closedAt}. ` +
        'If its trustee has opened other tickets since the backup was made, ' +
        'the two together can reveal which credential is whose.',
    )
  if (reason === 'no-copy') lines.push(`  ${NO_COPY}`)
  if (successors.length > 0)
    lines.push(
      '  The validators state that these registrars have joined the election as successors. Check their ' +
        'keys with a registrar that you know. If the validators have invented these registrars, the ' +
        "validators could find out each voter's credential.",
      ...successors.map((one) => `    ${oneLine(one.name)}: ${one.publicKey}`),
    )
  return lines.join('\n')
}
