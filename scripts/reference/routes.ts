/** Builds the parts that describe a route in OpenAPI 3.1. */
import assert from 'node:assert/strict'
import { WEB_PROTOCOLS } from '../../network/index.ts'
import { oneLine } from './markdown.ts'
import { OPERATIONS } from './operations.ts'
import type { Schema } from './schema-tables.ts'

export type Tag = 'Results' | 'Chain' | 'Health' | 'Pages' | 'Clients' | 'Certificates' | 'Enrolment'

export interface Body {
  readonly content?: Readonly<Record<string, { readonly schema?: Schema }>>
}

export interface Answer extends Body {
  readonly description: string
  readonly headers?: Readonly<Record<string, { readonly required: true; readonly schema: Schema }>>
}

interface Parameter {
  readonly name: string
  readonly in: 'path' | 'query'
  readonly required: boolean
  readonly description: string
  readonly schema: Schema
}

export interface Operation {
  readonly tags: readonly string[]
  readonly operationId: string
  readonly summary: string
  readonly description: string
  readonly parameters: readonly Parameter[]
  readonly requestBody?: Body
  readonly responses: Readonly<Record<string, Answer>>
}

export type Paths = Readonly<Record<string, Readonly<Record<string, Operation>>>>

export const TEXT: Schema = { type: 'string' }
const SCHEMAS: Readonly<Record<string, Schema>> = {
  protocol: { ...TEXT, enum: WEB_PROTOCOLS },
  height: { type: 'integer', format: 'int64', minimum: 1 },
}
const PARAMETERS: Readonly<Record<string, string>> = {
  uuid: 'The id of an election.',
  id: 'The id of a poll.',
  height: 'The height of a block.',
  tracker: "A ballot's tracker. Write `-` for `+`, and `_` for `/`.",
  file: 'A name from `manifest.json`, which lists the hashes of the built files.',
  hash: 'The SHA-256 hash of the file, in hexadecimal.',
  network: 'The first 16 hexadecimal digits of the network id.',
  protocol: 'The kind of request.',
  version: 'The version of that kind of request.',
  token: 'The token of an open challenge.',
}

/** Describes one route. It takes POST if `more` has a `requestBody`, and otherwise GET. */
export function route(
  tag: Tag,
  path: string,
  description: string,
  responses: Operation['responses'],
  more: object = {},
): Paths {
  const parameters = [...path.matchAll(/\{(\w+)\}/g)].map(([, name = '']): Parameter => {
    const schema = SCHEMAS[name] ?? TEXT
    return { name, in: 'path', required: true, description: PARAMETERS[name]!, schema }
  })
  const [operationId, summary] =
    OPERATIONS[path] ?? assert.fail(`add ${path} to scripts/reference/operations.ts`)
  const operation = {
    tags: [tag],
    operationId,
    summary,
    description: oneLine(description),
    parameters,
    ...more,
    responses,
  }
  return { [path]: { ['requestBody' in more ? 'post' : 'get']: operation } }
}

/** Describes a parameter of the query. */
export function query(
  name: string,
  need: 'required' | 'optional',
  description: string,
  schema: Schema = TEXT,
): Parameter {
  return { name, in: 'query', required: need === 'required', description: oneLine(description), schema }
}

/** Describes an answer with a body. By default, a string is plain text and any other value is JSON. */
export function answer(description: string, schema: Schema, type?: string): Answer {
  return {
    description,
    content: { [type ?? (schema.type === 'string' ? 'text/plain' : 'application/json')]: { schema } },
  }
}

/** Describes a server whose address the reader fills in. */
export function server(example: string, description: string): readonly object[] {
  return [{ url: '{address}', description, variables: { address: { default: example } } }]
}
