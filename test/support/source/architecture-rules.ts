/**
 * Checks the source against ARCHITECTURE.md: which folder may import which, and what pure folders may not
 * use. Each rule takes files and returns one line for each complaint, so that its own tests can pass invented
 * files.
 */
import { builtinModules } from 'node:module'
import { posix } from 'node:path'
import { SOURCE_FOLDERS, type SourceFile, type SourceFolder } from './source-files.ts'
import { lineAt } from './source-text.ts'

const CORE: readonly SourceFolder[] = ['core/base', 'core/crypto', 'core/election', 'core/ledger']

/** The folders that the node may import. Apps that run in Node.js may import them, too. */
const BELOW_NODE: readonly SourceFolder[] = [...CORE, 'consensus', 'storage', 'network', 'client']

/** The folders that each folder may import. */
export const ALLOWED_IMPORTS: Readonly<Record<SourceFolder, readonly SourceFolder[]>> = {
  'core/base': [],
  'core/crypto': ['core/base'],
  'core/election': ['core/base', 'core/crypto'],
  'core/ledger': ['core/base', 'core/crypto', 'core/election'],
  consensus: ['core/base', 'core/crypto'],
  storage: ['core/base'],
  network: ['core/base', 'core/crypto'],
  client: [...CORE, 'consensus', 'storage', 'network'],
  node: BELOW_NODE,
  'apps/locales': [],
  'apps/pages': [...CORE, 'storage', 'network', 'client', 'apps/locales'],
  'apps/office': [...BELOW_NODE, 'node', 'apps/locales'],
  'apps/enrolment': [...BELOW_NODE, 'node', 'apps/office'],
  'apps/desk': [...BELOW_NODE, 'node', 'apps/locales', 'apps/pages', 'apps/office', 'apps/enrolment'],
  'apps/cli': [...BELOW_NODE, 'node', 'apps/office', 'apps/enrolment', 'apps/desk'],
}

/** Folders whose single files an app may import, so that a command loads no more than it needs. */
const OPEN_FOLDERS: readonly SourceFolder[] = ['apps/locales', 'apps/enrolment']

/** The entry of a package of the office. */
const PACKAGE_ENTRY = /^apps\/office\/\w+\/index\.ts$/

/** Folders whose functions depend only on their arguments, so that every validator computes the same. */
export const PURE_FOLDERS: readonly SourceFolder[] = [...CORE, 'consensus']

/** Folders that also run in a browser. */
const PORTABLE_FOLDERS: readonly SourceFolder[] = [...PURE_FOLDERS, 'client', 'apps/locales', 'apps/pages']

/**
 * The file with a folder's exports for web pages only. Only the client's entry for web pages and the pages
 * themselves import it.
 */
const BROWSER_ENTRY = 'browser.ts'
const FOR_PAGES = 'client/pages.ts'
/** An entry with code of its own: pages read their settings with it before they load the client. */
const SITE = 'client/site.ts'
/** Pages also read their links before they load the client. */
const LINKS = 'client/links.ts'
/** Another one: the first script of the voters' page asks for an election's status, and has no ledger. */
const STATUS = 'core/ledger/record/status.ts'
/** Two more: an audit asks whether an election is part of a poll, and has no ledger. */
const POLL_ID = 'core/ledger/record/poll-id.ts'
const ELECTORATE = 'core/ledger/record/electorate.ts'

/** The dashboard may import the types of the responses that it draws. This file has no code. */
const OPERATOR_TYPES = 'node/monitoring/api/types.ts'

/** JavaScript's names for time, randomness and the outside world. */
const IMPURE_NAMES: readonly string[] = [
  'Date',
  'performance',
  'setTimeout',
  'setInterval',
  'setImmediate',
  'queueMicrotask',
  'fetch',
  'WebSocket',
  'localStorage',
  'console',
  'crypto',
  'globalThis',
]

/** Files of pure folders that may use such a name. The head of each file gives the reason. */
const EXCEPTIONS: Readonly<Record<string, readonly string[]>> = {
  'core/base/bytes.ts': ['Buffer'],
  'core/base/iso-time.ts': ['Date'],
  'core/base/sha256.ts': ['process', 'Buffer'],
  'core/base/ssz/lists.ts': ['Buffer', 'globalThis'],
  'core/base/text-buffer.ts': ['Buffer'],
  'core/crypto/kernel/wide-kernel.ts': ['process'],
  'core/crypto/openssl.ts': ['process', 'Buffer'],
}

/**
 * Further entry files of folders, besides `index.ts`. Each loads only a part of its folder, so that processes
 * and threads start faster, or holds exports that pages should not load.
 */
export const FURTHER_ENTRIES: readonly string[] = [
  'client/archive/index.ts',
  'client/causes/index.ts',
  'client/changes/index.ts',
  'client/counting/index.ts',
  'client/custody/index.ts',
  'client/drawing/index.ts',
  'client/format/index.ts',
  'client/records/index.ts',
  'client/result/index.ts',
  'client/rules/index.ts',
  'client/verdict/index.ts',
  SITE,
  LINKS,
  'core/base/json/index.ts',
  'core/base/ssz/index.ts',
  'client/api.ts',
  'core/crypto/ccm/index.ts',
  'core/election/audit/index.ts',
  'core/election/budgets/index.ts',
  'core/election/counting/index.ts',
  'core/election/internal.ts',
  'core/election/files/index.ts',
  'core/election/return-codes/index.ts',
  'core/election/rules/index.ts',
  'core/election/verdict/index.ts',
  ELECTORATE,
  POLL_ID,
  STATUS,
  'network/multiaddrs.ts',
  'network/http-requests.ts',
  'node/monitoring/index.ts',
  'node/home/index.ts',
  'node/launch/index.ts',
  'node/keys/index.ts',
  'node/keys/trustee/index.ts',
  'node/offline/index.ts',
  'node/safety/index.ts',
  'node/system/index.ts',
  'node/trustee/index.ts',
  'node/web/index.ts',
  'storage/writes.ts',
]

/** Names that exist in Node.js but not in a browser. */
const NODE_NAMES: readonly string[] = ['process', 'Buffer', 'require', '__dirname', '__filename']

/** One import or re-export. */
export interface SourceImport {
  readonly specifier: string
  readonly line: number
}

/** Returns all imports of a file: static, dynamic and re-exporting. */
export function importsOf(file: SourceFile): readonly SourceImport[] {
  const found: SourceImport[] = []
  for (const match of file.code.matchAll(IMPORT)) {
    // `code` contains the quotes, but only `text` contains what is between them.
    const start = match.index + match[0].length
    const end = file.text.indexOf(file.text.charAt(start - 1), start)
    found.push({
      specifier: file.text.slice(start, end),
      line: lineAt(file.text, match.index),
    })
  }
  return found
}

const IMPORT = /\b(?:import|export)\b(?:[\w\s{},*$]*\bfrom)?\s*\(?\s*['"]/g

/**
 * Finds imports between folders that the table does not allow, or that bypass the other folder's `index.ts`.
 */
export function checkFolders(files: readonly SourceFile[]): readonly string[] {
  return files.flatMap((file) => {
    const own = folderOf(file.path)
    return importsOf(file).flatMap(({ specifier, line }) => {
      const target = resolveImport(file.path, specifier)
      if (target === undefined) return []
      const folder = folderOf(target)
      const place = `${file.path}:${line}`
      if (folder === own) return []
      if (own === undefined || folder === undefined)
        return [`${place}: imports ${target}, outside the product`]
      if (target === OPERATOR_TYPES && file.path.startsWith('apps/pages/operator/')) return []
      if (!ALLOWED_IMPORTS[own].includes(folder)) return [`${place}: ${own} may not import ${folder}`]
      if (mayEnter(file.path, folder, target)) return []
      const entered = /^apps\/office\/\w+/.exec(target)?.[0] ?? folder
      return [`${place}: imports ${target} past ${entered}/index.ts`]
    })
  })
}

/** Whether the file at `path` may enter another folder at `target`. */
function mayEnter(path: string, folder: NonNullable<ReturnType<typeof folderOf>>, target: string): boolean {
  const isPage = folderOf(path) === 'apps/pages'
  if (target === `${folder}/index.ts` || FURTHER_ENTRIES.includes(target) || PACKAGE_ENTRY.test(target))
    return true
  if (target === `${folder}/${BROWSER_ENTRY}` && (path === FOR_PAGES || isPage)) return true
  return OPEN_FOLDERS.includes(folder) || (target === FOR_PAGES && isPage)
}

/** The folders of the ledger, from the lowest layer up. The files at its top count as `types`. */
const LEDGER_LAYERS: readonly string[] = [
  ...['types', 'trees', 'record', 'state', 'transactions'],
  ...[
    'governance',
    'dkg',
    'paper',
    'tickets',
    'mixing',
    'changes',
    'drafts',
    'roll',
    'disposal',
    'requests',
    'ballots',
    'count',
  ],
  ...['kinds', 'blocks', 'proofs', 'loading', 'snapshot', 'trustee'],
]

/** Finds files of the ledger that import more than types from a higher layer, or that have no layer. */
export function checkLedgerLayers(files: readonly SourceFile[]): readonly string[] {
  const layerOf = (path: string): number =>
    LEDGER_LAYERS.indexOf(/^core\/ledger\/([^/]+)\//.exec(path)?.[1] ?? 'types')
  const inside = files.filter(({ path }) => /^core\/ledger\/(?!index\.ts|public\.ts)/.test(path))
  return inside.flatMap((file) => {
    if (layerOf(file.path) < 0) return [`${file.path}: its folder has no layer`]
    const lines = file.text.split('\n')
    return importsOf(file)
      .filter(({ line }) => !lines[line - 1]!.startsWith('import type '))
      .filter(({ specifier }) => layerOf(resolveImport(file.path, specifier) ?? '') > layerOf(file.path))
      .map(({ specifier, line }) => `${file.path}:${line}: imports ${specifier} from a higher layer`)
  })
}

/** Returns the folders and files that the table under "Layers" in a README names, from the last to the first. */
export function parseLayers(readme: string): readonly string[] {
  const section = readme.split(/^## /m).find((text) => text.startsWith('Layers\n')) ?? ''
  const firstCells = section.match(/^\|[^|]*/gm)?.join('') ?? ''
  return [...firstCells.matchAll(/`([\w.-]+(?:\/[\w.-]+)?)\/?`/g)].map(([, name]) => name!).reverse()
}

/**
 * Finds folders in `top` that have no layer, and imports from a higher layer, even of types. A file directly
 * in `top` stands above all layers, unless it is a layer itself.
 */
export function checkLayers(
  files: readonly SourceFile[],
  top: string,
  layers: readonly string[],
): readonly string[] {
  const layerOf = (path: string): number | undefined => {
    if (!path.startsWith(`${top}/`)) return -1
    const [name = '', ...rest] = path.slice(top.length + 1).split('/')
    if (layers.includes(`${name}/${rest[0]}`)) return layers.indexOf(`${name}/${rest[0]}`)
    if (layers.includes(name)) return layers.indexOf(name)
    return rest.length === 0 ? layers.length : undefined
  }

  return files
    .filter(({ path }) => path.startsWith(`${top}/`))
    .flatMap((file) => {
      const own = layerOf(file.path)
      if (own === undefined) return [`${file.path}: its folder has no layer`]
      return importsOf(file)
        .filter(({ specifier }) => (layerOf(resolveImport(file.path, specifier) ?? '') ?? -1) > own)
        .map(({ specifier, line }) => `${file.path}:${line}: imports ${specifier} from a higher layer`)
    })
}

/** What each layer of the desk must not import. */
const DESK_BANS: Readonly<Record<string, RegExp>> = {
  store: /^apps\/desk\/(?:model|pages)\/|\/html\.ts$/,
  model: /^apps\/desk\/pages\/|\/html\.ts$/,
  pages: /^node:fs/,
}

/**
 * Finds imports against the order of the desk's layers: only pages draw, and they touch no file themselves.
 */
export function checkDeskLayers(files: readonly SourceFile[]): readonly string[] {
  return files.flatMap((file) => {
    const banned = DESK_BANS[/^apps\/desk\/(\w+)\//.exec(file.path)?.[1] ?? '']
    return importsOf(file)
      .filter(({ specifier }) => banned?.test(resolveImport(file.path, specifier) ?? specifier))
      .map(({ specifier, line }) => `${file.path}:${line}: imports ${specifier}`)
  })
}

/** Finds Node.js modules and impure names in folders that may not use them. */
export function checkPurity(files: readonly SourceFile[]): readonly string[] {
  return files.flatMap((file) => {
    const folder = folderOf(file.path)
    if (folder === undefined || !PORTABLE_FOLDERS.includes(folder)) return []
    const isPure = PURE_FOLDERS.includes(folder)
    const modules = importsOf(file)
      .filter(({ specifier }) => specifier.startsWith('node:') || builtinModules.includes(specifier))
      .map(({ specifier, line }) => `${file.path}:${line}: ${folder} may not import ${specifier}`)
    const names = (isPure ? [...IMPURE_NAMES, ...NODE_NAMES] : NODE_NAMES).filter(
      (name) => !EXCEPTIONS[file.path]?.includes(name),
    )
    return [...modules, ...usesOf(file, names), ...(isPure ? usesOfChance(file) : [])]
  })
}

/**
 * Finds types that @chainsafe/ssz can create only in Node.js. Web pages need those of
 * `core/base/ssz/lists.ts`.
 */
export function checkListTypes(files: readonly SourceFile[]): readonly string[] {
  return files
    .filter(
      ({ path }) =>
        path !== 'core/base/ssz/lists.ts' &&
        !['node', 'office', 'enrolment', 'desk', 'cli'].includes(folderOf(path) ?? ''),
    )
    .flatMap((file) =>
      [...file.text.matchAll(/import \{([^}]*)\} from '@chainsafe\/ssz'/g)].flatMap((match) =>
        (match[1] ?? '')
          .split(',')
          .map((name) => name.trim())
          .filter((name) => /^(?:Byte|Bit|)List\w*Type$|^OptionalType$/.test(name))
          .map(
            (name) =>
              `${file.path}:${lineAt(file.text, match.index)}: ${name} comes from core/base/ssz/index.ts`,
          ),
      ),
    )
}

function usesOf(file: SourceFile, names: readonly string[]): string[] {
  // Excludes properties (`.process`), keys and parameter names before their type (`process:`), and parts of
  // longer names.
  const pattern = new RegExp(`(?<![.\\w$#])(?:${names.join('|')})(?![\\w$]|\\??:)`, 'g')
  return [...file.code.matchAll(pattern)].map(
    (match) => `${file.path}:${lineAt(file.text, match.index)}: ${match[0]} is out of reach here`,
  )
}

function usesOfChance(file: SourceFile): string[] {
  return [...file.code.matchAll(/\bMath\s*\.\s*random\b/g)].map(
    (match) => `${file.path}:${lineAt(file.text, match.index)}: randomness is an argument`,
  )
}

/**
 * Finds folders without an `index.ts`, and statements other than re-exports in this file or in a folder's
 * browser entry.
 */
export function checkIndexes(files: readonly SourceFile[], folders: readonly string[]): readonly string[] {
  return folders.flatMap((folder) => {
    const index = files.filter(({ path }) => path === `${folder}/index.ts`)
    if (index.length === 0) return [`${folder}/: has no index.ts`]
    const others = files.filter(
      ({ path }) =>
        path === `${folder}/${BROWSER_ENTRY}` ||
        (FURTHER_ENTRIES.includes(path) &&
          folderOf(path) === folder &&
          ![SITE, LINKS, STATUS, POLL_ID, ELECTORATE].includes(path)),
    )
    return [...index, ...others].flatMap(({ path, code }) => {
      const rest = code.replace(REEXPORT, (found) => found.replace(/[^\n]/g, ' '))
      const at = rest.search(/\S/)
      return at === -1 ? [] : [`${path}:${lineAt(rest, at)}: something else than a re-export`]
    })
  })
}

const REEXPORT = /\bexport\s+(?:type\s+)?(?:\*(?:\s+as\s+\w+)?|\{[\w\s,]*\})\s*from\s*(['"])\s*\1;?/g

/** Returns the path of an imported file; undefined for a package. */
function resolveImport(from: string, specifier: string): string | undefined {
  return specifier.startsWith('.') ? posix.join(posix.dirname(from), specifier) : undefined
}

function folderOf(path: string): SourceFolder | undefined {
  return SOURCE_FOLDERS.find((folder) => path.startsWith(`${folder}/`))
}
