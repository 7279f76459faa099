/** The texts of the voters' page in Spanish. */
import type { Texts } from './en.ts'

const LIKELY: Readonly<Record<string, string>> = {
  '0': 'Puede ser una o minúscula, una D o una Q.',
  I: 'Puede ser un 1 o una i minúscula.',
  l: 'Puede ser un 1, una i minúscula o una L mayúscula.',
}

export const TEXTS: Texts = {
  title: 'Votar',
  opening: 'La página pregunta a la red qué votación está abierta.',
  next: 'Continuar',
  back: 'Volver',
  toStart: 'Ir a la primera página',
  failed: 'No ha funcionado',

  chooseVote: '¿En qué votación participa usted?',
  noVote: 'Ahora no hay ninguna votación',
  noVoteHelp: 'Su carta dice cuándo empieza la votación.',
  until: (time) => `Puede votar hasta el ${time}.`,
  needLetter: 'Necesita la carta con su código de votación.',
  againUntilEnd: 'Puede cambiar su voto hasta el final. Solo cuenta su última papeleta.',
  start: 'Empezar',
  votedHere: 'Usted ha votado en este dispositivo, y su papeleta ha llegado.',
  somebodyVoted:
    'Alguien ha votado en este dispositivo. Si no fue usted, empiece con su propio código de votación.',
  thatWasMe: 'Fui yo: ver mi recibo',
  otherCode: 'Votar con otro código de votación',
  interrupted:
    'Esta página se ha vuelto a cargar. No guarda ninguna elección, así que se ha perdido lo que aún no había emitido.',
  showReceipt: 'Ver mi recibo',
  change: 'Cambiar mi voto',
  check: 'Comprobar mi papeleta',
  results: 'Todas las votaciones y sus resultados',
  notOpenYet: 'Esta votación todavía no ha empezado.',
  opensAt: (time) => `Podrá votar a partir del ${time}.`,
  keepLetter: 'Guarde hasta entonces la carta con su código de votación.',
  ended: 'Esta votación ha terminado.',
  endedAt: (time) => `Terminó el ${time}, y ya no se pueden emitir papeletas.`,
  resultLater: 'Todavía no hay resultado. Lo encontrará en esta página.',
  toResult: 'Ver el resultado',
  toTurnout: 'Ver la participación',
  abandoned: 'Esta votación no se celebra.',
  abandonedHelp: 'Se ha cancelado, y ninguna papeleta cuenta. Pregunte a la oficina si habrá otra votación.',
  reason: 'El motivo:',

  code: 'Su código de votación',
  codeHint:
    'Está en su carta y se parece a XXXXX-XXXXXX-XXXXX-XXXXXX. Las mayúsculas y las minúsculas son distintas.',
  codeFromLink:
    'El enlace ha escrito este código. ' +
    'Compruebe que es el de su propia carta o el de su clave guardada. ' +
    'Con otro código, el voto no es el suyo.',
  otherLink:
    'Este dispositivo tiene una clave para esta votación, pero el enlace tiene otro código de votación. ' +
    'Cualquiera puede enviarle un enlace. Si la clave es suya, vote con ella.',
  useKey: 'Usar la clave de este dispositivo',
  notExchangeable: 'Este código no se puede cambiar ahora. Compárelo con su carta.',
  ifSameCall: 'Si es el mismo, llame a la oficina.',
  ifSameLater: (time) => `Si es el mismo, vuelva para cambiarlo a partir del ${time}.`,
  checkingCode: 'Se está comprobando su código de votación.',
  mistakes: 'Corrija esto, por favor',
  slip: (slip, expected) => {
    switch (slip.kind) {
      case 'empty':
        return 'Escriba el código de votación de su carta.'
      case 'length':
        return `Un código de votación tiene ${expected} letras y cifras, y usted ha escrito ${slip.typed}. Compárelo con su carta, grupo por grupo.`
      case 'character':
        return `El grupo ${slip.group} tiene el carácter «${slip.character}», que no está en ningún código de votación. ${LIKELY[slip.character] ?? 'Compárelo con su carta.'}`
    }
  },
  notOnRoll:
    'Este código de votación no está en la lista de votantes. Compárelo con su carta, grupo por grupo: las mayúsculas y las minúsculas son distintas. Si es el mismo, la carta es para otra votación.',
  struckOff: 'Usted ya ha votado en papel',
  struckOffHelp: 'Su papeleta de papel cuenta, así que no puede votar aquí.',
  struckOffWrong: 'Si no ha votado en papel, llame enseguida a la oficina.',
  alreadyVoted: 'Usted ya ha votado',
  alreadyVotedHelp:
    'Ha llegado una papeleta con su código de votación, y cuenta. No tiene que hacer nada más.',
  alreadyVotedChange: 'Si quiere cambiar su voto, vote de nuevo. La papeleta nueva sustituye a la anterior.',
  alreadyVotedOther:
    'Si todavía no ha votado, otra persona ha usado su código de votación. Vote ahora para que cuente su propia papeleta y después llame a la oficina.',

  place: (place, all) => `Pregunta ${place} de ${all}`,
  range: (min, max) => {
    if (max === 1) return min === 1 ? 'Elija una respuesta.' : 'Elija una respuesta o ninguna.'
    if (min === max) return `Elija ${max} respuestas.`
    return min === 0 ? `Elija hasta ${max} respuestas o ninguna.` : `Elija de ${min} a ${max} respuestas.`
  },
  chosen: (count, max) => `Respuestas elegidas: ${count} de ${max}`,
  allChosen: (max) => `Respuestas elegidas: ${max} de ${max}, no puede elegir más`,
  or: 'o',
  blank: 'Voto en blanco: no elijo ninguna de estas respuestas',
  blankChosen: 'Ha elegido el voto en blanco, así que se han quitado sus otras respuestas.',
  blankTakenBack: 'Ha elegido una respuesta, así que se ha quitado su voto en blanco.',
  clear: 'Borrar lo que he elegido',
  cleared: 'Se ha borrado lo que había elegido.',
  tooFew: (min) =>
    min === 1
      ? 'Elija una respuesta antes de continuar.'
      : `Elija al menos ${min} respuestas antes de continuar.`,
  tooMany: (max, chosen) =>
    max === 1
      ? `Ha elegido ${chosen} respuestas, pero solo se permite una. Quite las demás antes de continuar.`
      : `Ha elegido ${chosen} respuestas, pero solo se permiten ${max}. Quite alguna antes de continuar.`,
  endsSoon: (time) => `La votación termina pronto: ${time}.`,

  checkChoices: 'Compruebe lo que ha elegido y después emita su papeleta',
  skipped: (count) =>
    count === 1 ? 'Ha dejado una pregunta sin responder.' : `Ha dejado ${count} preguntas sin responder.`,
  nothingChosen: 'No ha elegido ninguna respuesta.',
  blankVote: 'Voto en blanco',
  changeChoice: 'Cambiar',
  notYet: 'Todavía no ha votado.',
  cast: 'Emitir mi papeleta',
  replaces: 'Esta papeleta sustituirá a la que emitió antes.',
  secret: 'Este dispositivo cifra lo que ha elegido antes de enviarlo.',
  custodyUnknown: 'Esta página no ha podido averiguar quién puede descifrar las papeletas.',

  test: 'Probar este dispositivo',
  testWhy:
    'Puede probar si este dispositivo cifra lo que usted ha elegido. Primero tiene que comprometerse: anote este número o hágale una foto.',
  testPreparing: 'Se está calculando el número.',
  testHow:
    'Después haga abrir la papeleta. Recibirá un archivo que otro dispositivo puede comprobar. Una papeleta abierta nunca se emite, y el archivo muestra lo que ha elegido: haga la prueba con respuestas distintas de las suyas.',
  openBallot: 'Abrir esta papeleta como prueba',
  tested: 'Era una prueba. Todavía no ha votado.',
  testedHelp:
    'Guarde el archivo y llévelo a otro dispositivo, si es posible de otra persona. Allí, el programa psephos lo compara con el número que anotó:',
  testedChoices: 'El programa también debe mostrar lo que usted ha elegido:',
  saveTest: 'Guardar el archivo de la prueba',
  backToChoices: 'Volver a lo que he elegido',

  casting: 'Su papeleta se está emitiendo',
  stay: 'No cierre todavía esta página. Le dirá cuándo ha votado.',
  steps: {
    encrypting: 'Se está cifrando lo que ha elegido.',
    sent: 'Su papeleta está en camino.',
    accepted: 'Su papeleta ha llegado a la red y se está registrando.',
    earlier: 'Una papeleta suya anterior todavía no está registrada. Va primero, para que cuente la nueva.',
    waiting: 'Tarda más de lo habitual. Su papeleta sigue en camino.',
    offline: 'Este dispositivo no está conectado a internet. Su papeleta saldrá en cuanto lo esté.',
  },
  refused: 'Su papeleta no se ha emitido',
  refusedClosed: 'La votación terminó antes de que llegara su papeleta.',
  refusedPaper: 'Llame a la oficina y pregunte si todavía puede votar en papel.',
  castAgain: 'Intentar de nuevo',
  unknown: 'Todavía no sabemos si ha votado',
  unknownWhy:
    'Su papeleta se ha enviado, pero no ha llegado ninguna respuesta. No se ha perdido: este dispositivo la conserva.',
  unknownHow: 'Vuelva a mirar. Si su papeleta no ha llegado, se envía otra vez, y solo cuenta una vez.',
  lookAgain: 'Volver a mirar',
  unknownHelp:
    'Si eso no basta, pruebe con otra conexión a internet o llame a la oficina antes del final de la votación.',
  looking: 'Estamos mirando si su última papeleta ha llegado',
  notArrived: 'Su última papeleta no ha llegado',
  notArrivedHelp:
    'Esta página se cerró antes de que llegara su papeleta. Vote de nuevo con el código de su carta. Solo contará una papeleta suya.',
  notArrivedHere: 'La última papeleta de este dispositivo no ha llegado. Si era la suya, vote de nuevo.',
  voteAgain: 'Votar de nuevo',

  done: 'Usted ha votado',
  doneHelp: 'Su papeleta ha llegado, y cuenta.',
  receipt: 'Su recibo',
  receiptWhy:
    'Con el recibo puede comprobar en cualquier momento que su papeleta sigue contando. ' +
    'No muestra lo que ha elegido. Su voto cuenta también sin él.',
  saveReceipt: 'Guardar el recibo',
  print: 'Imprimir',
  receiptFile: 'recibo',
  tracker: 'Número de seguimiento',
  election: 'Votación',
  arrived: 'Llegada',
  later: 'Qué pasa ahora',
  changeUntil: (time) =>
    `Puede cambiar su voto hasta el ${time}. Para eso necesita de nuevo su código de votación.`,
  againIsSeen:
    'Quien haya visto su código de votación o su recibo puede averiguar si vota de nuevo, aquí o en papel. ' +
    'Eso no le muestra lo que usted elige.',
  resultAfter: 'El resultado llega después del final de la votación, en esta página.',
  shared: '¿Usan otras personas este dispositivo?',
  sharedHelp:
    'Este navegador conserva el recibo para que pueda volver a él. Muestra que alguien ha votado aquí, pero no lo que ha elegido.',
  linkStays:
    'Un enlace con su código de votación queda en el historial del navegador, ' +
    'y quien lo abra puede votar en su lugar. ' +
    'Si otras personas usan este dispositivo, borre el historial después de votar. ' +
    'La próxima vez, escriba el código en una ventana privada.',
  remove: 'Quitar el recibo de este dispositivo',
  removed: 'El recibo se ha quitado de este dispositivo.',

  checkBallot: 'Comprobar mi papeleta',
  checkBallotHelp: 'Vea si su papeleta ha llegado y cuenta.',
  onThisDevice: 'Comprobar la papeleta que se emitió en este dispositivo',
  byReceipt: 'Con su recibo',
  receiptField: 'El archivo que guardó al votar',
  receiptText: 'O el texto del recibo, o su número de seguimiento',
  byCode: 'Sin recibo',
  checkNow: 'Comprobar',
  checking: 'Su papeleta se está comprobando.',
  giveReceipt: 'Elija el archivo de su recibo o copie su texto en el campo.',
  counts: 'Su papeleta cuenta',
  countsHelp: 'Ha llegado y está en la lista pública de papeletas. No tiene que hacer nada más.',
  replaced: 'En lugar de esta papeleta cuenta una posterior',
  replacedHelp: 'Si ha votado de nuevo desde entonces, es correcto, y no tiene que hacer nada.',
  replacedWrong:
    'Si no, otra persona ha usado su código de votación. Vote de nuevo mientras la votación esté abierta, para que cuente su propia papeleta, y llame a la oficina.',
  struckOffBallot: 'Esta papeleta no cuenta, porque usted ha votado en papel',
  struckOffBallotHelp: 'Su papeleta de papel cuenta. Si no ha votado en papel, llame enseguida a la oficina.',
  missing: 'Esta papeleta no ha llegado',
  missingHelp:
    'Si acaba de emitirla, compruebe de nuevo dentro de un minuto. Si no, vote de nuevo mientras la votación esté abierta. Si tiene un recibo, guárdelo y llame a la oficina: demuestra que la papeleta estaba allí.',
  noBallot: 'No ha llegado ninguna papeleta con este código de votación',
  noBallotHelp: 'Si ha votado, llame a la oficina. Mientras la votación esté abierta, puede votar de nuevo.',
  codeCounts: 'Una papeleta con este código de votación cuenta',
  codeCountsHelp: 'Si ha votado, es su papeleta, y no tiene que hacer nada más.',
  checkAnother: 'Comprobar otra papeleta',
}
