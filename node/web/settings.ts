/** The settings under `pages:` in `node.yaml`. docs/pages.md explains them to operators. */
import * as z from 'zod'
import type { Office } from '../../client/site.ts'
import { webAddress } from '../../network/index.ts'
import { MAX_DESKS, MAX_HOSTS, MAX_TEXT_LENGTH } from './limits.ts'
import { parseHttpListen } from './listen.ts'

export interface PagesSettings {
  /** Where to listen, as HOST:PORT. */
  readonly listen: string
  /** The public address, such as `https://vote.town.example/`. */
  readonly address?: string | undefined
  /** Files with the certificate and its private key, in PEM. Without them, a proxy has to provide TLS. */
  readonly certificate?: string | undefined
  readonly key?: string | undefined
  /** Web addresses of other institutions' nodes. The page sends its queries to these nodes, too. */
  readonly hosts?: readonly string[] | undefined
  /** Web addresses of enrolment desks, at which voters log in to get on a roll. */
  readonly enrolment?: readonly string[] | undefined
  /** The contact details of the office that helps voters. */
  readonly office?: Office | undefined
}

const TEXT = z.string().trim().min(1).max(MAX_TEXT_LENGTH)
const WEB_ADDRESS = TEXT.refine(
  (text) => webAddress(text) !== undefined && !/[?#@]/.test(text),
  'expected a web address like https://vote.town.example/',
)

export const PAGES_SETTINGS: z.ZodType<PagesSettings> = z.strictObject({
  listen: TEXT.refine(
    (text) => parseHttpListen(text) !== undefined,
    'expected HOST:PORT, like 127.0.0.1:8080',
  ),
  address: WEB_ADDRESS.optional(),
  certificate: TEXT.optional(),
  key: TEXT.optional(),
  hosts: z.array(WEB_ADDRESS).max(MAX_HOSTS).optional(),
  enrolment: z.array(WEB_ADDRESS).min(1).max(MAX_DESKS).optional(),
  office: z
    .strictObject({
      name: TEXT,
      telephone: TEXT.regex(/\d/, 'expected a telephone number').optional(),
      email: TEXT.regex(/^[^\s@]+@[^\s@]+$/, 'expected an e-mail address').optional(),
    })
    .optional(),
})

/** Finds settings that contradict each other. Yields a setting's path and advice for each conflict. */
export function* pagesFaults({
  listen,
  address,
  certificate,
  key,
  hosts = [],
  enrolment = [],
}: PagesSettings): Generator<readonly [path: readonly PropertyKey[], reason: string]> {
  const isLocal = (text: string): boolean => {
    const { protocol, hostname, port } = new URL(text)
    return protocol === 'http:' && parseHttpListen(`${hostname}:${port || 80}`)?.isLoopback === true
  }
  const hasTls = address?.toLowerCase().startsWith('https:') === true
  if (certificate === undefined && key !== undefined)
    yield [['certificate'], 'is missing: name the file with the certificate of this key']
  if (certificate !== undefined && key === undefined)
    yield [['key'], 'is missing: name the file with the private key of the certificate']
  if (certificate !== undefined && !hasTls)
    yield [['address'], 'set the address that the certificate is for, like https://vote.town.example/']
  else if (address !== undefined && !hasTls && !isLocal(address))
    yield [
      ['address'],
      `${address} has no TLS, so others could change the page on its way to the voter: use https, ` +
        'with a certificate here or at a proxy',
    ]
  else if (address === undefined && parseHttpListen(listen)?.isLoopback === false)
    yield [
      ['listen'],
      `${listen} can be reached from other machines, which needs TLS: set certificate, key and ` +
        'address; behind a proxy with TLS, set its address',
    ]
  for (const [i, host] of hosts.entries()) {
    if (hasTls && !/^https:/i.test(host))
      yield [['hosts', i], `${host} has no TLS, so browsers do not ask it from a page with TLS: use https`]
    if (address !== undefined && webAddress(host) === webAddress(address))
      yield [['hosts', i], 'is the address of these pages: name only nodes of other institutions']
  }
  for (const [i, desk] of enrolment.entries())
    if (!/^https:/i.test(desk) && (hasTls || !isLocal(desk)))
      yield [['enrolment', i], `${desk} has no TLS, so others could read who logs in there: use https`]
}
