/** Looks at the certificate that a server shows. */
import { once } from 'node:events'
import { type ConnectionOptions, connect } from 'node:tls'
import { until } from './processes.ts'

/** Waits until a server shows a valid certificate other than `old`, and returns its serial number. */
export function nextCertificate(server: ConnectionOptions, old?: string, limitMs?: number): Promise<string> {
  const look = async (): Promise<string | undefined> => {
    const socket = connect(server)
    const serial = await once(socket, 'secureConnect').then(
      () => socket.getPeerCertificate().serialNumber,
      () => undefined,
    )
    socket.destroy()
    return serial === old ? undefined : serial
  }
  return until(`a new certificate of ${server.servername}`, look, limitMs)
}
