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
    KeyIds:
      type: array
      items: {type: string}
