/** The texts about keys and their copies. */

export const KEYS = {
  title: 'My keys',
  story:
    'With a key you sign what you do in an office. It is a file in the folder of this desk, locked with a passphrase.',
  offices: {
    administrator: 'Administrator',
    registrar: 'Registrar',
  },
  duties: {
    administrator: 'Decides the questions and dates of an election, and publishes them.',
    registrar:
      'Keeps the list of voters, makes their voting codes, and signs the list together with other registrars.',
  },
  none: 'You have no key for this office.',
  get: 'Get a key',
  getFor: { administrator: 'Get a key as administrator', registrar: 'Get a key as registrar' },
  inOffice: (name: string) => `You hold this office as "${name}".`,
  notInOffice: (name: string) =>
    `The key of "${name}" is here, but the network does not know it yet. Send its card to an institution that runs the network:`,
  unknownOffice: (name: string) =>
    `The key of "${name}" is here. The network does not answer now, so the desk cannot tell whether it knows the key.`,
  card: 'Save the card',
  cardStory: 'The card is public. It says which key is yours.',
  message: 'Text to send with the card',
  messageText: (network: string, office: string, name: string) =>
    `Good day,\n\nplease register me in the voting network "${network}":\n\n  office: ${office}\n  name: ${name}\n\nMy card is attached. The command for it is "psephos governance propose join".\n\nKind regards`,

  new: 'A new key',
  name: 'Your name or the name of your office, as everybody will see it',
  newPassphrase: 'A new passphrase',
  newPassphraseHint:
    'At least 8 characters; better, four or five words. Write it down and lock it away: nobody can replace it.',
  again: 'The same passphrase again',
  create: 'Make the key',
  bring: 'I have a key already',
  file: 'The file of the key',
  fileHint: 'Its name usually ends in .key.',
  filePassphrase: 'Its passphrase',
  filePassphraseHint: 'If the file has none yet, choose one now.',
  take: 'Take this key',

  noName: 'Type a name of 1 to 64 characters.',
  shortPassphrase: 'A passphrase has at least 8 characters.',
  differ: 'The two passphrases are different. Type both again.',
  noFile: 'Choose the file of the key.',
  wrongPassphrase: 'This passphrase does not open the key, or the key is of another office.',
  badFile: 'This file is no key.',
  strangeKey:
    'Nobody holds this office with this key. Choose the file of another key, or make a new one here. If the key was only registered today, try again later.',

  nag: 'A key of yours exists only on this machine. If the machine breaks, you lose your office.',
  nagLink: 'Make a copy now',
  backupTitle: 'Copies of your keys',
  backupStory:
    'Save each key on a USB stick that you lock away, not on this machine. Then show the copy to the desk, which checks that it is complete.',
  saveKey: { administrator: "Save the administrator's key", registrar: "Save the registrar's key" },
  isCopied: 'A copy exists.',
  notCopied: 'No copy yet.',
  copyFile: 'The copy on the USB stick',
  check: 'Check this copy',
  badCopy:
    'This file is not the same as a key of this desk. Save the key again, then choose the file that you have saved.',
  noCopy: 'Choose the file on the USB stick.',
  allCopied: 'All your keys have a copy. Keep it in a locked place, apart from the passphrase.',
}
