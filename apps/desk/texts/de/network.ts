/** The texts about the network of the desk in German. */
import type { Texts } from '../en.ts'

export const NETWORK: Texts['network'] = {
  title: 'Ihr Abstimmungsnetz',
  welcome:
    'Willkommen. Zuerst muss das Programm das Netz finden, in dem Ihre Abstimmungen aufbewahrt werden.',
  address: 'Adresse der Abstimmungsseite',
  addressHint: 'Die Seite, auf der abgestimmt wird, zum Beispiel abstimmen.musterstadt.example.',
  orFile: 'Oder eine Datei: die Gründungsdatei des Netzes',
  orFileHint: 'Wählen Sie sie, wenn Ihr Netz noch keine Abstimmungsseite hat.',
  id: 'Kennung des Netzes, vom Papier',
  idHint:
    'Sechzehn Gruppen mit je vier Zeichen, die Sie bei der Gründung des Netzes auf Papier oder am Telefon bekommen haben. Kopieren Sie sie nicht von einer Website: Sie zeigen ja gerade, dass die Website die richtige ist.',
  find: 'Verbinden',

  nothingChosen: 'Tippen Sie die Adresse der Abstimmungsseite ein, oder wählen Sie die Gründungsdatei.',
  noId: 'Tippen Sie die Kennung des Netzes ein.',
  idLength: (count) => `Die Kennung eines Netzes hat 64 Zeichen von 0 bis 9 und a bis f; diese hat ${count}.`,
  otherNetwork: (group) =>
    `Das ist ein anderes Netz als das auf Ihrem Papier: Gruppe ${group} ist verschieden. Vergleichen Sie zuerst Ihre Eingabe mit dem Papier. Wenn sie stimmt, benutzen Sie diese Adresse nicht, und rufen Sie die Einrichtung an, von der Sie sie haben.`,
  genesisInvalid:
    'Das ist nicht die Gründungsdatei eines Netzes, oder sie wurde verändert. Bitten Sie um die ursprüngliche Datei.',
  siteErrors: {
    'page-invalid':
      'Das ist keine Adresse, die das Programm benutzen kann. Sie beginnt mit https und sieht aus wie https://abstimmen.musterstadt.example.',
    'site-invalid':
      'Diese Adresse antwortet, aber sie ist keine Abstimmungsseite von psephos. Vergleichen Sie sie mit einem Brief an die Wähler.',
    'site-unreachable':
      'Diese Adresse antwortet nicht. Prüfen Sie, ob sie richtig geschrieben ist und ob dieser Computer mit dem Internet verbunden ist.',
  },

  name: 'Name',
  idName: 'Kennung des Netzes',
  validators: 'Einrichtungen, die das Protokoll führen',
  registrars: 'Registerstellen',
  administrators: 'Verwaltung',
  peers: 'Das Programm fragt',
  peersOfGenesis: 'die Einrichtungen selbst',
  reachable: (time) => `Das Netz antwortet. Sein letzter Block ist von: ${time}.`,
  silent: 'Das Netz antwortet gerade nicht. Alles, was ohne Netz geht, können Sie weiter tun.',
  silentSince: (time) =>
    `Das Netz antwortet nicht mehr. Letzte Antwort: ${time}. Alles, was ohne Netz geht, können Sie weiter tun.`,
  answersAgain: 'Das Netz antwortet wieder.',
  otherStory:
    'Ein Arbeitsordner gehört zu einem einzigen Netz. Für ein anderes Netz starten Sie „psephos desk“ mit einem anderen Ordner.',

  oldRules: (version) => `Dieses Netz arbeitet nach alten Regeln (Version ${version})`,
  untilUpgraded: 'Bis das Netz aktualisiert ist, gilt:',
  risks: {
    decryption:
      'Eine einzelne Stelle, die den Schlüssel für die Stimmzettel verwahrt, kann die Entschlüsselung fälschen. ' +
      'Sie könnte das Ergebnis einer Rangfolge bestimmen, ' +
      'den Austausch der Codes scheitern lassen oder ein Ergebnis blockieren.',
    replays:
      'Alle können alte signierte Nachrichten noch einmal senden. ' +
      'Das kann ein Wählerverzeichnis rückgängig machen, ' +
      'die Auszählung verzögern oder einen alten Antrag der Einrichtungen wiederholen.',
    paperTotals:
      'Eine einzelne Registerstelle kann Summen der Papierstimmzettel aufheben, ' +
      'auf die sich die Registerstellen geeinigt hatten.',
    limits:
      'Grenzen für die Zahl der Abstimmungen und Stimmzettel wirken nur, wenn jede Einrichtung sie einhält.',
  },
  askForUpgrade: (version) =>
    'Bitten Sie die Einrichtungen, die das Protokoll führen, ' +
    `das Netz auf Version ${version} zu aktualisieren, bevor Ihre nächste Abstimmung beginnt.`,
}
