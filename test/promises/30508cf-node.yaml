# Every setting of a node in 30508cf.
name: City of Athens
listen: [/ip4/127.0.0.1/tcp/7000]
peers: []
logLevel: info
logFormat: json
verifierThreads: 2
httpListen: 127.0.0.1:9700
httpTokenFile: token
trusteeMinVoters: 5
pages:
  listen: 0.0.0.0:443
  address: https://vote.athens.example/
  certificate: pages.pem
  key: pages.key
  hosts: [https://vote.university.example/]
  enrolment: [https://enrol.athens.example/]
  office: { name: Town hall, telephone: "+30 21 0000 0000", email: votes@athens.example }
