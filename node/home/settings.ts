/**
 * Parses and generates `node.yaml`, the settings file in a node's home. The operator chooses the settings,
 * and they may differ between nodes. The file is YAML 1.2 without anchors or tags, and plain JSON is accepted
 * too. An unknown key, a wrong type or a contradiction causes an error that names the setting.
 *
 * Each setting is described in one place only: the schema below. The generated `node.yaml`, `psephos config`
 * and the manual all use these descriptions.
 */
import { isIP } from 'node:net'
import { isMap, isNode, isScalar, type Node, stringify } from 'yaml'
import * as z from 'zod'
import { present } from '../../core/base/present.ts'
import { shell } from '../../core/base/shell.ts'
import { unicodeText } from '../../core/base/unicode.ts'
import {
  parseListenMultiaddr,
  requirePeerIdInAddress,
  type SocketAddress,
} from '../../network/peers/addresses.ts'
import { NodeError } from '../system/error.ts'
import { expandListenAddress, parseListenAddress } from '../system/listen-address.ts'
import { LOG_FORMATS, LOG_LEVELS, type LogFormat, type LogLevel } from '../system/log/levels.ts'
import { readUsableCores } from '../system/process/usable-cores.ts'
import {
  MAX_LISTEN_ADDRESSES,
  MAX_NAME_LENGTH,
  MAX_PEER_ADDRESSES,
  MAX_SETTINGS_CHARACTERS,
  MAX_TRUSTEE_MIN_VOTERS,
  MAX_VERIFIER_THREADS,
} from './limits.ts'
import {
  acmeListenAddressOf,
  findPagesSettingErrors,
  PAGES_SETTINGS,
  type PagesSettings,
} from './pages-settings.ts'
import { parseYaml, type YamlError } from './yaml-file.ts'

/** A node's settings. The schema `NODE_SETTINGS` describes each setting and its default. */
export interface NodeSettings {
  readonly name: string
  readonly listen: readonly string[]
  readonly peers: readonly string[]
  readonly logLevel: LogLevel
  readonly logFormat?: LogFormat
  readonly verifierThreads?: number
  readonly httpListen?: string
  readonly httpTokenFile?: string
  readonly trusteeMinVoters?: number
  readonly pages?: PagesSettings
}

const LISTEN_ADDRESS = z
  .string()
  .refine(
    (text) => parseListenMultiaddr(text) !== undefined,
    'expected an address to listen on, like /ip4/0.0.0.0/tcp/7000 or /ip4/0.0.0.0/tcp/7001/ws',
  )
const PEER_ADDRESS = z
  .string()
  .refine(
    isPeerAddress,
    'expected the address of a peer with its peer id, like /ip4/192.0.2.1/tcp/7000/p2p/12D3KooW...',
  )
/** The schema of the file, with the description of each setting. */
export const NODE_SETTINGS = z.strictObject({
  name: z.string().min(1).max(MAX_NAME_LENGTH).describe('For people: shown by psephos status.'),
  listen: z
    .array(LISTEN_ADDRESS)
    .max(MAX_LISTEN_ADDRESSES)
    .describe('Multiaddrs to listen on: TCP, or WebSockets for browsers (they end in /ws).'),
  peers: z
    .array(PEER_ADDRESS)
    .max(MAX_PEER_ADDRESSES)
    .default([])
    .describe('Multiaddrs with peer ids to stay connected with, beside the validators of the genesis file.'),
  logLevel: z
    .enum(LOG_LEVELS)
    .default('info')
    .describe('error: somebody must act; info: a line a block with transactions; debug: a line a message.'),
  logFormat: z
    .enum(LOG_FORMATS)
    .optional()
    .describe(
      'json: a JSON object a line; pretty: for people; auto, or without it: pretty at a terminal, json elsewhere.',
    ),
  verifierThreads: z
    .int()
    .min(1)
    .max(MAX_VERIFIER_THREADS)
    .optional()
    .describe('Threads that verify ballots. Without it, all cores but one, within any CPU quota.'),
  httpListen: z
    .string()
    .refine((text) => parseListenAddress(text) !== undefined, 'expected HOST:PORT, like 127.0.0.1:9700')
    .optional()
    .describe('Where health, status and metrics are served, as HOST:PORT. Without it, nowhere.'),
  httpTokenFile: z
    .string()
    .min(1)
    .optional()
    .describe(
      'A file with the token that every request but a probe must bear. Needed where httpListen is not on loopback.',
    ),
  trusteeMinVoters: z
    .int()
    .min(1)
    .max(MAX_TRUSTEE_MIN_VOTERS)
    .optional()
    .describe(
      'The fewest voters whose sum the trustee decrypts without asking: below it, psephos trustee ' +
        'allow. Without it, any number.',
    ),
  pages: PAGES_SETTINGS.optional().describe(
    'Serves the web pages for voters and observers: listen (HOST:PORT), address, certificate, key, ' +
      'acme, hosts, office, enrolment. See docs/guides/pages.md. Without it, nowhere.',
  ),
})

/**
 * Fills in the defaults for `logFormat` and `verifierThreads`. Other optional settings stay absent, because
 * an absent setting means that its feature is off.
 */
export function applyDefaultSettings(
  settings: NodeSettings,
): NodeSettings & Required<Pick<NodeSettings, 'logFormat' | 'verifierThreads'>> {
  const verifierThreads = Math.min(Math.max(1, Math.floor(readUsableCores()) - 1), MAX_VERIFIER_THREADS)
  return { logFormat: 'auto', verifierThreads, ...settings }
}

export const SETTING_NAMES: readonly (keyof NodeSettings)[] = Object.keys(
  NODE_SETTINGS.shape,
) as (keyof NodeSettings)[]

export function describeSetting(name: keyof NodeSettings): string {
  return NODE_SETTINGS.shape[name].description ?? ''
}

/** An error in the settings file. If `setting` is absent, the error concerns the whole file. */
export interface SettingError extends YamlError {
  /** Name of the setting. For a list item, the name includes the index, as in `peers.0`. */
  readonly setting?: string
}

export interface CheckedSettings {
  readonly settings?: NodeSettings
  readonly faults: readonly SettingError[]
  /** The texts that YAML may have cut, joined or split. They stop no node. */
  readonly warnings: readonly SettingError[]
  /** Returns the line number of a setting, or undefined if the file does not contain the setting. */
  readonly lineOf: (path: readonly PropertyKey[]) => number | undefined
}

/** Checks the text or the bytes of `node.yaml`. Returns all errors, or the settings if there are none. */
export function checkSettings(file: string | Uint8Array): CheckedSettings {
  const refuseFile = (fault: YamlError): CheckedSettings => ({
    faults: [fault],
    warnings: [],
    lineOf: () => undefined,
  })
  const text = typeof file === 'string' ? file : unicodeText(file)?.text
  if (text === undefined) return refuseFile({ reason: 'the file is not in UTF-8; save it in that encoding' })
  if (text.trim() === '') return refuseFile({ reason: 'the file is empty' })
  if (text.length > MAX_SETTINGS_CHARACTERS)
    return refuseFile({ reason: `${text.length} characters, at most ${MAX_SETTINGS_CHARACTERS}` })

  const read = parseYaml(dropOverriddenTestnetPages(text))
  if (read.fault !== undefined) return refuseFile({ ...read.fault, reason: `not YAML: ${read.fault.reason}` })

  const { document, slips: warnings, lineAt } = read
  const lineOf: CheckedSettings['lineOf'] = (path) => {
    const start = findYamlNode(document.contents, path)?.range?.[0]
    return start === undefined ? undefined : lineAt(start)
  }

  const errorAt = (path: readonly PropertyKey[], reason: string): SettingError =>
    present({ setting: path.join('.') || undefined, line: lineOf(path), reason })
  // For a single file, generating a parser would take longer than it saves.
  const parsed = NODE_SETTINGS.safeParse(document.toJS(), { jitless: true })
  if (!parsed.success) {
    const faults = parsed.error.issues.flatMap((issue) => {
      if (issue.code === 'unrecognized_keys')
        return issue.keys.map((key) => errorAt([...issue.path, key], 'there is no such setting'))
      const isMissing = issue.path.length === 1 && lineOf(issue.path) === undefined
      return [errorAt(issue.path, isMissing ? 'is missing' : issue.message.replace(/^Invalid \w+: /, ''))]
    })
    return { faults: faults.toSorted((a, b) => (a.line ?? 0) - (b.line ?? 0)), warnings, lineOf }
  }

  const settings: NodeSettings = present(parsed.data)
  const faults = [...findSettingConflicts(settings)].map(([path, reason]) => errorAt(path, reason))
  return faults.length === 0 ? { settings, faults, warnings, lineOf } : { faults, warnings, lineOf }
}

/** Matches the unedited setting `pages` of `psephos testnet`. */
const TESTNET_PAGES =
  /^pages:\r?\n {2}listen: 127\.0\.0\.1:\d+\r?\n {2}hosts:(?: \[\]|(?:\r?\n {4}- http:\/\/127\.0\.0\.1:\d+\/)+)$/m

/**
 * Lets a later `pages` replace the one that `psephos testnet` wrote, because scripts append their own. Lines
 * keep their numbers, and any other repeated key stays an error.
 */
function dropOverriddenTestnetPages(text: string): string {
  return text.replace(TESTNET_PAGES, (written, offset: number) => {
    const later = text
      .slice(offset + written.length)
      .split(/\r?\n/)
      .filter((line) => !/^\s*(?:#|$)/.test(line))
    const isExtended = /^\s/.test(later[0] ?? '')
    const isReplaced = !isExtended && later.some((line) => /^["']?pages["']? *:/.test(line))
    return isReplaced ? written.replace(/.+/g, '') : written
  })
}

/**
 * Parses the text or the bytes of `node.yaml`. Fails with `settings-invalid` if the file has errors. The
 * message names the file and the first invalid setting. `warn` gets each warning as a line.
 */
export function parseSettings(
  file: string | Uint8Array,
  fileName: string,
  warn?: (line: string) => void,
): NodeSettings {
  const { settings, faults, warnings } = checkSettings(file)
  for (const warning of warnings) warn?.(formatSettingError(warning, fileName))
  if (settings !== undefined) return settings

  const [first = { reason: 'malformed' }, ...others] = faults
  const more =
    others.length === 0
      ? ''
      : shell`. To see this and ${others.length} more: psephos config check ${fileName}`
  throw new NodeError('settings-invalid', `${formatSettingError(first, fileName)}${more}`)
}

export function formatSettingError({ line, setting, reason }: SettingError, fileName: string): string {
  const where = line === undefined ? fileName : `${fileName}:${line}`
  return setting === undefined ? `${where}: ${reason}` : `${where}: ${setting}: ${reason}`
}

function* findSettingConflicts({
  listen,
  httpListen,
  httpTokenFile,
  pages,
}: NodeSettings): Generator<[path: readonly PropertyKey[], reason: string]> {
  if (parseListenAddress(httpListen ?? '')?.isLoopback === false && httpTokenFile === undefined)
    yield [
      ['httpListen'],
      `${httpListen} can be reached from other machines, which needs a token: set httpTokenFile, or listen on 127.0.0.1`,
    ]
  for (const [path, reason] of pages === undefined ? [] : findPagesSettingErrors(pages))
    yield [['pages', ...path], reason]

  const listeners = [
    ...listen.map((address, i) => ({ path: ['listen', i], sockets: [parseListenMultiaddr(address)] })),
    { path: ['httpListen'], sockets: expandListenAddress(httpListen) },
    { path: ['pages', 'listen'], sockets: expandListenAddress(pages?.listen) },
    {
      path: ['pages', 'acme', 'listen'],
      sockets: expandListenAddress(pages && acmeListenAddressOf(pages)),
    },
  ]
  for (const [i, { path, sockets }] of listeners.entries()) {
    const isTaken = (earlier: (typeof listeners)[number]): boolean =>
      sockets.some((socket) => earlier.sockets.some((other) => doSocketsClash(socket, other)))
    const clashing = listeners.slice(0, i).find(isTaken)
    if (clashing) yield [path, `port ${sockets[0]?.port} is also used by ${clashing.path.join('.')}`]
  }
}

function doSocketsClash(a: SocketAddress | undefined, b: SocketAddress | undefined): boolean {
  if (a === undefined || b === undefined || a.port !== b.port || a.port === 0) return false
  const wildcard = isIP(a.host) === 6 ? '::' : '0.0.0.0'
  return a.host === b.host || (isIP(a.host) === isIP(b.host) && [a.host, b.host].includes(wildcard))
}

function isPeerAddress(text: string): boolean {
  try {
    return requirePeerIdInAddress(text) !== ''
  } catch {
    return false
  }
}

/**
 * Generates the text of `node.yaml`. Each setting appears below its description. A setting without a value is
 * commented out.
 */
export function formatSettingsYaml(settings: NodeSettings): string {
  const parts = SETTING_NAMES.map((name) => {
    const value = settings[name]
    const line = value === undefined ? `#${name}:\n` : stringify({ [name]: value }, { lineWidth: 0 })
    return `# ${describeSetting(name)}\n${line}`
  })
  return parts.join('\n')
}

function findYamlNode(contents: unknown, path: readonly PropertyKey[]): Node | undefined {
  let node = contents
  let found: unknown = contents
  for (const step of path) {
    if (isMap(node)) {
      const pair = node.items.find(({ key }) => isScalar(key) && key.value === step)
      ;[found, node] = [pair?.key, pair?.value]
    } else {
      node = (node as { readonly items?: readonly unknown[] } | null)?.items?.[Number(step)]
      found = node
    }
  }
  return isNode(found) ? found : undefined
}
