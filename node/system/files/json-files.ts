/** Encodes and loads the small JSON files of a home. */
import * as z from 'zod'
import { fromJson, utf8 } from '../../../core/base/bytes.ts'
import type { DurableFiles } from '../../../storage/types.ts'

/** Encodes a value as JSON with a final newline. Without `indent`, it is one line. */
export function encodeJsonFile(content: object, indent?: number): Uint8Array {
  return utf8(`${JSON.stringify(content, null, indent)}\n`)
}

/** Loads a file. Returns undefined if it is missing, cannot be read, or does not fit the schema. */
export async function loadJsonFile<T>(
  files: DurableFiles,
  path: string,
  maxBytes: number,
  schema: z.ZodType<T>,
): Promise<T | undefined> {
  const bytes = await files.read(path, maxBytes).catch(() => undefined)
  return bytes && schema.safeParse(fromJson(bytes)).data
}

/** Returns the schema of this many bytes in lower-case hexadecimal. */
export function hexSchema(bytes: number): z.ZodType<string> {
  return z.string().regex(new RegExp(`^[0-9a-f]{${2 * bytes}}$`))
}
