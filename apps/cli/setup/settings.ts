/** Makes a node's settings and public addresses from the operator's answers. */

import { isIP } from 'node:net'
import { resolve } from 'node:path'
import { unique } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { shell } from '../../../core/base/shell.ts'
import { isValidPartyName } from '../../../node/home/card.ts'
import { MAX_NAME_LENGTH } from '../../../node/home/limits.ts'
import {
  type AcmeSettings,
  hostnameOfUrl,
  LETS_ENCRYPT,
  type PagesSettings,
} from '../../../node/home/pages-settings.ts'
import { checkSettings, formatSettingsYaml, type NodeSettings } from '../../../node/home/settings.ts'
import { OfficeError, usageError } from '../../office/base/error.ts'
import type { CommandContext } from '../context.ts'
import { wildcardAddresses } from '../ports.ts'
import { flag } from '../remedies.ts'
import type { SetupChoices, SetupOptions, TlsMode } from './options.ts'
import { promptChoice, promptFor, type SetupPrompt } from './prompts.ts'

const DEFAULT_PORT = 7000
/** The file in the home that has the token of the metrics. */
export const TOKEN_FILE = 'http-token'

const SOURCES: Readonly<Record<TlsMode, string>> = {
  acme: "the node gets and renews it by itself, from Let's Encrypt; needs the ports 80 and 443",
  own: 'you have a certificate and its key as files',
  proxy: 'a web server in front of the node has it',
  sentry: 'a second machine has the public name and serves the pages; this one only dials out',
  none: 'no certificate, for a rehearsal on 127.0.0.1',
}

/** The options that belong to one source of the certificate. */
const SOURCE_OPTIONS: Readonly<Record<string, readonly (keyof SetupOptions)[]>> = {
  acme: ['agreeTerms', 'email', 'acmeDirectory', 'acmeTrust'],
  own: ['certificate', 'certificateKey'],
}

const NAME: SetupPrompt = {
  option: '--name',
  text: 'What is your institution called? Voters will see this name.',
  faultOf: nameError,
}

const DOMAIN: SetupPrompt = {
  option: '--domain',
  text: 'What is the public name of this server, such as vote.athens.example?',
  faultOf: (text) =>
    /^(?:[\p{L}\p{N}.-]+|\[[\da-f:]+\])(?::[1-9]\d*)?$/iu.test(text) &&
    URL.canParse(`https://${text}`) &&
    !['0.0.0.0', '::'].includes(hostnameOfUrl(`https://${text}`))
      ? undefined
      : 'write only a name that others can reach, such as vote.athens.example, without https:// or a path',
}

export function nameError(name: string): string | undefined {
  return isValidPartyName(name) ? undefined : `a name has 1 to ${MAX_NAME_LENGTH} visible characters`
}

/** A node's pages, if it has any, and the web address with its public name. */
interface Site {
  readonly pages: PagesSettings | undefined
  readonly address: string | undefined
}

/**
 * Returns the settings of a new home, or those of an existing home with the changes in the options. `address`
 * is the value for {@link Choices}.
 */
export async function promptSettings(
  options: SetupOptions,
  before: NodeSettings | undefined,
  choices: SetupChoices,
  context: CommandContext,
): Promise<{ readonly settings: NodeSettings; readonly address: string | undefined }> {
  const { httpListen, pagesListen, telephone, liveCopy } = options
  const onlyCopies = choices.way === 'copy'
  const known = { pages: before?.pages, address: before?.pages?.address ?? choices.address }
  if (before !== undefined) requireSameCard(options, before, known.address)

  const name =
    before?.name ?? (await promptFor(NAME, options.name ?? (onlyCopies ? 'copy' : undefined), context))
  const { pages, address } = await askSite(options, known, onlyCopies, context)
  if (pages === undefined && (pagesListen ?? telephone) !== undefined)
    throw usageError('this node serves no pages; give --pages-listen and --telephone where they are served')

  const port = before === undefined ? (options.port ?? DEFAULT_PORT) : portOf(before)
  const hasSentry = !onlyCopies && pages === undefined
  const listenAddresses = (): readonly string[] =>
    hasSentry || isLocal(address!) ? [`/ip4/127.0.0.1/tcp/${port}`] : wildcardAddresses(port).peers
  const hadSentry = !onlyCopies && choices.address !== undefined
  const { pages: _, ...otherSettings } = before ?? { name, peers: [], logLevel: 'info' as const, pages }
  const { settings, faults } = checkSettings(
    formatSettingsYaml({
      ...otherSettings,
      listen: before && hasSentry === hadSentry ? before.listen : listenAddresses(),
      ...present({ httpListen }),
      ...(options.httpTokenFile !== undefined && { httpTokenFile: TOKEN_FILE }),
      ...(liveCopy !== undefined && {
        peers: liveCopy === 'none' ? [] : addCopy(otherSettings.peers, liveCopy),
      }),
      ...(pages && {
        pages: {
          ...pages,
          ...present({ listen: pagesListen }),
          ...(telephone !== undefined && { office: { name, ...pages.office, telephone } }),
        },
      }),
    }),
  )

  if (settings !== undefined) return { settings, address: pages === undefined ? address : undefined }
  const reasons = faults.map(({ setting, reason }) => `${setting}: ${reason}`).join('; ')
  throw usageError(reasons.replace('set httpTokenFile', 'give --http-token-file'))
}

/** Adds a copy to the peers. It replaces any other node at its host and port, which can never answer again. */
function addCopy(peers: readonly string[], copy: string): readonly string[] {
  const endpointOf = (address: string): string => {
    const [, , host, transport, port] = address.toLowerCase().split('/')
    return `${host} ${transport} ${port}`
  }

  const idOf = (address: string): string | undefined => address.split('/p2p/').at(-1)
  const others = peers.filter((peer) => endpointOf(peer) !== endpointOf(copy) || idOf(peer) === idOf(copy))
  return unique([...others, copy])
}

/** Refuses options that contradict the card, because other institutions may have the card already. */
function requireSameCard(
  { name, port, domain, tls }: SetupOptions,
  before: NodeSettings,
  address?: string,
): void {
  const url = URL.parse(address ?? '')

  const changed = [
    name !== undefined && name !== before.name && '--name',
    port !== undefined && port !== portOf(before) && '--port',
    url && domain !== undefined && URL.parse(`${url.protocol}//${domain}`)?.host !== url.host && '--domain',
    url && tls !== undefined && (tls === 'none') !== (url.protocol === 'http:') && '--tls',
  ].find(Boolean)
  if (changed)
    throw new OfficeError(
      'home-exists',
      `this is the home of "${before.name}", and ${changed} would change its card; ` +
        'leave the option out, or see ' +
        shell`psephos help governance ${changed === '--name' ? [] : ['propose', 'address']}`,
    )
}

function refuseOtherSources(options: SetupOptions, tls: TlsMode | undefined): void {
  for (const [source, names] of Object.entries(SOURCE_OPTIONS)) {
    const option = names.find((name) => options[name] !== undefined)
    if (option !== undefined && source !== tls) throw usageError(`${flag(option)} needs --tls ${source}`)
  }
}

async function askSite(
  options: SetupOptions,
  known: Site,
  onlyCopies: boolean,
  context: CommandContext,
): Promise<Site> {
  if (options.tls === undefined && (known.pages ?? known.address) !== undefined) {
    refuseOtherSources(options, undefined)
    return known
  }

  const domain = known.address === undefined ? await promptFor(DOMAIN, options.domain, context) : undefined
  const source = { option: '--tls', text: 'Where does the certificate for the web pages come from?' }
  const tls = options.tls ?? (onlyCopies ? undefined : await promptChoice(source, SOURCES, context))
  if (onlyCopies && tls === 'sentry')
    throw usageError('--tls sentry is for the validator; give the sentry acme, own or proxy')
  refuseOtherSources(options, tls)

  const address = known.address ?? new URL(`${tls === 'none' ? 'http' : 'https'}://${domain}`).href
  if (tls === undefined || tls === 'sentry') return { address, pages: undefined }
  return { address, pages: await askPages(tls, address, options, known.pages, context) }
}

async function askPages(
  tls: Exclude<TlsMode, 'sentry'>,
  address: string,
  options: SetupOptions,
  before: PagesSettings | undefined,
  context: CommandContext,
): Promise<PagesSettings> {
  const webPort = webPortOf(address)
  const listen = isLocal(address) ? `127.0.0.1:${webPort}` : wildcardAddresses(webPort).http
  const pages = { ...before, listen, address, acme: undefined, certificate: undefined, key: undefined }
  const file = async (option: string, what: string, given: string | undefined): Promise<string> =>
    resolve(await promptFor({ option, text: `Which file has the ${what}, in PEM?` }, given, context))

  if (tls === 'none') return pages
  if (tls === 'proxy') return { ...pages, listen: '127.0.0.1:8080' }
  if (tls === 'acme') return { ...pages, acme: await askAcme(options, before?.acme, context) }
  return {
    ...pages,
    certificate: await file('--certificate', 'certificate with its chain', options.certificate),
    key: await file('--certificate-key', 'private key', options.certificateKey),
  }
}

/** Asks for consent to the authority's terms. `--yes` does not give that consent. */
async function askAcme(
  { acmeDirectory, acmeTrust, agreeTerms, email }: SetupOptions,
  before: AcmeSettings | undefined,
  context: CommandContext,
): Promise<AcmeSettings> {
  const directory = acmeDirectory ?? before?.directory ?? LETS_ENCRYPT
  const terms = directory === LETS_ENCRYPT ? 'https://letsencrypt.org/repository/' : directory
  const consent: SetupPrompt = {
    option: '--agree-terms',
    text: `Do you agree to the certificate authority's terms of service? See ${terms}`,
    faultOf: (answer) => (answer === 'yes' ? undefined : 'type yes, or stop with Ctrl+C'),
  }
  if (!agreeTerms) await promptFor(consent, undefined, context)

  return {
    ...(before?.directory === directory && before),
    directory,
    agreeToTerms: true,
    ...present({ email, trust: acmeTrust === undefined ? undefined : resolve(acmeTrust) }),
  }
}

/** Returns the multiaddrs for the card of a new home: that of the node, then that of its web pages. */
export function publicAddresses(
  settings: NodeSettings,
  address: string = settings.pages!.address!,
): readonly string[] {
  const name = hostnameOfUrl(address)
  const host = isIP(name) === 0 ? `/dns/${name}` : `/ip${isIP(name)}/${name}`
  const scheme = new URL(address).protocol.slice(0, -1)
  return [`${host}/tcp/${portOf(settings)}`, `${host}/tcp/${webPortOf(address)}/${scheme}`]
}

/** Returns the TCP port at which other nodes connect. */
export function portOf({ listen }: NodeSettings): number {
  return Number(listen[0]?.split('/')[4])
}

function webPortOf(address: string): number {
  const { port, protocol } = new URL(address)
  return Number(port) || (protocol === 'https:' ? 443 : 80)
}

function isLocal(address: string): boolean {
  return ['127.0.0.1', 'localhost'].includes(hostnameOfUrl(address))
}
