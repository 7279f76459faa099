/** Generates `http.md`, which shows the OpenAPI document to people. */
import { code, page, paragraph, table } from './markdown.ts'
import type { OpenApi } from './openapi.ts'
import type { RouteBody, RouteOperation } from './routes.ts'
import { definitionSections, valueText } from './schema-tables.ts'

export function httpPage({ info, tags, paths, components }: OpenApi): string {
  const all = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, one]) => ({ ...one, request: `${method.toUpperCase()} ${path}` })),
  )
  return page(
    info.title,
    paragraph(`[openapi.json](openapi.json) has the same facts for programs. ${info.description}`),
    tags.flatMap(({ name, description }) => {
      const routes = all.filter((one) => one.tags.includes(name))
      const parameters = routes.flatMap((one) => one.parameters)
      const others = routes
        .flatMap((one) => Object.entries(one.responses).filter(([status]) => status !== usualStatus(one)))
        .sort(([a], [b]) => Number(a) - Number(b))
      const hasBodies = routes.some((one) => one.requestBody !== undefined)
      return [
        `## ${name}`,
        paragraph(description),
        table(
          ['request', ...(hasBodies ? ['body'] : []), 'answer', 'meaning'],
          routes.map((one) => [
            code(one.request + queryOf(one)),
            ...(hasBodies ? [bodyOf(one.requestBody)] : []),
            usualStatus(one) === '303' ? 'redirect (303)' : bodyOf(one.responses[200]),
            one.description,
          ]),
        ),
        table(
          ['parameter', 'value', 'meaning'],
          distinct(parameters.map((one) => [code(one.name), valueText(one.schema), one.description])),
        ),
        table(
          ['other status', 'answer', 'meaning'],
          distinct(others.map(([status, one]) => [status, bodyOf(one), one.description])),
        ),
      ]
    }),
    '## Fields',
    paragraph('A **bold** field is always there if its parent is. Other fields appear only if they apply.'),
    definitionSections(components.schemas),
  )
}

function usualStatus({ responses }: RouteOperation): string {
  return '303' in responses ? '303' : '200'
}

/** Writes the required parameters of a query, such as `?nonce={nonce}`. */
function queryOf({ parameters }: RouteOperation): string {
  const required = parameters.filter((one) => one.in === 'query' && one.required)
  return required.map(({ name }, i) => `${i === 0 ? '?' : '&'}${name}={${name}}`).join('')
}

function bodyOf({ content = {} }: RouteBody = {}): string {
  return Object.entries(content)
    .map(([type, { schema }]) => (schema?.$ref || schema?.anyOf ? valueText(schema) : code(type)))
    .join(' or ')
}

function distinct(rows: readonly (readonly string[])[]): readonly (readonly string[])[] {
  return [...new Map(rows.map((row) => [row.join(), row])).values()]
}
