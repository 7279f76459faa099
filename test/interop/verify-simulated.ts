/**
 * Gives the archives of simulated elections to the official tool and to the plain verifier.
 *
 *     node test/interop/verify-simulated.ts SEEDS [FROM [PROFILE]]
 *
 * Exits with 1 if one of them refuses an archive.
 */
import { judgeArchives } from './simulated-archives.ts'

const say = (line: string): void => void process.stdout.write(`${line}\n`)
const [seeds = '20', from = '1', profile] = process.argv.slice(2)
const counts = new Map<string, number>()
let [plainly, refused] = [0, 0]
for (let seed = Number(from); seed < Number(from) + Number(seeds); seed++)
  for (const { what, isVerifiedPlainly, complaints } of await judgeArchives({ seed, profile })) {
    counts.set(what, (counts.get(what) ?? 0) + 1)
    plainly += Number(isVerifiedPlainly)
    refused += Number(complaints.length > 0)
    for (const complaint of complaints) say(`seed ${seed}, ${what}: ${complaint}`)
  }
say(`archives: ${[...counts].map(([what, count]) => `${what} ${count}`).join(', ')}`)
say(`also given to the plain verifier: ${plainly}; refused: ${refused}`)
process.exitCode = refused === 0 ? 0 : 1
