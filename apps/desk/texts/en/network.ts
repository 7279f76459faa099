/** The texts about the network of the desk. */

export const NETWORK = {
  title: 'Your voting network',
  welcome: 'Welcome. First, the desk must find the network in which your elections are kept.',
  address: 'Address of the voting page',
  addressHint: 'The page where people vote, such as vote.athens.example.',
  orFile: 'Or a file: the genesis file of the network',
  orFileHint: 'Choose it if your network has no voting page yet.',
  id: 'Network id, from paper',
  idHint:
    'Sixteen groups of four characters, which you got on paper or by telephone when the network was founded. Do not copy them from a website: they show that the website is the right one.',
  find: 'Connect',

  nothingChosen: 'Type the address of the voting page, or choose the genesis file.',
  noId: 'Type the network id.',
  idLength: (count: number) =>
    `A network id has 64 characters from 0 to 9 and a to f; this one has ${count}.`,
  otherNetwork: (group: number) =>
    `This is another network than the one on your paper: group ${group} is different. Compare your typing with the paper first. If it is right, do not use this address, and call the institution that gave it to you.`,
  genesisInvalid: 'This is not the genesis file of a network, or it was changed. Ask for the original file.',
  siteErrors: {
    'page-invalid':
      'This is not a web address that the desk can use. It begins with https and looks like https://vote.athens.example.',
    'site-invalid':
      'This address answers, but it is no psephos voting page. Compare it with a letter to voters.',
    'site-unreachable':
      'This address does not answer. Check its spelling, and whether this machine is connected to the internet.',
  } as Readonly<Record<string, string>>,

  name: 'Name',
  idName: 'Network id',
  validators: 'Institutions that keep the record',
  registrars: 'Registrars',
  administrators: 'Administrators',
  peers: 'The desk asks',
  peersOfGenesis: 'the institutions themselves',
  reachable: (time: string) => `The network answers. Its last block is from ${time}.`,
  silent: 'The network does not answer now. You can go on with everything that needs no network.',
  silentSince: (time: string) =>
    `The network has not answered since ${time}. You can go on with everything that needs no network.`,
  answersAgain: 'The network answers again.',
  otherStory: 'A desk belongs to one network. For another network, start "psephos desk" with another folder.',

  oldRules: (version: number) => `This network uses old rules (version ${version})`,
  untilUpgraded: 'Until the network is upgraded:',
  risks: {
    decryption: ('One keeper of the key of the ballots can falsify the decryption. ' +
      'They could choose the result of a ranking, spoil the exchange of voting codes or block a result.') as string,
    replays: ('Anybody can send old signed messages again. ' +
      'This can undo a list of voters, delay the count or repeat an old proposal of the institutions.') as string,
    paperTotals: 'One registrar can undo totals of paper ballots that the registrars had agreed on.',
    limits: 'Limits on the number of elections and ballots work only if every institution keeps to them.',
  },
  askForUpgrade: (version: number): string =>
    'Ask the institutions ' +
    `that keep the record to upgrade the network to version ${version} before your next election opens.`,
}
