/** Collects and checks the operator's answers before setup changes anything, and describes them. */

import { readdir } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { presentIds } from '../../../client/light/present-id.ts'
import type { TrustRoot } from '../../../client/types.ts'
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { compact, unique, without } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { DEFAULT_PARAMETERS, networkIdOf, parametersFault } from '../../../core/ledger/genesis.ts'
import { noticeBlocks } from '../../../core/ledger/governance/measure-rules.ts'
import { selectDialableAddressesOfOnePeer } from '../../../network/peers/addresses.ts'
import {
  homeKeyFiles,
  isHomeWithoutGenesis,
  type PublicHome,
  parseGenesisOrThrow,
  pathExists,
  readHome,
  readPartialHome,
  settingsPath,
} from '../../../node/home/home.ts'
import { acmeListenAddressOf, type PagesSettings } from '../../../node/home/pages-settings.ts'
import { SERVICE_HOMES, systemdUnitNameOf } from '../../../node/home/service.ts'
import type { NodeSettings } from '../../../node/home/settings.ts'
import { readHttpToken, requireHttpToken } from '../../../node/keys/private-file.ts'
import { requireNoEmptyDisk } from '../../../node/system/files/durable-folders.ts'
import { hasSystemd } from '../../../node/system/time/machine-time.ts'
import { readTlsCertificate } from '../../../node/web-host/tls-certificate.ts'
import { OfficeError, orFail, usageError } from '../../office/base/error.ts'
import { readBytesAs } from '../../office/base/files/read-write.ts'
import { indent, pairs } from '../../office/base/format/text.ts'
import { INVITATION_BYTES_MAX } from '../../office/base/limits.ts'
import { fetchDictatedTrust } from '../../office/founding/checkpoint.ts'
import { digitsOf } from '../../office/founding/dictation.ts'
import { decodeInvitation, type Invitation, invitationPeers } from '../../office/founding/invitation.ts'
import { trustOf } from '../../office/network/connection.ts'
import type { CommandContext } from '../context.ts'
import { asHomeOwner } from '../operating/owner.ts'
import { readSecret, requireOneStdin } from '../passphrase.ts'
import { isFree } from '../ports.ts'
import { type BackupPlan, backupText, promptBackup } from './daily-backup.ts'
import {
  loadChoices,
  type ServiceKind,
  type SetupChoices,
  type SetupMode,
  type SetupOptions,
} from './options.ts'
import { promptChoice, promptFor, requireDictated, type SetupPrompt } from './prompts.ts'
import { nameError, portOf, promptSettings, TOKEN_FILE } from './settings.ts'
import { choosesCommand } from './store-passphrase.ts'
import { passphrasePath } from './stored-passphrase.ts'
import { requireSystemd } from './systemd.ts'

export interface SetupPlan extends BackupPlan {
  readonly settings: NodeSettings
  /** The settings in the home; undefined if the home is new. */
  readonly before: NodeSettings | undefined
  /** Whether the home has its genesis file. */
  readonly hasNetwork: boolean
  /** The choices in the home. */
  readonly stored: SetupChoices | undefined
  /** The token of the metrics, if it is new. */
  readonly token: string | undefined
  /** The invitation of an institution that joins now. Its id was compared. */
  readonly invitation: Invited | undefined
  /** Whether this run chooses where the certificate comes from. */
  readonly setsCertificate: boolean
}

/** An invitation, with the genesis and any checkpoint that the dictated id stands for. */
type Invited = Invitation & { readonly trust: TrustRoot }

const WAYS: Readonly<Record<SetupMode, string>> = {
  found: 'found a network with other institutions',
  join: 'join a network, with an invitation',
  alone: 'begin alone; others can join later',
  copy: 'keep a live copy of the chain, without a vote',
}

export const ID: SetupPrompt = {
  option: '--id',
  text: 'Call another institution of the network at a number that you know. Which network id does it read?',
}

export const ALONE: string =
  'While it is alone, your institution could read every ballot, leave out ballots, appoint any clerk\n' +
  'and rewrite the record. Voters must trust it, and the pages and reports tell them so.'

/** Warns if the founders are so few that one of their signatures counts for a client without a checkpoint. */
export function earlyKeyLines(founders: number): readonly string[] {
  if (founders > 2) return []
  return [
    "This network's first validators can forge receipts, and the founder of a network that began alone can",
    'deceive clients that have only the genesis file. Once others have joined, checkpoints protect clients.',
  ]
}

export async function promptPlan(
  way: SetupMode | undefined,
  options: SetupOptions,
  context: CommandContext,
): Promise<SetupPlan> {
  const usual = options.service ?? (hasSystemd() ? 'systemd' : 'background')
  const home = resolve(options.home ?? (usual === 'systemd' ? join(SERVICE_HOMES, 'node') : 'node'))
  await requireNoEmptyDisk(home, 'home-exists')
  const existing = (await pathExists(settingsPath(home))) ? await readPartialHome(home) : undefined
  if (existing === undefined && (await readdir(home).catch(() => [])).length > 0)
    throw new OfficeError('home-exists', `${home} has other files; name a new directory with --home`)

  const stored = await loadChoices(home)
  const service = options.service ?? stored?.service ?? usual
  if (service === 'systemd') await requireSystemd(home, context.self, [])
  if (way === 'copy' && (await pathExists(homeKeyFiles(home).validator.path)))
    throw usageError(`${home} has a validator's key; set up the copy on a second machine`)

  const hasNetwork = existing !== undefined && !(await isHomeWithoutGenesis(home))
  const isSameWay = way === undefined || stored?.way === undefined || way === stored.way
  if (hasNetwork) await requireSameNetwork(await readHome(home), isSameWay, options, context)
  const chosen: SetupChoices = hasNetwork
    ? { ...stored, service, ...(way === 'copy' && { way }) }
    : {
        service,
        ...(await askWay(way, stored, options, context)),
        backup: stored?.backup,
        address: stored?.address,
      }

  requireOneStdin(options.passphraseFile, options.httpTokenFile)
  const hasPassphraseCommand = choosesCommand(home, { ...stored, service }, options) || undefined
  const isInvited = !hasNetwork && (chosen.way === 'join' || chosen.way === 'copy')
  const invitation = isInvited ? await askInvitation(chosen, options, context) : undefined
  const { settings, address } = await promptSettings(options, existing?.settings, chosen, context)
  if (existing === undefined && !(await isFree(portOf(settings))))
    throw usageError(`port ${portOf(settings)} is not free on this machine; give another one with --port`)
  if (existing?.peerId !== undefined && options.liveCopy?.endsWith(existing.peerId))
    throw usageError('--live-copy: this is the peer id of this node; give the one that the copy prints')

  const setsCertificate = existing?.settings.pages === undefined || options.tls !== undefined
  // An old certificate's fault must not stop setup, which starts the node after a reboot or a restore.
  await requireCertificate(home, settings.pages, service, context).catch((error: unknown) => {
    if (setsCertificate || !(error instanceof OfficeError)) throw error
    context.warn(`the pages may have no usable certificate: ${error.message}`)
  })

  const backup = await promptBackup(home, chosen, options, context)
  // The node needs the addresses that the genesis file lacks, if the founders have left.
  const founders = invitation?.trust.genesis.validators.flatMap(({ addresses }) => addresses) ?? []
  const later = without(invitation?.peers ?? [], founders).flatMap((peer) =>
    selectDialableAddressesOfOnePeer([peer]),
  )
  const peers = unique(settings.peers.concat(later))
  return {
    home,
    choices: { ...chosen, backup: backup ?? chosen.backup, address, hasPassphraseCommand },
    settings: { ...settings, peers },
    before: existing?.settings,
    hasNetwork,
    stored,
    token: await loadNewToken(home, options, context),
    invitation,
    setsCertificate,
    setsBackup: backup !== undefined,
  }
}

async function loadNewToken(
  home: string,
  { httpTokenFile }: SetupOptions,
  context: CommandContext,
): Promise<string | undefined> {
  if (httpTokenFile === undefined) return undefined
  const token = requireHttpToken(await readSecret(httpTokenFile, context), '--http-token-file')
  const read = (): Promise<unknown> =>
    readHttpToken({ directory: home, settings: { httpTokenFile: TOKEN_FILE } })
  return token === (await asHomeOwner(home, read).catch(ignoreError)) ? undefined : token
}

async function requireCertificate(
  home: string,
  pages: PagesSettings | undefined,
  service: ServiceKind,
  { self }: CommandContext,
): Promise<void> {
  if (pages === undefined) return
  const { certificate, key, acme } = pages
  orFail(await readTlsCertificate(home, pages))
  const files = compact([certificate, key, acme?.trust]).map((file) => resolve(home, file))
  for (const file of files) if (!(await pathExists(file))) throw usageError(`there is no file ${file}`)
  if (service === 'systemd') await requireSystemd(home, self, files)
}

async function askWay(
  typed: SetupMode | undefined,
  stored: SetupChoices | undefined,
  options: SetupOptions,
  context: CommandContext,
): Promise<Omit<SetupChoices, 'service'>> {
  const how = { option: 'the way, as in psephos setup alone', text: 'How does this node get its network?' }
  const way = typed ?? stored?.way ?? (await promptChoice(how, WAYS, context))
  const unused: Readonly<Record<SetupMode, readonly (keyof SetupOptions)[]>> = {
    found: ['invitation'],
    join: ['card', 'network', 'notice'],
    copy: ['card', 'network', 'notice'],
    alone: ['invitation', 'card', 'id'],
  }
  const wrong = unused[way].find((name) => options[name] !== undefined)
  if (wrong !== undefined) throw usageError(`--${wrong} does not belong to ${shell`psephos setup ${way}`}`)
  if (way === 'join' || way === 'copy') return { way }

  const notice = options.notice ?? stored?.notice
  const fault = notice && parametersFault({ ...DEFAULT_PARAMETERS, noticeBlocks: notice })
  if (fault) throw usageError(`--notice: ${fault}`)
  const same = way === 'found' ? ' All founders must type the same name.' : ''
  const name = { option: '--network', text: `What is the network called?${same}`, faultOf: nameError }
  return { way, network: await promptFor(name, options.network ?? stored?.network, context), notice }
}

async function askInvitation(
  { way }: SetupChoices,
  options: SetupOptions,
  context: CommandContext,
): Promise<Invited> {
  const question = { option: '--invitation', text: 'Which file is the invitation?' }
  const path = await promptFor(question, options.invitation, context)
  const invitation = await readBytesAs(path, INVITATION_BYTES_MAX, decodeInvitation)
  let trust: TrustRoot = parseGenesisOrThrow(invitation.genesis)
  await requireDictated(
    way === 'copy' ? { ...ID, text: 'Which network id does psephos setup show at your validator?' } : ID,
    toHex(trust.networkId),
    options.id,
    context,
    async (typed) => {
      const dictated = await fetchDictatedTrust(trust, invitationPeers(invitation), typed)
      if ('mismatch' in dictated) return dictated.mismatch
      trust = dictated.trust
      return undefined
    },
  )
  return { ...invitation, trust }
}

/** Refuses options that describe another network than the one that the home has joined. */
async function requireSameNetwork(
  { directory, genesis, networkId }: PublicHome,
  isSameWay: boolean,
  { network, notice, id, invitation, card = [] }: SetupOptions,
  context: CommandContext,
): Promise<void> {
  if (id !== undefined) {
    const { checkpoint } = await trustOf({ home: directory })
    if (!presentIds(networkId, checkpoint).includes(digitsOf(id)))
      await requireDictated(ID, toHex(networkId), id, context)
  }

  const invited = invitation && (await readBytesAs(invitation, INVITATION_BYTES_MAX, decodeInvitation))
  const differs =
    !isSameWay ||
    (network !== undefined && network !== genesis.network) ||
    (notice !== undefined && notice !== noticeBlocks(genesis)) ||
    (invited && !equalBytes(networkIdOf(invited.genesis), networkId))
  if (differs)
    throw new OfficeError(
      'wrong-network',
      `${directory} already belongs to "${genesis.network}"; go on with only --home, or name another --home`,
    )
  if (card.length > 0) context.warn('the network is founded, so --card is ignored; see psephos help admit')
}

export function previewLines({ home, choices, settings, before, invitation }: SetupPlan): readonly string[] {
  const { way, service } = choices
  const invited = invitation?.trust.genesis
  const network = invited?.network ?? choices.network
  const services: Readonly<Record<ServiceKind, string>> = {
    systemd: `${systemdUnitNameOf(home)} of systemd, as the user psephos; starts with the machine`,
    background: 'a background process; it does not start with the machine, or after a crash',
    kubernetes: 'this pod; it starts the node when setup has ended',
    none: 'none; you start the node yourself',
  }

  const passphrase = passphrasePath(home, service)
  const oldPeers = without(before?.peers ?? [], settings.peers)
  const rows: (readonly [string, string])[] = [
    ['institution', settings.name],
    ['network', way === undefined || network === undefined ? 'stays' : `"${network}": ${WAYS[way]}`],
    ['home', `${home}, ${before ? 'with the keys that it has' : 'with new keys'}`],
    [
      'passphrase',
      choices.hasPassphraseCommand
        ? 'from a command; no file here keeps it'
        : `stored in ${service === 'systemd' ? dirname(passphrase) : passphrase}`,
    ],
    ['service', services[service]],
    ['backup', backupText(choices)],
    ...settings.peers.map((peer) => ['connects to', peer] as const),
    ...oldPeers.map((peer) => ['gives up', peer] as const),
  ]
  const { pages } = settings
  const open = `open TCP port ${portOf(settings)}`
  if (pages)
    rows.push(
      ['pages', `${pages.address ?? 'local'}, served on ${pages.listen}`],
      ['certificate', certificateText(pages)],
      ['firewall', `${open}${acmeListenAddressOf(pages) ? ', port 80' : ''} and the port of the pages`],
    )
  else if (way === 'copy') rows.push(['pages', 'none'], ['firewall', open])
  else rows.push(['pages', `${choices.address}, served by the sentry`], ['firewall', 'open no port'])

  const warnings = before
    ? ['If settings change, node.yaml is written anew, without comments of your own.']
    : [
        way !== 'copy' && "The institution's name is final: changing it later takes new keys.",
        ...(way === 'alone' ? [ALONE, ...earlyKeyLines(1)] : []),
        ...(invited && !invitation.trust.checkpoint ? earlyKeyLines(invited.validators.length) : []),
      ]
  return compact(['', 'Setup will make this node:', '', indent(pairs(rows)), '', ...warnings])
}

function certificateText({ acme, certificate, address, listen }: PagesSettings): string {
  if (acme !== undefined) return `from ${new URL(acme.directory).host}; the node renews it`
  if (certificate !== undefined) return `${certificate}; you renew it there`
  if (!address?.startsWith('https:')) return 'none'
  return `at your proxy, which must forward to http://${listen} and keep no log (docs/guides/pages.md)`
}
