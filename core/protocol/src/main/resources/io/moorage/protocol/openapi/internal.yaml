components:
  schemas:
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
    KeyIds:
      type: array
      items: {type: string}
