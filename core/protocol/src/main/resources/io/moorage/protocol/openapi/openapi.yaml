# The root of /moorage/v1/openapi.json. OpenApiDocument adds the operations, their records, and TAG.yaml for each tag.
# The types of the console are generated from the schemas.
openapi: 3.1.0
info:
  title: Moorage native API
  description: >-
    The API of the command line and the console. Later versions may add fields to any response.
    Operations tagged `internal` are for masters and agents; most authenticate with certificates.
servers:
  - url: /moorage/v1
security: [{token: []}, {password: []}, {}]
paths: {}
components:
  securitySchemes:
    token: {type: http, scheme: bearer}
    password: {type: http, scheme: basic}
  headers:
    Sequence: {description: The position of the change in the event stream., schema: {type: string}}
  responses:
    Error:
      description: >-
        400 or 422 for an invalid request, 401 or 403 without permission, 404 if not found, 409 for a conflict,
        423 while a restore is unconfirmed, and 503 without a leader or under overload.
      content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}
  schemas:
    Message:
      type: object
      required: [message]
      properties:
        message: {type: string}
        details:
          type: array
          items:
            type: object
            required: [path, errors]
            properties:
              path: {type: string}
              errors: {type: array, items: {type: string}}
          description: The invalid fields of a definition.
        losses:
          type: array
          items:
            type: object
            required: [name, description]
            properties:
              name: {type: string}
              description: {type: string}
          description: The data that the request would give up. To confirm, repeat it with these names in `lose`.
        repeatAfterMillis: {type: integer, description: The write had no effect. Repeat it after this time.}
        tryAnotherMaster: {type: boolean, description: The request had no effect. Another master may accept it.}
        cause: {type: string, description: "With 401, why the caller is not the local owner."}
    Amounts:
      description: Resource amounts by name. Memory and disk are in MiB.
      type: object
      additionalProperties: {type: number}
    Values:
      description: Resources or attributes by name. Ranges and sets are strings.
      type: object
      additionalProperties: {type: [number, string]}
    Labels:
      type: object
      additionalProperties: {type: string}
