// An election from a members' database: drafts it, makes the codes and the roll, releases the count, and
// declares the result. It opens in two minutes and closes in ten. Further registrars sign separately.
// If you stop the program and start it again, it goes on with the same election.
//
//   node members-election.mjs town/genesis.json town/administrator.key town/registrar-1.key
import { readFile, writeFile } from 'node:fs/promises'
import { Voter } from 'psephos/client'
import { Administrator, Registrar } from 'psephos/office'

const [genesisFile = 'genesis.json', administratorKey = '', registrarKey = ''] = process.argv.slice(2)

// Replace these rows by a query to your database.
const members = [
  { number: 17, fullName: 'Ada Okafor', mail: 'ada@example.org', hasLeft: false },
  { number: 23, fullName: 'Ben Larsen', mail: 'ben@example.org', hasLeft: false },
  { number: 31, fullName: 'Cleo Marin', mail: 'cleo@example.org', hasLeft: false },
  { number: 42, fullName: 'Dev Rao', mail: 'dev@example.org', hasLeft: true },
]
const voters = members
  .filter((row) => !row.hasLeft)
  .map((row) => ({ name: row.fullName, id: row.number, email: row.mail }))

const administrator = await Administrator.open({ genesisFile, keyFile: administratorKey })
const registrar = await Registrar.open({ genesisFile, keyFile: registrarKey })
const client = await Voter.open({ genesis: await readFile(genesisFile), onWarning: console.warn })
try {
  const draft = await administrator.planDraft({
    uuid: 'BoathouseVote1',
    name: 'The boathouse',
    timeZone: 'UTC',
    opensAt: '+2m',
    closesAt: '+10m',
    release: true,
    questions: [
      {
        question: 'Shall the club build it?',
        answers: ['Yes', 'No'],
        min: 1,
        max: 1,
        motion: { for: 'Yes', against: 'No' },
        majority: 'more than 1/2 of valid votes',
      },
    ],
  })
  console.log(draft.text)
  // A closing at midnight is fine here. Any other problem stops the program.
  await draft.sign({ accept: ['midnight'] })
  const { id } = draft
  console.log(`election: ${id}`)

  const { files, codes } = await registrar.makeCodes(id, { voters, out: `codes-${id}` })
  console.log(`codes: ${codes.length}`)
  const roll = await registrar.planRoll(id, files, voters)
  const { isAccepted } = await roll.sign()
  if (!isAccepted) console.log(`further registrars must sign ${files.roll}`)

  let previous = ''
  for await (const { status, decision } of client.follow(id)) {
    if (status === previous) continue
    previous = status
    // Replace these files by a message to each member.
    if (status === 'open')
      for (const { voter, credential } of codes)
        await writeFile(`code-${voter.id}.txt`, credential, { mode: 0o600 })
    if (status === 'closed') await (await registrar.planRelease(id)).sign()
    if (status === 'tallied') await (await registrar.planDeclaration(id)).sign()
    console.log(`status: ${status}`, ...(decision?.questions[0]?.sentences ?? []))
  }
} finally {
  await Promise.all([administrator.close(), registrar.close(), client.close()])
}
