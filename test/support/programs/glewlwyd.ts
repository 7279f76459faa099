/** Runs Debian's glewlwyd, a real identity provider, on this machine with a new SQLite database. */
import { strict as assert } from 'node:assert'
import { execFileSync, spawn } from 'node:child_process'
import { generateKeyPairSync } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { CLIENT_SECRET } from '../enrolment/identity-provider.ts'
import { reservePorts } from '../processes/ports.ts'
import { until } from '../processes/processes.ts'

const SCHEMA = '/usr/share/dbconfig-common/data/glewlwyd/install/sqlite3'
/** The account that the schema creates in every new database. */
const ADMINISTRATOR = { username: 'admin', password: 'password' }
const ADA = { username: 'ada', password: 'of a test' }

export interface Glewlwyd {
  readonly issuer: string
  /** Logs Ada Nguyen in with the requests of glewlwyd's page, and returns where it sends the browser. */
  logIn(address: string): Promise<string>
}

/** Calls `use` while glewlwyd runs. It knows the client `desk-1` with this redirect address. */
export async function withGlewlwyd(
  directory: string,
  redirect: string,
  use: (provider: Glewlwyd) => Promise<void>,
): Promise<void> {
  const port = await reservePorts(1)
  const api = `http://127.0.0.1:${port}/api`
  const child = spawn('glewlwyd', [`--config-file=${configure(directory, port)}`], { stdio: 'ignore' })
  const ended = once(child, 'exit')
  try {
    await until('glewlwyd answers', () => {
      assert.equal(child.exitCode, null, 'glewlwyd runs')
      return fetch(api).catch(() => undefined)
    })
    await register(api, redirect)
    await use({ issuer: `${api}/oidc`, logIn: (address) => logIn(api, address) })
  } finally {
    child.kill('SIGKILL')
    await ended
  }
}

function configure(directory: string, port: number): string {
  const [file, database] = [join(directory, 'glewlwyd.conf'), join(directory, 'glewlwyd.db')]
  execFileSync('sqlite3', ['-cmd', 'PRAGMA synchronous=OFF', database], { input: readFileSync(SCHEMA) })
  writeFileSync(
    file,
    `port=${port}
bind_address="127.0.0.1"
external_url="http://127.0.0.1:${port}"
login_url="login.html"
api_prefix="api"
log_mode="console"
cookie_secure=0
user_module_path="/usr/lib/glewlwyd/user"
client_module_path="/usr/lib/glewlwyd/client"
user_auth_scheme_module_path="/usr/lib/glewlwyd/scheme"
plugin_module_path="/usr/lib/glewlwyd/plugin"
database={ type="sqlite3"; path="${database}"; }
`,
  )
  return file
}

async function register(api: string, redirect: string): Promise<void> {
  const session = await send(`${api}/auth/`, ADMINISTRATOR)
  const { privateKey, publicKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  const parameters = {
    iss: `${api}/oidc`,
    'jwt-type': 'rsa',
    'jwt-key-size': '256',
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }),
    cert: publicKey.export({ type: 'spki', format: 'pem' }),
    'jwks-show': true,
    'auth-type-code-enabled': true,
    'pkce-allowed': true,
    'name-claim': 'on-demand',
    'email-claim': 'on-demand',
  }
  await send(`${api}/mod/plugin/`, { module: 'oidc', name: 'oidc', parameters }, session)
  await send(
    `${api}/scope/openid`,
    { password_required: true, password_max_age: 600, scheme: {} },
    session,
    'PUT',
  )
  await send(
    `${api}/user/`,
    { ...ADA, name: 'Ada Nguyen', email: 'ad@athens.example', scope: ['openid'] },
    session,
  )
  const client = {
    client_id: 'desk-1',
    client_secret: CLIENT_SECRET,
    confidential: true,
    redirect_uri: [redirect],
    authorization_type: ['code'],
    token_endpoint_auth_method: ['client_secret_basic', 'client_secret_post'],
    scope: [],
  }
  await send(`${api}/client/`, client, session)
}

async function logIn(api: string, address: string): Promise<string> {
  const form = await redirectOf(address)
  const next = new URL(form).searchParams.get('callback_url')
  assert.ok(next, form)
  const session = await send(`${api}/auth/`, ADA)
  await send(`${api}/auth/grant/desk-1`, { scope: 'openid' }, session, 'PUT')
  return redirectOf(`${next}&g_continue`, session)
}

/** Returns the address to which a server redirects. */
export async function redirectOf(address: string, cookie = ''): Promise<string> {
  const answer = await fetch(address, { redirect: 'manual', headers: { cookie } })
  return answer.headers.get('location') ?? assert.fail(`${address}: ${answer.status} ${await answer.text()}`)
}

/** Sends JSON, and returns the cookie of the answer. */
async function send(address: string, value: object, cookie = '', method = 'POST'): Promise<string> {
  const headers = { cookie, 'content-type': 'application/json' }
  const answer = await fetch(address, { method, headers, body: JSON.stringify(value) })
  assert.ok(answer.ok, `${address}: ${answer.status} ${await answer.text()}`)
  return answer.headers.getSetCookie()[0]?.split(';')[0] ?? ''
}
