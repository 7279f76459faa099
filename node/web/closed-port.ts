/** Describes a port for pages, ACME or metrics that a node cannot open. */

export interface ClosedPort {
  /** The setting that names the port. */
  readonly setting: 'pages.listen' | 'pages.acme.listen' | 'httpListen'
  readonly port: number
  /** The system's error code, such as `EADDRINUSE`, or `failed`. */
  readonly code: string
}

/** Says what is wrong and what to do. */
export function closedPortText({ setting, port, code }: ClosedPort): string {
  const what = setting === 'httpListen' ? 'metrics' : setting === 'pages.listen' ? 'pages' : 'ACME challenges'
  const start = `the ${what} cannot be served on port ${port}`
  const other = `set another ${setting}`
  switch (code) {
    case 'EADDRINUSE':
      return `${start}, which another program uses: stop that program, or ${other}`
    case 'EACCES':
      return `${start}, which this user may not open: grant CAP_NET_BIND_SERVICE, or ${other}`
    case 'failed':
      return `${start}: the node's log gives the cause`
    default:
      return `${start} (${code}): check that this machine has the address, or ${other}`
  }
}
