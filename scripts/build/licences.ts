/** Writes `dist/licences.txt`: the licence of each package that has code in `dist/`. */
import { readdirSync, readFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { manifestIn, type PackageManifest, packagesOf } from './packages.ts'
import { ROOT } from './settings.ts'

/** The licences that allow a package to be distributed as part of psephos. */
const ALLOWED = ['MIT', 'MIT-0', 'ISC', '0BSD', 'BSD-2-Clause', 'BSD-3-Clause', 'Apache-2.0']

const HEAD = `psephos is under the Apache License 2.0 (file LICENSE). The programs in this directory also contain code of others.
Here are the packages with their licences.
`

const MIT = `Permission is hereby granted, free of charge, to any person obtaining a copy
of this software and associated documentation files (the "Software"), to deal
in the Software without restriction, including without limitation the rights
to use, copy, modify, merge, publish, distribute, sublicense, and/or sell
copies of the Software, and to permit persons to whom the Software is
furnished to do so, subject to the following conditions:

The above copyright notice and this permission notice shall be included in all
copies or substantial portions of the Software.

THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY OF ANY KIND, EXPRESS OR
IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY,
FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE
AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER
LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM,
OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN THE
SOFTWARE.`

const ISC = `Permission to use, copy, modify, and/or distribute this software for any
purpose with or without fee is hereby granted, provided that the above
copyright notice and this permission notice appear in all copies.

THE SOFTWARE IS PROVIDED "AS IS" AND THE AUTHOR DISCLAIMS ALL WARRANTIES
WITH REGARD TO THIS SOFTWARE INCLUDING ALL IMPLIED WARRANTIES OF
MERCHANTABILITY AND FITNESS. IN NO EVENT SHALL THE AUTHOR BE LIABLE FOR
ANY SPECIAL, DIRECT, INDIRECT, OR CONSEQUENTIAL DAMAGES OR ANY DAMAGES
WHATSOEVER RESULTING FROM LOSS OF USE, DATA OR PROFITS, WHETHER IN AN
ACTION OF CONTRACT, NEGLIGENCE OR OTHER TORTIOUS ACTION, ARISING OUT OF OR
IN CONNECTION WITH THE USE OR PERFORMANCE OF THIS SOFTWARE.`

const TEXTS = {
  MIT: `The MIT License\n\nCopyright (c) HOLDER\n\n${MIT}`,
  ISC: `The ISC License\n\nCopyright (c) HOLDER\n\n${ISC}`,
}

/** The licences and copyright holders of packages that are published without their licence file. */
const LEFT_OUT: Readonly<Record<string, readonly (readonly [keyof typeof TEXTS, string])[]>> = {
  // https://github.com/lddubeau/saxes/blob/master/LICENSE
  saxes: [
    ['ISC', 'Contributors'],
    ['ISC', 'Isaac Z. Schlueter and Contributors'],
    ['MIT', 'Mathias Bynens <https://mathiasbynens.be/>'],
  ],
}

/** Writes the licences of the packages that contain `files`. Fails if a licence is missing or not allowed. */
export async function writeLicences(files: readonly string[]): Promise<void> {
  await writeFile(join(ROOT, 'dist/licences.txt'), licencesOf(files))
}

/** Returns the licences of the packages that contain `files`. Paths are relative to the project's root. */
export function licencesOf(files: readonly string[]): string {
  /** The names of packages, grouped by the text of their licence. */
  const byText = new Map<string, Set<string>>()
  for (const directory of packagesOf(files)) {
    const manifest = manifestIn(directory)
    const text = textOf(join(ROOT, directory), manifest)
    byText.set(text, (byText.get(text) ?? new Set()).add(`${manifest.name} ${manifest.version}`))
  }
  const parts = [...byText].map(([text, names]) => `${[...names].join('\n')}\n\n${text}\n`)
  return [HEAD, ...parts].join(`\n${'='.repeat(80)}\n\n`)
}

function textOf(directory: string, manifest: PackageManifest): string {
  const { name, license, author } = manifest
  const choice = license
    .replace(/[()]/g, '')
    .split(' OR ')
    .filter((one) => ALLOWED.includes(one))
  if (choice.length === 0)
    throw new Error(`${name} is under ${license}: it must not become a part of psephos`)
  const texts = readdirSync(directory)
    .filter((file) => /^(?:licen[cs]e|copying|notice)/i.test(file))
    .sort()
    .map((file) => readFileSync(join(directory, file), 'utf8').replaceAll('\r\n', '\n').trim())
  if (texts.length > 0) return texts.join('\n\n')
  // Some packages name their licence but do not include its text.
  const known = LEFT_OUT[name]?.map(([licence, holder]) => TEXTS[licence].replace('HOLDER', holder))
  if (known !== undefined) return known.join('\n\n')
  if (choice.includes('Apache-2.0')) return readFileSync(join(ROOT, 'LICENSE'), 'utf8').trim()
  const holder = typeof author === 'string' ? author.replace(/ <.*/, '') : author?.name
  if (!choice.includes('MIT') || holder === undefined)
    throw new Error(`${name} comes without the text of its licence`)
  return TEXTS.MIT.replace('HOLDER', holder)
}
