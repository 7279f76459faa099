/** Generates `draft.schema.json` and `drafts.md` from the types of draft files. */
import type { TypeCompiler } from './compiler.ts'
import { page, paragraph } from './markdown.ts'
import { definitionSections, editorAdvice, type JsonSchema, valueText } from './schema-tables.ts'
import { TypeSchemas } from './type-schemas.ts'

/** The released names of definitions whose types have other names in the source. */
const RELEASED_NAMES: Readonly<Record<string, string>> = {
  WrittenElectorate: 'Electorate',
  WrittenListsQuestion: 'ListsQuestion',
  WrittenProfile: 'Profile',
}

export function draftSchema({ checker, typeOf }: TypeCompiler): JsonSchema {
  const schemas = new TypeSchemas(
    { prefix: '#/definitions/', isClosed: true, names: RELEASED_NAMES },
    checker,
  )
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: 'A draft file of psephos',
    ...schemas.of(typeOf('apps/office/reading/drafts/file-types.ts', 'DraftFile')),
    definitions: schemas.definitions,
  }
}

export function draftsPage(schema: JsonSchema): string {
  return page(
    'Draft files',
    paragraph(`A draft file is YAML or JSON with the fields of ${valueText(schema)}. Any other field is an error.
      Paths are relative to the draft file, and the files that they name stay public for good.`),
    '## In an editor',
    editorAdvice('draft.schema.json', 'psephos election draft'),
    '## Fields',
    paragraph('A **bold** field is required wherever its parent is given.'),
    definitionSections(schema.definitions ?? {}),
  )
}
