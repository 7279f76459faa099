/** Renders the Helm chart. */
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { parseAllDocuments } from 'yaml'
import { type MachineRequirement, program, reportSkipped } from '../../support/programs/needs.ts'
import { ROOT } from '../../support/source/source-files.ts'

export const CHART: string = join(ROOT, 'ops/helm')
export const HELM: MachineRequirement = program('helm')

/** Whether `.ci/run` could not install the programs of conda-forge. The chart's tests are then only named. */
export function isChartLeftOut(): boolean {
  const isLeftOut = process.env.PSEPHOS_WITHOUT_KUBERNETES === '1'
  if (isLeftOut) reportSkipped("Helm and Kubernetes' API server")
  return isLeftOut
}

export interface Probe {
  readonly httpGet: { readonly path: string; readonly port: string }
  readonly timeoutSeconds: number
}

export interface Container {
  readonly name: string
  readonly command: readonly string[]
  readonly env: readonly { readonly name: string; readonly value: string }[]
  readonly ports?: readonly { readonly name: string; readonly containerPort: number }[]
  readonly volumeMounts: readonly {
    readonly name: string
    readonly mountPath: string
    readonly subPath?: string
    readonly readOnly?: boolean
  }[]
  readonly securityContext: {
    readonly readOnlyRootFilesystem?: boolean
    readonly allowPrivilegeEscalation?: boolean
  }
  readonly startupProbe?: Probe
  readonly livenessProbe?: Probe
  readonly readinessProbe?: Probe
}

export interface Volume {
  readonly name: string
  readonly persistentVolumeClaim?: { readonly claimName: string }
  readonly secret?: { readonly secretName: string; readonly defaultMode: number }
  readonly configMap?: { readonly name: string; readonly defaultMode: number }
}

export interface PodSpec {
  readonly securityContext: Readonly<Record<'runAsUser' | 'runAsGroup' | 'fsGroup', number>> & {
    readonly sysctls?: readonly { readonly name: string; readonly value: string }[]
  }
  readonly containers: readonly Container[]
  readonly volumes: readonly Volume[]
}

/** The fields of an object of Kubernetes that the tests read. */
export interface Manifest {
  readonly kind: string
  readonly metadata: { readonly name: string }
  readonly data?: Readonly<Record<string, string>>
  readonly spec?: { readonly template?: { readonly spec: PodSpec } } & Readonly<Record<string, unknown>>
}

/** Returns the objects of a release. Helm gets no cluster's address. */
export function renderChart(release: string, ...options: readonly string[]): readonly Manifest[] {
  const words = ['template', release, CHART, '--kubeconfig=/dev/null', '--set=image=psephos', ...options]
  const text = execFileSync('helm', words, { encoding: 'utf8', stdio: 'pipe' })
  // Kubernetes reads YAML 1.1, in which 0440 is octal.
  return parseAllDocuments(text, { version: '1.1' }).flatMap((document) => document.toJS() ?? [])
}
