/** Pods of the Helm chart found a network, hold an election, restart, lose a volume, and admit a newcomer. */
import { strict as assert } from 'node:assert'
import { execFileSync, spawnSync } from 'node:child_process'
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { DRAFT } from '../../support/journeys/town.ts'
import { until } from '../../support/journeys/until.ts'
import { ROOT } from '../../support/source/source-files.ts'
import { type Manifest, renderChart } from './chart.ts'
import { Kubelet, type Pod, type PodImage } from './kubelet.ts'

const FOUNDERS = ['city', 'school', 'court', 'paper']
const PASSPHRASE = 'the passphrase of the Secret'
const TOKEN = 'the-token-of-the-Secret'
const SETUP = 'psephos setup --home /data/node --yes'
const HOOKS = ['processes/cheap-scrypt.mjs', 'basics/shifted-date.mjs']

const domainOf = (name: string): string => `${name}.town.example`

/** The first pod has its own certificate, and the others stand behind a proxy. */
function render({ name }: Pod, ...options: readonly string[]): readonly Manifest[] {
  const tls = name === FOUNDERS[0] ? 'tls.source=own,tls.secret=tls' : 'tls.source=proxy'
  return renderChart(name, `--set=${tls}`, ...options)
}

/** Puts a cheap scrypt and a clock that can jump into the image. */
function addHooks(root: string): PodImage & { skipTo(time: number): void } {
  mkdirSync(join(root, 'hooks'))
  for (const [index, hook] of HOOKS.entries())
    copyFileSync(join(ROOT, 'test/support', hook), join(root, `hooks/${index}.mjs`))
  const shift = join(root, 'hooks/shift')
  writeFileSync(shift, Float64Array.of(0))
  return {
    root,
    env: [
      'PATH=/usr/local/bin:/usr/bin',
      'NODE_OPTIONS=--import=/hooks/0.mjs --import=file:///hooks/1.mjs?sleep=/hooks/shift',
    ],
    skipTo: (time) => writeFileSync(shift, Float64Array.of(time - Date.now()), { flag: 'r+' }),
  }
}

async function addPod(kubelet: Kubelet, name: string): Promise<Pod> {
  const [certificate, key] = [join(kubelet.directory, `${name}.crt`), join(kubelet.directory, `${name}.key`)]
  const subject = ['-subj', `/CN=${name}`, '-addext', `subjectAltName=DNS:${domainOf(name)}`]
  const files = ['-noenc', '-out', certificate, '-keyout', key]
  execFileSync(
    'openssl',
    ['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'group:P-256', ...subject, ...files],
    { stdio: 'pipe' },
  )

  const tls = { 'tls.crt': readFileSync(certificate, 'utf8'), 'tls.key': readFileSync(key, 'utf8') }
  const pod = await kubelet.addPod(name, domainOf(name), {
    tls,
    [name]: { passphrase: PASSPHRASE, token: TOKEN },
  })
  await startEmpty(pod)
  return pod
}

async function startEmpty(pod: Pod): Promise<void> {
  pod.start(render(pod))
  await until(`${pod.name} waits for its setup`, async () => pod.log.includes('has no network yet'))
  assert.equal(await pod.passes('startupProbe'), false)
}

async function awaitReady(pod: Pod): Promise<void> {
  for (const probe of ['startupProbe', 'livenessProbe', 'readinessProbe'] as const)
    await until(`${pod.name} passes its ${probe}`, () => pod.passes(probe))
  await until(`${pod.name} logs its confinement`, async () =>
    /the web server is (not )?confined/.test(pod.log),
  )
  assert.match(pod.log, /the web server is confined/)
}

async function ask(pod: Pod, line: string): Promise<Readonly<Record<string, string>>> {
  return JSON.parse(await pod.exec(`${line} --json`))
}

/** Sends a file of a pod to the `/tmp` of others. */
async function send(from: Pod, path: string, to: readonly Pod[], name: string): Promise<void> {
  const text = await from.exec(`cat ${path}`)
  for (const pod of to) writeFileSync(join(pod.volume('tmp'), name), text)
}

async function found(pods: readonly Pod[]): Promise<string> {
  for (const pod of pods) {
    const { name } = pod
    await pod.exec(
      `/pod/setup found --name ${name} --domain ${domainOf(name)} --network Votes --notice 2 --yes`,
    )
    await send(pod, '/data/node/card.json', pods, `${name}.json`)
  }
  const { network } = await ask(pods[0]!, `${SETUP} --card /tmp/*.json`)
  await Promise.all(pods.map((pod) => pod.exec(`${SETUP} --card /tmp/*.json --id ${network}`)))
  await Promise.all(pods.map(awaitReady))
  return network!
}

/** Lets a quorum admit the cards in `/tmp`. */
async function admit(pods: readonly Pod[], cards: string, fingerprint: string): Promise<void> {
  await Promise.all(
    pods.slice(0, 3).map((pod) => pod.exec(`psephos admit ${cards} --check '${fingerprint}' --yes`)),
  )
}

/** The clerk and the voters work in the first pod, because only pods reach the network. */
class Town {
  readonly #city: Pod
  readonly #certificate: string
  #uuid = ''

  constructor(city: Pod, certificate: string) {
    this.#city = city
    this.#certificate = certificate
  }

  async admitClerk(pods: readonly Pod[]): Promise<void> {
    await until('the network has a block', async () => (await this.readApi('elections')) !== undefined)
    let fingerprints = ''
    for (const office of ['administrator', 'registrar']) {
      const text = await this.#run(
        `psephos keys create --office ${office} --name Clerk --out ${office}.key --passphrase-file /data/node.passphrase`,
      )
      fingerprints += /(?:[0-9a-f]{4} ){7}[0-9a-f]{4}/.exec(text)![0]
      await send(this.#city, `/backups/clerk/${office}.card.json`, pods, `${office}.card`)
    }
    await admit(pods, '/tmp/*.card', fingerprints)
    await until('the clerk is in office', async () => (await ask(this.#city, SETUP)).waitsFor === 'nothing')
  }

  async open(skipTo: (time: number) => void): Promise<void> {
    const draft = JSON.stringify({ ...DRAFT, earliestClosing: '+18001s', leastVoters: 3 })
    const drafted = await this.#run(
      `echo '${draft}' > draft.json && psephos election draft draft.json ${key('administrator')} --json`,
    )
    this.#uuid = JSON.parse(drafted).election
    await this.#run(`printf 'name\\nAda\\nBen\\nCem\\n' > voters.csv &&
      psephos credentials generate --voters voters.csv --election ${this.#uuid} --out letters &&
      psephos roll publish ${this.#uuid} letters/roll.json ${key('registrar')}`)
    skipTo(Date.parse((await this.#reach('frozen')).opensAt!))
    await this.#reach('open')
  }

  async vote(voter: string, answers: string): Promise<void> {
    await this.#run(
      `echo '${answers}' | psephos vote ${this.#uuid} --credential letters/voters/${voter}.txt --answers - --timeout 280`,
    )
  }

  async count(): Promise<unknown> {
    await this.#run(
      `psephos change closing ${this.#uuid} --now --reason 'All have voted' ${key('registrar')} --yes`,
    )
    return JSON.parse(await this.#run(`psephos election result ${this.#uuid} --wait --json`)).result
  }

  /** Reads from the city's public pages. */
  async readApi(path: string): Promise<Readonly<Record<string, string>> | undefined> {
    const text = await this.#city.fetch(
      `https://${domainOf(this.#city.name)}/api/${path}.json`,
      '--cacert',
      this.#certificate,
    )
    return text === undefined ? undefined : JSON.parse(text)
  }

  async #reach(status: string): Promise<Readonly<Record<string, string>>> {
    const read = (): ReturnType<Town['readApi']> => this.readApi(`elections/${this.#uuid}`)
    await until(`the election is ${status}`, async () => (await read())?.status === status)
    return (await read())!
  }

  #run(line: string): Promise<string> {
    return this.#city.exec(`install -d /backups/clerk && cd /backups/clerk && ${line}`)
  }
}

const key = (office: string): string => `--key ${office}.key --passphrase-file /data/node.passphrase`

/** Stops half of the pods, and then restarts all. */
async function restart(pods: readonly Pod[]): Promise<void> {
  const [city, school, ...others] = pods as [Pod, Pod, ...Pod[]]
  for (const pod of others) assert.deepEqual(await pod.stop(), [0, 0])
  const readiness = `http://${city.address}:9700/readyz`
  assert.equal(await city.fetch(`http://${city.address}:9700/metrics`), undefined)
  await until('the city misses a quorum', async () => {
    const body = await city.fetch(readiness, '--no-fail', '--oauth2-bearer', TOKEN)
    return JSON.parse(body ?? '{}').failing?.includes('validators')
  })
  assert.ok((await city.passes('readinessProbe')) && (await city.passes('livenessProbe')))

  for (const pod of [city, school]) await pod.stop()
  for (const pod of pods) pod.start(render(pod))
  await Promise.all(pods.map(awaitReady))
}

/** Restores the backup that the second container has made. */
async function loseVolume(pod: Pod): Promise<void> {
  await until('the pod has made a backup', async () => existsSync(join(pod.volume('backups'), 'day')))
  await pod.stop()
  rmSync(pod.volume('data'), { recursive: true })
  await startEmpty(pod)

  const backups = readdirSync(join(pod.volume('backups'), 'node'))
    .filter((name) => name.endsWith('Z'))
    .sort()
  assert.ok(backups.length >= 2, 'setup and the second container have each made a backup')
  await pod.exec(`psephos restore /backups/node/${backups.at(-1)} --home /data/node`)
  await awaitReady(pod)
}

async function maintain(pod: Pod): Promise<void> {
  await assert.rejects(pod.exec('psephos db check'), /home-in-use/)
  await assert.rejects(pod.exec('psephos start'), /home-in-use/)
  await pod.stop()
  pod.start(render(pod, '--set=maintenance=true'))
  await until('the pod is in maintenance', async () => pod.log.includes('The node stays stopped'))
  await pod.exec('psephos db check')
}

async function admitNewcomer(pods: readonly Pod[], newcomer: Pod, network: string): Promise<void> {
  const { name } = newcomer
  await send(pods[0]!, '/data/node/invitation.json', [newcomer], 'invitation.json')
  const options = `--name ${name} --domain ${domainOf(name)} --invitation /tmp/invitation.json --id ${network}`
  const { check } = await ask(newcomer, `/pod/setup join ${options} --yes`)
  await awaitReady(newcomer)

  await send(newcomer, '/data/node/card.json', pods, 'newcomer.json')
  await admit(pods, '/tmp/newcomer.json', check!)
  await until('the newcomer has a seat', async () => (await ask(newcomer, SETUP)).waitsFor === 'nothing')
}

/** Runs the story with the image whose files are in `root`. */
export async function runPods(directory: string, root: string): Promise<void> {
  const image = addHooks(root)
  await using kubelet = await Kubelet.start(directory, image)
  const pods: Pod[] = []
  try {
    for (const name of FOUNDERS) pods.push(await addPod(kubelet, name))
    const network = await found(pods)
    const town = new Town(pods[0]!, join(directory, 'city.crt'))
    await town.admitClerk(pods)
    await town.open(image.skipTo)
    await town.vote('1-Ada', '[[1,0]]')

    await restart(pods)
    await Promise.all([town.vote('2-Ben', '[[0,1]]'), town.vote('3-Cem', '[[1,0]]')])
    assert.deepEqual(await town.count(), [[2, 1]])

    await loseVolume(pods[3]!)
    pods.push(await addPod(kubelet, 'theatre'))
    await admitNewcomer(pods.slice(0, 4), pods[4]!, network)
    await maintain(pods[4]!)

    const volumes = pods.flatMap((pod) => [pod.volume('data'), pod.volume('backups')])
    assert.equal(
      spawnSync('grep', ['-rqF', PASSPHRASE, ...volumes]).status,
      1,
      'no volume has the passphrase',
    )
  } catch (error) {
    for (const { name, log } of pods) process.stderr.write(`== ${name}\n${log.slice(-3000)}\n`)
    throw error
  }
}
