/** The texts about e-mails to voters, the e-mails themselves, and what a mail server refuses, in German. */
import type { Texts } from '../en.ts'

const greeting = 'Guten Tag {voter},'
const ending = 'Mit freundlichen Grüßen\nIhre Wahlleitung'
const questions = (contact: string): string =>
  contact === '' ? 'Haben Sie Fragen? Antworten Sie auf diese E-Mail.' : `Haben Sie Fragen? ${contact}`
const where = (page: string): string => (page === '' ? '' : `Hier stimmen Sie ab: ${page}\n\n`)
const byLink = (page: string): string =>
  'Hier stimmen Sie ab: {link}\n\n' +
  'Wenn andere Ihr Gerät benutzen, öffnen Sie den Link nicht. ' +
  'Er speichert Ihren Code im Verlauf des Browsers. ' +
  `Öffnen Sie stattdessen ${page} in einem privaten Fenster, und tippen Sie den Code ein.\n\n`
const NEVER =
  'Ihr Zugangscode ist geheim. Wir fragen nie danach, weder per E-Mail noch am Telefon. Geben Sie ihn niemandem.'

const READY: Texts['mail']['ready'] = {
  notice: ({ election, opens, closes, page, contact }) => ({
    subject: `${election}: Ihr Brief ist unterwegs`,
    text: `${greeting}

bald können Sie abstimmen: ${election}

Beginn der Stimmabgabe: ${opens}
Ende der Stimmabgabe: ${closes}

Mit der Post kommt ein Brief mit Ihrem Zugangscode. Sie brauchen diesen Code, um abzustimmen. Wenn Sie zu Beginn der Stimmabgabe noch keinen Brief haben, sagen Sie es uns bitte.

${where(page)}${questions(contact)}

${NEVER}

${ending}
`,
  }),
  codes: ({ election, opens, closes, page, contact }) => ({
    subject: `${election}: Ihr Zugangscode`,
    text: `${greeting}

Sie können abstimmen: ${election}

Beginn der Stimmabgabe: ${opens}
Ende der Stimmabgabe: ${closes}

Das ist Ihr Zugangscode:

{code}

${page === '' ? '' : byLink(page)}\
Wer diesen Code hat, kann an Ihrer Stelle abstimmen. \
Leiten Sie diese E-Mail nicht weiter, und löschen Sie sie nach dem Ende der Stimmabgabe.

${questions(contact)}

${ending}
`,
  }),
  reminder: ({ election, closes, page, contact }) => ({
    subject: `${election}: Sie können noch abstimmen`,
    text: `${greeting}

Sie können noch abstimmen: ${election}

Ende der Stimmabgabe: ${closes}

Sie brauchen dazu den Zugangscode, den wir Ihnen geschickt haben. Wenn Sie ihn nicht haben, sagen Sie es uns bitte.

${where(page)}Diese E-Mail geht an alle Wähler. Wenn Sie schon abgestimmt haben, brauchen Sie nichts zu tun.

${questions(contact)}

${NEVER}

${ending}
`,
  }),
  absent: ({ election, closes, page, contact }) => ({
    subject: `${election}: Sie können noch abstimmen`,
    text: `${greeting}

Sie können noch abstimmen: ${election}

Ende der Stimmabgabe: ${closes}

Sie brauchen dazu den Zugangscode, den wir Ihnen geschickt haben. Wenn Sie ihn nicht haben, sagen Sie es uns bitte.

${where(page)}Sie erhalten diese E-Mail, weil Ihr Name noch nicht auf unserer Liste der Personen steht, die abgestimmt haben. Wie jemand abgestimmt hat, steht nicht auf dieser Liste. Es steht Ihnen frei, nicht abzustimmen.

${questions(contact)}

${NEVER}

${ending}
`,
  }),
}

const mails = (count: number): string => (count === 1 ? '1 E-Mail' : `${count} E-Mails`)

export const MAIL: Texts['mail'] = {
  title: 'E-Mails an die Wähler',
  story:
    'Die E-Mails gehen über den Mailserver Ihres Hauses und kommen von einer Adresse, die die Wähler kennen.',
  ofOthers: 'Die E-Mails kommen von der Registerstelle, die die Zugangscodes erzeugt hat.',
  ready: READY,
  mailings: {
    notice: { name: 'Ankündigung', about: 'Bald wird abgestimmt, und ein Brief bringt den Zugangscode.' },
    codes: { name: 'Zugangscodes per E-Mail', about: 'Statt der Briefe. Weniger sicher.' },
    reminder: { name: 'Erinnerung an alle', about: 'Wie lange noch abgestimmt werden kann.' },
    absent: {
      name: 'Erinnerung an alle, die noch nicht abgestimmt haben',
      about: 'Das Programm sieht nach, wer abgestimmt hat.',
    },
  },
  warnings: {
    codes:
      'Wer eine solche E-Mail liest, kann an Stelle des Wählers abstimmen: zu Hause, im Büro oder bei einer der Firmen, über die die E-Mail läuft. Ein Brief ist sicherer. Sind die Codes einmal verschickt, kann sie niemand zurückholen.',
    absent:
      'Dafür sieht das Programm nach, wer abgestimmt hat. Manche fühlen sich dadurch beobachtet oder unter Druck gesetzt, und in einigen Ländern ist eine solche Erinnerung verboten. Fragen Sie vorher Ihre Rechtsabteilung.',
  },
  agree: {
    codes: 'Die Codes trotzdem per E-Mail senden',
    absent: 'Nur die erinnern, die noch nicht abgestimmt haben',
  },
  faults: {
    missing: 'Schreiben Sie hier etwas.',
    long: 'Das ist zu lang. Kürzen Sie es.',
    'code-missing': 'Im Text muss {code} oder {link} stehen. Sonst bekommt niemand einen Zugangscode.',
    'code-outside':
      'Nehmen Sie {code} und {link} heraus. Der Code darf nur im Text der E-Mail mit den Zugangscodes stehen.',
    'unknown-field':
      'In geschweiften Klammern steht etwas, das das Programm nicht kennt. Es kennt nur {voter}, {code} und {link}, im Betreff nur {voter}.',
  },
  states: {
    waiting: 'Nicht gesendet',
    sending: 'Vielleicht gesendet',
    handed: 'An Ihren Mailserver übergeben',
    refused: 'Abgelehnt',
    returned: 'Zurückgekommen',
  },
  withAddress: 'Wähler mit E-Mail-Adresse',
  without: 'Wähler ohne E-Mail-Adresse',
  withoutNames: 'Wer hat keine E-Mail-Adresse?',
  more: (count) => `Und ${count} weitere.`,
  noAddresses:
    'In Ihrem Wählerverzeichnis stehen keine E-Mail-Adressen, deshalb kann das Programm niemandem schreiben. Briefe erreichen alle.',
  notYet: 'Möglich, sobald die Stimmabgabe begonnen hat',
  isOver: 'Die Stimmabgabe ist beendet.',
  notSent: 'Nicht gesendet',
  progress: (settled, all) => `${settled} von ${all}`,
  done: 'Gesendet',

  through: (host, from) => `Sie gehen über ${host} und kommen von ${from}.`,
  changeServer: 'Mailserver ändern',
  serverFirst: 'Zuerst muss das Programm den Mailserver Ihres Hauses kennen.',
  setServer: 'Mailserver einrichten',

  subject: 'Betreff',
  text: 'Text',
  textHint: 'An der Stelle von {voter} steht dann der Name jedes Wählers.',
  codeHint:
    'An der Stelle von {voter} steht dann der Name jedes Wählers, bei {code} sein Zugangscode, und bei {link} ein Link, der die Abstimmungsseite mit dem Code öffnet.',
  noPage:
    'Das Programm weiß noch nicht, wo abgestimmt wird, deshalb steht es nicht im Text. Schreiben Sie die Adresse in den Text, oder füllen Sie zuerst die Seite der Briefe aus.',
  toLetters: 'Zu den Briefen',
  toSpecimen: 'Ein Beispiel ansehen',
  specimen: (name) => `So wird ${name} die E-Mail lesen`,
  from: 'Von',
  to: 'An',
  changeText: 'Text ändern',
  resetText: 'Wieder den fertigen Text nehmen',
  send: (count, mailing) =>
    mailing === 'codes' ? `${mails(count)} mit Zugangscodes senden` : `${mails(count)} senden`,
  sendAbsent: 'An alle senden, die noch nicht abgestimmt haben',
  sendStory: (minutes) =>
    minutes <= 1
      ? 'Das dauert etwa eine Minute. Eine gesendete E-Mail können Sie nicht zurückholen.'
      : `Das dauert etwa ${minutes} Minuten. Sie können jederzeit unterbrechen, aber eine gesendete E-Mail können Sie nicht zurückholen.`,
  changedElsewhere:
    'Der Text oder der Mailserver wurde in einem anderen Fenster geändert. Lesen Sie das Beispiel noch einmal.',
  password: 'Passwort für den Mailserver',
  passwordHint: 'Das Programm behält es nur, bis Sie es schließen, und schreibt es nirgends auf.',
  passwordKnown: 'Das Programm kennt es noch. Lassen Sie das Feld leer, oder tippen Sie ein neues ein.',

  sending: 'Die E-Mails werden gesendet',
  sendingStory:
    'Sie können diese Seite verlassen; die Arbeit geht weiter. Wenn Sie das Programm schließen, können Sie später weitermachen.',
  handedOver: (settled, all) => `${settled} von ${mails(all)}`,
  pause: 'Unterbrechen',
  result: 'Was aus den E-Mails geworden ist',
  resultStory: 'Niemand kann wissen, ob eine E-Mail zugestellt oder gelesen wurde.',
  later: (count, reason) =>
    `${mails(count)} ${count === 1 ? 'konnte' : 'konnten'} jetzt nicht angenommen werden. Versuchen Sie es in einer Stunde noch einmal. Ihr Mailserver sagt: ${reason}`,
  nobodyWaits: 'Niemand wartet auf diese E-Mail.',

  unsure: (count) =>
    count === 1 ? 'Eine E-Mail wurde vielleicht gesendet' : `${count} E-Mails wurden vielleicht gesendet`,
  unsureStory:
    'Genau in diesem Moment brach die Arbeit oder die Verbindung ab, deshalb weiß das Programm es nicht. Fragen Sie den Wähler, oder sehen Sie im Ordner der gesendeten E-Mails nach, und entscheiden Sie dann.',
  wasSent: (count) => (count === 1 ? 'Sie wurde gesendet' : 'Sie wurden gesendet'),
  sendAgain: () => 'Noch einmal senden',
  refused: (count) =>
    count === 1 ? '1 Wähler vom Mailserver abgelehnt' : `${count} Wähler vom Mailserver abgelehnt`,
  retry: 'Diese noch einmal versuchen',
  anew: 'Noch eine Erinnerung senden',
  needLetters: (count) =>
    count === 1 ? '1 Wähler braucht einen Brief' : `${count} Wähler brauchen einen Brief`,
  needLettersStory:
    'Diese Wähler haben keine E-Mail-Adresse, die funktioniert. Ihre Zugangscodes müssen deshalb mit der Post kommen. Suchen Sie jeden mit seinem Namen, und drucken Sie den Brief.',

  one: 'Ein Wähler noch einmal',
  oneStory:
    'Wenn eine E-Mail verloren ging oder die Adresse falsch war, senden Sie sie noch einmal. Es steht dasselbe darin.',
  name: 'Name des Wählers',
  find: 'Suchen',
  noName: 'Tippen Sie einen Teil des Namens ein.',
  noVoter: (name) => `Kein Wähler hat „${name}“ in seinem Namen. Es wurde nichts gesendet.`,
  found: (count) => `${count} Wähler gefunden`,
  foundMany: (count, shown) =>
    `${count} Wähler gefunden. Hier sind die ersten ${shown}; tippen Sie mehr vom Namen ein, um die anderen zu sehen.`,
  address: 'E-Mail-Adresse',
  addressHint:
    'Ändern Sie sie, wenn Ihnen der Wähler eine andere genannt hat. Vergewissern Sie sich, dass wirklich diese Person fragt.',
  badAddress: 'Das ist keine E-Mail-Adresse wie erika@musterstadt.example.',
  sendTo: (name) => `An ${name} senden`,
  notReady: 'Diese E-Mail hat noch keinen Text, oder ihre Zeit ist vorbei.',

  cameBack: 'E-Mails, die zurückkamen',
  cameBackStory: (address) =>
    `Wenn eine Adresse falsch ist, kommt die E-Mail einige Minuten oder Tage später an ${address} zurück. Fügen Sie hier ihren Text ein, oder nur die Adresse. Das Programm findet den Wähler.`,
  cameBackText: 'Text oder Adressen',
  mark: 'Als zurückgekommen vermerken',
  noneFound: 'In diesem Text steht keine Adresse, an die diese E-Mail gesendet wurde.',

  unreached: 'Wähler, die keine E-Mail erreicht',
  unreachedStory:
    'Rufen Sie diese Wähler an, oder schicken Sie ihnen einen Brief. Wenn Ihnen jemand eine andere Adresse nennt, können Sie die E-Mail noch einmal senden.',
  allReached: 'Soweit das Programm weiß, sind alle Wähler erreicht.',
  reached: 'Erreicht',
  reachedName: (name) => `${name} ist erreicht`,
  otherAddress: 'Andere Adresse',
  otherAddressOf: (name) => `Andere Adresse für ${name}`,
}

export const MAIL_SERVER: Texts['mailServer'] = {
  title: 'Der Mailserver Ihres Hauses',
  story:
    'Was hier einzutragen ist, weiß die Person, die sich bei Ihnen um die Computer kümmert. Es ist dasselbe wie in Ihrem E-Mail-Programm unter „Postausgang“ oder „SMTP“.',
  host: 'Name des Servers',
  hostHint: 'Zum Beispiel mail.musterstadt.example.',
  port: 'Port',
  portHint: 'Meist 587; bei Verschlüsselung von Anfang an 465.',
  encryption: 'Verschlüsselung',
  encryptions: {
    starttls: { name: 'Nach der Begrüßung (STARTTLS)', about: 'Das ist üblich.' },
    tls: { name: 'Von Anfang an (TLS)', about: 'Für Port 465.' },
    none: {
      name: 'Keine',
      about:
        'Nur wenn der Server in Ihrem eigenen Gebäude steht. Andere könnten sonst unterwegs das Passwort und die E-Mails lesen.',
    },
  },
  user: 'Benutzer',
  userHint: 'Oft eine E-Mail-Adresse. Lassen Sie das Feld leer, wenn der Server kein Passwort verlangt.',
  from: 'E-Mail-Adresse des Absenders',
  fromHint:
    'Eine Adresse, die man kennt, zum Beispiel wahlen@musterstadt.example. E-Mails, die nicht zugestellt werden können, kommen dorthin zurück.',
  name: 'Name des Absenders',
  nameHint: 'Zum Beispiel „Stadt Musterstadt“.',
  replyTo: 'Wohin Antworten gehen',
  replyToHint:
    'Die Adresse der Person, die den Wählern hilft. Lassen Sie das Feld leer, wenn es die Adresse des Absenders ist.',
  pace: 'E-Mails pro Minute',
  paceHint: 'Viele Server nehmen nicht mehr als 30 von einem Absender an.',
  to: 'Ihre eigene E-Mail-Adresse, für einen Test',
  test: 'Speichern und mir eine Test-E-Mail senden',
  testSubject: 'Test des Abstimmungsprogramms',
  testText:
    'Guten Tag,\n\ndiese E-Mail kommt von Ihrem Abstimmungsprogramm. E-Mails an die Wähler können denselben Weg gehen.\n\nSehen Sie nach, ob der Absender stimmt, und drücken Sie auf „Antworten“, um zu sehen, wohin Antworten gehen.\n',
  tested: (to) =>
    `Ihr Mailserver hat die Test-E-Mail an ${to} angenommen. Sehen Sie nach, ob sie angekommen ist. Wenn sie im Spam liegt, lägen dort auch die E-Mails an die Wähler: Fragen Sie dann die Person, die sich um Ihre Computer kümmert.`,
  arrived: 'Sie ist angekommen',
  change: 'Etwas ändern oder noch einmal testen',
  faults: {
    host: 'Tippen Sie den Namen des Servers ein, zum Beispiel mail.musterstadt.example.',
    port: 'Ein Port ist eine Zahl von 1 bis 65535, meist 587.',
    address: 'Tippen Sie eine E-Mail-Adresse ein, zum Beispiel wahlen@musterstadt.example.',
    pace: (most) => `Tippen Sie eine Zahl von 1 bis ${most} ein.`,
    password: 'Tippen Sie das Passwort für den Mailserver ein.',
  },
}

/** By the codes of errors. */
export const MAIL_ERRORS: Readonly<Record<string, string>> = {
  'mail-unreachable':
    'Ihr Mailserver antwortet nicht. Es ist keine E-Mail verloren gegangen. Prüfen Sie den Namen des Servers und den Port, und ob dieser Computer mit dem Internet verbunden ist.',
  'mail-host-unknown':
    'Es gibt keinen Mailserver mit diesem Namen. Prüfen Sie, ob er richtig geschrieben ist, und ob dieser Computer mit dem Internet verbunden ist.',
  'mail-encryption':
    'Ihr Mailserver verlangt eine andere Art der Verschlüsselung. Zu Port 465 gehört meist Verschlüsselung von Anfang an, zu Port 587 Verschlüsselung nach der Begrüßung.',
  'mail-certificate':
    'Ihr Mailserver kann nicht beweisen, dass er der richtige ist, denn sein Zertifikat ist ungültig. Deshalb sendet ihm das Programm nichts. Zeigen Sie das der Person, die sich um Ihre Computer kümmert.',
  'mail-login-refused':
    'Ihr Mailserver lehnt den Benutzer oder das Passwort ab. Tippen Sie beide noch einmal ein; Groß- und Kleinbuchstaben sind verschieden.',
  'mail-login-missing':
    'Ihr Mailserver verlangt einen Benutzer und ein Passwort. Tragen Sie den Benutzer beim Mailserver ein.',
  'mail-login-unavailable':
    'Ihr Mailserver nimmt auf dieser Verbindung kein Passwort an. Wählen Sie eine andere Verschlüsselung, oder lassen Sie den Benutzer leer.',
  'mail-sender-refused':
    'Ihr Mailserver nimmt von diesem Absender keine E-Mails an. Meist muss die Adresse des Absenders dem Benutzer gehören.',
  'mail-recipient-refused':
    'Ihr Mailserver nimmt keine E-Mail an diese Adresse an. Prüfen Sie, ob sie richtig geschrieben ist.',
  'mail-busy':
    'Ihr Mailserver nimmt gerade keine E-Mails an. Vielleicht hat er eine Grenze für eine Stunde oder einen Tag. Machen Sie später weiter; das Programm weiß, wer noch wartet.',
  'mail-all-refused':
    'Ihr Mailserver hat einen Wähler nach dem anderen abgelehnt, deshalb hat das Programm angehalten. Der Grund steht unten. Wenn er behoben ist, versuchen Sie es mit diesen Wählern noch einmal.',
  'mail-broken-off':
    'Ihr Mailserver hat die Verbindung mehrmals geschlossen, deshalb hat das Programm angehalten. Machen Sie in einigen Minuten weiter; das Programm weiß, wer noch wartet.',
}
