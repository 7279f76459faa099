/** The texts about the time after the vote in Spanish. */
import type { Texts } from '../en.ts'

const PLACES: Texts['afterwards']['places'] = {
  codes: {
    name: 'Códigos de votación y cartas',
    loss: 'Después no se podrá imprimir de nuevo ninguna carta, y nadie podrá consultar qué código de votación tenía un votante.',
    destroy: 'Borrar todos los códigos de votación',
  },
  register: {
    name: 'El registro que dice de quién es cada código',
    loss: 'Después nadie podrá averiguar si una persona determinada ha votado.',
    destroy: 'Borrar el registro',
  },
  lists: {
    name: 'Sus listas de votantes, con nombres y direcciones',
    loss: 'Después el programa no sabrá quién podía votar. El original de su propio registro queda como está.',
    destroy: 'Borrar las listas de votantes',
  },
  mails: {
    name: 'La lista de correos a los votantes',
    loss: 'El programa ya no sabrá quién recibió un correo ni qué dirección era incorrecta.',
    destroy: 'Borrar la lista de correos',
  },
  paper: {
    name: 'Los nombres de los votantes en papel',
    loss: 'Ya nadie podrá averiguar a quién se tachó por error.',
    destroy: 'Borrar los nombres de los votantes en papel',
  },
  attendance: {
    name: 'La lista de quienes han votado',
    loss: 'Ya nadie podrá mostrar quién ha votado.',
    destroy: 'Borrar la lista de quienes han votado',
  },
}

const TOTALS: Texts['afterwards']['totals'] = {
  title: 'Contar las papeletas de papel',
  secondTitle: 'Contar las papeletas de papel: la segunda persona',
  ofOthers:
    'Las papeletas de papel las cuentan los responsables de la lista. En este ordenador no hay que escribir nada.',
  firstStory:
    'Dos personas escriben, una después de otra, los totales de la hoja de recuento. Ninguna ve lo que ha escrito la otra, así que no pasa inadvertido ningún error. Ahora escribe la primera persona.',
  secondStory:
    'La primera persona ha terminado. Deje que ahora se siente aquí otra persona y escriba los totales de la misma hoja.',
  ballots: 'Papeletas de papel en la urna, incluidas las vacías y las nulas',
  blank: 'Voto en blanco',
  firstDone: 'La primera persona ha terminado',
  secondDone: 'La segunda persona ha terminado',
  noNumber: 'Escriba un número entero. Escriba 0 si no hay ninguna.',
  restart: 'Escribir de nuevo todos los totales',
  differ:
    'Las dos personas han escrito aquí números distintos. Cuente de nuevo estas papeletas. Después, las dos personas escriben otra vez estos números.',

  same: 'Las dos personas han escrito los mismos totales:',
  revealing:
    'Estos totales serán públicos y muestran qué votaron las personas en papel: ' +
    'solo hay una papeleta, o todas tienen la misma respuesta. ' +
    'Consulte a la oficina que organiza la elección antes de firmar.',
  doubtful: 'Puede que algo esté mal. Compárelo con la hoja de recuento antes de firmar:',
  otherNumber: (ballots, struck) =>
    `Papeletas de papel: ${ballots}. Votantes tachados porque votaron en papel: ${struck}. Los dos números deberían ser iguales.`,
  doubts: {
    impossible: 'Son más votos de los que pueden dar las papeletas de papel.',
    'too-many': 'Son más respuestas de las que pueden tener las papeletas que no están en blanco.',
    'too-few':
      'Son menos respuestas de las esperadas. Solo es correcto si algunas papeletas estaban vacías o eran nulas.',
  },
  replaces: 'Estos totales sustituyen a los que firmó antes.',
  sign: (ballots) =>
    ballots === 1
      ? 'Firmar los totales de 1 papeleta de papel'
      : `Firmar los totales de ${ballots} papeletas de papel`,

  stated:
    'Usted ha firmado estos totales. Valen en cuanto suficientes responsables de la lista hayan firmado los mismos.',
  agreed:
    'Los responsables de la lista están de acuerdo en los totales de las papeletas de papel. Forman parte del resultado.',
  overRoll:
    'Son más papeletas o votos de los que tiene la lista de votantes. ' +
    'Esos totales no pueden valer. Cuente otra vez y escriba de nuevo todos los totales.',
  challenging:
    'Usted ha firmado estos totales, pero no valen: los responsables han acordado otros. ' +
    'Los suyos solo los sustituyen si los firman suficientes responsables. ' +
    'Quien los firmó antes de ese acuerdo debe firmar otra vez.',
  overruled:
    'Usted ha firmado estos totales, pero no valen: los responsables acordaron otros después. ' +
    'Si cree que los suyos son correctos, cuente otra vez, escriba de nuevo todos los totales y vuelva a firmar. ' +
    'Su firma anterior no basta.',
  othersAgreed: 'Los responsables han acordado estos totales, que son los que valen ahora:',
  disagree: 'Otros responsables han firmado otros totales. Llámelos y vuelvan a contar juntos lo siguiente:',
  otherTotals: (registrar) => `${registrar} tiene aquí otros números:`,
  message: (election) =>
    `Buenos días:\n\nSe están contando las papeletas de papel de «${election}», y hace falta su firma. Le ruego que abra el programa de votaciones, elija la votación y escriba los totales de la hoja de recuento. Para que valgan, suficientes responsables de la lista tienen que firmar los mismos totales.\n\nUn cordial saludo`,
}

const RESULT: Texts['afterwards']['result'] = {
  title: 'El resultado',
  notYet: 'Todavía no hay resultado. Estará en cuanto hayan participado suficientes custodios.',
  paperNotAgreed:
    'Un responsable de la lista ha firmado totales de papeletas de papel, ' +
    'pero faltan firmas de otros responsables. No forman parte de este resultado:',
  paperMissing: 'Los votos en papel todavía no están en este resultado:',

  ofAll: 'Resultado de todos los grupos juntos',
  otherDescriptions: (names) =>
    'Puede que la misma respuesta no signifique lo mismo en todos los grupos. ' +
    `Estos grupos tienen una descripción o traducción distinta de la del primer grupo: ${names}.`,
  withoutGroups: (groups) => `Estos grupos todavía no tienen resultado y no están incluidos: ${groups}.`,

  question: 'Pregunta',
  answer: 'Respuesta',
  electronic: 'Electrónico',
  paper: 'En papel',
  sum: 'Suma',
  votes: 'Votos',
  share: 'Porcentaje',
  people: 'Papeletas y personas',
  ballots: 'Papeletas',
  voted: 'Votantes que han votado',
  voters: 'Votantes en la lista',
  turnout: 'Participación',
  saveTable: 'Guardar como hoja de cálculo',

  announce: 'Anunciar el resultado',
  notice: 'Texto para el tablón de anuncios y los periódicos',
  noticeBegin: (election, ended) => `Resultado de «${election}»\nLa votación terminó el ${ended}.`,
  noticeWithoutPaper: 'Los votos en papel todavía se están contando y no están incluidos.',
  noticeTurnout: (voted, voters, share) => `Han votado ${voted} de ${voters} personas (${share}).`,
  noticeEnd: 'Cualquiera puede repetir el recuento de las papeletas electrónicas.',
  noticeRecount: (address) => `Haga el recuento aquí: ${address}`,

  recount: 'Hacer el recuento aquí',
  recountStory:
    'El programa trae de la red el registro público, comprueba cada papeleta y las suma. También escribe el informe. Hágalo antes de anunciar el resultado.',
  recountAgain:
    'Algo ha cambiado desde el último recuento, así que hay que preparar de nuevo el registro y el informe.',
  recountNow: (ballots) => `Contar de nuevo todas las papeletas electrónicas (${ballots})`,
  isSound: (ballots) =>
    `El programa ha contado de nuevo todas las papeletas electrónicas (${ballots}). Su resultado es correcto.`,
  isUnproven: (ballots) =>
    `El programa ha contado de nuevo todas las papeletas electrónicas (${ballots}) y no ha ` +
    'encontrado ningún fallo. Pero en esta votación no está demostrado del todo que los ' +
    'custodios descifraran correctamente los órdenes de preferencia o las calificaciones.',
  isNotSound: 'El registro público no demuestra este resultado',
  isNotSoundStory:
    'No anuncie el resultado. Guarde el registro, porque es una prueba, y llame a las instituciones que mantienen la red.',
  openReport: 'Abrir el informe para leerlo e imprimirlo',
  saveRecord: 'Guardar el registro público, para quien quiera repetir el recuento',
  saveProofs: 'Guardar las pruebas del descifrado',
}

const PUT_AWAY: Texts['afterwards']['putAway'] = {
  title: 'Archivar la votación',
  stillNeeded: (until) =>
    `Se puede votar hasta el ${until}. Hasta entonces pueden hacer falta cartas y códigos, así que no se puede borrar nada.`,

  keep: 'Conservar',
  recountFirst: 'Primero, el programa tiene que traer lo que demuestra el resultado.',
  keepStory:
    'Estos archivos demuestran el resultado, también dentro de muchos años. Son públicos. Entréguelos al archivo municipal.',
  kept: {
    record: {
      name: 'El registro público',
      story: 'Todas las papeletas, cifradas. Con él, cualquiera puede repetir el recuento.',
    },
    proofs: {
      name: 'Las pruebas del descifrado',
      story: 'Demuestran que los custodios descifraron correctamente. Guárdelas con el registro público.',
    },
    report: {
      name: 'El informe',
      story: 'El resultado, quién hizo qué y cuándo, y cómo se comprueba. Imprímalo también.',
    },
    table: { name: 'El resultado como hoja de cálculo', story: 'Para sus propios cálculos.' },
    roll: { name: 'La lista firmada de códigos de votación', story: 'No contiene nombres ni secretos.' },
    network: { name: 'El archivo fundacional de la red', story: 'Sin él no se puede comprobar el informe.' },
  },
  keys: 'Sus claves',
  keysStory:
    'Las necesita para la próxima votación. Son secretas: guarde las copias bajo llave y no las entregue al archivo.',
  tooLarge:
    'El registro público es demasiado grande para un archivo zip. Guárdelo con su propio enlace, junto al archivo zip.',
  saveAll: 'Guardar todos estos archivos',
  archivedStory: 'Cuando los archivos estén en el archivo municipal, indíquelo aquí:',
  archived: 'Están en el archivo municipal',
  archivedOn: (time) => `En el archivo municipal desde el ${time}.`,
  notArchived: 'No están en el archivo municipal',
  readMe: (election, ended) =>
    [
      `«${election}»`,
      `La votación terminó el ${ended}.`,
      '',
      'Estos archivos demuestran el resultado. Todos son públicos.',
      '',
      'report.html      el informe. Ábralo en cualquier navegador; dice también cómo comprobarlo todo de nuevo.',
      'result.xlsx      el resultado como hoja de cálculo',
      'election.bel     el registro público con todas las papeletas, que están cifradas',
      'election.proofs  las pruebas del descifrado, si la votación las tiene; guárdelas junto a election.bel',
      'roll.json        la lista firmada de códigos de votación, sin nombres, si está en este ordenador',
      'genesis.json     el archivo fundacional de la red',
      '',
      'Para repetir el recuento sin ninguna red, instale psephos y ejecute:',
      '',
      '  psephos audit election.bel',
      '',
    ].join('\r\n'),

  destroy: 'Destruir',
  destroyStory:
    'Estos archivos tratan de personas. Cada uno indica la fecha a partir de la cual ya nadie lo necesita.',
  nothingLeft: 'En este ordenador ya no hay archivos sobre los votantes de esta votación.',
  from: (day) => `A partir del ${day}.`,
  deletedOn: (time) => `Se borró el ${time}.`,
  contest: '¿Hasta cuándo se puede impugnar la votación?',
  contestHint: 'Lo dice su reglamento electoral.',
  noDay: 'Elija un día.',
  forGood: 'Lo que borre aquí se pierde para siempre.',
  early: (day) => `Puede que todavía necesite esto hasta el ${day}, si alguien impugna la votación.`,
  elsewhere: 'Lo que el programa no puede borrar',
  elsewhereList: [
    'Las cartas devueltas o nunca enviadas: páselas por la trituradora.',
    'Las listas y cartas que haya guardado en otro lugar, como la carpeta de descargas o una memoria USB.',
    'Las copias de seguridad de la carpeta de este programa.',
    'Lo que tienen otros responsables de la lista en sus ordenadores.',
  ],
}

export const AFTERWARDS: Texts['afterwards'] = {
  places: PLACES,
  totals: TOTALS,
  result: RESULT,
  putAway: PUT_AWAY,
}
