/** Builds the parts that describe a route in OpenAPI 3.1. */
import assert from 'node:assert/strict'
import { WEB_PROTOCOLS } from '../../network/http/responses.ts'
import { oneLine } from './markdown.ts'
import { OPERATIONS } from './operations.ts'
import type { JsonSchema } from './schema-tables.ts'

export type RouteTag =
  'Results' | 'Chain' | 'Events' | 'Health' | 'Pages' | 'Clients' | 'Certificates' | 'Enrolment'

export interface RouteBody {
  readonly content?: Readonly<Record<string, { readonly schema?: JsonSchema }>>
}

export interface RouteResponse extends RouteBody {
  readonly description: string
  readonly headers?: Readonly<Record<string, { readonly required: true; readonly schema: JsonSchema }>>
}

interface Parameter {
  readonly name: string
  readonly in: 'path' | 'query'
  readonly required: boolean
  readonly description: string
  readonly schema: JsonSchema
}

export interface RouteOperation {
  readonly tags: readonly string[]
  readonly operationId: string
  readonly summary: string
  readonly description: string
  readonly parameters: readonly Parameter[]
  readonly requestBody?: RouteBody
  readonly responses: Readonly<Record<string, RouteResponse>>
}

export type RoutePaths = Readonly<Record<string, Readonly<Record<string, RouteOperation>>>>

export const TEXT: JsonSchema = { type: 'string' }
const SCHEMAS: Readonly<Record<string, JsonSchema>> = {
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
  tag: RouteTag,
  path: string,
  description: string,
  responses: RouteOperation['responses'],
  more: object = {},
): RoutePaths {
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
  schema: JsonSchema = TEXT,
): Parameter {
  return { name, in: 'query', required: need === 'required', description: oneLine(description), schema }
}

/** Describes an answer with a body. By default, a string is plain text and any other value is JSON. */
export function response(description: string, schema: JsonSchema, type?: string): RouteResponse {
  return {
    description,
    content: { [type ?? (schema.type === 'string' ? 'text/plain' : 'application/json')]: { schema } },
  }
}

/** Describes a server whose address the reader fills in. */
export function server(example: string, description: string): readonly object[] {
  return [{ url: '{address}', description, variables: { address: { default: example } } }]
}
