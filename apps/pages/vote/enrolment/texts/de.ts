/** The texts for voters who log in to enrol, in German. */
import type { Texts } from './en.ts'

export const TEXTS: Texts = {
  asking: 'Die Seite fragt, ob Sie sich eintragen müssen.',
  away: 'Die Server für die Eintragung antworten nicht, deshalb können Sie sich jetzt nicht eintragen.',
  awayHelp:
    'Versuchen Sie es in ein paar Minuten noch einmal. Wenn das nicht hilft, rufen Sie die zuständige Stelle an, bevor die Eintragung endet.',
  opensAt: (time) => `Sie können sich eintragen ab ${time}.`,
  until: (time) => `Tragen Sie sich ein bis ${time}.`,
  why: 'Für diese Abstimmung brauchen Sie keinen Brief. Melden Sie sich einmal an, dann erzeugt dieses Gerät Ihren Schlüssel. Wenn die Abstimmung beginnt, stimmen Sie mit dem Schlüssel ab und ohne Anmeldung.',
  hidden:
    'Die Registerstellen können nicht sehen, ob Sie abstimmen, es sei denn, mehrere Treuhänder helfen ihnen gegen die Regeln. Vor dem Beginn werden die Schlüssel aller Wähler gemischt, sodass sich kein Schlüssel einem Namen zuordnen lässt.',
  seen: 'Die Registerstellen können sehen, ob Sie abstimmen, weil sie wissen, wem der Schlüssel gehört. Was Sie wählen, können sie nicht sehen.',
  remains: 'Was könnten andere noch herausfinden?',
  remainsLogIn:
    'Der Dienst, bei dem Sie sich anmelden, erfährt, dass Sie sich eintragen. Die Registerstellen verlassen sich darauf, was er über Ihre Identität sagt.',
  remainsAddress:
    'Eine Stelle, die sieht, wie Sie sich eintragen und wie später Ihr Stimmzettel ankommt, könnte die Internetadressen vergleichen. Das verhindern Sie, wenn Sie in einem anderen Netz abstimmen, als Sie sich eintragen, zum Beispiel mit mobilen Daten.',
  remainsPage:
    'Wer diese Seite betreibt, könnte sie so ändern, dass sie Ihren Schlüssel weitergibt. Wenn Sie dieser Stelle nicht vertrauen, benutzen Sie die Seite einer anderen.',
  provider: 'Hier melden Sie sich an',
  contact: 'Hilfe bei der Anmeldung',
  logIn: 'Anmelden',
  notStored:
    'Dieser Browser speichert nichts und würde Ihren Schlüssel verlieren. Verlassen Sie das private Fenster, oder nehmen Sie einen anderen Browser.',
  unfinished: 'Ihre Eintragung ist noch nicht fertig',
  unfinishedHelp:
    'Die Seite wurde geschlossen, bevor Ihre Eintragung angekommen war. Melden Sie sich noch einmal an.',
  lostDevice: 'Haben Sie das Gerät mit Ihrem Schlüssel verloren?',
  lostDeviceHelp:
    'Melden Sie sich auf diesem noch einmal an. Ihre neueste Anmeldung zählt, und der Schlüssel auf dem verlorenen Gerät ist ungültig.',
  over: 'Die Eintragung ist beendet.',
  overHelp:
    'Wenn Sie sich eingetragen haben, können Sie ab dem Beginn abstimmen: mit dem Gerät, auf dem Sie sich angemeldet haben, oder mit dem Schlüssel, den Sie gespeichert haben.',
  overLost:
    'Wenn Sie sich nicht eingetragen oder Ihren Schlüssel verloren haben, rufen Sie die zuständige Stelle an, und fragen Sie, ob Sie auf Papier abstimmen können. Einen neuen Schlüssel kann Ihnen niemand geben.',

  entering: 'Sie werden eingetragen',
  entryUnderWay: 'Ihre Eintragung ist unterwegs. Schließen Sie diese Seite noch nicht.',
  refused: 'Sie sind nicht eingetragen',
  refusals: {
    'not-open':
      'Die Eintragung hat noch nicht begonnen oder ist schon beendet. Sehen Sie auf der ersten Seite nach, wann sie beginnt und endet.',
    'not-logged-in': 'Sie haben die Anmeldung nicht abgeschlossen. Melden Sie sich noch einmal an.',
    'not-on-list':
      'Unter den Stimmberechtigten hat niemand die Daten Ihrer Anmeldung. Wenn Sie abstimmen dürfen, rufen Sie die zuständige Stelle an, bevor die Eintragung endet.',
    'several-on-list':
      'Mehrere Stimmberechtigte haben die Daten Ihrer Anmeldung. Rufen Sie die zuständige Stelle an, bevor die Eintragung endet, damit sie klärt, wer Sie sind.',
    'newer-entry':
      'Sie haben sich inzwischen auf einem anderen Gerät eingetragen, und der Schlüssel auf jenem Gerät zählt. Stimmen Sie dort ab. Wenn Sie lieber hier abstimmen, melden Sie sich noch einmal an. Wenn Sie sich nirgends sonst eingetragen haben, rufen Sie sofort die zuständige Stelle an.',
    'log-in-used':
      'Jemand hat dieselbe Anmeldung ein zweites Mal verwendet. Möglicherweise zählt eine andere ' +
      'Eintragung in Ihrem Namen, und jemand anderes könnte damit abstimmen. ' +
      'Melden Sie sich noch einmal an, oder rufen Sie die zuständige Stelle an.',
    'token-invalid':
      'Die Anmeldung ist abgelaufen oder gehört zu etwas anderem. Melden Sie sich noch einmal an.',
    'ticket-invalid':
      'Der Server für die Eintragung kann nicht verwenden, was dieses Gerät erzeugt hat. Laden Sie die Seite neu, und melden Sie sich noch einmal an. Wenn das nicht hilft, nehmen Sie ein anderes Gerät.',
    'other-election':
      'Dieser Server für die Eintragung gehört zu einer anderen Abstimmung. Rufen Sie die zuständige Stelle an: Diese Seite ist nicht richtig eingerichtet.',
    malformed:
      'Der Server für die Eintragung versteht diese Seite nicht. Laden Sie die Seite neu, und melden Sie sich noch einmal an. Wenn das nicht hilft, rufen Sie die zuständige Stelle an.',
    'provider-down':
      'Der Dienst, bei dem Sie sich anmelden, antwortet nicht. Versuchen Sie es in ein paar Minuten noch einmal. Wenn er kurz vor dem Ende der Eintragung noch immer nicht antwortet, rufen Sie die zuständige Stelle an.',
    busy: 'Der Server für die Eintragung hat zu viel zu tun. Versuchen Sie es in ein paar Minuten noch einmal.',
    unreachable:
      'Kein Server für die Eintragung antwortet. Prüfen Sie, ob dieses Gerät mit dem Internet verbunden ist, und versuchen Sie es noch einmal. Schließen Sie diese Seite bis dahin nicht, sonst müssen Sie sich noch einmal anmelden.',
    'receipt-invalid':
      'Ein Server für die Eintragung hat geantwortet, aber seine Quittung ist falsch. Verlassen Sie sich nicht darauf: Melden Sie sich noch einmal an, und wenn es wieder geschieht, rufen Sie die zuständige Stelle an.',
    unconfirmed:
      'Nicht genug Stellen haben Ihre Eintragung bestätigt, deshalb zählt sie vielleicht nicht. ' +
      'Melden Sie sich auf der ersten Seite noch einmal an. ' +
      'Wenn es wieder geschieht, versuchen Sie es später, oder rufen Sie die zuständige Stelle an. ' +
      'Löschen Sie die Daten dieses Browsers nicht: Wenn die Eintragung doch zählt, können Sie hier abstimmen.',
    lost: 'Dieser Browser hat den Schlüssel nicht mehr, für den Sie sich angemeldet haben. Melden Sie sich noch einmal an, im selben Browser und nicht in einem privaten Fenster.',
  },
  tryAgain: 'Erneut versuchen',
  enrolled: 'Sie sind eingetragen',
  enrolledHelp: (time) => `Sie können abstimmen ab ${time}, auf diesem Gerät und ohne Anmeldung.`,
  enrolledAs: 'Sie sind eingetragen als',
  votes: 'Zahl der Stimmen',
  otherName:
    'Wenn Sie das nicht sind, hat vielleicht jemand anderes Ihre Stimme. ' +
    'Stimmen Sie nicht mit diesem Schlüssel ab. Tragen Sie sich neu ein, und rufen Sie die zuständige Stelle an.',
  nameUnconfirmed:
    'Zu wenige Stellen haben bestätigt, dass dieser Schlüssel auf Ihren Namen eingetragen ist. ' +
    'Tragen Sie sich zur Sicherheit neu ein. ' +
    'Wenn Sie diese Meldung wieder sehen, rufen Sie die zuständige Stelle an.',
  enrolAgain: 'Neu eintragen',
  somebodyEnrolled: 'Auf diesem Gerät hat sich jemand eingetragen.',
  ifYou: (time) =>
    `Wenn Sie das waren, können Sie abstimmen ab ${time}, auf diesem Gerät und ohne Anmeldung.`,
  notYou: 'Wenn Sie das nicht waren',
  notYouHelp:
    'Sie müssen sich selbst eintragen. Benutzen Sie ein anderes Gerät, ' +
    'oder bitten Sie die andere Person, zuerst ihren Schlüssel zu speichern oder zu drucken. ' +
    'Löschen Sie dann den Schlüssel, und tragen Sie sich hier ein.',
  onlyCopy:
    'Vielleicht gibt es den Schlüssel nur hier. ' +
    'Wenn Sie ihn löschen, kann die andere Person hier nur abstimmen, wenn sie sich rechtzeitig neu einträgt.',
  deviceKey: 'Der Schlüssel auf diesem Gerät',
  lookLater:
    'Öffnen Sie diese Seite kurz vorher noch einmal. Sie sagt Ihnen, ob Sie im Wählerverzeichnis stehen.',

  key: 'Ihr Schlüssel',
  keyHere:
    'Dieser Browser bewahrt Ihren Schlüssel auf. Wer den Schlüssel hat, kann an Ihrer Stelle abstimmen.',
  keyElsewhere:
    'Bewahren Sie ihn auch an einem zweiten Ort auf. Wenn Sie dieses Gerät nach dem Ende der Eintragung verlieren, kann Ihnen niemand einen neuen Schlüssel geben.',
  saveKey: 'Schlüssel als Datei speichern',
  printKey: 'Schlüssel drucken',
  keyFile: 'Schlüssel',
  move: 'Schlüssel auf einem anderen Gerät benutzen',
  moveHelp:
    'Scannen Sie diesen Code mit der Kamera des anderen Geräts, sobald die Abstimmung begonnen hat. Zeigen Sie ihn sonst niemandem.',
  paperHelp:
    'Um abzustimmen, scannen Sie diesen Code, oder öffnen Sie die Adresse und tippen den Zugangscode ein. Halten Sie dieses Papier geheim.',
  address: 'Adresse',
  code: 'Zugangscode',
  shared: 'Benutzen auch andere dieses Gerät?',
  removeHelp:
    'Dann speichern oder drucken Sie Ihren Schlüssel, und löschen Sie ihn hier. Ohne die Datei oder das Papier können Sie danach nicht abstimmen. Auch die nächste Person kann sich hier eintragen.',
  remove: 'Schlüssel von diesem Gerät löschen',
  removed: 'Der Schlüssel wurde von diesem Gerät gelöscht.',
  showKey: 'Meinen Schlüssel zeigen',

  haveLetter: 'Haben Sie einen Brief?',
  letterFrom: (time) => `Sie können Ihren Brief eintauschen ab ${time}.`,
  letterUntil: (time) => `Tauschen Sie Ihren Brief ein bis ${time}.`,
  letterWhy:
    'Für Ihren Brief bekommen Sie einen Schlüssel, und mit dem stimmen Sie ab, wenn die Abstimmung beginnt. ' +
    'Dieses Gerät erzeugt den Schlüssel, deshalb kann ihn der Absender des Briefs nicht mit Ihrem Namen verbinden, ' +
    'außer die Treuhänder helfen ihm gegen die Regeln.',
  exchange: 'Brief eintauschen',
  exchanging: 'Ihr Brief wird eingetauscht',
  exchangingHelp: 'Das kann eine Minute dauern. Schließen Sie diese Seite noch nicht.',
  notExchanged: 'Ihr Brief ist vielleicht noch nicht eingetauscht',
  exchangeAgain:
    'Die Seite wurde geschlossen, bevor das Netz geantwortet hatte. Tauschen Sie den Brief noch einmal ein: Das letzte Mal zählt.',
  letterDone: (time) =>
    `Zum Abstimmen brauchen Sie den Brief nicht mehr. Wenn Sie aber den Schlüssel verlieren, tauschen Sie den Brief noch einmal ein: Das letzte Mal zählt. Das geht bis ${time}.`,
  letterBefore:
    'Jemand hatte diesen Brief schon eingetauscht. Jetzt zählt nur Ihr neuer Schlüssel. Wenn Sie das nicht selbst waren, rufen Sie die zuständige Stelle an.',
  letterOver: 'Briefe können nicht mehr eingetauscht werden.',
  letterOverHelp:
    'Wenn Sie Ihren Brief eingetauscht haben, stimmen Sie mit dem Schlüssel ab, den Sie dafür bekommen haben: auf demselben Gerät, oder mit der Datei oder dem Papier, worauf Sie ihn gespeichert haben. Wenn nicht, rufen Sie die zuständige Stelle an, und fragen Sie, ob Sie auf Papier abstimmen können.',
  letterVoid:
    'Das Mischen der Schlüssel wurde abgebrochen, deshalb ist Ihr Brief ungültig. Rufen Sie die zuständige Stelle an.',
  letterVoidKey:
    'Das Mischen der Schlüssel wurde abgebrochen, deshalb kann niemand mit ihnen abstimmen. Wenn Sie Ihren Brief unten noch einmal eintauschen können, tun Sie das. Sonst rufen Sie die zuständige Stelle an.',
  letterOther:
    'Wenn Sie den Brief seitdem auf einem anderen Gerät eingetauscht haben, zählt der Schlüssel auf jenem Gerät. Stimmen Sie dort ab.',

  lookingUp: 'Die Seite sieht nach, ob Sie im Wählerverzeichnis stehen.',
  onRoll: 'Sie stehen im Wählerverzeichnis.',
  notOnRoll: 'Sie stehen nicht im Wählerverzeichnis',
  complain:
    'Beschweren Sie sich jetzt: Speichern Sie Ihre Quittung, und schicken Sie sie der zuständigen Stelle. Sie beweist, dass Sie sich eingetragen haben, und enthält Ihren Schlüssel nicht.',
  notOnRollOther:
    'Wenn Sie sich seitdem auf einem anderen Gerät angemeldet haben, zählt der Schlüssel auf jenem Gerät. Stimmen Sie dort ab.',
  earlierKey: 'Der neueste Schlüssel in diesem Browser steht nicht im Wählerverzeichnis, aber ein früherer',
  earlierKeyHelp:
    'Der frühere Schlüssel kann einer anderen Person gehören, die diesen Browser benutzt hat. ' +
    'Verwenden Sie ihn nur, wenn Sie es hier mehrmals versucht haben und niemand sonst. ' +
    'Rufen Sie andernfalls die zuständige Stelle an.',
  foundKey:
    'Die Anmeldung für diesen Schlüssel wurde nicht abgeschlossen. ' +
    'Er kann deshalb unter einem anderen Namen stehen. Wenn die Seite nicht Ihren Namen gezeigt hat, ' +
    'rufen Sie vor der Stimmabgabe die zuständige Stelle an.',
  useEarlierKey: 'Der frühere Schlüssel gehört mir',
  notEarlierKey: 'Wenn der frühere Schlüssel nicht Ihnen gehört',
  saveReceipt: 'Quittung speichern',
  receiptFile: 'Eintragung',
  void: 'Ihre Eintragung ist ungültig',
  voidHelp:
    'Das Mischen der Schlüssel wurde abgebrochen, deshalb kann niemand mit ihnen abstimmen. Wenn Sie sich unten noch anmelden können, tragen Sie sich neu ein. Sonst rufen Sie die zuständige Stelle an.',
  struckOff:
    'Sie haben auf Papier abgestimmt oder dafür Ihren Schlüssel abgegeben. Hier können Sie nicht abstimmen.',

  ready: 'Ihr Schlüssel ist auf diesem Gerät. Sie brauchen sonst nichts.',
  bring:
    'Sie brauchen Ihren Zugangscode. Er steht in Ihrem Brief oder, wenn Sie sich mit einer Anmeldung eingetragen haben, in der Datei oder auf dem Papier mit Ihrem Schlüssel.',
  useFile: 'Code aus der Datei mit dem Schlüssel nehmen',
  keyField: 'Die Datei, die Sie bei der Eintragung gespeichert haben',
  noKey: 'In dieser Datei ist kein Schlüssel für diese Abstimmung.',
  useless: 'Der Schlüssel auf diesem Gerät wird nicht mehr gebraucht.',

  paper: 'Lieber auf Papier abstimmen',
  paperWhy:
    'Wenn es für diese Abstimmung Wahllokale gibt, können Sie dort Ihren Schlüssel abgeben und bekommen einen Stimmzettel auf Papier. Danach kann niemand mehr mit dem Schlüssel abstimmen, und ein Stimmzettel, der damit abgegeben wurde, zählt nicht mehr.',
  station: 'Name oder Nummer des Wahllokals',
  stationHint: 'Im Wahllokal sagt man Ihnen, wie man es schreibt.',
  giveStation: 'Tippen Sie den Namen oder die Nummer des Wahllokals ein.',
  makeCode: 'Code zeigen',
  paperCode: 'Ihr Code für das Wahllokal',
  paperCodeHelp:
    'Zeigen Sie diesen Code im Wahllokal und nirgends sonst. Sie bekommen einen Stimmzettel auf Papier, sobald das Wahllokal den Code angenommen hat.',
  paperCodeNot:
    'Mit dem Code geben Sie Ihren Schlüssel ab. Er zeigt Ihren Schlüssel nicht, und niemand kann mit ihm abstimmen.',
}
