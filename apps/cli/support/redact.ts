/**
 * Decides which settings, addresses and lines of a log may leave the machine. Each rule lists what may go, so
 * anything new stays out. A node logs no client's address (T38), but its report lists observers, and the text of
 * an error can come from a library.
 */

import { jsonOf } from '../../../core/base/bytes.ts'
import { compact } from '../../../core/base/lists.ts'
import { isObject } from '../../../core/base/unknown.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import type { NodeSettings } from '../../../node/home/settings.ts'
import type { StatusReport } from '../operating/report.ts'
import { MIN_HIDDEN_LENGTH } from './limits.ts'

const IPV4 = /(?<!\d\.?)(?:\d{1,3}\.){3}\d{1,3}(?!\d)/
/** It may end in a port. A time of day has neither `::` nor as many groups. */
const IPV6 = /(?:[\da-f]{1,4}:){7}[\da-f]{1,4}|(?:[\da-f]{1,4}:){0,6}[\da-f]{0,4}::[\da-f:]*(?!\d*\.\d)/
const PEER_ID = /(?:12D3KooW|16Uiu2HA|Qm)[1-9A-HJ-NP-Za-km-z]{44,45}/
const IDENTIFIERS = new RegExp(`${PEER_ID.source}|${IPV4.source}|${IPV6.source}`, 'gi')

/** The lines of a service's log that may go, besides JSON: those of a failed start, of V8 and of systemd. */
const PLAIN_LINE = /^(?:error: [\w-]+: |FATAL ERROR: |(?:Start|Stopp|Reload)(?:ed|ing) psephos|psephos@\S+: )/

/** Returns the settings that may go. Of a file with a secret, it only says that there is one. */
export function selectSettings(settings: NodeSettings): object {
  const { name, listen, peers, logLevel, logFormat, verifierThreads, httpListen, trusteeMinVoters, pages } =
    settings
  return {
    ...{ name, listen, peers, logLevel, logFormat, verifierThreads, httpListen, trusteeMinVoters },
    hasToken: settings.httpTokenFile !== undefined,
    pages: pages && {
      ...{ listen: pages.listen, address: pages.address, hosts: pages.hosts, enrolment: pages.enrolment },
      hasCertificateFile: pages.certificate !== undefined,
      // The path of an ACME directory can be an account's secret.
      acmeHost: pages.acme && new URL(pages.acme.directory).host,
    },
  }
}

export class Redactor {
  /** The addresses and peer ids of the institutions. */
  readonly #known: ReadonlySet<string>
  /** Private settings, which an error may repeat. An operator may have put the token in the place of its file. */
  readonly #hidden: readonly string[]

  constructor(
    settings: NodeSettings | undefined,
    genesis: Genesis | undefined,
    reports: readonly StatusReport[],
  ) {
    const institutions = [
      settings && selectSettings(settings),
      genesis?.validators.map(({ addresses }) => addresses),
      reports.map(({ peerId, addresses, peers, validators }) => [
        peerId,
        addresses,
        peers.filter(({ validator }) => validator !== undefined),
        validators.map(({ dialFailures }) => dialFailures?.map(({ address }) => address)),
      ]),
    ]
    this.#known = new Set(JSON.stringify(institutions).match(IDENTIFIERS))

    const { directory = '', email } = settings?.pages?.acme ?? {}
    const url = URL.parse(directory)
    const values = [settings?.httpTokenFile, directory, url?.password, url?.pathname, url?.search]
    this.#hidden = compact([email, ...compact(values).filter(({ length }) => length >= MIN_HIDDEN_LENGTH)])
  }

  redactText(text: string): string {
    return this.#hidden
      .reduce((rest, value) => rest.replaceAll(value, '[hidden]'), text)
      .replace(IDENTIFIERS, (found) => (this.#known.has(found) ? found : '[hidden]'))
  }

  /** Writes a value as JSON, and redacts each text in it. */
  redactJson(value: unknown, indent?: number): string {
    const redact = (key: string, item: unknown): unknown => {
      if (typeof item === 'string') return this.redactText(item)
      return this.redactText(key) === key ? item : undefined
    }
    return `${JSON.stringify(value, redact, indent)}\n`
  }

  /** Leaves out lines of an unknown form, and those about a stranger, because their time could identify a voter. */
  redactLog(log: string): string {
    const redactLine = (line: string): string => {
      const entry = jsonOf(line)
      if (!isObject(entry)) return PLAIN_LINE.test(line) ? `${this.redactText(line)}\n` : ''
      const isOfStranger = typeof entry.peer === 'string' && !this.#known.has(entry.peer)
      return typeof entry.msg !== 'string' || isOfStranger ? '' : this.redactJson(entry)
    }
    return log.split('\n').map(redactLine).join('')
  }
}
