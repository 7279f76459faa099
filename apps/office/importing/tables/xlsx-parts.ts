/** Finds the parts of an .xlsx file by their relationships (ECMA-376, part 2), or else by their usual names. */

import { posix } from 'node:path'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { binaryMessage } from '../../base/files/decode-text.ts'
import { partName, type WorkbookZip } from './workbook-zip.ts'
import { isTrue, readXml } from './xml.ts'

export interface XlsxParts {
  /** The visible sheets. */
  readonly sheets: readonly { readonly name: string; readonly part: Uint8Array }[]
  readonly strings: Uint8Array | undefined
  readonly styles: Uint8Array | undefined
  /** Whether dates count from 1904. */
  readonly is1904: boolean
  /** Whether the file asks Excel to calculate all formulas when it is opened. */
  readonly isUncalculated: boolean
}

/** Returns the parts of the workbook in a zip; undefined if it has none. */
export function findXlsxParts(archive: WorkbookZip): XlsxParts | undefined {
  const path = targetOf(readRelations(archive, ''), 'officeDocument') ?? 'xl/workbook.xml'
  if (path.endsWith('.bin')) throw new Refusal('file-unreadable', binaryMessage('xlsb'))
  const [main] = archive.unpack([path])
  if (!main) return undefined

  const relations = readRelations(archive, path)
  const names = new Map<string, string>()
  // Excel adds a second `workbookPr` from another namespace, which says nothing about dates.
  let is1904 = false
  let root: string | undefined
  let isUncalculated = false
  readXml(main, {
    open: (tag, attributes) => {
      root ??= tag
      if (tag === 'workbookPr') is1904 ||= isTrue(attributes.date1904)
      if (tag === 'calcPr') isUncalculated = isTrue(attributes.fullCalcOnLoad)
      if (tag !== 'sheet' || (attributes.state ?? 'visible') !== 'visible') return
      const id = Object.entries(attributes).find(([name]) => name.endsWith(':id'))?.[1]
      const target = relations.get(id ?? '')?.target
      if (target && !names.has(target)) names.set(target, attributes.name ?? '')
    },
  })
  if (root !== 'workbook') return undefined

  const [strings, styles, ...parts] = archive.unpack([
    targetOf(relations, 'sharedStrings') ?? 'xl/sharedstrings.xml',
    targetOf(relations, 'styles') ?? 'xl/styles.xml',
    ...names.keys(),
  ])
  const sheets = [...names.values()].map((name, i) => {
    const part = parts[i]
    if (part) return { name, part }
    throw new Refusal('file-unreadable', say.lists.partMissing({ isSheet: true, name }))
  })
  return { sheets, strings, styles, is1904, isUncalculated }
}

type Relations = ReadonlyMap<string, { readonly type: string; readonly target: string }>

/** Returns the relationships of a part by their ids. The empty name stands for the whole file. */
function readRelations(archive: WorkbookZip, name: string): Relations {
  const folder = posix.dirname(name)
  const [part] = archive.unpack([posix.join(folder, '_rels', `${posix.basename(name)}.rels`)])
  const relations = new Map<string, { type: string; target: string }>()
  readXml(part, {
    open: (tag, { Id = '', Type = '', Target = '' }) => {
      const target = partName(posix.resolve('/', folder, Target.replaceAll('\\', '/')))
      if (tag === 'Relationship') relations.set(Id, { type: posix.basename(Type), target })
    },
  })
  return relations
}

function targetOf(relations: Relations, type: string): string | undefined {
  return relations.values().find((relation) => relation.type === type)?.target
}
