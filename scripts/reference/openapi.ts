/**
 * Generates `openapi.json`. The API's and the operator's routes come from the types that bind their handlers.
 * `test/integration/web/openapi.test.ts` compares statuses and the other routes with the answers of a node.
 */
import { CHECKPOINT_FILE, SITE_FILE } from '../../client/site.ts'
import { GENESIS_FILE } from '../../node/web/files.ts'
import { API_SECONDS } from '../../node/web/limits.ts'
import manifest from '../../package.json' with { type: 'json' }
import type { TypeCompiler } from './compiler.ts'
import { ENROLMENT_TEXT, enrolment } from './enrolment-routes.ts'
import { oneLine } from './markdown.ts'
import {
  query,
  type RoutePaths,
  type RouteResponse,
  type RouteTag,
  response,
  route,
  server,
  TEXT,
} from './routes.ts'
import type { JsonSchema } from './schema-tables.ts'
import { TypeSchemas } from './type-schemas.ts'

/** The parts of an OpenAPI document that its page and its tests read. */
export interface OpenApi {
  readonly [other: string]: unknown
  readonly info: { readonly title: string; readonly version: string; readonly description: string }
  readonly tags: readonly { readonly name: string; readonly description: string }[]
  readonly paths: RoutePaths
  readonly components: {
    readonly schemas: Readonly<Record<string, JsonSchema>>
    readonly securitySchemes: object
  }
}

const TAGS: Readonly<Record<RouteTag, string>> = {
  Results: `These paths are relative to the address of the pages. Any website may read them.
    A node keeps an answer for ${API_SECONDS} seconds.
    Times that are texts follow ISO 8601. A table begins with a byte order mark, and a cell that a
    spreadsheet would take for a formula begins with an apostrophe.`,
  Chain: `The rules of the results apply to these paths, too, but no ballot or archive is kept. Base64 has no padding.
    [The specification](../specification/json.md) says how to verify each answer against the genesis file.`,
  Events:
    'A node sends its [events](../specification/events.md) as Server-Sent Events, relative to the pages. They have no proofs.',
  Health: `A node answers these requests of its operator at the address \`httpListen\`. It also serves its
    dashboard there, at \`/\`. A browser gives the token as the password of Basic authentication.`,
  Pages: `Browsers load these files below the address of the pages. Any website may read the genesis file and
    the checkpoint from a node.`,
  Clients: 'The pages, the commands and the library query a node at this path, relative to the pages.',
  Certificates:
    'With `pages.acme`, a node also listens on port 80. It redirects all other paths there to the pages.',
  Enrolment: ENROLMENT_TEXT,
}

const UNCHANGED: RouteResponse = { description: 'The content still has the tag in `If-None-Match`.' }
const BUSY: RouteResponse = {
  description: 'The node is busy. Wait as `Retry-After` says, or ask another node.',
}
const BYTES: JsonSchema = { ...TEXT, format: 'binary' }
const CHAIN_PATHS = /^(?:head|blocks|validators|motions)\b|\/(?:ballots|archive)\b/
const NOT_READ = 'The method is neither GET nor HEAD.'

/** The released names of schemas whose types have other names. Generated clients depend on them. */
const RELEASED_NAMES: Readonly<Record<string, string>> = {
  ApiAgreedAct: 'AgreedAct',
  ApiCertificate: 'Certificate',
  ApiElectionList: 'ElectionList',
  ApiElectionResult: 'ElectionResult',
  ApiListedElection: 'ListedElection',
  ApiVotes: 'Votes',
  ElectionOrganiser: 'Organiser',
  ElectionRules: 'Rules',
  EntryResponse: 'EntryAnswer',
  HealthCheck: 'Check',
  MajorityBase: 'Base',
  MeetingSeries: 'Meeting',
  NodeCondition: 'Situation',
  OperatorTask: 'Task',
  PaperAudience: 'Audience',
  ProtocolStatus: 'ProtocolStanding',
  RequiredShare: 'Share',
  SiteOffice: 'Office',
  SiteSettings: 'Site',
  TokenResponse: 'TokenAnswer',
  TurnoutQuorum: 'Quorum',
}

export function openApi(compiler: TypeCompiler): OpenApi {
  const schemas = new TypeSchemas(
    { prefix: '#/components/schemas/', names: RELEASED_NAMES },
    compiler.checker,
  )
  return {
    openapi: '3.1.0',
    info: {
      title: 'The HTTP routes of psephos',
      version: manifest.version,
      description:
        'Releases may add fields and values, and remove none. So ignore fields that you do not know, and expect other values than those listed.',
    },
    servers: server('https://vote.town.example', 'The address of the pages'),
    security: [],
    tags: Object.entries(TAGS).map(([name, text]) => ({ name, description: oneLine(text) })),
    paths: Object.assign(
      {},
      ...results(compiler, schemas),
      events(compiler, schemas),
      ...health(compiler, schemas),
      ...pages(compiler, schemas),
      ...others(),
      ...enrolment(compiler, schemas),
    ),
    components: {
      schemas: schemas.definitions,
      securitySchemes: { token: { type: 'http', scheme: 'bearer' } },
    },
  }
}

/**
 * Returns the document for generators, which refuse a value that an `enum` lacks. So each choice of texts
 * becomes an `x-extensible-enum`. A single value stays an `enum`, because it tells the forms of an object
 * apart.
 */
export function withOpenEnums(document: OpenApi): object {
  return JSON.parse(JSON.stringify(document), (_, value) => {
    if (value?.type !== 'string' || !(value.enum?.length > 1)) return value
    const { enum: known, ...schema } = value
    return { ...schema, 'x-extensible-enum': known }
  })
}

function results({ typeOf }: TypeCompiler, schemas: TypeSchemas): readonly RoutePaths[] {
  const answers = schemas.propertiesOf(typeOf('node/web/api/types.ts', 'ApiResponses'))
  const failure = schemas.of(typeOf('node/web/api/types.ts', 'ApiFailure'))
  return Object.entries(answers).map(([path, { description = '', ...schema }]) =>
    route(CHAIN_PATHS.test(path) ? 'Chain' : 'Results', `/api/${path}`, description, {
      ...(path.endsWith('.gz')
        ? { 200: response('The file.', BYTES, 'application/gzip') }
        : {
            200: path.endsWith('.csv')
              ? response('The table.', TEXT, 'text/csv')
              : response('The answer.', schema),
            304: UNCHANGED,
          }),
      ...(/\{(?:height|tracker)\}/.test(path) && {
        400: response('The height or the tracker is malformed.', failure),
      }),
      404: response('The node has nothing at this address.', failure),
      405: response(NOT_READ, failure),
      503: response('The node cannot answer now. If it is overloaded, the body is empty.', failure),
    }),
  )
}

function events({ typeOf }: TypeCompiler, schemas: TypeSchemas): RoutePaths {
  const failure = schemas.of(typeOf('node/web/api/types.ts', 'ApiFailure'))
  const options = schemas.propertiesOf(typeOf('client/api/events.ts', 'EventOptions'))
  return route(
    'Events',
    '/api/events',
    'Streams the events. Each has its cursor as `id`, and its JSON as `data`. The header `Last-Event-ID` replaces `after`. Repeat a filter for each of its values.',
    {
      200: response('The stream, which never ends.', TEXT, 'text/event-stream'),
      400: response('A parameter is malformed, or the cursor is of another network.', failure),
      405: response(NOT_READ, failure),
      503: response('The node cannot answer now, or has too many listeners.', failure),
    },
    {
      parameters: Object.entries(options).map(([name, { description = '' }]) =>
        query(name, 'optional', description, name === 'after' ? TEXT : { type: 'array', items: TEXT }),
      ),
    },
  )
}

function health({ typeOf }: TypeCompiler, schemas: TypeSchemas): readonly RoutePaths[] {
  const answers = schemas.propertiesOf(typeOf('node/monitoring/api/types.ts', 'OperatorResponses'))
  const failure: JsonSchema = { type: 'object', properties: { error: TEXT }, required: ['error'] }
  const verbose = query('verbose', 'optional', 'Adds all checks.')
  const exclude = query('exclude', 'optional', 'Leaves out a check of `/readyz`. Repeat it for several.', {
    type: 'array',
    items: TEXT,
  })
  const after = query('after', 'optional', 'Leaves out the samples up to this `uptimeMs`.')
  return Object.entries(answers).map(([path, { description = '', ...schema }]) => {
    const isProbe = path === '/livez' || path === '/servez'
    const responses = {
      200: response('The answer.', schema),
      ...(!isProbe && {
        401: response('The node has `httpTokenFile`, and `Authorization` lacks that token.', failure),
      }),
      403: response(
        'The node has no token, and `Host` is neither localhost nor a loopback address.',
        failure,
      ),
      ...(path === '/readyz' && {
        400: response('`exclude` names no check.', failure),
        503: response('The node is not ready.', schema),
      }),
      ...(path === '/servez' && { 503: response('The node does not serve.', schema) }),
    }
    return route('Health', path, description, responses, {
      servers: server('http://127.0.0.1:9700', 'The address httpListen'),
      security: isProbe ? [{}] : [{}, { token: [] }],
      ...(path === '/readyz' && { parameters: [verbose, exclude] }),
      ...(path === '/history' && { parameters: [after] }),
    })
  })
}

function pages({ typeOf }: TypeCompiler, schemas: TypeSchemas): readonly RoutePaths[] {
  const file = (path: string, description: string, schema: JsonSchema, type?: string): RoutePaths =>
    route('Pages', `/${path}`, description, {
      200: response('The file.', schema, type),
      304: UNCHANGED,
      404: response('There is no such file.', TEXT),
      405: response(NOT_READ, TEXT),
      503: BUSY,
    })
  const translations: JsonSchema = {
    type: 'object',
    additionalProperties: { type: 'object', additionalProperties: TEXT },
  }
  return [
    file('', 'The first page, `index.html`.', TEXT, 'text/html'),
    file(SITE_FILE, 'The settings of this site.', schemas.of(typeOf('client/site.ts', 'SiteSettings'))),
    file(GENESIS_FILE, 'The genesis file, byte for byte. Its SHA-256 hash is the network id.', {
      type: 'object',
    }),
    file(CHECKPOINT_FILE, 'The certified changes of validators, as `--checkpoint` reads them.', {
      type: 'object',
    }),
    file('translations/{hash}.json', "An election's texts, by language and by original text.", translations),
    file(
      '{file}',
      'A page, script, style or icon. These files are the same on every node of a release.',
      {},
      '*/*',
    ),
  ]
}

function others(): readonly RoutePaths[] {
  const content = { 'application/octet-stream': { schema: BYTES } }
  const form: JsonSchema = { type: 'object', properties: { q: BYTES }, required: ['q'] }
  return [
    route(
      'Clients',
      '/psephos/{network}/{protocol}/{version}',
      'Sends a binary request, bare or in a form, as the protocol specifies under "Requests over HTTP". ' +
        'Use `psephos/client`, which also verifies the answer.',
      {
        200: { description: 'The frames of the answer, or of a refusal.', content },
        400: { description: 'The form is malformed.' },
        404: response('The node has another network, or does not know this request.', TEXT),
        405: { description: 'The method is not POST.' },
        413: { description: 'The request is too long.' },
        503: BUSY,
      },
      { requestBody: { content: { 'multipart/form-data': { schema: form }, ...content } } },
    ),
    route(
      'Certificates',
      '/.well-known/acme-challenge/{token}',
      "Answers a certificate authority's challenge (RFC 8555, section 8.3).",
      { 200: response('The key authorization.', TEXT), 404: { description: 'No such challenge is open.' } },
      { servers: server('http://vote.town.example', 'The address pages.acme.listen') },
    ),
  ]
}
