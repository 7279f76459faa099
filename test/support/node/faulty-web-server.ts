/** Programs that stand in for the web server, and misbehave. */

/** Returns a program that says it is ready, and then runs `act`. It can call `send`, `ask` and `forever`. */
export function aFaultyWebServer(act: string): string {
  return `
    const send = (message, body = Buffer.alloc(0)) => {
      const [lengths, json] = [Buffer.alloc(8), Buffer.from(JSON.stringify(message))]
      lengths.writeUInt32LE(json.length)
      lengths.writeUInt32LE(body.length, 4)
      return process.stdout.write(Buffer.concat([lengths, json, body]))
    }
    let id = 0
    const ask = (protocol, body, from = 'web-1') => send({ kind: 'ask', id: id++, protocol, from }, body)
    const forever = (write) => {
      for (let i = 0; i < 1000; i++) write()
      process.stdout.write('', () => setImmediate(forever, write))
    }
    const report = {
      kind: 'report', port: 1, requests: [], waiting: 0, connections: 0, refused: 0, closedPorts: [],
      cpu: { user: 0, system: 0 },
    }
    process.stdout.on('error', () => process.exit())
    setInterval(() => {}, 1000)
    send(report)
    ${act}
  `
}
