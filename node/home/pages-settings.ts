/** The settings under `pages:` in `node.yaml`. docs/guides/pages.md explains them to operators. */
import { isIP } from 'node:net'
import * as z from 'zod'
import type { SiteOffice } from '../../client/site.ts'
import { normaliseWebAddress } from '../../network/http/requests.ts'
import { parseListenAddress } from '../system/listen-address.ts'
import { MAX_ENROLMENT_SERVERS, MAX_HOSTS, MAX_TEXT_LENGTH } from './limits.ts'

/** The ACME directory of Let's Encrypt. It is no default: a node asks only the authority in its settings. */
export const LETS_ENCRYPT = 'https://acme-v02.api.letsencrypt.org/directory'

/** How the node gets and renews its certificate by ACME (RFC 8555). */
export interface AcmeSettings {
  readonly directory: string
  readonly agreeToTerms: true
  readonly email?: string | undefined
  readonly trust?: string | undefined
  readonly listen?: string | undefined
}

/** The schema {@link PAGES_SETTINGS} describes each setting. */
export interface PagesSettings {
  readonly listen: string
  readonly address?: string | undefined
  readonly certificate?: string | undefined
  readonly key?: string | undefined
  readonly acme?: AcmeSettings | undefined
  readonly hosts?: readonly string[] | undefined
  readonly enrolment?: readonly string[] | undefined
  readonly office?: SiteOffice | undefined
}

const TEXT = z.string().trim().min(1).max(MAX_TEXT_LENGTH)
const WEB_ADDRESS = TEXT.refine(
  (text) => normaliseWebAddress(text) !== undefined && !/[?#@]/.test(text),
  'expected a web address like https://vote.town.example/',
)
const LISTEN_ADDRESS = TEXT.refine(
  (text) => parseListenAddress(text) !== undefined,
  'expected HOST:PORT, like 127.0.0.1:8080',
)
const EMAIL = TEXT.regex(/^[^\s@]+@[^\s@]+$/, 'expected an e-mail address')

const ACME_SETTINGS = z.strictObject({
  directory: z
    .url({ protocol: /^https$/, error: `expected the address of an ACME directory, like ${LETS_ENCRYPT}` })
    .max(MAX_TEXT_LENGTH)
    .describe("The address of the certificate authority's ACME directory."),
  agreeToTerms: z
    .literal(true, "read the certificate authority's terms of service, then set this to true")
    .describe("You agree to the certificate authority's terms of service."),
  email: EMAIL.optional().describe("The contact address of your account. Let's Encrypt sends no reminders."),
  trust: TEXT.optional().describe(
    'For your own authority: a file in PEM. The connection to `directory` then trusts only ' +
      'these root certificates.',
  ),
  listen: LISTEN_ADDRESS.optional().describe(
    'Where the node answers challenges, as HOST:PORT. Without it, on port 80 of the host in ' +
      '`pages.listen`.',
  ),
})

export const PAGES_SETTINGS: z.ZodType<PagesSettings> = z.strictObject({
  listen: LISTEN_ADDRESS.describe('Where the node serves the pages, as HOST:PORT.'),
  address: WEB_ADDRESS.optional().describe(
    'The address that people use. Letters and their QR codes contain it.',
  ),
  certificate: TEXT.optional().describe('A file with your own certificate, in PEM.'),
  key: TEXT.optional().describe('A file with the private key of that certificate, in PEM.'),
  acme: ACME_SETTINGS.optional().describe(
    'Gets and renews the certificate, instead of `certificate` and `key`. Without either, a ' +
      'proxy must provide TLS.',
  ),
  hosts: z
    .array(WEB_ADDRESS)
    .max(MAX_HOSTS)
    .optional()
    .describe("Web addresses of other institutions' nodes, which the pages also ask."),
  enrolment: z
    .array(WEB_ADDRESS)
    .min(1)
    .max(MAX_ENROLMENT_SERVERS)
    .optional()
    .describe('Web addresses of the enrolment servers at which voters log in.'),
  office: z
    .strictObject({
      name: TEXT.describe('The name of the office.'),
      telephone: TEXT.regex(/\d/, 'expected a telephone number')
        .optional()
        .describe("Its telephone number. An election's own number replaces it."),
      email: EMAIL.optional().describe('Its e-mail address.'),
    })
    .optional()
    .describe('The office that helps voters. Every page shows it.'),
})

/** Returns the name or the IP address in a web address, without brackets. */
export function hostnameOfUrl(address: string): string {
  return new URL(address).hostname.replace(/^\[|\]$/g, '')
}

/** Returns where the node answers ACME challenges, as HOST:PORT, or undefined without `acme`. */
export function acmeListenAddressOf({ listen, acme }: PagesSettings): string | undefined {
  return acme && (acme.listen ?? listen.replace(/\d+$/, '80'))
}

/** Finds settings that contradict each other. Yields a setting's path and advice for each conflict. */
export function* findPagesSettingErrors({
  listen,
  address,
  certificate,
  key,
  acme,
  hosts = [],
  enrolment = [],
}: PagesSettings): Generator<readonly [path: readonly PropertyKey[], reason: string]> {
  if (certificate === undefined && key !== undefined)
    yield [['certificate'], 'is missing: name the file with the certificate of this key']
  if (certificate !== undefined && key === undefined)
    yield [['key'], 'is missing: name the file with the private key of the certificate']
  if (acme !== undefined && certificate !== undefined)
    yield [['acme'], 'gets a certificate by itself: remove either acme, or certificate and key']
  if (acme !== undefined && address !== undefined && isIP(hostnameOfUrl(address)) !== 0)
    yield [['address'], 'acme needs a name, like https://vote.town.example/, and not an IP address']

  const hasTls = address?.toLowerCase().startsWith('https:') === true
  if ((certificate ?? acme) !== undefined && !hasTls)
    yield [['address'], 'set the address that the certificate is for, like https://vote.town.example/']
  else if (address !== undefined && !hasTls && !isLoopbackHttpUrl(address))
    yield [
      ['address'],
      `${address} has no TLS, so others could change the page on its way to the voter: use https, ` +
        'with a certificate here or at a proxy',
    ]
  else if (address === undefined && parseListenAddress(listen)?.isLoopback === false)
    yield [
      ['listen'],
      `${listen} can be reached from other machines, which needs TLS: set certificate, key and ` +
        'address; behind a proxy with TLS, set its address',
    ]

  for (const [i, host] of hosts.entries()) {
    if (hasTls && !/^https:/i.test(host))
      yield [['hosts', i], `${host} has no TLS, so browsers do not ask it from a page with TLS: use https`]
    if (address !== undefined && normaliseWebAddress(host) === normaliseWebAddress(address))
      yield [['hosts', i], 'is the address of these pages: name only nodes of other institutions']
  }

  for (const [i, server] of enrolment.entries())
    if (!/^https:/i.test(server) && (hasTls || !isLoopbackHttpUrl(server)))
      yield [['enrolment', i], `${server} has no TLS, so others could read who logs in there: use https`]
}

function isLoopbackHttpUrl(url: string): boolean {
  const { protocol, hostname, port } = new URL(url)
  return protocol === 'http:' && parseListenAddress(`${hostname}:${port || 80}`)?.isLoopback === true
}
