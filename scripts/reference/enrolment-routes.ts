/**
 * Describes the routes of `apps/enrolment/server.ts`, with the types, statuses and limits of its handlers.
 * `test/integration/enrolment/openapi.test.ts` compares them with the answers of a server. The greeting at `/` is
 * left out, because OpenAPI allows a path only once and the pages have this one.
 */
import { STATUS } from '../../apps/enrolment/error.ts'
import { PERSON_BURST, PERSON_PER_HOUR, REFERENCE_MS } from '../../apps/enrolment/limits.ts'
import type { TypeCompiler } from './compiler.ts'
import { code } from './markdown.ts'
import {
  query,
  type RouteOperation,
  type RoutePaths,
  type RouteResponse,
  response,
  route,
  server,
  TEXT,
} from './routes.ts'
import type { JsonSchema } from './schema-tables.ts'
import type { TypeSchemas } from './type-schemas.ts'

/** The description of the tag `Enrolment`. */
export const ENROLMENT_TEXT: string = `An enrolment server answers these requests below its own address. Any
  web page may call them, and the library calls them for you. A body is JSON of any content type, or JSON in
  the same form as a request to a node. Binary values are in hexadecimal, and times are in milliseconds since
  1970. A refusal is plain text if \`Accept\` includes \`text/html\`.`

const MESSAGES = 'client/api/enrolment-messages.ts'
const HANDLERS = 'apps/enrolment/serving/enrolment-server.ts'
const HEADER = { required: true, schema: TEXT } as const
const REDIRECT: RouteResponse = { description: 'A redirect.', headers: { Location: HEADER } }
const LOG_IN_QUERY = [
  query('nonce', 'required', 'The nonce of the entry: 64 hexadecimal digits in lower case.'),
  query(
    'return',
    'required',
    `Where the voter goes after the log-in: an address from the setting \`pages\`, or a program at
    \`http://127.0.0.1:PORT/\`.`,
  ),
  query('by', 'optional', 'Has no effect, because every log-in returns a reference to its token.', {
    ...TEXT,
    enum: ['reference'],
  }),
]

/** Describes the routes of an enrolment server. */
export function enrolment({ typeOf }: TypeCompiler, schemas: TypeSchemas): readonly RoutePaths[] {
  const schemaOf = (file: string, name: string): JsonSchema => schemas.of(typeOf(file, name))
  const body = (file: string, name: string): object => ({
    requestBody: { required: true, content: { 'application/json': { schema: schemaOf(file, name) } } },
  })
  const refusals = (statuses = Object.values(STATUS)): RouteOperation['responses'] =>
    Object.fromEntries(statuses.map((status) => [status, refusal(status, schemaOf(MESSAGES, 'DeskRefusal'))]))
  return [
    atDesk(
      '/enrolment.json',
      "The election, the end of enrolment, and all the election's enrolment servers.",
      {
        200: response('The notice.', schemaOf(MESSAGES, 'DeskNotice')),
      },
    ),
    atDesk(
      '/log-in',
      `Redirects the browser to the identity provider. If the log-in cannot begin, the server redirects it to
      an allowed \`return\` address, adding \`#log-in-refused=CODE\`.`,
      { 303: REDIRECT, ...refusals([400, 503]) },
      { parameters: LOG_IN_QUERY },
    ),
    atDesk(
      '/logged-in',
      `The provider sends the browser here. The server redirects it to the \`return\` address, adding
      \`#log-in-reference=NONCE.REFERENCE\` or \`#log-in-refused=CODE\`.`,
      {
        200: response('`/logged-in` ends a trial log-in of `psephos enrolment check --log-in`.', TEXT),
        303: REDIRECT,
        ...refusals([401, 503]),
      },
    ),
    atDesk(
      '/token',
      `Trades a reference for its token. A reference works once, and expires after ${REFERENCE_MS / 60_000}
      minutes or a restart.`,
      { 200: response('The token.', schemaOf(HANDLERS, 'TokenResponse')), ...refusals([400, 401, 503]) },
      body(HANDLERS, 'TokenRequest'),
    ),
    atDesk(
      '/entries',
      `Stores an entry, and returns a signed receipt and the matching voter (\`person\`). A person can hand in
      ${PERSON_BURST} entries at once, and then ${PERSON_PER_HOUR} an hour.`,
      { 200: response('The entry is stored.', schemaOf(HANDLERS, 'EntryResponse')), ...refusals() },
      body(MESSAGES, 'Entry'),
    ),
    atDesk(
      '/standing',
      'Says whether the person who logged in has an entry, and whether that entry came from this log-in.',
      {
        200: response('The answer.', schemaOf('client/api/enrolment.ts', 'EnrolmentStanding')),
        ...refusals(),
      },
      body(MESSAGES, 'Entry'),
    ),
  ]
}

function atDesk(
  path: string,
  description: string,
  responses: RouteOperation['responses'],
  more = {},
): RoutePaths {
  const servers = server('https://enrol.town.example', 'The address of an enrolment server')
  return route('Enrolment', path, description, responses, { servers, ...more })
}

function refusal(status: number, schema: JsonSchema): RouteResponse {
  const codes = Object.entries(STATUS).flatMap(([name, its]) => (its === status ? code(name) : []))
  return {
    description: `The server refuses with ${codes.join(' or ')}.`,
    ...(status === 503 && { headers: { 'Retry-After': HEADER } }),
    content: { 'application/json': { schema }, 'text/plain': { schema: TEXT } },
  }
}
