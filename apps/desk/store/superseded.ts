/**
 * Keeps the documents of a declared result that a recount corrects. People may have signed and published
 * them, and this release cannot write them again.
 */
import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import type { TrustRoot } from '../../../client/types.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { replaceFile } from '../../office/base/files/read-write.ts'
import { verifyDeclaration } from '../../office/documents/report/declaration.ts'
import type { ElectionFolder } from './election.ts'
import { fileIn } from './files.ts'

/** Whether the stored declaration miscounts its quorum. To be safe, also true if it cannot be verified. */
export async function hasMisprint({ path }: ElectionFolder, trust: TrustRoot): Promise<boolean> {
  const file = fileIn(path, 'declaration.html')
  if (!existsSync(file)) return false

  const verified = await verifyDeclaration(await readFile(file, 'utf8'), trust).catch(ignoreError)
  return verified?.results.some(({ misprint }) => misprint !== undefined) ?? true
}

/** Copies a document to `superseded-NAME`, if it exists. An earlier copy stays. */
export async function keepSuperseded(
  { path }: ElectionFolder,
  name: 'declaration.html' | 'report.html' | 'series-report.html',
): Promise<void> {
  const file = fileIn(path, name)
  const copy = fileIn(path, `superseded-${name}`)
  if (existsSync(file) && !existsSync(copy)) await replaceFile(copy, await readFile(file))
}
