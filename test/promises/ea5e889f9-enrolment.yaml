# An enrolment desk with the settings that ea5e889f9 added.
election: ENroLmentE1ect
genesis: genesis.json
peers: [https://vote.athens.example/]
opens: 2027-05-02 08:00
closes: 2027-05-09 18:00
timeZone: Europe/Athens
listen: 0.0.0.0:443
metrics: 127.0.0.1:9810
address: https://enrol.athens.example/
certificate: desk.pem
certificateKey: desk.pem.key
key: desk.key
data: data
contact: Town hall
pages: [https://vote.athens.example/]
provider:
  issuer: https://login.athens.example/
  name: Town account
  clientId: desk-1
  secretFile: secret
  assignsNames: true
voters: { file: voters.xlsx, mapping: mapping.json }
person: { email: email }
confirmation: post
