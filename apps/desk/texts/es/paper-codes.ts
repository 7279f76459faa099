/** The texts about codes with which voters on paper give up their credential, in Spanish. */
import type { PAPER_CODES as English } from '../en/paper-codes.ts'

export const PAPER_CODES: typeof English = {
  title: 'Tomar el código del teléfono de un votante',
  story:
    'Quien se inscribió iniciando sesión puede entregar su clave y votar en papel. Su teléfono muestra un código para su colegio electoral. Escanéelo en el campo.',
  station: 'Nombre o número de su colegio electoral',
  stationHint: 'Dígalo a los votantes escrito del mismo modo: su teléfono lo pide.',
  code: 'El código',
  codeHint: 'Empieza por psephos:paper.',
  take: 'Tomar el código',
  taken: 'Marcado:',
  voter: (code) => `Votante con el código ${code}`,
  weight: (votes) =>
    `Número de votos de este código: ${votes}. ` +
    'Entregue una papeleta solo por este número, aunque el votante o una lista indiquen otro.',
  ballotThen:
    'Entregue entonces la papeleta de papel. Tache a todos estos votantes antes de que termine la votación.',
  noStation: 'Escriba el nombre o el número de su colegio electoral.',
  noCode: 'Este no es el código de un votante en papel. Escanéelo de nuevo.',
  wrong:
    'Este código está dañado, o es para otra votación u otro colegio electoral. Compare el nombre del colegio en el teléfono, y pida que se cree un código nuevo. No entregue todavía ninguna papeleta.',
  again: 'Este código ya se ha tomado. No entregue una segunda papeleta.',
  notOnRoll: 'Este código no es de nadie que pueda votar aquí. No entregue ninguna papeleta.',
  oneDesk:
    'Tome códigos solo si cada papeleta de esta votación se marca en este puesto antes de entregarla. ' +
    'Este puesto no ve las marcas de otros puestos. ' +
    'Con varios colegios electorales, o con voto por correo, un votante podría recibir una papeleta en cada uno. ' +
    'Si el puesto no sabe de quién es un código, toma códigos o nombres, pero no ambos. ' +
    'Tras el primer código, los votantes sin código ya no pueden votar en papel.',
  onlyQuestion: '¿Es este el único puesto donde los votantes reciben una papeleta?',
  only: 'Sí, es el único',
  notOnly: 'No, o no lo sé',
  noCodes:
    'No tome códigos. ' +
    'Marque a los votantes por su nombre, y ponga a cada votante en la lista de un solo colegio electoral.',
  afterNames:
    'Ya se han marcado votantes por su nombre, y esta persona podría ser uno de ellos. ' +
    'No entregue ninguna papeleta por este código. Pídale su nombre.',
  afterCodes:
    'Ya se han marcado votantes con un código, y esta persona podría ser uno de ellos. ' +
    'No entregue ninguna papeleta sin código. Si ya se entregaron papeletas por nombre, ' +
    'marque a esos votantes con una lista, y avise a quienes organizan la votación.',
}
