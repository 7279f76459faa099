/** Saves and loads a mapping (`mapping.ts`) as JSON. */

import type { z } from 'zod'
import { jsonOf } from '../../../../core/base/bytes.ts'
import { describeIssue } from '../../base/diagnostics/issue.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { readText, writeNewFile } from '../../base/files/read-write.ts'
import { MAPPING_BYTES_MAX } from '../../base/limits.ts'
import type { TableMapping } from './mapping.ts'

/** Writes a mapping into a new file, one field a line. */
export async function saveMapping<M extends TableMapping<string>>(path: string, mapping: M): Promise<void> {
  const fields = Object.entries(mapping).map(([key, value]) => `  "${key}": ${JSON.stringify(value)}`)
  await writeNewFile(path, `{\n${fields.join(',\n')}\n}\n`, 0o600)
}

/** Returns the mapping in a file. An error names the file and the field. */
export async function loadMapping<T>(path: string, schema: z.ZodType<T>): Promise<T> {
  const json = jsonOf(await readText(path, MAPPING_BYTES_MAX))
  const parsed = schema.safeParse(json)
  if (parsed.success) return parsed.data
  const fault = json === undefined ? 'this is no valid JSON' : describeIssue(parsed.error)
  const example = '{"headingRow": 1, "columns": {"ROLE": ["HEADING"]}}'
  throw new Refusal('mapping-invalid', say.files.mapping({ path, fault, example }))
}
