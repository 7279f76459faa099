/** Compares HTTP answers with docs/reference/openapi.json. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Ajv2020 } from 'ajv/dist/2020.js'
import type { OpenApi } from '../../../scripts/reference/openapi.ts'
import { ROOT } from '../source/source-files.ts'

/** The document. It allows the fields and values of later releases, but this copy refuses them. */
export const OPEN_API: OpenApi = JSON.parse(
  readFileSync(join(ROOT, 'docs/reference/openapi.json'), 'utf8').replaceAll('#/components/schemas/', ''),
  (_, value) => {
    if (value?.properties !== undefined) return { ...value, additionalProperties: false }
    if (value?.['x-extensible-enum'] === undefined) return value
    const { 'x-extensible-enum': known, ...schema } = value
    return { ...schema, enum: known }
  },
)

const AJV = new Ajv2020({ schemas: OPEN_API.components.schemas, formats: { int64: true, binary: true } })

export interface ReceivedResponse {
  readonly status: number
  readonly type: string | null | undefined
  readonly text: string
}

/** Returns the documented routes that have one of these tags. */
export function routesOf(...tags: readonly string[]): ReadonlySet<string> {
  const paths = Object.entries(OPEN_API.paths)
  return new Set(
    paths.flatMap(([path, { get, post }]) => (tags.includes((get ?? post)!.tags[0]!) ? path : [])),
  )
}

/** Asserts that the document has every field of the JSON body of a POST request. */
export function assertDocumentedRequest(route: string, body: unknown): void {
  const schema = OPEN_API.paths[route]?.post?.requestBody?.content?.['application/json']?.schema
  assert.ok(schema, `${route} takes no JSON`)
  assert.ok(AJV.validate(schema, body), `${route}: ${JSON.stringify(AJV.errors)}`)
}

/** Asserts that the document has the route, status, type and every field of an answer. Returns the route. */
export function assertDocumented(path: string, { status, type, text }: ReceivedResponse): string {
  const fits = (route: string): boolean =>
    new RegExp(`^${route.replaceAll('.', '\\.').replace(/\{\w+\}/g, '[^/]+')}(?:\\?|$)`).test(path)
  const routes = Object.keys(OPEN_API.paths).filter(fits)
  // OpenAPI prefers a fixed path to a template: `/token` to `/{file}`.
  const route =
    routes.find((one) => !one.includes('{')) ?? routes[0] ?? assert.fail(`${path} is not documented`)
  const { responses } = Object.values(OPEN_API.paths[route]!)[0]!
  const { content } = responses[status] ?? assert.fail(`${route} has no status ${status}`)
  if (content === undefined && text === '') return route
  const media = type?.split(';')[0] ?? ''
  const { schema = {} } = content?.[media] ?? content?.['*/*'] ?? assert.fail(`${route} has no type ${media}`)
  if (!AJV.validate(schema, media === 'application/json' ? JSON.parse(text) : text))
    assert.fail(`${path}: ${JSON.stringify(AJV.errors)}; declare the field, then: npm run reference`)
  return route
}
