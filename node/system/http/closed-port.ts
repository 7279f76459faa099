/** Describes a port for pages, ACME or metrics that a node cannot open. */

export interface ClosedPort {
  /** The setting that names the port. */
  readonly setting: 'pages.listen' | 'pages.acme.listen' | 'httpListen'
  readonly port: number
  /** The system's error code, such as `EADDRINUSE`, or `failed`. */
  readonly code: string
}

const SERVICE_NAMES: Readonly<Record<ClosedPort['setting'], string>> = {
  'pages.listen': 'pages',
  'pages.acme.listen': 'ACME challenges',
  httpListen: 'metrics',
}

/** Says what is wrong and what to do. */
export function describeClosedPort({ setting, port, code }: ClosedPort): string {
  const problem = `the ${SERVICE_NAMES[setting]} cannot be served on port ${port}`
  const alternative = `set another ${setting}`
  switch (code) {
    case 'EADDRINUSE':
      return `${problem}, which another program uses: stop that program, or ${alternative}`
    case 'EACCES':
      return `${problem}, which this user may not open: grant CAP_NET_BIND_SERVICE, or ${alternative}`
    case 'failed':
      return `${problem}: the node's log gives the cause`
    default:
      return `${problem} (${code}): check that this machine has the address, or ${alternative}`
  }
}
