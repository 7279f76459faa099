/** Generates `settings.md` and `node.schema.json` from the schemas that read the settings. */
import * as z from 'zod'
import { MAIL } from '../../apps/enrolment/serving/mail-settings.ts'
import { ENROLMENT_SETTINGS } from '../../apps/enrolment/settings.ts'
import { NODE_SETTINGS } from '../../node/home/settings.ts'
import { page, paragraph } from './markdown.ts'
import { editorAdvice, fieldTable, type JsonSchema } from './schema-tables.ts'

export function nodeSchema(): JsonSchema {
  return { title: 'The settings of a psephos node', ...schemaOf(NODE_SETTINGS) }
}

export function settingsPage(): string {
  return page(
    'Settings',
    paragraph(`Settings are YAML or JSON, and an unknown field is an error. A name such as \`pages.listen\` means
      \`listen\` below \`pages\`. A **bold** field is required wherever its parent is given.`),
    '## A node',
    paragraph('A node reads `node.yaml` in its home. Paths are relative to the home.'),
    fieldTable(nodeSchema()),
    editorAdvice('node.schema.json', 'psephos config check'),
    '## An enrolment server',
    paragraph('An enrolment server reads `enrolment.yaml`. Paths are relative to that file.'),
    fieldTable(schemaOf(ENROLMENT_SETTINGS)),
    '## Mail',
    paragraph(`These fields stand below \`confirmation\` in \`enrolment.yaml\`. The file of \`psephos mail --server\`
      has those up to \`name\`, and can have \`replyTo\` and \`pace\`.`),
    fieldTable(schemaOf(MAIL)),
  )
}

function schemaOf(settings: z.ZodType): JsonSchema {
  return z.toJSONSchema(settings, {
    target: 'draft-7',
    io: 'input',
    override: ({ zodSchema, jsonSchema }) => {
      // The mail server has a section of its own.
      if (settings !== MAIL && (zodSchema as unknown) === MAIL)
        Object.assign(jsonSchema, { $ref: 'Mail', properties: {} })
    },
  }) as JsonSchema
}
