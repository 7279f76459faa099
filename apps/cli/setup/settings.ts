/** Makes a node's settings and public addresses from the operator's answers. */
import { isIP } from 'node:net'
import { resolve } from 'node:path'
import { shell } from '../../../core/base/index.ts'
import { isPartyName } from '../../../node/home/card.ts'
import { MAX_NAME_LENGTH } from '../../../node/home/limits.ts'
import { checkSettings, type NodeSettings, settingsFile } from '../../../node/home/settings.ts'
import { type AcmeSettings, hostOf, LETS_ENCRYPT, type PagesSettings } from '../../../node/web/settings.ts'
import { OfficeError, usageError } from '../../office/error.ts'
import type { Context } from '../context.ts'
import { everywhere } from '../ports.ts'
import type { SetupOptions, Tls } from './options.ts'
import { answerTo, choiceOf, type Question } from './questions.ts'

const DEFAULT_PORT = 7000

const SOURCES: Readonly<Record<Tls, string>> = {
  acme: "the node gets and renews it by itself, from Let's Encrypt; needs the ports 80 and 443",
  own: 'you have a certificate and its key as files',
  proxy: 'a web server in front of the node has it',
  none: 'no certificate, for a rehearsal on 127.0.0.1',
}

/** The options that belong to one source of the certificate. */
const SOURCE_OPTIONS: Readonly<Record<string, readonly (keyof SetupOptions)[]>> = {
  acme: ['agreeTerms', 'email', 'acmeDirectory', 'acmeTrust'],
  own: ['certificate', 'certificateKey'],
}

const NAME: Question = {
  option: '--name',
  text: 'What is your institution called? Voters will see this name.',
  faultOf: nameFault,
}

const DOMAIN: Question = {
  option: '--domain',
  text: 'What is the public name of this server, such as vote.athens.example?',
  faultOf: (text) =>
    /^(?:[\p{L}\p{N}.-]+|\[[\da-f:]+\])(?::[1-9]\d*)?$/iu.test(text) &&
    URL.canParse(`https://${text}`) &&
    !['0.0.0.0', '::'].includes(hostOf(`https://${text}`))
      ? undefined
      : 'write only a name that others can reach, such as vote.athens.example, without https:// or a path',
}

export function nameFault(name: string): string | undefined {
  return isPartyName(name) ? undefined : `a name has 1 to ${MAX_NAME_LENGTH} visible characters`
}

/** Returns the settings of a new home, or those of an existing home with the changes in the options. */
export async function askSettings(
  options: SetupOptions,
  before: NodeSettings | undefined,
  context: Context,
): Promise<NodeSettings> {
  const { httpListen, port = DEFAULT_PORT, pagesListen, telephone, liveCopy } = options
  if (before !== undefined) requireSameCard(options, before)
  const name = before?.name ?? (await answerTo(NAME, options.name, context))
  const keepsPages = before?.pages !== undefined && options.tls === undefined
  if (keepsPages) refuseOtherSources(options, undefined)
  const pages = keepsPages ? before.pages! : await askPages(options, before?.pages, context)
  const { settings, faults } = checkSettings(
    settingsFile({
      ...(before ?? { name, listen: listenAddresses(pages.address!, port), peers: [], logLevel: 'info' }),
      ...(httpListen !== undefined && { httpListen }),
      ...(liveCopy !== undefined && { peers: [...new Set([...(before?.peers ?? []), liveCopy])] }),
      pages: {
        ...pages,
        ...(pagesListen !== undefined && { listen: pagesListen }),
        ...(telephone !== undefined && { office: { name, ...pages.office, telephone } }),
      },
    }),
  )
  if (settings !== undefined) return settings
  throw usageError(faults.map(({ setting, reason }) => `${setting}: ${reason}`).join('; '))
}

/** Refuses options that contradict the card, because other institutions may have the card already. */
function requireSameCard({ name, port, domain, tls }: SetupOptions, before: NodeSettings): void {
  const address = before.pages?.address
  const url = address === undefined ? undefined : new URL(address)
  const typed = `${url?.protocol}//${domain}`
  const changed = [
    name !== undefined && name !== before.name && '--name',
    port !== undefined && port !== portOf(before) && '--port',
    url && domain !== undefined && !(URL.canParse(typed) && new URL(typed).host === url.host) && '--domain',
    url && tls !== undefined && (tls === 'none') !== (url.protocol === 'http:') && '--tls',
  ].find(Boolean)
  if (changed)
    throw new OfficeError(
      'home-exists',
      `this is the home of "${before.name}", and ${changed} would change its card; ` +
        'leave the option out, or see ' +
        shell`psephos governance ${changed === '--name' ? [] : ['propose', 'address']} --help`,
    )
}

function refuseOtherSources(options: SetupOptions, tls: Tls | undefined): void {
  for (const [source, names] of Object.entries(SOURCE_OPTIONS)) {
    const given = names.find((name) => options[name] !== undefined)
    if (given !== undefined && source !== tls)
      throw usageError(`--${given.replace(/[A-Z]/g, '-$&').toLowerCase()} needs --tls ${source}`)
  }
}

async function askPages(
  options: SetupOptions,
  before: PagesSettings | undefined,
  context: Context,
): Promise<PagesSettings> {
  const domain = before?.address === undefined ? await answerTo(DOMAIN, options.domain, context) : undefined
  const source = { option: '--tls', text: 'Where does the certificate for the web pages come from?' }
  const tls = options.tls ?? (await choiceOf(source, SOURCES, context))
  refuseOtherSources(options, tls)
  const address = before?.address ?? new URL(`${tls === 'none' ? 'http' : 'https'}://${domain}`).href
  const webPort = webPortOf(address)
  const listen = isLocal(address) ? `127.0.0.1:${webPort}` : everywhere(webPort).http
  const pages = { ...before, listen, address, acme: undefined, certificate: undefined, key: undefined }
  const file = async (option: string, what: string, given: string | undefined): Promise<string> =>
    resolve(await answerTo({ option, text: `Which file has the ${what}, in PEM?` }, given, context))
  switch (tls) {
    case 'none':
      return pages
    case 'proxy':
      return { ...pages, listen: '127.0.0.1:8080' }
    case 'acme':
      return { ...pages, acme: await askAcme(options, before?.acme, context) }
    case 'own':
      return {
        ...pages,
        certificate: await file('--certificate', 'certificate with its chain', options.certificate),
        key: await file('--certificate-key', 'private key', options.certificateKey),
      }
  }
}

/** Asks for consent to the authority's terms. `--yes` does not give that consent. */
async function askAcme(
  { acmeDirectory, acmeTrust, agreeTerms, email }: SetupOptions,
  before: AcmeSettings | undefined,
  context: Context,
): Promise<AcmeSettings> {
  const directory = acmeDirectory ?? before?.directory ?? LETS_ENCRYPT
  const terms = directory === LETS_ENCRYPT ? 'https://letsencrypt.org/repository/' : directory
  const consent: Question = {
    option: '--agree-terms',
    text: `Do you agree to the certificate authority's terms of service? See ${terms}`,
    faultOf: (answer) => (answer === 'yes' ? undefined : 'type yes, or stop with Ctrl-C'),
  }
  if (agreeTerms !== true) await answerTo(consent, undefined, context)
  return {
    ...(before?.directory === directory && before),
    directory,
    agreeToTerms: true,
    ...(email !== undefined && { email }),
    ...(acmeTrust !== undefined && { trust: resolve(acmeTrust) }),
  }
}

function listenAddresses(address: string, port: number): readonly string[] {
  return isLocal(address) ? [`/ip4/127.0.0.1/tcp/${port}`] : everywhere(port).peers
}

/** Returns the multiaddrs for the card of a new home: that of the node, then that of its web pages. */
export function publicAddresses(settings: NodeSettings): readonly string[] {
  const address = settings.pages!.address!
  const name = hostOf(address)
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
  return ['127.0.0.1', 'localhost'].includes(hostOf(address))
}
