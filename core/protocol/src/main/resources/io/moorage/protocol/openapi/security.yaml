components:
  schemas:
    TokenList:
      type: object
      required: [tokens]
      properties:
        tokens: {type: array, items: {$ref: '#/components/schemas/Token'}}
    Token:
      type: object
      required: [id, principal, roles, readOnly, issuedAt, expiresAt]
      properties:
        id: {type: string}
        principal: {type: string}
        roles: {type: array, items: {type: string}}
        readOnly: {type: boolean}
        issuedAt: {type: string, format: date-time}
        expiresAt: {type: string, format: date-time}
    SecretList:
      type: object
      required: [secrets, waiting]
      properties:
        secrets: {type: array, items: {$ref: '#/components/schemas/Secret'}}
        waiting:
          type: array
          items:
            type: object
            required: [name, role, frameworkId, message, tasks]
            properties:
              name: {type: string}
              role: {type: string}
              frameworkId: {type: string}
              message: {type: string}
              tasks: {type: integer}
    Secret:
      type: object
      required: [name, role, updatedAt, keyAvailable]
      properties:
        name: {type: string}
        role: {type: string}
        updatedAt: {type: string, format: date-time}
        keyAvailable: {type: boolean}
    TokenRequest:
      type: object
      required: [principal, ttlSeconds]
      properties:
        principal: {type: string}
        ttlSeconds: {type: integer}
        roles:
          type: array
          items: {type: string}
        readOnly: {type: boolean}
    CreatedToken:
      allOf:
      - {$ref: '#/components/schemas/Token'}
      - type: object
        required: [token]
        properties:
          token: {type: string}
    SecretValue:
      oneOf:
      - type: object
        required: [value]
        properties:
          value: {type: string}
      - type: object
        required: [base64]
        properties:
          base64: {type: string}
