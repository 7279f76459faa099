// A newspaper's live result: prints the turnout, and then the verdict, until the result is declared.
// The verdict is computed here from the trustees' decryptions, so it is not a server's word.
//
//   node live-result.mjs town/genesis.json ID
//
// ID names an election, a poll, several ballot papers or a meeting.
import { readFile } from 'node:fs/promises'
import { Voter } from 'psephos/client'

const [genesisFile = 'genesis.json', id = ''] = process.argv.slice(2)

// A voter's client reads elections without any credential.
const client = await Voter.open({ genesis: await readFile(genesisFile), onWarning: console.warn })
try {
  for await (const { elections, decision, isFinal } of client.followDecision(id)) {
    for (const { name, status, voted, voters } of elections)
      console.log(`${name} (${status}): ${voted} of ${voters} have voted online`)
    // Paper totals or a lot can change the verdict until it is declared.
    const label = isFinal ? 'FINAL' : 'PROVISIONAL'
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
