/**
 * Lists the packages in psephos as a bill of materials (CycloneDX 1.6, https://cyclonedx.org/docs/1.6/json/).
 * Scanners need it, because `npm audit` does not see bundled packages. It has no time and no serial number,
 * so the same source gives the same bytes.
 */
import { hash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Metafile } from 'esbuild'
import { bundledIn, EXTERNAL, ROOT } from './settings.ts'

export interface PackageManifest {
  readonly name: string
  readonly version: string
  readonly description: string
  readonly license: string
  readonly author?: string | { readonly name: string }
}

export interface BomComponent {
  readonly type: 'application' | 'library' | 'platform'
  readonly name: string
  readonly version: string
  readonly purl: string
  /** Scanners find the advisories of programs outside a package registry by this name. */
  readonly cpe?: string
  readonly description?: string
  readonly licenses: readonly [{ readonly expression: string }]
}

/** The bill of the bundled packages, which the build writes. */
export const BILL: string = join(ROOT, 'dist/bom.cdx.json')

/** Returns the directories of the packages that contain `files`. Paths are relative to the project's root. */
export function packagesOf(files: readonly string[]): readonly string[] {
  const directories = files.flatMap(
    (file) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+(?=\/)/.exec(file.replaceAll('\\', '/')) ?? [],
  )
  return [...new Set(directories)].sort()
}

/** Reads the package.json of a directory, which is relative to the project's root. */
export function manifestIn(directory: string): PackageManifest {
  return JSON.parse(readFileSync(join(ROOT, directory, 'package.json'), 'utf8')) as PackageManifest
}

/** Describes the npm package in a directory. */
export function componentIn(directory: string): BomComponent {
  const { name, version, license } = manifestIn(directory)
  const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`
  return { type: 'library', name, version, purl, licenses: [{ expression: license }] }
}

/** Describes a source file of psephos. */
function describeFile(name: string): object {
  const content = hash('sha256', readFileSync(join(ROOT, name)))
  return { type: 'file', name, hashes: [{ alg: 'SHA-256', content }] }
}

/** Returns a bill that names each component once, and then `sources`. */
export function billOf(
  components: readonly BomComponent[],
  name = 'psephos',
  sources: readonly string[] = [],
): string {
  const byUrl = new Map(components.map((one) => [one.purl, one]))
  // psephos is not in npm's registry, so it has no package URL.
  const { purl: _, ...psephos } = componentIn('.')
  const bill = {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    version: 1,
    metadata: { component: { ...psephos, name, type: 'application' } },
    components: [...[...byUrl.keys()].sort().map((purl) => byUrl.get(purl)), ...sources.map(describeFile)],
  }
  return `${JSON.stringify(bill, undefined, 2)}\n`
}

/** Writes the bill of the packages that contain `files`. */
export async function writeBill(files: readonly string[]): Promise<void> {
  await writeFile(BILL, billOf(packagesOf(files).map(componentIn)))
}

/** Returns the bill of one program: the packages that it contains or imports, and our files in it. */
export function programBillOf(program: string, metafile: Metafile): string {
  const imported = Object.values(metafile.outputs).flatMap(({ imports }) => imports.map(({ path }) => path))
  const installed = EXTERNAL.filter((name) => imported.includes(name)).map((name) => `node_modules/${name}`)

  // The name of a JSON module ends with the attributes of its import, and that of a stand-in has a colon.
  const files = bundledIn(metafile).map((name) => name.replace(/ with \{.*/, ''))
  const sources = [...new Set(files)].filter((name) => !/node_modules\/|:/.test(name)).sort()
  return billOf([...packagesOf(files), ...installed].map(componentIn), `psephos-${program}`, sources)
}
