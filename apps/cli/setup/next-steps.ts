/** The texts with which `psephos setup` ends. Each says what the operator does next. */

import { heightText } from '../../../client/governance/intent.ts'
import { hasVacancy } from '../../../client/governance/vacancy.ts'
import type { CertifiedGovernance, TrustRoot } from '../../../client/types.ts'
import { maxFaulty } from '../../../consensus/quorum.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { compact } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import { noticeBlocks } from '../../../core/ledger/governance/measure-rules.ts'
import { NOTICE_BLOCKS } from '../../../core/ledger/limits.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import type { Card } from '../../../node/home/card.ts'
import { cardPath } from '../../../node/home/home.ts'
import { hostnameOfUrl } from '../../../node/home/pages-settings.ts'
import { detectStartStopCommands, logPath, systemdUnitNameOf } from '../../../node/home/service.ts'
import { fingerprintOfCards } from '../../office/founding/reply.ts'
import { changesIn } from '../governance/decisions.ts'
import { keepersLine } from '../watching.ts'
import { invitationLines } from './invite.ts'
import { ALONE, type SetupPlan } from './plan.ts'
import { publicAddresses } from './settings.ts'

export interface NextStep {
  readonly waitsFor: 'cards' | 'id' | 'start' | 'admission' | 'seat' | 'validators' | 'clerk' | 'nothing'
  readonly lines: readonly string[]
  /** The network id, in hexadecimal. */
  readonly network?: string
  /** The path of the invitation. */
  readonly invitation?: string
  /** The multiaddr of a copy. */
  readonly address?: string
}

export const COMPARING: readonly string[] = [
  'Compare this id with every other founder by telephone. It is the same only if all of you gave the same',
  'cards, --network and --notice. The founding is final once you give the id that they read to you.',
  'Check the administrators and registrars above, too: the id does not show who made their cards.',
]

const command = (name: 'setup' | 'start' | 'status' | 'doctor', { home }: SetupPlan): string =>
  shell`  psephos ${name} --home ${home}`

export function runningLines(plan: SetupPlan): readonly string[] {
  const { home, choices, settings } = plan
  const service = {
    systemd: shell`The node runs. Its log: journalctl -u ${systemdUnitNameOf(home)}`,
    background: `The node runs, and logs to ${logPath(home)}. After a reboot, start it with:\n${command('setup', plan)}`,
    kubernetes: 'The node runs. kubectl logs shows its log.',
    none: 'The node runs.',
  }
  return compact([
    service[choices.service],
    settings.pages?.acme && 'It gets its certificate by itself, once the authority can reach it.',
    settings.pages && `Check its name, ports, certificate and pages:\n${command('doctor', plan)}`,
  ])
}

/** Gives the addresses at which people watch the network and the node. */
export function watchingLines({ settings, choices }: SetupPlan): readonly string[] {
  const { pages, httpListen } = settings
  const dashboard =
    httpListen === undefined
      ? 'For a dashboard, repeat this command with --http-listen 127.0.0.1:9700.'
      : `Your dashboard: http://${httpListen.replace(/^(?:0\.0\.0\.0|\[::\]):/, 'localhost:')}/`
  return compact([keepersLine(pages?.address ?? choices.address), dashboard])
}

export function cardsStep(plan: SetupPlan): NextStep {
  const lines = [
    `Next: send your card, ${cardPath(plan.home)}, to the other founders. It holds no secret.`,
    'When you have all their cards:',
    `${command('setup', plan)} --card FILE FILE ...`,
  ]
  return { waitsFor: 'cards', lines }
}

export function startStep(plan: SetupPlan): NextStep {
  const lines =
    plan.choices.service === 'kubernetes'
      ? ['Next: wait until the pod is ready. It starts the node by itself.']
      : [
          'Next: let your service manager run this command, and run it again if it ends with code 75 or a signal:',
          command('start', plan),
        ]
  return { waitsFor: 'start', lines: [...lines, 'Then go on:', command('setup', plan)] }
}

export function restartStep(plan: SetupPlan): NextStep {
  const { stop } = detectStartStopCommands(plan.home)
  const action = plan.choices.service === 'kubernetes' ? 'Delete the pod' : 'Stop it'
  const lines = compact([
    `Next: the node still has its old settings. ${action}, and go on:`,
    stop !== undefined && `  ${stop}`,
    command('setup', plan),
  ])
  return { waitsFor: 'start', lines }
}

/** `read` is undefined if the network has not answered. */
export function admissionStep(plan: SetupPlan, card: Card, read: CertifiedGovernance | undefined): NextStep {
  const decided = read?.amendments.find(
    (amendment) =>
      amendment.measure.from > read.height &&
      changesIn(amendment).some(({ joining }) => joining && toHex(joining.publicKey) === card.publicKey),
  )
  const again = ['Leave the node running. To see how far it is:', command('setup', plan)]
  if (decided !== undefined) {
    const line = `You are admitted ${heightText(decided.measure)}. The network is at ${read!.height}.`
    return { waitsFor: 'seat', lines: [line, ...again] }
  }

  const lines = [
    ...(read ? [] : ['The network has not answered. To see why:', command('status', plan)]),
    `Next: send your card, ${cardPath(plan.home)}, to the network's institutions.`,
    'They run psephos admit with it, and call you for this fingerprint:',
    '',
    `  ${fingerprintOfCards([card])}`,
    '',
    ...again,
  ]
  return { waitsFor: 'admission', lines }
}

/** `members` is undefined if the network has not answered. */
export function invitationStep(
  plan: SetupPlan,
  members: Genesis | undefined,
  founders: Genesis,
  path: string,
  trust: TrustRoot,
): NextStep {
  const state = [...standingLines(plan, members), ...copyLines(plan, members, path)]
  if (members === undefined && founders.validators.length > 1)
    return { waitsFor: 'validators', lines: [...state, 'Then go on:', command('setup', plan)] }

  const needsClerk = members === undefined || hasVacancy(members)
  const lines = [
    ...state,
    '',
    needsClerk
      ? 'Next: invite your clerk.'
      : 'Setup is complete. You can invite more clerks and institutions.',
    ...invitationLines(plan.home, path, trust),
  ]
  return { waitsFor: needsClerk ? 'clerk' : 'nothing', lines }
}

function standingLines(plan: SetupPlan, members: Genesis | undefined): readonly string[] {
  if (members === undefined)
    return ['The network answers once enough of its nodes run. To see which do:', command('status', plan)]

  const n = members.validators.length
  if (n === 1) return [ALONE]
  const seat = `Your node is one of ${n} validators.`
  if (maxFaulty(n) === 0) return [`${seat} It takes four to tolerate one that is dishonest.`]
  if (noticeBlocks(members) >= NOTICE_BLOCKS) return [seat]
  return [
    `${seat} Their decisions apply after only ${noticeBlocks(members)} blocks. To make that an hour:`,
    shell`  psephos governance propose parameter noticeBlocks ${NOTICE_BLOCKS} --home ${plan.home}`,
  ]
}

/** Says how to set up the sentry or the live copy that the node lacks. */
function copyLines(
  { choices, settings }: SetupPlan,
  members: Genesis | undefined,
  invitation: string,
): readonly string[] {
  if (choices.address !== undefined) {
    if (settings.peers.some((peer) => peer.includes(`/${hostnameOfUrl(choices.address!)}/`))) return []
    const words = ['--name', settings.name, '--domain', new URL(choices.address).host]
    return [
      '',
      `Voters need the sentry. Unless it runs, take ${invitation} to its machine, and run there:`,
      shell`  psephos setup copy --invitation invitation.json ${words} --tls acme`,
    ]
  }
  if (members?.validators.length !== 1 || settings.peers.length > 0) return []
  return [
    '',
    'Only this machine has the chain. If its disk fails, all ballots since the last backup are lost.',
    `Keep a live copy: take ${invitation} to a second machine, and run there:`,
    '  psephos setup copy --invitation invitation.json',
  ]
}

/** Ends the setup of a live copy or a sentry. */
export function copyStep({ choices, settings }: SetupPlan, peerId: string): NextStep {
  const address = `${publicAddresses(settings, choices.address)[0]}/p2p/${peerId}`
  const lines = [
    "Next: run this once on the validator's machine, with --home if you chose one there:",
    shell`  psephos setup --live-copy ${address}`,
  ]
  return { waitsFor: 'nothing', lines, address }
}
