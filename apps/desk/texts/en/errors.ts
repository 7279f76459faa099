/** What went wrong, then what to do, by the codes of errors. */

export const ERRORS: Readonly<Record<string, string>> & { readonly unknown: string } = {
  unknown:
    'Something unexpected happened. Nothing is lost. Try again; if it happens again, call the person who helps you.',

  'id-taken':
    'Another administrator has published an election under the id of your draft. ' +
    'That election is not yours. Tell the operators of the network, and start a new election.',
  'passphrase-wrong':
    'This is not the passphrase of the key. Type it again; capital and small letters differ.',
  'passphrase-missing': 'Type the passphrase of your key.',
  'key-exposed':
    'Other users of this machine can read the file of your key. The person who helps you must correct its permissions.',
  'key-invalid': 'The file of your key is damaged. Take the copy that you have put away.',
  'key-missing': 'The file of your key is missing. Take the copy that you have put away.',

  'no-peer':
    'The network does not answer. Nothing was changed. Check whether this machine is connected to the internet, then try again.',
  'untrusted-answer':
    'The network answers, but its answers cannot be verified. Nothing was changed. Try again in a few minutes.',
  busy: 'The network is too busy. Nothing was changed. Try again in a few minutes.',
  fork: 'The institutions that keep the record have signed two versions that contradict each other. Stop all work with this network, and call all institutions.',
  'upgrade-needed': 'This desk is too old for the network. Install the newest release of psephos.',
  'not-final-in-time':
    'It is not known yet whether the network has taken this. Look again in a minute. You can safely try again.',
  interrupted: 'The desk was closed before this was done. Try again.',

  'evidence-invalid':
    'This file is damaged, or it is for another election. Ask for a new one from that enrolment desk.',
  'evidence-older':
    'You have already brought a newer file of this enrolment desk. The newer file still counts.',
  'count-failed':
    'The files could not be counted together. The details name them. ' +
    'Ask the other registrars which file is wrong, remove it, and try again.',
  'count-changed':
    'The list of people who have enrolled has changed, or the notes on it have. ' +
    'Nothing was signed. Check this page again.',
  'terms-differ':
    'The enrolment desks have different settings, such as different dates, so their files do not fit together. Tell the people who run them.',
  'column-missing':
    'Your list of voters lacks a column with which people are found, such as the e-mail address. Bring a list that has it.',
  'roll-differs':
    'The published list does not agree with yours: it has another number of voters, or other numbers of votes. Nothing was signed. Call the registrar who has published it.',
  'people-differ':
    'The published list does not agree with yours: it has other people, or other numbers of votes. ' +
    'Nothing was signed. Call the registrar who has published it.',
  'register-unproven':
    'This register has no valid seal, so any registrar could have invented it. ' +
    'Nothing was signed or kept. Ask every other registrar who made the voting codes. ' +
    'Get the register from that registrar, and choose both files again.',
  'register-secret':
    'This file has the voters’ secret codes. Anybody who has it can vote in their place. ' +
    'Nothing was signed. Delete it, tell the other registrar, and ask for register.csv.',
  'register-unfit':
    'This register does not belong to this list of voting codes. ' +
    'Nothing was signed. Ask the other registrar for both files again.',
  'roll-unknown':
    'This file is not the list that was published. Nothing was signed. Ask the other registrar for the file again.',
  'roll-invalid': 'This file is no list of voting codes. Ask the other registrar for the file again.',
  'credentials-invalid': 'This file is no list of voting codes. Ask the other registrar for the file again.',
  'roll-exists': 'The registrars have accepted another list meanwhile. Look at the tasks of this election.',
  refused: 'The network does not take this any more. Look at the tasks of this election.',
  'wrong-phase': 'The network does not take this any more. Look at the tasks of this election.',

  'file-unwritable':
    'A file could not be written, so nothing was changed. Make sure that the disk has room and that the folder may be written to, then try again.',
  'file-not-found':
    'A file is missing in the folder of this desk. After an election, files about voters are deleted. If you did not delete it, take it from a backup.',
  'file-exists': 'This was done already, perhaps in another window.',
  'file-too-large': 'This file is too large. Check whether it is the right one.',
  'desk-damaged':
    "A file of the desk is damaged, or a newer release of psephos wrote it. Take the folder's last backup, or install the newer release.",
}
