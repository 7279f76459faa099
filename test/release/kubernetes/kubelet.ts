/**
 * Stands in for the kubelet: runs a rendered pod with `runc`, with its commands, variables, user, mounts, sysctls
 * and probes. The seccomp profile is that of `containers-common`, from which CRI-O's default comes. There is no
 * Service, so a pod's domain leads straight to its address. Resources and the periods of probes are ignored.
 *
 * All pods are on a bridge without a route out, in namespaces that end with the test's process.
 */
import { strict as assert } from 'node:assert'
import { type ChildProcess, execFile, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { promisify } from 'node:util'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import type { Container, Manifest, PodSpec, Volume } from './chart.ts'

const SUBNET = '10.77.0'
const HOLD = `mount -t tmpfs tmpfs /run && ip link add lan up type bridge && ip address add ${SUBNET}.254/24 dev lan &&
  echo ready && cat`
const CONNECT = `ip netns add $0 && ip link add $0 up master lan type veth peer name eth0 netns $0 &&
  ip -n $0 address add $1/24 dev eth0 && ip -n $0 link set eth0 up && ip -n $0 link set lo up`

export interface PodImage {
  /** The directory of its files. */
  readonly root: string
  readonly env: readonly string[]
}

/** The files of each Secret, by its name. */
export type Secrets = Readonly<Record<string, Readonly<Record<string, string>>>>

export class Kubelet implements AsyncDisposable {
  readonly directory: string
  readonly image: PodImage
  readonly #holder: ChildProcess
  readonly #pods: Pod[] = []

  static async start(directory: string, image: PodImage): Promise<Kubelet> {
    const namespaces = ['--mount', '--net', '--pid', '--fork', '--kill-child', '--mount-proc']
    const holder = spawn('unshare', [...namespaces, 'sh', '-c', HOLD], { stdio: ['pipe', 'pipe', 'inherit'] })
    await once(holder.stdout, 'data', { signal: AbortSignal.timeout(MAX_WAIT_MS) })
    return new Kubelet(directory, image, holder)
  }

  private constructor(directory: string, image: PodImage, holder: ChildProcess) {
    this.directory = directory
    this.image = image
    this.#holder = holder
  }

  /** The options of `nsenter` that lead into the namespaces. */
  get enter(): readonly string[] {
    const { pid } = this.#holder
    return [`--target=${pid}`, '--mount', '--net', `--pid=/proc/${pid}/ns/pid_for_children`]
  }

  /** Runs a program beside the pods, and returns what it prints. Rejects if it fails. */
  async run(...words: readonly string[]): Promise<string> {
    const running = promisify(execFile)('nsenter', [...this.enter, ...words], { timeout: MAX_WAIT_MS })
    running.child.stdin?.end()
    return (await running).stdout
  }

  /** Gives a pod its address and its domain. */
  async addPod(name: string, domain: string, secrets: Secrets): Promise<Pod> {
    const address = `${SUBNET}.${this.#pods.length + 1}`
    const pod = new Pod({ name, address, secrets }, this)
    this.#pods.push(pod)
    writeFileSync(join(this.directory, 'hosts'), `${address} ${domain}\n`, { flag: 'a' })
    await this.run('sh', '-c', CONNECT, name, address)
    return pod
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.allSettled(this.#pods.map((pod) => pod.kill()))
    this.#holder.stdin?.end()
    await once(this.#holder, 'exit')
  }
}

interface PodOptions {
  readonly name: string
  readonly address: string
  readonly secrets: Secrets
}

export class Pod {
  readonly name: string
  readonly address: string
  /** What the containers have printed since the start. */
  log = ''
  readonly #secrets: Secrets
  readonly #kubelet: Kubelet
  readonly #exits = new Map<string, Promise<number>>()
  #containers: readonly Container[] = []

  constructor({ name, address, secrets }: PodOptions, kubelet: Kubelet) {
    this.name = name
    this.address = address
    this.#secrets = secrets
    this.#kubelet = kubelet
  }

  /** Returns the directory of a volume. */
  volume(name: string): string {
    return join(this.#kubelet.directory, this.name, 'volumes', name)
  }

  start(manifests: readonly Manifest[]): void {
    const spec = manifests.find(({ kind }) => kind === 'StatefulSet')!.spec!.template!.spec
    for (const volume of spec.volumes) this.#prepareVolume(volume, spec, manifests)
    this.#containers = spec.containers
    this.log = ''

    for (const container of spec.containers) {
      const bundle = join(this.#kubelet.directory, this.name, container.name)
      mkdirSync(bundle, { recursive: true })
      writeFileSync(join(bundle, 'config.json'), JSON.stringify(this.#buildConfig(container, spec)))
      const words = [...this.#kubelet.enter, 'runc', 'run', `--bundle=${bundle}`, this.#idOf(container.name)]
      const child = spawn('nsenter', words, { stdio: ['ignore', 'pipe', 'pipe'] })
      for (const output of [child.stdout, child.stderr]) output.on('data', (text) => (this.log += text))
      this.#exits.set(
        container.name,
        once(child, 'exit').then(([code]) => code),
      )
    }
  }

  /** Sends SIGTERM, and returns the containers' exit codes. */
  async stop(): Promise<readonly number[]> {
    for (const name of this.#exits.keys()) await this.#kubelet.run('runc', 'kill', this.#idOf(name), 'TERM')
    const codes = await Promise.all(this.#exits.values())
    this.#exits.clear()
    return codes
  }

  async kill(): Promise<void> {
    const remove = (name: string): Promise<string> =>
      this.#kubelet.run('runc', 'delete', '--force', this.#idOf(name))
    await Promise.allSettled(this.#exits.keys().map(remove))
    await Promise.all(this.#exits.values())
    this.#exits.clear()
  }

  /** Runs a line of the shell in the first container, as `kubectl exec` does. */
  exec(line: string): Promise<string> {
    return this.#kubelet.run('runc', 'exec', this.#idOf(this.#containers[0]!.name), 'sh', '-c', line)
  }

  /** Whether a probe of the first container succeeds now. */
  async passes(kind: 'startupProbe' | 'livenessProbe' | 'readinessProbe'): Promise<boolean> {
    const { ports, [kind]: probe } = this.#containers[0]!
    assert.ok(probe !== undefined, `the container has no ${kind}`)
    const { containerPort } = ports!.find(({ name }) => name === probe.httpGet.port)!
    const url = `http://${this.address}:${containerPort}${probe.httpGet.path}`
    return (await this.fetch(url, '--max-time', `${probe.timeoutSeconds}`)) !== undefined
  }

  /** Returns the body of a good response from this pod, whatever host the URL names. */
  fetch(url: string, ...options: readonly string[]): Promise<string | undefined> {
    const words = ['--silent', '--fail', '--noproxy', '*', '--connect-to', `::${this.address}:`, ...options]
    return this.#kubelet.run('curl', ...words, url).catch(() => undefined)
  }

  /** Control groups are named after it, and all tests on the machine share them. */
  #idOf(container: string): string {
    return `${basename(this.#kubelet.directory)}-${this.name}-${container}`
  }

  /** Applies `fsGroup` at every start, which is the worst that a storage driver does. */
  #prepareVolume(
    { name, persistentVolumeClaim, secret, configMap }: Volume,
    spec: PodSpec,
    manifests: readonly Manifest[],
  ): void {
    const directory = this.volume(name)
    if (persistentVolumeClaim === undefined) rmSync(directory, { recursive: true, force: true })
    mkdirSync(directory, { recursive: true })

    const ofConfigMap = manifests.find(
      ({ kind, metadata }) => kind === 'ConfigMap' && metadata.name === configMap?.name,
    )
    const files = secret ? this.#secrets[secret.secretName]! : ofConfigMap?.data
    for (const [file, text] of Object.entries(files ?? {})) {
      writeFileSync(join(directory, file), text)
      chmodSync(join(directory, file), (secret ?? configMap)!.defaultMode)
    }
    execFileSync('chgrp', ['-R', `${spec.securityContext.fsGroup}`, directory])
    execFileSync('chmod', ['-R', files === undefined ? 'g+rwX' : 'g+rX', directory])
    execFileSync('find', [directory, '-type', 'd', '-exec', 'chmod', 'g+s', '{}', '+'])
  }

  /** Returns the container's configuration by the OCI Runtime Specification. It has no capability. */
  #buildConfig({ command, env, volumeMounts, securityContext }: Container, spec: PodSpec): object {
    const { runAsUser, runAsGroup, fsGroup, sysctls = [] } = spec.securityContext
    const { image, directory } = this.#kubelet
    const bind = (source: string, destination: string, isReadOnly = false): object => ({
      source,
      destination,
      options: ['rbind', isReadOnly ? 'ro' : 'rw'],
    })
    return {
      ociVersion: '1.0.2',
      root: { path: image.root, readonly: securityContext.readOnlyRootFilesystem },
      process: {
        args: command,
        env: [...image.env, ...env.map(({ name, value }) => `${name}=${value}`)],
        cwd: '/data',
        user: { uid: runAsUser, gid: runAsGroup, additionalGids: [fsGroup] },
        capabilities: {},
        noNewPrivileges: securityContext.allowPrivilegeEscalation === false,
      },
      mounts: [
        { source: 'proc', destination: '/proc', type: 'proc' },
        { source: 'tmpfs', destination: '/dev', type: 'tmpfs', options: ['mode=755'] },
        { source: 'sysfs', destination: '/sys', type: 'sysfs', options: ['ro'] },
        bind(join(directory, 'hosts'), '/etc/hosts', true),
        ...volumeMounts.map(({ name, subPath = '', mountPath, readOnly }) =>
          bind(join(this.volume(name), subPath), mountPath, readOnly),
        ),
      ],
      linux: {
        namespaces: [
          { type: 'pid' },
          { type: 'mount' },
          { type: 'ipc' },
          { type: 'network', path: `/run/netns/${this.name}` },
        ],
        sysctl: Object.fromEntries(sysctls.map(({ name, value }) => [name, value])),
        seccomp: readSeccompProfile(),
      },
    }
  }
}

interface SeccompRule {
  readonly includes?: { readonly caps?: readonly string[]; readonly arches?: readonly string[] }
}

/** Keeps the rules for this processor and for a container without capabilities. */
function readSeccompProfile(): object {
  const { defaultAction, defaultErrnoRet, syscalls } = JSON.parse(
    readFileSync('/usr/share/containers/seccomp.json', 'utf8'),
  )
  const arch = process.arch === 'x64' ? 'amd64' : process.arch
  const applies = ({ includes }: SeccompRule): boolean =>
    !includes?.caps && (includes?.arches?.includes(arch) ?? true)
  return { defaultAction, defaultErrnoRet, syscalls: syscalls.filter(applies) }
}
