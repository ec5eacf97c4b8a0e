components:
  schemas:
    AgentCertificate:
      description: Both are in PEM format.
      type: object
      required: [certificate, authority]
      properties:
        certificate: {type: string}
        authority: {type: string}
    Access:
      description: An absent list of framework IDs or roles allows all.
      type: object
      required: [rights]
      properties:
        principal: {type: string}
        rights: {type: array, items: {type: string}}
        frameworks: {type: array, items: {type: string}}
        sandboxes: {type: array, items: {type: string}}
        roles: {type: array, items: {type: string}, description: The roles whose reservations and volumes are visible.}
    Leader:
      type: object
      required: [clusterId, term, leader]
      properties:
        clusterId: {type: string}
        term: {type: integer}
        leader: {type: string}
    JoinRequest:
      type: object
      required: [token, publicKey]
      properties:
        token: {type: string}
        publicKey: {type: string}
    RenewalRequest:
      type: object
      required: [publicKey]
      properties:
        publicKey: {type: string}
    ContainerCall:
      type: object
      required: [frameworkId, taskId]
      properties:
        call: {type: string}
        containerId: {type: string}
        frameworkId: {type: string}
        taskId: {type: string}
        role: {type: string}
        user: {type: string}
      additionalProperties: true
    Peer:
      type: object
      required: [clusterId, address, masters, capabilities]
      properties:
        clusterId: {type: string}
        address: {type: string}
        masters:
          type: array
          items: {type: string}
        capabilities:
          type: array
          items: {type: string}
    PeerPosition:
      type: object
      required: [term, turn, taskTurn]
      properties:
        term: {type: integer}
        turn: {type: integer}
        taskTurn: {type: integer}
    KeyIds:
      type: array
      items: {type: string}
