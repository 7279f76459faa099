// A newspaper's live result: prints the turnout, and then the verdict, until the result is declared.
// The verdict is computed here from the trustees' decryptions, so it is not a server's word.
//
//   node live-result.mjs town/genesis.json UUID
import { readFile } from 'node:fs/promises'
import { Voter } from 'psephos/client'

const [genesisFile = 'genesis.json', uuid = ''] = process.argv.slice(2)

// A voter's client reads elections without any credential.
const client = await Voter.open({ genesis: await readFile(genesisFile), onWarning: console.warn })
try {
  for await (const { name, status, voted, voters, decision } of client.follow(uuid)) {
    console.log(`${name} (${status}): ${voted} of ${voters} have voted online`)
    // Paper totals or a lot can change the verdict until it is declared.
    const label = status === 'declared' ? 'FINAL' : 'PROVISIONAL'
    // With decimal weights, the figures count parts of a vote.
    const scale = decision?.weightScale ?? 1
    for (const { question, sentences, answers = [] } of decision?.questions ?? []) {
      console.log(`  ${label}: ${question} ${sentences.join(' ')}`)
      for (const answer of answers) console.log(`    ${answer.name}: ${answer.votes / scale}`)
    }
  }
} finally {
  await client.close()
}
