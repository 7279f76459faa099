/** Writes the web pages of a network into a directory, from which any web server can serve them. */

import { mkdir, readdir, readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { lastCheckpointChangeOf } from '../../../client/light/checkpoint.ts'
import { encodeCheckpointFile } from '../../../client/light/checkpoint-file.ts'
import { checkpointOrGenesisValidators } from '../../../client/rpc/validator-addresses.ts'
import type { SiteSettings } from '../../../client/site.ts'
import { equalBytes, toHex, utf8 } from '../../../core/base/bytes.ts'
import { compact, intersect, sortBy, without } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { listText } from '../../../core/base/text.ts'
import { genesisPath, readHome } from '../../../node/home/home.ts'
import {
  findPagesSettingErrors,
  PAGES_SETTINGS,
  type PagesSettings,
} from '../../../node/home/pages-settings.ts'
import type { SiteOptions } from '../../../node/web/files.ts'
import { chooseOtherHosts } from '../../../node/web-host/hosts.ts'
import type { Reporter } from '../base/diagnostics/reporter.ts'
import { OfficeError, usageError } from '../base/error.ts'
import { readInput, replaceFile, unwritable } from '../base/files/read-write.ts'
import { GENESIS_BYTES_MAX } from '../base/limits.ts'
import { trustOf } from '../network/connection.ts'
import { loadReleasedFiles, MANIFEST_FILE } from './release.ts'
import { buildServerFiles, MARK } from './server-files.ts'

/** The options that describe the site. Each option overrides the corresponding setting in the node's home. */
export interface PagesExportOptions {
  /** A node's home directory. The node's `pages` setting provides the defaults for the options below. */
  readonly home?: string
  readonly genesis?: string
  readonly checkpoint?: string
  /** Web addresses of the nodes to which the pages send their requests. */
  readonly host?: readonly string[]
  /** Where people will open the pages. */
  readonly address?: string
  readonly office?: string
  readonly telephone?: string
  readonly email?: string
  /** Web addresses of enrolment servers. */
  readonly enrolment?: readonly string[]
}

/** The changes that an export would make. */
export interface ExportPlan {
  readonly contents: ReadonlyMap<string, Uint8Array>
  /** Whether the directory has the pages of an earlier export. */
  readonly hasPages: boolean
  readonly site: SiteSettings
  /** The names of the files that are new, replaced, and unchanged. */
  readonly created: readonly string[]
  readonly replaced: readonly string[]
  readonly unchanged: readonly string[]
  /** The other files in the directory, which are left untouched. */
  readonly others: readonly string[]
}

/** Compares the pages with the files in a directory. */
export async function planExport(
  directory: string,
  options: PagesExportOptions,
  reporter: Pick<Reporter, 'warn'>,
): Promise<ExportPlan> {
  const { site, ...network } = await loadSite(options)
  const files = await loadReleasedFiles({ site, ...network, address: options.address })
  const path = options.address === undefined ? '/' : new URL(options.address).pathname.replace(/\/*$/, '/')

  const listed = await readdir(directory).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return []
    throw new OfficeError('file-unreadable', `${directory} is not a directory that can be read`, error)
  })
  const found = new Set(listed.sort())
  const contents = new Map([...files].map(([name, { content }]) => [name, content]))
  for (const [name, text] of buildServerFiles(files, path)) {
    const file = join(directory, name)
    const isForeign = found.has(name) && !(await readFile(file, 'utf8').catch(() => '')).startsWith(MARK)
    if (isForeign)
      reporter.warn(`${file} is not from psephos and stays: add what is in ${name}.psephos to it`)
    contents.set(isForeign ? `${name}.psephos` : name, utf8(text))
  }

  const names = [...contents.keys()]
  const existing = intersect(names, found)
  const replaced: string[] = []
  for (const name of existing)
    if (!(await hasContent(join(directory, name), contents.get(name)!))) replaced.push(name)
  return {
    contents,
    hasPages: found.has(MANIFEST_FILE),
    site,
    created: without(names, found),
    replaced,
    unchanged: without(existing, replaced),
    others: [...found.difference(contents)],
  }
}

/** Writes the pages, and deletes nothing. */
export async function exportPages(directory: string, plan: ExportPlan): Promise<void> {
  await mkdir(directory, { recursive: true }).catch(unwritable(directory))
  // Write the HTML files last, so that a page never refers to a file that is still missing.
  const isPage = (name: string): number => Number(name.endsWith('.html'))
  for (const name of sortBy([...plan.created, ...plan.replaced], isPage))
    await replaceFile(join(directory, name), plan.contents.get(name)!)
}

async function hasContent(path: string, content: Uint8Array): Promise<boolean> {
  const { size } = await stat(path)
  return size === content.length && equalBytes(await readFile(path), content)
}

async function loadSite(
  options: PagesExportOptions,
): Promise<Pick<SiteOptions, 'site' | 'genesis' | 'checkpoint'>> {
  const { home, genesis: file, address } = options
  if ((home === undefined) === (file === undefined))
    throw usageError('no network is named').withRemedy('name-network')

  const nodePages = home === undefined ? undefined : (await readHome(home)).settings.pages
  const genesis = await readInput(file ?? genesisPath(home!), GENESIS_BYTES_MAX)
  const trust = await trustOf(options)
  const { networkId } = trust

  const ownHosts = compact([
    nodePages?.address,
    ...(nodePages ? chooseOtherHosts(nodePages, { validators: checkpointOrGenesisValidators(trust) }) : []),
  ])
  const {
    hosts = [],
    office,
    enrolment,
  } = checkSettings({
    listen: '127.0.0.1:0',
    address,
    hosts: options.host ?? ownHosts,
    office: chooseOffice(options, nodePages?.office),
    enrolment: options.enrolment ?? nodePages?.enrolment,
  })
  if (hosts.length === 0)
    throw usageError('the pages need nodes to ask, best of several institutions').withRemedy(
      'correct-setting',
      { setting: 'host' },
    )

  return {
    site: present({ network: toHex(networkId), hosts, office, enrolment }),
    genesis,
    checkpoint: lastCheckpointChangeOf(trust) && encodeCheckpointFile(networkId, trust.checkpoint!),
  }
}

function chooseOffice(
  { office, telephone, email }: PagesExportOptions,
  nodePages: PagesSettings['office'],
): PagesSettings['office'] {
  const name = office ?? nodePages?.name
  if (name === undefined && (telephone ?? email) !== undefined)
    throw usageError('the office that voters reach there has no name').withRemedy('correct-setting', {
      setting: 'office',
    })
  // If the options and the home's settings name different offices, ignore the telephone number and e-mail
  // address from the settings.
  const rest = office === undefined || office === nodePages?.name ? nodePages : undefined
  return name === undefined
    ? undefined
    : { name, telephone: telephone ?? rest?.telephone, email: email ?? rest?.email }
}

/** The command-line option for each setting. */
const OPTIONS: Readonly<Record<string, string>> = {
  address: '--address',
  hosts: '--host',
  enrolment: '--enrolment',
  office: '--office',
  'office.telephone': '--telephone',
  'office.email': '--email',
}

/** Validates the options with the same rules as a node's `pages` setting. */
function checkSettings(settings: PagesSettings): PagesSettings {
  const parsed = PAGES_SETTINGS.safeParse(settings)
  const faults: readonly (readonly [readonly PropertyKey[], string])[] = parsed.success
    ? [...findPagesSettingErrors(parsed.data)]
    : parsed.error.issues.map(({ path, message }) => [path, message])
  if (parsed.success && faults.length === 0) return parsed.data

  const texts = faults.map(([path, reason]) => {
    const names = path.filter((step) => typeof step === 'string').join('.')
    const value = path.reduce<unknown>(
      (from, step) => (from as Record<PropertyKey, unknown>)?.[step],
      settings,
    )
    return `${OPTIONS[names] ?? names} ${String(value)}: ${reason}`
  })
  throw usageError(listText(texts))
}
