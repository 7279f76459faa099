/** Describes the differences between a server's pages and a release, and their consequences for visitors. */

import { groupBy } from '../../../core/base/collections.ts'
import { listText } from '../../../core/base/text.ts'
import { count } from '../base/format/text.ts'
import type { HeaderError } from './headers.ts'

/** A difference from the release, with the files that it affects. */
export interface ReleaseDifference {
  readonly what: 'release' | 'redirect' | 'settings' | 'missing' | 'content' | 'header'
  /** The difference and its meaning in plain words. */
  readonly text: string
  readonly files: readonly string[]
  readonly header?: HeaderError
}

/** The mismatches of one file. */
export interface FileMismatch {
  readonly name: string
  readonly is: 'missing' | 'other' | 'same'
  readonly headers: readonly HeaderError[]
}

/** The consequence if a header is missing or too weak, by header name. */
const MEANINGS: Readonly<Record<string, string>> = {
  'content-security-policy': 'a mistake or an attack could bring foreign code into the page',
  'cross-origin-opener-policy': 'a site that opens the page keeps a hold on its window',
  'cross-origin-resource-policy': 'other sites can embed the files',
  'permissions-policy': 'the page could ask for the camera and other abilities that it does not need',
  'referrer-policy': 'other sites can learn which page was open',
  'strict-transport-security':
    'a browser may open the page without TLS, and others could change it on the way',
  'x-content-type-options': 'browsers may take a file for a script that is none',
  'cache-control': 'browsers may show an old page after an update, or load each file again',
  'content-type': 'browsers may refuse the file, or show it wrongly',
  'set-cookie': 'the server can recognise visitors',
  refresh: 'browsers leave the page for another one',
  link: 'the page can look different from the release',
}

/**
 * Turns the mismatches of all files into differences. Files with the same mismatch are grouped into one
 * `ReleaseDifference`.
 */
export function groupMismatches(files: readonly FileMismatch[]): readonly ReleaseDifference[] {
  const describe = (
    is: FileMismatch['is'],
    what: ReleaseDifference['what'],
    fault: string,
    meaning: string,
  ): readonly ReleaseDifference[] => {
    const names = files.filter((file) => file.is === is).map(({ name }) => name)
    const text = `${count(names.length, 'file')} ${fault}: ${listText(names)}. ${meaning}`
    return names.length === 0 ? [] : [{ what, files: names, text }]
  }

  return [
    ...describe('other', 'content', 'with another content', 'Visitors run another program than this release'),
    ...describe('missing', 'missing', 'missing', 'The pages may not work'),
    ...headerDifferences(files),
  ]
}

function headerDifferences(files: readonly FileMismatch[]): readonly ReleaseDifference[] {
  const faults = files.flatMap(({ name, headers }) => headers.map((header) => ({ name, header })))
  return [...groupBy(faults, ({ header }) => JSON.stringify(header)).values()].map((group) => {
    const { header } = group[0]!
    const names = group.map(({ name }) => name)
    const { name, expected, found } = header
    const where = names.length === files.length ? 'all files' : listText(names)
    const fault =
      found === undefined
        ? `is missing on ${where}`
        : expected === undefined
          ? `does not belong on ${where}`
          : `has another value on ${where}`
    const text = `the header ${name} ${fault}: ${MEANINGS[name] ?? 'the pages are less protected'}`
    return { what: 'header', files: names, header, text }
  })
}
