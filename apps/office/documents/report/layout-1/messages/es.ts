/** The Spanish messages of layout 1. Never change them, not even to correct a mistake. */
import { pluralIn } from '../format.ts'
import type { Layout1Messages } from './en.ts'

const plural = pluralIn('es')

export const ES: Layout1Messages = {
  page: {
    kind: 'Proclamación del resultado',
    signers: 'Resultado proclamado por:',
    lot: ({ names }) => `El sorteo dio este orden: ${names}.`,
    countInAnnex: 'El anexo muestra el recuento paso a paso.',
    archive: 'Registro público (archivo .bel), última entrada',
    block: ({ height }) => `Bloque ${height} y quién lo certificó`,
    annex: 'Anexo',
    report: 'El informe, con el desarrollo de la elección y todas las comprobaciones:',
    verify: 'Para comprobar el archivo de esta página, sin red',
    practice: 'Práctica: esta no es una elección real.',
    placeAndTime: ({ from, to, network }) =>
      `Votación desde el ${from} hasta el ${to}, en la red ${network}.`,
    without: ({ names }) => `Sin resultado: ${names}.`,
    identifier: 'Identificador',
    network: 'Red (archivo fundacional)',
  },
  verdict: {
    gaps: {
      paper: 'Aún no hay decisión: falta el recuento de las papeletas de papel.',
      'paper-turnout':
        'No hay decisión: el número de papeletas de papel difiere del de votantes en papel, y el cuórum depende de ello.',
      'paper-weight':
        'No hay decisión: con las papeletas de papel, hay más votos emitidos que los que tienen los votantes.',
      rules: 'No se puede mostrar la decisión, porque faltan las reglas de la votación.',
      'part-of-poll': 'Estos son los votos de un grupo de votantes. Solo deciden todos los grupos juntos.',
      electorates: 'No hay decisión: no todos los grupos de votantes tienen resultado.',
      'other-rules': 'No hay decisión: los grupos de votantes votaron con reglas distintas.',
      unverified: 'No se puede mostrar la decisión, porque el registro no superó una comprobación.',
      'other-candidates': 'No hay decisión: una candidatura solo se retiró en algunos grupos de votantes.',
      changes:
        'El archivo por sí solo no muestra la decisión: no indica los códigos de reserva ni las candidaturas retiradas. El registro de la red sí los indica.',
      strikes:
        'No hay decisión: el recuento empezó antes de tachar a todos los votantes en papel, por lo que algunas personas pueden haber contado dos veces.',
    },
    noQuorum: 'No se ha decidido nada: no se alcanzó el cuórum.',
    quorum: {
      people: ({ needed, reached }) =>
        `Votantes necesarios para el cuórum: ${needed}. Participaron: ${reached}.`,
      weights: ({ needed, reached }) =>
        `Votos ponderados necesarios para el cuórum: ${needed}. Emitidos: ${reached}.`,
    },
    turnout: ({ voted, eligible, isStated, share }) =>
      `Participación: ${voted} de ${eligible} ${isStated ? 'con derecho a voto' : 'en la lista'} (${share}).`,
    ofWhomOnPaper: ({ voters }) => `De ellos, en papel: ${voters}.`,
    offRoll: ({ voters }) => `Otros votantes en papel, que no están en la lista: ${voters}.`,
    weightUnderstated:
      'Las cifras declaradas no concuerdan con la lista. Las personas con derecho a voto pueden tener más votos de los que supone este resultado.',
    paperDiffers: ({ ballots, voters }) =>
      `El número de papeletas de papel (${ballots}) difiere del de votantes en papel (${voters}).`,
    paperRestated:
      'Los responsables de la lista han declarado el recuento en papel más de una vez. Un resultado anterior puede ser distinto de este.',
    onlyElectronic: 'Estas cifras solo incluyen las papeletas electrónicas.',
    withPaper: ({ ballots }) => `Papeletas de papel en este recuento: ${ballots}.`,
    carried: 'La propuesta queda aprobada.',
    failed: 'La propuesta queda rechazada.',
    sides: ({ yesName, yes, noName, no }) =>
      `A favor («${yesName}»): ${yes}. En contra («${noName}»): ${no}.`,
    needed: ({ needed, portion, of }) => `Votos necesarios: ${needed}, es decir, ${portion} (${of}).`,
    elected: ({ count, names }) =>
      plural(count, { one: `${names} obtiene un puesto.`, other: `${names} obtienen un puesto.` }),
    nobody: 'Nadie resulta elegido.',
    tied: ({ names, count }) =>
      `${names} empatan por ${plural(count, { one: '1 puesto', other: `${count} puestos` })}.`,
    tieOpen: 'El recuento no resuelve este empate.',
    tieDecided: ({ names }) => `La regla de desempate favorece a ${names}.`,
    equalVotes: ({ names, votes }) => `Empate: ${names} tienen los mismos votos (${votes}).`,
    emptySeats: ({ count }) =>
      plural(count, { one: '1 puesto queda vacante.', other: `${count} puestos quedan vacantes.` }),
    listSeats: ({ list, count }) =>
      `${list} obtiene ${plural(count, { one: '1 puesto', other: `${count} puestos` })}.`,
    electedFrom: ({ list, names }) => `Elegidos de ${list}: ${names}.`,
    funded: ({ names }) => `Se financia: ${names}.`,
    noneFunded: 'No se financia ningún proyecto.',
    money: ({ amount, spent, left }) => `Presupuesto: ${amount}. Asignado: ${spent}. Queda: ${left}.`,
    projectsTied: ({ names }) => `${names} empatan, y el dinero no alcanza para todos.`,
    base: ({ of, total }) => `Los porcentajes son ${of} (${total}).`,
    byWeight: 'Cada papeleta cuenta con el peso de su votante.',
    several: 'Se podían elegir varias respuestas, así que la suma puede superar el 100 %.',
    exactly: ({ fraction }) => `exactamente ${fraction}`,
    blank: 'Voto en blanco',
    invalid: 'Voto nulo',
    columns: {
      answer: 'Respuesta',
      votes: 'Votos',
      weightedVotes: 'Votos ponderados',
      electronic: 'Electrónico',
      paper: 'En papel',
      sum: 'Suma',
      share: 'Porcentaje',
      cost: 'Coste',
      seats: 'Puestos',
    },
    marks: {
      elected: 'puesto obtenido',
      funded: 'financiado',
      tooCostly: 'no queda dinero suficiente',
      tied: 'empate',
      undecided: 'sin decidir',
      cannotWin: 'no puede ganar',
      substitute: ({ number }) => `suplente ${number}`,
      withdrawn: 'retirada',
    },
    withdrawn: ({ names }) => `Retirada y, por tanto, sin opción de ganar: ${names}.`,
    undecidedStrikes: ({ voters }) =>
      `Votantes cuyo voto en papel no recibió suficientes firmas: ${voters}. Sus papeletas electrónicas, si las hay, cuentan.`,
    lotDecided: ({ names }) => `El sorteo favorece a ${names}.`,
    lotTooCostly: 'El sorteo pone en primer lugar un proyecto que cuesta más de lo que queda.',
    provisional: 'Este resultado es provisional: los responsables de la lista aún no lo han proclamado.',
    declared: ({ time }) =>
      `Los responsables de la lista proclamaron este resultado el ${time}. Es definitivo.`,
    remark: ({ remark }) => `Su observación: «${remark}»`,
  },
  rules: {
    half: 'la mitad',
    moreThanHalf: ({ of }) => `más de la mitad ${of}`,
    portion: ({ isMore, share, of }) => `${isMore ? 'más de' : 'al menos'} ${share} ${of}`,
    of: {
      valid: 'de las papeletas válidas',
      forAndAgainst: 'de los votos a favor y en contra',
      lists: 'de los votos de todas las listas',
      perSeat: 'de los votos válidos divididos por el número de puestos',
      ballots: 'de todas las papeletas, incluidas las blancas y las nulas',
      eligible: 'de los votos de todas las personas con derecho a voto',
      people: 'de las personas con derecho a voto',
    },
    plus: ({ of, parts }) => `${of}, contando también ${parts}`,
    parts: {
      abstentions: 'las abstenciones',
      blank: 'las papeletas en blanco',
      invalid: 'las papeletas nulas',
    },
    cannotWin: ({ names }) => `No puede ganar: ${names}. Ese voto cuenta como abstención.`,
    seats: ({ count }) => plural(count, { one: '1 puesto.', other: `${count} puestos.` }),
    mostVotes: 'Gana quien obtiene más votos.',
    winnerNeeds: ({ portion }) => `Para ganar también hace falta ${portion}.`,
    sides: ({ yes, no }) => `«${yes}» es un voto a favor de la propuesta, y «${no}» uno en contra.`,
    motionNeeds: ({ portion }) => `La propuesta necesita ${portion}.`,
    proportional: ({ method }) => `Las listas se reparten los puestos en proporción a sus votos (${method}).`,
    methods: {
      dhondt: 'método D’Hondt',
      'sainte-lague': 'método Sainte-Laguë',
      'largest-remainder': 'método del resto mayor',
    },
    listNeeds: ({ portion }) => `Una lista necesita ${portion}.`,
    candidates: {
      'list-order':
        'Los candidatos ocupan los puestos en el orden de la lista. Sus propios votos no cambian este orden.',
      'personal-votes':
        'Los puestos de una lista son para sus candidatos más votados. Si empatan, decide el orden de la lista.',
    },
    unfilled: {
      'stay-empty': 'Si a una lista le faltan candidatos, sus demás puestos quedan vacantes.',
      'pass-on': 'Si a una lista le faltan candidatos, sus demás puestos pasan a las otras listas.',
    },
    budget: ({ amount }) => `El presupuesto es de ${amount}. Los proyectos se financian por orden de votos.`,
    tooCostly: {
      skip: 'Se salta el proyecto que cueste más de lo que queda.',
      stop: 'La financiación termina en el primer proyecto que cueste más de lo que queda.',
    },
    minimumVotes: ({ votes }) => `Mínimo de votos para un proyecto: ${votes}.`,
    mistakes: {
      invalid: 'Una clasificación con un puesto omitido o repetido es nula.',
      'count-until': 'Una clasificación cuenta hasta el primer puesto omitido o repetido.',
      'skip-empty': 'El recuento pasa por alto un puesto omitido y se detiene en uno repetido.',
      'skip-all': 'El recuento pasa por alto los puestos omitidos o repetidos.',
    },
    tiesOpen: 'Si hay un empate, el recuento no lo resuelve.',
    tieOrder: ({ order }) => `En caso de empate, gana quien va antes en este orden: ${order}.`,
    quorum: ({ portion }) => `Cuórum: para decidir hace falta una participación de ${portion}.`,
    atLeast: {
      people: ({ count, number }) =>
        plural(count, { one: 'al menos 1 votante', other: `al menos ${number} votantes` }),
      weights: ({ number }) => `al menos ${number} votos ponderados`,
    },
    smallestVote: ({ votes }) => `Los votos se cuentan en pasos de ${votes}.`,
    eligibleOnRoll: 'Tienen derecho a voto quienes están en la lista de votantes.',
    eligibleStated: ({ people, weight }) =>
      `Personas con derecho a voto según la organización: ${people}. Sus votos: ${weight}. Si la lista de votantes tiene más, vale la lista.`,
    plainSides: 'Sí/No, A favor/En contra',
  },
  counting: {
    winner: ({ name }) => `Respuesta ganadora: ${name}`,
    winners: ({ names }) => `Respuestas ganadoras: ${names}`,
    nobodyWins: 'Nadie gana.',
    emptySeats: ({ seats }) =>
      `Puestos vacíos: ${seats}, porque ninguna otra respuesta tiene un apoyo que cuente.`,
    orderOfAnswers: 'el orden de las respuestas',
    givenOrder: 'el orden fijado para los empates',
    votesInRound: ({ round }) => `los votos de la ronda ${round}`,
    ties: {
      seat: ({ tied, chosen, rule }) => `Empate: ${tied}. Gana: ${chosen}. Lo decidió: ${rule}.`,
      turn: ({ tied, chosen, rule }) => `Empate: ${tied}. Va primero: ${chosen}. Lo decidió: ${rule}.`,
      exclusion: ({ tied, chosen, rule }) => `Empate: ${tied}. Queda fuera: ${chosen}. Lo decidió: ${rule}.`,
    },
    exchanged: ({ count }) => `Códigos de votación canjeados: ${count}`,
    earlierRounds: 'Antes de aplicar esta regla, se comparan los votos de las rondas anteriores.',
  },
  reconciliation: {
    heading: 'Papeletas y votantes',
    notAgreed: 'aún sin acordar',
    cutOff: ({ voters }) =>
      `Votantes que faltaba tachar cuando empezó el recuento: ${voters}. Pueden haber contado dos veces.`,
    differs: ({ ballots, voters }) =>
      `El número de papeletas de papel (${ballots}) difiere del de votantes tachados (${voters}).`,
    rows: {
      eligible: 'Votantes en la lista',
      cast: 'Papeletas electrónicas emitidas',
      counting: 'Papeletas electrónicas que cuentan',
      struckOff: 'Votantes tachados',
      waitingTickets: 'De ellos, aún por localizar por los custodios',
      halfSigned: 'Tachados a los que faltan firmas',
      paperBallots: 'Papeletas de papel',
    },
  },
}
