/**
 * Writes the declarations of draft files from their JSON Schema. The types in the source are inferred by zod,
 * so they have no comments, and a program that used them would need zod.
 */
import { draftSchema } from '../reference/drafts.ts'
import type { JsonSchema } from '../reference/schema-tables.ts'

/** The file of the compiler's output that {@link draftDeclarations} stands for. */
export const DRAFT_TYPES = 'apps/office/importing/drafts/file-types.d.ts'

/** Returns an interface for each definition of the schema. */
export function draftDeclarations(): string {
  return Object.entries(draftSchema().definitions ?? {})
    .map(([name, { additionalProperties, ...schema }]) => {
      // Only a question that imports its projects has further fields.
      const base = additionalProperties ? ' extends Partial<ChoiceQuestion>' : ''
      return `${commentText(schema, '')}export interface ${name}${base} ${typeText(schema, '')}\n`
    })
    .join('')
}

function typeText(schema: JsonSchema, indent: string): string {
  const { $ref, anyOf, items, properties, required, additionalProperties, type = 'unknown' } = schema
  if ($ref) return $ref.slice($ref.lastIndexOf('/') + 1)
  if (anyOf) return anyOf.map((one) => typeText(one, indent)).join(' | ')
  if (schema.enum) return schema.enum.map((one) => (typeof one === 'string' ? `'${one}'` : one)).join(' | ')
  if (items) return `ReadonlyArray<${typeText(items, indent)}>`
  if (additionalProperties) return `Readonly<Record<string, ${typeText(additionalProperties, indent)}>>`
  if (!properties) return type === 'integer' ? 'number' : type

  const inner = `${indent}    `
  const fields = Object.entries(properties).map(([name, field]) => {
    const mark = required?.includes(name) ? '' : '?'
    return `${commentText(field, inner)}${inner}readonly ${name}${mark}: ${typeText(field, inner)};\n`
  })
  return `{\n${fields.join('')}${indent}}`
}

function commentText({ description }: JsonSchema, indent: string): string {
  return description === undefined ? '' : `${indent}/** ${description} */\n`
}
