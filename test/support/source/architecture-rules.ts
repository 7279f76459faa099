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

/** Folders whose functions depend only on their arguments, so that every validator computes the same. */
export const PURE_FOLDERS: readonly SourceFolder[] = [...CORE, 'consensus']

/** Folders that also run in a browser. */
const PORTABLE_FOLDERS: readonly SourceFolder[] = [...PURE_FOLDERS, 'client', 'apps/locales', 'apps/pages']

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

/** Finds imports between folders that the table does not allow. */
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
      return ALLOWED_IMPORTS[own].includes(folder) ? [] : [`${place}: ${own} may not import ${folder}`]
    })
  })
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
  const inside = files.filter(({ path }) => /^core\/ledger\/(?!public\.ts)/.test(path))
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

/** The types that hold a record, its field, and the folders of the ledger that interpret it. A status is no record. */
const RECORD_TYPE =
  /\b(?:ElectionRecord|ElectionWithCeremony|CertifiedElection|ElectionSummary|ElectionGroup|GroupMember|WithCompanion|(?:current|all|selected)Records|records(?:In|Read))\b/
const RECORD_FIELD = /(?<!\bz)\.record\b|[{,]\s*record\s*[,}:]/
const RECORD_READER =
  /(?<!\{ isSeriesId \}) from '[./]*core\/ledger\/(?:record\/(?!status|poll-id|electorate)|paper|tickets|mixing|changes|roll|requests|count|dkg|disposal|ballots)/

/** The desk stores a recount in a field that is called `record`. */
const STORED_RECOUNT: readonly string[] = ['apps/desk/store/afterwards.ts', 'apps/desk/model/recount.ts']

/** Finds the files of desk and commands that name a record of the ledger. */
export function findRecordReaders(files: readonly SourceFile[]): readonly string[] {
  return files
    .filter(({ path }) => /^apps\/(?:desk|cli)\//.test(path))
    .filter(
      ({ path, code, text }) =>
        RECORD_TYPE.test(code) ||
        RECORD_READER.test(text) ||
        (RECORD_FIELD.test(code) && !STORED_RECOUNT.includes(path)),
    )
    .map(({ path }) => path)
}

const KIND_COMPARED = /(?:[kK]ind [=!]==|case) '(?:poll|papers|meeting|election)'/
const KIND_ASKED =
  /\b(?:is(?:Roster|Meeting\w*|CorrectedElectionCopy|PaperGroup|Poll(?:Id)?|Series(?:Id)?|Copy|Motion|Papers)|membershipOf|pollIdIn|seriesIdIn)\b/

/** Finds the files of the apps that ask whether a group is a poll, a series, a meeting or a copy. */
export function findKindAskers(files: readonly SourceFile[]): readonly string[] {
  return files
    .filter(
      ({ path, code, text }) =>
        path.startsWith('apps/') && (KIND_COMPARED.test(text) || KIND_ASKED.test(code)),
    )
    .map(({ path }) => path)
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
              `${file.path}:${lineAt(file.text, match.index)}: ${name} comes from core/base/ssz/lists.ts`,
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

/** Returns the path of an imported file; undefined for a package. */
export function resolveImport(from: string, specifier: string): string | undefined {
  return specifier.startsWith('.') ? posix.join(posix.dirname(from), specifier) : undefined
}

function folderOf(path: string): SourceFolder | undefined {
  return SOURCE_FOLDERS.find((folder) => path.startsWith(`${folder}/`))
}
