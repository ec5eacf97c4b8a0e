paths:
  /tokens:
    get:
      operationId: listTokens
      summary: List the access tokens
      responses:
        '200':
          description: The tokens that the caller may revoke.
          content: {application/json: {schema: {$ref: '#/components/schemas/TokenList'}}}
    post:
      operationId: createToken
      summary: Create an access token
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [principal, ttlSeconds]
              properties:
                principal: {type: string}
                ttlSeconds: {type: integer}
                roles: {type: array, items: {type: string}}
                readOnly: {type: boolean}
      responses:
        '200':
          description: The only response that contains the token itself.
          content:
            application/json:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Token'}
                  - {type: object, required: [token], properties: {token: {type: string}}}
  /tokens/{tokenId}:
    parameters:
      - {name: tokenId, in: path, required: true, schema: {type: string}}
    delete:
      operationId: revokeToken
      summary: Revoke an access token
      responses:
        '200': {$ref: '#/components/responses/Committed'}
  /secrets:
    get:
      operationId: listSecrets
      summary: List the secrets, without their values
      parameters:
        - {name: role, in: query, schema: {type: string}}
      responses:
        '200':
          description: The secrets, and the launches that wait for one.
          content: {application/json: {schema: {$ref: '#/components/schemas/SecretList'}}}
  /secrets/{name}:
    parameters:
      - {name: name, in: path, required: true, schema: {type: string}}
    put:
      operationId: setSecret
      summary: Create or replace a secret
      parameters:
        - {name: role, in: query, schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              oneOf:
                - {type: object, required: [value], properties: {value: {type: string}}}
                - {type: object, required: [base64], properties: {base64: {type: string}}}
      responses:
        '200': {$ref: '#/components/responses/Committed'}
    delete:
      operationId: removeSecret
      summary: Remove a secret
      parameters:
        - {name: role, in: query, schema: {type: string}}
      responses:
        '200': {$ref: '#/components/responses/Committed'}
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
