/** The texts of the observers' pages in Spanish. */
import { type ActTexts, actText } from './acts.ts'
import type { Texts } from './en.ts'

const ACTS: ActTexts = {
  voters: 'votantes:',
  draft: 'preparó la votación y fijó todos sus detalles',
  rollChunk: 'publicó la lista de votantes o una parte de ella',
  rollSignature: 'firmó la lista de votantes',
  rollStrike: 'tachó a votantes que habían votado en papel',
  ticketStrike: 'nombró a votantes que habían votado en papel, para que los custodios los tachen',
  ticketShuffle: 'mezcló las entradas cifradas de votantes que habían votado en papel',
  ticketDecryption: 'descifró su parte de esas entradas, para tachar a los votantes',
  paperTotals: 'declaró el recuento de las papeletas de papel',
  partialDecryption: 'descifró su parte de la suma de todas las papeletas',
  mixingPart: 'publicó una mezcla o un descifrado que no cuenta, o todavía no',
  shuffled: 'mezcló las papeletas',
  decrypted: 'descifró su parte de las papeletas mezcladas',
  passedOver: 'Un custodio fue saltado al mezclar y descifrar',
  ceremonyCertificate: 'registró sus claves para crear la clave de la votación',
  ceremonyCommitment: 'se comprometió con su parte de la clave de la votación',
  ceremonyDealing: 'reveló su parte de la clave de la votación y entregó a cada custodio una parte cifrada',
  ceremonyKey: 'dio por buenas sus partes y publicó su clave pública',
  trusteeKey: 'reveló su clave pública',
  ceremonyComplaint: 'se quejó de haber recibido una parte incorrecta',
  evidence: 'se contradijo; la prueba está en el registro',
  leftOut: 'Un custodio quedó fuera de la creación de la clave',
  keyMade: 'La clave de la votación se formó con las partes de los custodios',
  rollAccepted: 'La lista de votantes tiene suficientes firmas y es válida',
  frozen: 'La clave y la lista estaban listas: desde entonces nada de la votación podía cambiar',
  opened: 'Empezó la votación',
  closed: 'Terminó la votación, y quedó fijada la suma cifrada de las papeletas',
  tallied: 'Suficientes custodios habían descifrado: el resultado estaba ahí',
  abandoned: 'La votación se canceló',
}

export const TEXTS: Texts = {
  asking: 'La página pregunta a la red…',

  elections: 'Votaciones',
  about:
    'Aquí puede ver cómo va cada votación de esta red y cuál fue su resultado. También puede hacer el recuento usted mismo.',
  noElection: 'Todavía no hay ninguna votación.',
  search: 'Buscar una votación',
  noMatch: 'Ninguna votación tiene eso en su nombre.',
  groups: {
    open: 'Votaciones abiertas',
    counting: 'En recuento',
    tallied: 'Resultados',
    coming: 'Más adelante',
    abandoned: 'Canceladas',
  },
  electorates: (count) => `${count} grupos de votantes`,
  votingFrom: (time) => `La votación empieza el ${time}.`,
  votingUntil: (time) => `La votación termina el ${time}.`,
  votingEnded: (time) => `La votación terminó el ${time}.`,
  exchange: 'Canje de los códigos de votación',
  toElection: 'A la votación misma',

  standing: {
    draft: 'Esta votación se está preparando.',
    frozen: 'Esta votación está lista. Ya nadie puede cambiarla.',
    open: 'La votación está abierta. No hay resultado antes de que termine.',
    sorting:
      'La votación ha terminado. Se están retirando las papeletas electrónicas de quienes votaron en papel, lo que tarda alrededor de un minuto.',
    decrypting:
      'La votación ha terminado. El resultado estará en cuanto suficientes custodios hayan descifrado la suma de todas las papeletas.',
    tallied: 'La votación ha terminado, y el resultado es definitivo.',
    abandoned: 'Esta votación se canceló.',
  },
  reason: (reason) => `El motivo: ${reason}`,
  withoutPaper: 'La votación ha terminado, pero en este resultado faltan votos en papel.',
  withoutPaperRankings:
    'La votación ha terminado, pero en este resultado faltan los órdenes de preferencia y las calificaciones en papel.',

  mixing: 'La votación ha terminado. Los custodios mezclan las papeletas y después las descifran.',
  awaited: 'Qué se espera',
  awaitsKey: (names, until) =>
    `Para crear la clave de la votación, el próximo paso corresponde a: ${names}, a más tardar el ${until}.`,
  awaitsRoll: (needed, names) =>
    `La lista de votantes tiene que publicarse y firmarse. Firmas necesarias: ${needed}, de entre: ${names}.`,
  awaitsMandatory: (names) => `Sin ellos no hay resultado; tienen que descifrar: ${names}.`,
  awaitsMembers: (needed, names) =>
    `Número de custodios que todavía tienen que descifrar: ${needed}, de entre: ${names}.`,
  awaitsShuffle: (name, until) =>
    `Antes de ${until} tiene que mezclar las papeletas: ${name}. Si no, le toca al siguiente custodio.`,
  awaitsTickets: {
    shuffle: 'Los custodios tienen que mezclar un lote de entradas cifradas de quienes votaron en papel.',
    decrypt: 'Los custodios tienen que descifrar un lote de entradas mezcladas de quienes votaron en papel.',
  },
  needsAll: (names) => `Este paso no puede darse sin: ${names}.`,
  needsSome: (needed, names) =>
    `Número de custodios que faltan para este paso: ${needed}, de entre: ${names}.`,
  awaitsPaper: (needed) =>
    `Las papeletas de papel todavía no están contadas, o menos de ${needed} responsables de la lista están de acuerdo en el recuento.`,

  turnout: 'Participación',
  voters: 'Votantes en la lista',
  voted: 'Votantes que han votado',
  votedElectronically: 'Votantes que han votado electrónicamente',
  nobody: 'ninguno',
  votedOnPaper: 'Votantes que han votado en papel',
  paperBallots: 'Papeletas de papel',
  ballots: 'Papeletas electrónicas, incluidas las que se sustituyeron después',
  numberAndShare: (number, share) => `${number} (${share})`,
  numberOf: (number, all) => `${number} de ${all}`,

  result: 'Resultado',
  counting: 'Contando…',
  answer: 'Respuesta',
  votes: 'Votos',
  weightedVotes: 'Votos ponderados',
  electronic: 'Electrónico',
  onPaper: 'En papel',
  sum: 'Suma',
  share: 'Porcentaje',
  shares: 'Los porcentajes se refieren a todas las personas que han votado.',
  sharesOfElectronic: 'Los porcentajes se refieren a todos los que votaron electrónicamente.',
  sharesOfSeveral:
    'Los porcentajes se refieren a todas las personas que han votado. Donde se podían elegir varias respuestas, pueden sumar más del 100 %.',

  pollStory: (count) =>
    `${count} grupos de votantes responden a las mismas preguntas. Cada grupo tiene su propia lista de votantes y su propio resultado.`,
  noSumYet: 'Ningún grupo tiene todavía un resultado.',
  pollResult: 'Resultado de todos los grupos juntos',
  partialResult: 'Suma de los resultados hasta ahora',
  otherDescriptions: (names) =>
    'Puede que la misma respuesta no signifique lo mismo en todos los grupos. ' +
    `Estos grupos tienen una descripción o traducción distinta de la del primer grupo: ${names}.`,
  withoutSome: (names) => `Faltan todavía los votos de: ${names}.`,
  electoratesHeading: 'Grupos de votantes',
  electorate: 'Grupo',
  phase: 'Estado',
  phases: {
    draft: 'en preparación',
    frozen: 'lista',
    open: 'votación abierta',
    sorting: 'en recuento',
    decrypting: 'en recuento',
    tallied: 'tiene resultado',
    abandoned: 'cancelada',
  },

  translations: 'Traducciones',
  translationsMissing:
    'La votación tiene traducciones, pero aquí falta su archivo. Aún no debe firmarse la lista.',
  questions: 'Preguntas',
  blank: 'Voto en blanco',
  rule: (min, max, isBlankAllowed) => {
    const choice =
      min === max
        ? `Respuestas que se eligen: ${max}`
        : min === 0
          ? `Respuestas que se eligen: hasta ${max}`
          : `Respuestas que se eligen: de ${min} a ${max}`
    return isBlankAllowed ? `${choice}, o voto en blanco.` : `${choice}.`
  },

  dates: 'Fechas',
  begins: 'Comienzo de la votación',
  ends: 'Final de la votación',

  key: 'Quién tiene la clave',
  keyStory:
    'Las papeletas están cifradas. Según las reglas, los custodios solo descifran la suma de todas las papeletas.',
  keyStoryMixed:
    'Las papeletas están cifradas. Los custodios mezclan las papeletas antes de descifrarlas. ' +
    'Después todos pueden ver los órdenes y las calificaciones, sin nombres.',
  trustee: 'Custodio',
  part: 'Parte',
  parts: {
    mandatory: 'siempre necesario',
    member: 'tiene una parte de la clave',
    'left-out': 'no tiene ninguna parte, porque quedó fuera de la creación de la clave',
  },
  wholeKey: 'tiene toda la clave',
  hasShuffled: 'ha mezclado',
  hasDecrypted: 'ha descifrado',
  isAwaited: 'se le espera',

  committee: 'Quién lleva la lista de votantes',
  committeeRule: (needed, all) =>
    needed === all
      ? 'Todos estos responsables tienen que firmar la lista.'
      : `Número de responsables que tienen que firmar la lista: ${needed} de ${all}.`,
  registrar: 'Responsable de la lista',
  signature: 'Firma',
  hasSigned: 'ha firmado',
  hasNotSigned: 'no ha firmado',

  certified: (height, time) =>
    `Una mayoría suficiente de las instituciones que llevan este registro lo ha firmado: bloque ${height}, ${time}. Su navegador ha comprobado las firmas.`,

  recount: {
    title: 'Recuento',
    titleOf: (election) => `Recuento: ${election}`,
    here: 'Hacer el recuento aquí',
    soFar: 'Comprobar las papeletas recibidas hasta ahora',
    story:
      'Su dispositivo puede contar de nuevo todas las papeletas electrónicas y comprobar cada prueba. ' +
      'Para esto no se descifra ninguna papeleta.',
    size: (ballots, _count, size) =>
      `Número de papeletas en el registro: ${ballots}. Su dispositivo carga unos ${size} de los servidores.`,
    fileHeading: 'Recuento de un archivo',
    fileStory:
      'Si otra persona le ha dado el registro como archivo, haga el recuento de ese: así no depende de estos servidores. El nombre del archivo termina en .bel. El archivo se queda en su dispositivo, y no hace falta ninguna red.',
    proofsStory: 'Si también ha recibido un archivo que termina en .proofs, elija los dos archivos a la vez.',
    file: 'Elija el archivo o suéltelo aquí',
    stop: 'Parar',
    stopped: 'Ha parado el recuento.',

    loading: 'Se está cargando el registro de los servidores',
    loaded: (entries, all, size) => `Han llegado ${entries} de ${all} entradas (${size}).`,
    busy: 'Todos los servidores están ocupados. Esta página les pregunta de nuevo enseguida.',
    stages: {
      reading: 'Lectura del registro',
      ballots: 'Comprobación de cada papeleta',
      result: 'Comprobación del resultado',
    },
    counted: (ballots, all) => `Papeletas comprobadas: ${ballots} de ${all}.`,
    checksNow: 'Qué comprueba ahora su dispositivo',

    agrees: 'El recuento da el resultado certificado.',
    agreesSoFar: 'Todas las papeletas recibidas hasta ahora están en orden. Todavía no hay resultado.',
    sound: 'El archivo está en orden, y su resultado se deduce de sus papeletas.',
    soundUnproven:
      'El archivo ha superado todas las comprobaciones, pero su resultado no está demostrado del todo.',
    unproven:
      'Faltan pruebas de que los custodios descifraron correctamente. Sin ellas, ' +
      'un solo custodio podría haber cambiado órdenes de preferencia o calificaciones, pero no una suma de votos. ' +
      'Las pruebas están en un archivo que termina en .proofs. Las votaciones más antiguas no tienen este archivo.',
    irregular: (count) =>
      `Órdenes de preferencia o calificaciones que ningún dispositivo honrado habría escrito: ${count}.`,
    soundSoFar: 'El archivo está en orden. Todavía no tiene resultado.',
    alone:
      'Solo la red puede confirmar que este es el registro completo de la votación. Ahora no responde, o no conoce esta votación.',
    different:
      'El archivo está en orden en sí mismo, pero no es el registro que han firmado las instituciones.',
    earlier: 'Mientras se vota, esto es normal en un archivo guardado antes.',
    unsound: 'Este registro no demuestra su resultado.',
    unsoundAdvice: 'Guarde el archivo como prueba y avise a la oficina que organiza la votación.',
    notARecord: 'Este archivo no es el registro de una votación, o está dañado.',
    notARecordAdvice: 'Elija un archivo cuyo nombre termine en .bel o consiga el archivo de nuevo.',
    recounted: 'Recontado',
    certified: 'Certificado',
    checked: 'Papeletas comprobadas',
    counting: 'Papeletas que cuentan, una por votante',
    duration: 'Tiempo empleado',
    seconds: (seconds) => `${seconds} s`,
    leftOut: (ballots, count) =>
      count === 1
        ? 'En el registro falta 1 papeleta electrónica de alguien que también votó en papel. No cuenta.'
        : `En el registro faltan ${ballots} papeletas electrónicas de personas que también votaron en papel. No cuentan.`,
    noOther: 'Su dispositivo ha comprobado que no falta ninguna otra papeleta.',

    checks: 'Todas las comprobaciones',
    what: 'Qué se ha comprobado',
    outcome: 'Conclusión',
    passed: 'correcto',
    notYet: 'todavía no',
    failed: 'INCORRECTO',
    words: {
      A01: 'El archivo del registro público está entero y se puede leer.',
      A02: 'Ninguna parte del registro se ha modificado: cada una conserva la huella con la que está archivada.',
      A03: 'Cada entrada está completa y es de un tipo conocido.',
      A04: 'Cada entrada nombra a la anterior: ninguna se ha quitado, añadido o movido.',
      A05: 'Las entradas siguen el orden de una votación: apertura, papeletas, final de la votación, recuento.',
      A06: 'Está todo aquello a lo que se refiere una entrada, y nada más.',
      A07: 'Las preguntas y las respuestas están completas y son claras.',
      A08: 'La lista de votantes está en orden: cada votante tiene una entrada válida.',
      A09: 'Las claves de los custodios son auténticas: cada uno demostró que tiene la parte secreta de la suya.',
      A10: 'Las papeletas se cifraron con la clave que todos los custodios crearon juntos, y con ninguna otra.',
      A11: 'Cada papeleta está completa y se hizo para esta votación.',
      A12: 'No ha votado nadie que no esté en la lista de votantes.',
      A13: 'Ninguna papeleta se ha registrado dos veces.',
      A14: 'Cada papeleta está firmada por su votante y demuestra que contiene una elección permitida.',
      A15: 'La suma cifrada es la de las papeletas que cuentan, la última de cada votante, y de ninguna otra.',
      A16:
        'Cada custodio que descifró su parte de esa suma lo hizo una sola vez, ' +
        'y las pruebas disponibles son válidas.',
      A17: 'Han participado en el descifrado tantos custodios como exige la votación.',
      A18: 'El resultado es lo que dice la suma descifrada.',
      A19: 'Cada custodio que mezcló las papeletas devolvió los mismos votos en otro orden.',
      A20:
        'Las papeletas se pusieron en un orden secreto antes de descifrarlas, ' +
        'de modo que el registro público no dice de quién son.',
    },

    save: 'Guardar el registro en un archivo',
    saveProofs: 'Guardar las pruebas que acompañan al registro',
    tool: 'La herramienta oficial de Belenios puede comprobar el mismo archivo',
    again: 'Recuento de un archivo',
    back: 'Volver a la votación',
  },

  records: {
    title: 'Quién hizo qué',
    titleOf: (election) => `Quién hizo qué: ${election}`,
    see: 'Ver quién hizo qué, y cuándo',
    story:
      'Estos son todos los actos de la votación, en orden. Las instituciones que llevan el registro los han firmado, y su navegador ha comprobado las firmas.',
    act: (act) => actText(act, ACTS),
    offices: {
      administrator: 'administración',
      registrar: 'responsable de la lista',
      trustee: 'custodio',
      validator: 'institución que lleva el registro',
    },
    at: (time) => time,
    atLatest: (time) => `${time}, o antes`,
    atEarliest: (time) => `${time}, o después`,
    days: 'Papeletas por día',
    daysStory: 'Los días con pocas papeletas se agrupan con otros. Un día empieza a las 00:00 UTC.',
    day: 'Días',
    ballots: 'Papeletas',
    proofs: 'Firmas, para especialistas',
    block: 'Bloque',
    signers: 'Firmado por',
  },

  ways: 'Otras páginas',
  toAll: 'Todas las votaciones',
  toVoting: 'Votar o comprobar su papeleta',
}
