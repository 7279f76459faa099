import { journey } from '../../support/journeys/journey.ts'
import { AGREE, type Clerk, choosing } from '../../support/journeys/person.ts'
import { DRAFTED } from '../../support/journeys/town.ts'

describe('a meeting', () => {
  journey('meeting', 'amends a motion, and carries it by two votes to one', async (chair, colleague) => {
    const town = await colleague.startsTown()
    chair.computer.write('meeting.yaml', 'name: General meeting\nopensAt: +1h\nclosesAt: +5h\nmotions: 3\n')
    chair.computer.write('members.csv', 'name\nAda\nBen\nCleo\n')
    await chair.runs('psephos meeting draft meeting.yaml --key administrator.key --home DIR', AGREE)
    chair.uses({ ID: await chair.sees(DRAFTED), UUID: await chair.sees(/--election (\w+)/) })
    chair.uses({ 'REGISTRAR.key': 'registrar-1.key' })
    const made = await colleague.runs(chair.terminal.advice('psephos credentials generate'))
    const [publish = ''] = /psephos roll publish .*/.exec(made) ?? []
    await colleague.runs(publish)
    await chair.runs('psephos meeting prepare ID ./letters --home DIR')
    await town.reaches('frozen')

    const signs = (words: string, clerk: Clerk = chair) =>
      clerk.runs(`psephos meeting ${words} --key registrar-1.key --home DIR`, AGREE)
    const options = '--majority "at least 2/3 of valid votes" --key administrator.key --home DIR'
    await chair.runs(`psephos meeting word ID "Double the dues?" ${options}`, AGREE)
    await signs('sign ID 1 --motions letters/motions.json')
    await signs('cancel ID 1 --reason Amended')
    await colleague.runs(`psephos meeting word ID "Raise the dues?" ${options}`)
    await signs('sign ID 2 --motions letters/motions.json', colleague)
    await signs('open ID 2 --motions letters/motions.json')
    for (const [member, choice] of Object.entries({ '1-Ada': '1', '2-Ben': '2', '3-Cleo': '1' }))
      await (member === '1-Ada' ? chair : colleague).runs(
        `psephos vote ID --credential letters/voters/${member}.txt --home DIR`,
        ['Vote on it now? (yes/no)', 'y'],
        ...choosing(choice),
      )
    await signs('close ID 2')
    await chair.sees('is carried')
    await signs('end ID --reason Done')
    await chair.runs('psephos meeting declare ID --key registrar-1.key --home DIR', AGREE)
    await chair.sees('declared')
  })
})
