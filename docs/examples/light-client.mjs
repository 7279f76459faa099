// A light client: prints each block that a quorum of the validators has signed, until you press Ctrl+C.
//
//   node light-client.mjs town/genesis.json [FIRST-HEIGHT]
import { readFile } from 'node:fs/promises'
import { LightClient } from 'psephos/client'

const [genesisFile = 'genesis.json', first] = process.argv.slice(2)
const stopping = new AbortController()
process.once('SIGINT', () => stopping.abort())

// The store remembers the trusted headers, so the next run notices a rewritten chain.
const light = await LightClient.open({
  genesis: await readFile(genesisFile),
  store: 'headers',
  onWarning: console.warn,
})
try {
  const from = first === undefined ? undefined : Number(first)
  for await (const { height, time, block } of light.blocks({ from, signal: stopping.signal }))
    console.log(height, new Date(time).toISOString(), block)
} catch (error) {
  if (!stopping.signal.aborted) throw error
} finally {
  await light.close()
}
