/** Draws JSON Schemas as tables of fields. */
import { code, linkTo, paragraph, table } from './markdown.ts'

/** The parts of JSON Schema that the reference uses. */
export interface JsonSchema {
  readonly $schema?: string
  readonly $ref?: string
  readonly title?: string
  readonly description?: string
  readonly type?: string
  readonly format?: string
  readonly enum?: readonly unknown[]
  readonly const?: unknown
  readonly default?: unknown
  readonly minimum?: number
  readonly maximum?: number
  readonly items?: JsonSchema
  readonly prefixItems?: readonly JsonSchema[]
  readonly minItems?: number
  readonly maxItems?: number
  readonly properties?: Readonly<Record<string, JsonSchema>>
  readonly required?: readonly string[]
  readonly additionalProperties?: JsonSchema | false
  readonly anyOf?: readonly JsonSchema[]
  readonly oneOf?: readonly JsonSchema[]
  readonly definitions?: Readonly<Record<string, JsonSchema>>
}

type Row = readonly [field: string, value: string, meaning: string]

const HEADING = ['field', 'value', 'meaning']
/** The least number of equal rows for which a table points to an earlier one. */
const MIN_SHARED_ROWS = 8

/** Lists the fields of an object, and those of its unnamed parts. Required fields are bold. */
export function fieldTable(schema: JsonSchema): string {
  return table(HEADING, rowsOf(schema, ''))
}

/** Writes a section for each definition. Fields that an earlier section explains are only named. */
export function definitionSections(definitions: Readonly<Record<string, JsonSchema>>): readonly string[] {
  const homes = new Map<string, string>()
  return Object.entries(definitions).flatMap(([name, schema]) => {
    const rows = rowsOf(schema, '')
    const shared = [...new Set(homes.values())]
      .map((home) => ({ home, same: rows.filter((row) => homes.get(row.join()) === home) }))
      .filter(({ same }) => same.length >= MIN_SHARED_ROWS)
    for (const row of rows) if (!homes.has(row.join())) homes.set(row.join(), name)
    return [
      `### ${name}`,
      paragraph(schema.description),
      table(
        HEADING,
        rows.filter((row) => !shared.some(({ same }) => same.includes(row))),
      ),
      ...shared.map(({ home, same }) => {
        const fields = same.map(([field]) => field).filter((field) => !field.includes('.'))
        return paragraph(`It has these fields as in ${linkTo(home)}: ${fields.join(', ')}.`)
      }),
    ]
  })
}

function rowsOf(schema: JsonSchema, path: string): readonly Row[] {
  if (path !== '' && isPlain(schema)) return []
  const own = Object.entries(schema.properties ?? {}).flatMap(([name, field]): readonly Row[] => {
    const place = path === '' ? name : `${path}.${name}`
    const preset = field.default === undefined ? '' : ` Default: ${code(JSON.stringify(field.default))}.`
    return [
      [nameText(schema, name, place), valueText(field), `${field.description ?? ''}${preset}`],
      ...rowsOf(field, place),
    ]
  })
  const rows = [
    ...own,
    ...(schema.items ? rowsOf(schema.items, `${path}[]`) : []),
    ...(schema.anyOf ?? schema.oneOf ?? []).flatMap((one) => rowsOf(one, path)),
  ]
  return [...new Map(rows.map((row) => [row.join(), row])).values()]
}

/** Whether no field of an object has a description, so that one cell can list them all. */
function isPlain({ properties }: JsonSchema): boolean {
  return properties !== undefined && Object.values(properties).every((one) => one.description === undefined)
}

function nameText(parent: JsonSchema, name: string, shown = name): string {
  return parent.required?.includes(name) ? `**${code(shown)}**` : code(shown)
}

/** Says in a few words which values a schema allows. */
export function valueText(schema: JsonSchema): string {
  const { $ref, type = 'anything', items, additionalProperties, minimum, maximum } = schema
  const choices = schema.anyOf ?? schema.oneOf
  const inner = (one: JsonSchema): string => (one.anyOf ? `(${valueText(one)})` : valueText(one))
  if ($ref) return linkTo($ref.split('/').at(-1)!)
  if (choices) return [...new Set(choices.map(valueText))].join(' or ')
  if (schema.enum || 'const' in schema) return (schema.enum ?? [schema.const]).map(code).join(', ')
  if (schema.prefixItems) return `(${schema.prefixItems.map(valueText).join(', ')})`
  if (isPlain(schema))
    return `{ ${Object.entries(schema.properties!)
      .map(([name, one]) => `${nameText(schema, name)}: ${valueText(one)}`)
      .join('; ')} }`
  if (items) return `list of ${inner(items)}`
  if (additionalProperties) return `map to ${inner(additionalProperties)}`
  return `${type}${minimum === undefined ? '' : ` from ${minimum}`}${maximum === undefined ? '' : ` to ${maximum}`}`
}

/** Explains how an editor uses a schema of this folder. `check` is the command that checks everything. */
export function editorAdvice(file: string, check: string): readonly string[] {
  return [
    paragraph(`An editor with the YAML language server can complete, explain and check the fields as you type.
      Copy [${file}](${file}) beside your file, and begin your file with this line:`),
    `    # yaml-language-server: $schema=${file}`,
    paragraph(`The schema knows the names and types of the fields. ${code(check)} also checks their contents,
      and whether they fit together.`),
  ]
}
