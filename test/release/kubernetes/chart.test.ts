/** A real API server judges the Helm chart. `../container.test.ts` runs its pods. */
import { strict as assert } from 'node:assert'
import { execFile, spawn } from 'node:child_process'
import { generateKeyPairSync } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { parse } from 'yaml'
import { manifestIn } from '../../../scripts/build/packages.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { until } from '../../support/journeys/until.ts'
import { reservePorts } from '../../support/processes/ports.ts'
import { program, skipWithout } from '../../support/programs/needs.ts'
import { ROOT } from '../../support/source/source-files.ts'
import { CHART, HELM, isChartLeftOut, type Manifest, renderChart } from './chart.ts'

const TOKEN = 'the-token-of-the-test'
const ALERTS = join(ROOT, 'ops/prometheus/alerts.yml')
const PODS = '/api/v1/namespaces/votes/pods'
const RELEASES: Readonly<Record<string, string>> = {
  acme: 'tls.source=acme',
  own: 'tls.source=own,tls.secret=tls,service.type=NodePort,imagePullSecrets={registry},storage.className=fast',
  proxy: 'tls.source=proxy,service.type=ClusterIP,maintenance=true,disruptionBudget=false,backup.hour=0',
}

interface ApiServer {
  /** Sends a request, which is a POST if it has a body. Rejects with the response if that is an error. */
  request(path: string, body?: object): Promise<string>
  helm(...words: readonly string[]): Promise<{ readonly stdout: string; readonly stderr: string }>
}

const run = promisify(execFile)

/** Starts etcd and the API server on loopback. They stop with the stack. */
async function startApiServer(directory: string, stack: AsyncDisposableStack): Promise<ApiServer> {
  const port = await reservePorts(3)
  const [url, store, peers] = [
    `https://127.0.0.1:${port}`,
    `http://127.0.0.1:${port + 1}`,
    `http://127.0.0.1:${port + 2}`,
  ]
  const [authority, kubeconfig] = [join(directory, 'apiserver.crt'), join(directory, 'kubeconfig')]
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  writeFileSync(join(directory, 'accounts.key'), privateKey.export({ type: 'sec1', format: 'pem' }))
  writeFileSync(join(directory, 'tokens.csv'), `${TOKEN},test,test,system:masters\n`)
  writeFileSync(
    kubeconfig,
    JSON.stringify({
      clusters: [{ name: 'test', cluster: { server: url, 'certificate-authority': authority } }],
      users: [{ name: 'test', user: { token: TOKEN } }],
      contexts: [{ name: 'test', context: { cluster: 'test', user: 'test', namespace: 'votes' } }],
      'current-context': 'test',
    }),
  )

  // No variable of this machine may lead these programs to another cluster or to a proxy.
  const options = { cwd: directory, env: { PATH: process.env.PATH, HOME: directory } }
  let log = ''
  let hasEnded = false
  const start = (name: string, ...words: readonly string[]): void => {
    const child = spawn(name, words, { ...options, stdio: ['ignore', 'ignore', 'pipe'] })
    child.stderr.on('data', (text) => (log += text))
    const exit = once(child, 'exit').then(() => (hasEnded = true))
    stack.defer(async () => {
      child.kill('SIGKILL')
      await exit
    })
  }
  const request: ApiServer['request'] = async (path, body) => {
    const words = [
      '--silent',
      '--fail-with-body',
      '--cacert',
      authority,
      '--oauth2-bearer',
      TOKEN,
      url + path,
    ]
    if (body !== undefined) words.push('--json', JSON.stringify(body))
    return (await run('curl', words, options).catch(({ stdout }) => assert.fail(`${path}: ${stdout}`))).stdout
  }
  const awaitAnswer = (name: string, ask: () => Promise<unknown>): Promise<void> =>
    until(`${name} answers`, () => {
      assert.ok(!hasEnded, log.slice(-3000))
      return ask().then(
        () => true,
        () => false,
      )
    })

  start(
    'etcd',
    `--listen-client-urls=${store}`,
    `--advertise-client-urls=${store}`,
    `--listen-peer-urls=${peers}`,
  )
  await awaitAnswer('etcd', () => run('curl', ['--fail', `${store}/health`], options))
  start(
    'kube-apiserver',
    ...[`--etcd-servers=${store}`, '--bind-address=127.0.0.1', `--secure-port=${port}`, '--cert-dir=.'],
    ...['--advertise-address=127.0.0.1', '--endpoint-reconciler-type=none', '--token-auth-file=tokens.csv'],
    ...['--service-account-key-file=accounts.key', '--service-account-signing-key-file=accounts.key'],
    ...[`--service-account-issuer=${url}`, '--service-cluster-ip-range=10.96.0.0/24'],
  )
  await awaitAnswer('the API server', () => request('/readyz'))
  return { request, helm: (...words) => run('helm', [`--kubeconfig=${kubeconfig}`, ...words], options) }
}

const specsOf = (manifests: readonly Manifest[], kind: string): readonly Manifest['spec'][] =>
  manifests.filter((one) => one.kind === kind).map(({ spec }) => spec)

describe('the Helm chart', () => {
  it('has the version of this release', () => {
    assert.equal(parse(readFileSync(join(CHART, 'Chart.yaml'), 'utf8')).version, manifestIn('.').version)
  })
  if (isChartLeftOut()) return

  it('is installed by an API server under the restricted pod security standard, and leaves its volumes', async function () {
    skipWithout(this, HELM, program('kube-apiserver'), program('etcd'), program('curl'))
    await inTemporaryDirectory(async (directory) => {
      await using stack = new AsyncDisposableStack()
      const { request, helm } = await startApiServer(directory, stack)
      const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' }
      await request('/api/v1/namespaces', { metadata: { name: 'votes', labels } })
      await request('/api/v1/namespaces/votes/serviceaccounts', { metadata: { name: 'default' } })

      for (const [name, values] of Object.entries(RELEASES)) {
        await helm('install', name, CHART, `--set=image=psephos,${values}`)
        // The standard applies to pods, and no controller runs that would create one.
        const { spec } = JSON.parse(await request(`/apis/apps/v1/namespaces/votes/statefulsets/${name}`)).spec
          .template
        await request(PODS, { metadata: { name }, spec })
        const asRoot = { ...spec, securityContext: { ...spec.securityContext, runAsUser: 0 } }
        await assert.rejects(
          request(PODS, { metadata: { name: 'root' }, spec: asRoot }),
          /violates PodSecurity/,
        )
      }

      await helm('upgrade', 'acme', CHART, '--set=image=psephos:next,maintenance=true')
      await helm('uninstall', 'acme')
      for (const claim of ['data', 'backups'])
        await request(`/api/v1/namespaces/votes/persistentvolumeclaims/acme-${claim}`)
    })
  })

  it('has one replica on volumes for one pod, and no value changes that', function () {
    skipWithout(this, HELM)
    const manifests = renderChart('city')
    assert.deepEqual(
      specsOf(manifests, 'StatefulSet').map((spec) => spec?.replicas),
      [1],
    )
    assert.deepEqual(
      specsOf(manifests, 'PersistentVolumeClaim').map((spec) => spec?.accessModes),
      [['ReadWriteOncePod'], ['ReadWriteOncePod']],
    )
    for (const value of ['replicas=2', 'storage.accessMode=ReadWriteMany'])
      assert.throws(() => renderChart('city', `--set=${value}`), /schema/)
  })

  it('demands an image, and the Secret of an own certificate', function () {
    skipWithout(this, HELM)
    assert.throws(() => renderChart('city', '--set=image='), /set image/)
    assert.throws(() => renderChart('city', '--set=tls.source=own'), /set tls\.secret/)
  })

  it('gives Prometheus the alerts unchanged, and the token', function () {
    skipWithout(this, HELM)
    const manifests = renderChart(
      'city',
      '--set=prometheus.podMonitor=true',
      `--set-file=prometheus.rules=${ALERTS}`,
    )
    assert.deepEqual(specsOf(manifests, 'PrometheusRule'), [parse(readFileSync(ALERTS, 'utf8'))])
    assert.partialDeepStrictEqual(specsOf(manifests, 'PodMonitor'), [
      {
        podMetricsEndpoints: [
          { port: 'metrics', authorization: { credentials: { name: 'city', key: 'token' } } },
        ],
      },
    ])
  })
})
