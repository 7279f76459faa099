/** Generates `draft.schema.json` and `drafts.md` from the schema of draft files. */
import * as z from 'zod'
import { DRAFT_FILE } from '../../apps/office/importing/drafts/schema.ts'
import { present } from '../../core/base/present.ts'
import { page, paragraph } from './markdown.ts'
import { definitionSections, editorAdvice, type JsonSchema, valueText } from './schema-tables.ts'

/** What zod makes of a schema, with the metadata that `schema.ts` adds. */
interface Converted extends JsonSchema {
  readonly definition?: { readonly name: string; readonly description?: string }
}

export function draftSchema(): JsonSchema {
  const definitions: Record<string, JsonSchema> = {}
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: 'A draft file of psephos',
    ...tidy(convertAsWritten(DRAFT_FILE), definitions),
    definitions,
  }
}

/** Converts a schema. If a reader gets a field in another form than a clerk writes it, takes the clerk's. */
function convertAsWritten(schema: z.ZodType): Converted {
  const override = ({ jsonSchema }: { jsonSchema: Record<string, unknown> }): void => {
    const { written, description } = jsonSchema
    if (!(written instanceof z.ZodType)) return
    for (const key of Object.keys(jsonSchema)) delete jsonSchema[key]
    Object.assign(jsonSchema, convertAsWritten(written), present({ description }))
  }
  return z.toJSONSchema(schema, { target: 'draft-7', io: 'input', override }) as Converted
}

/** Keeps the keywords that say something to a clerk, and moves named objects into `definitions`. */
function tidy({ definition, ...schema }: Converted, definitions: Record<string, JsonSchema>): JsonSchema {
  const { description, type, minimum, maximum, items, minItems, maxItems, properties, required } = schema
  if (definition) {
    const { name, description: meaning } = definition
    // Reserve the place, so that an object stands before its parts.
    definitions[name] ??= {}
    definitions[name] = tidy({ ...schema, description: meaning } as Converted, definitions)
    return present({ description, $ref: `#/definitions/${name}` })
  }

  const tidyPart = (part: JsonSchema): JsonSchema => tidy(part, definitions)
  // zod writes a union of plain types as a list of their names.
  const choices = Array.isArray(type) ? type.map((one) => ({ type: one })) : schema.anyOf
  const isUnbounded = (limit?: number): boolean => Math.abs(limit ?? 0) === Number.MAX_SAFE_INTEGER
  return present({
    description,
    type: choices ? undefined : type,
    anyOf: choices?.map(tidyPart).flatMap((one) => one.anyOf ?? one),
    enum: 'const' in schema ? [schema.const] : schema.enum,
    minimum: isUnbounded(minimum) ? undefined : minimum,
    maximum: isUnbounded(maximum) ? undefined : maximum,
    items: items && tidyPart(items),
    minItems,
    maxItems,
    properties:
      properties &&
      Object.fromEntries(Object.entries(properties).map(([name, one]) => [name, tidyPart(one)])),
    required,
    additionalProperties: schema.additionalProperties && tidyPart(schema.additionalProperties),
  })
}

export function draftsPage(schema: JsonSchema): string {
  return page(
    'Draft files',
    paragraph(`A draft file is YAML or JSON with the fields of ${valueText(schema)}. Any other field is an error.
      Paths are relative to the draft file, and the files that they name become public.`),
    '## In an editor',
    editorAdvice('draft.schema.json', 'psephos election draft'),
    '## Fields',
    paragraph('A **bold** field is required wherever its parent is given.'),
    definitionSections(schema.definitions ?? {}),
  )
}
