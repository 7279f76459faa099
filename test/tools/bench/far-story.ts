/** The part of `far.ts` that runs in namespaces of its own. It prints the times as JSON. */
import { writeSync } from 'node:fs'
import { setTimeout as wait } from 'node:timers/promises'
import { DIALS_OUT, withLab } from '../../support/network/lab/lab.ts'

/** The milliseconds that ballots took at one distance. */
export interface FarTimes {
  readonly roundTripMs: number
  readonly lone: number[]
  readonly forgotten: number[]
}

const ROUND_TRIPS_MS = [20, 150]
/** How long the network is left alone before a ballot. It is no multiple of the heartbeat. */
const PAUSE_MS = 1300
/** How long the hosts get to replace the connections that no ballot has needed. */
const RECOVERY_MS = 15_000

const [ballots = 0, rounds = 0] = process.argv.slice(2).map(Number)

await withLab(ROUND_TRIPS_MS.length * (ballots + rounds), async (lab) => {
  const results = ROUND_TRIPS_MS.map((roundTripMs): FarTimes => ({ roundTripMs, lone: [], forgotten: [] }))
  for (const { roundTripMs, lone, forgotten } of results) {
    await lab.setLine(roundTripMs, 0)
    while (lone.length < ballots) {
      const cast = await lab.prepareBallot()
      await wait(PAUSE_MS)
      lone.push(await cast())
    }

    while (forgotten.length < rounds) {
      const cast = await lab.prepareBallot()
      await lab.forget([forgotten.length % 2, DIALS_OUT])
      forgotten.push(await cast())
      await wait(RECOVERY_MS)
    }
  }
  writeSync(process.stdout.fd, JSON.stringify(results))
})
