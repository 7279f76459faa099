/** Saves a mapping (`mapping.ts`) as JSON, and loads one from JSON or YAML. */
import type { z } from 'zod'
import { OfficeError } from '../error.ts'
import { readBytesAs, writeNewFile } from '../files.ts'
import { MAPPING_BYTES_MAX } from '../limits.ts'
import type { Mapping } from './mapping.ts'
import { readStructured } from './structured.ts'

/** Writes a mapping into a new file, one field a line. */
export async function saveMapping<M extends Mapping<string>>(path: string, mapping: M): Promise<void> {
  const fields = Object.entries(mapping).map(([key, value]) => `  "${key}": ${JSON.stringify(value)}`)
  await writeNewFile(path, `{\n${fields.join(',\n')}\n}\n`, 0o600)
}

/** Returns the mapping in a file. An error names the file and the field. */
export async function loadMapping<T>(path: string, schema: z.ZodType<T>): Promise<T> {
  const parsed = schema.safeParse(
    await readBytesAs(path, MAPPING_BYTES_MAX, (bytes) => readStructured(bytes)),
  )
  if (parsed.success) return parsed.data
  const { path: field, message } = parsed.error.issues[0]!
  throw new OfficeError(
    'mapping-invalid',
    `${path}: ${field.join('.') || 'the mapping'}: ${message}. ` +
      'A mapping has the form {"headingRow": 1, "columns": {"ROLE": ["HEADING"]}}',
  )
}
