# The root of /moorage/v1/openapi.json. OpenApiDocument merges in AREA.yaml for each of x-areas, tags the operations
# with their area, and gives them Error as the default response. The web UI's types are generated from the schemas.
openapi: 3.1.0
info:
  title: Moorage native API
  description: >-
    The API of the command line and the web UI. Later versions may add fields to any response.
    Operations tagged `internal` are for masters and agents; most authenticate with certificates.
servers:
  - url: /moorage/v1
security: [{token: []}, {password: []}, {}]
x-areas:
  - cluster
  - state
  - agents
  - monitoring
  - reservations
  - maintenance
  - roles
  - tasks
  - explanations
  - plugins
  - security
  - backup
  - workloads
  - batch
  - lists
  - usage
  - internal
paths: {}
components:
  securitySchemes:
    token: {type: http, scheme: bearer}
    password: {type: http, scheme: basic}
  parameters:
    Partial:
      name: partial
      in: query
      description: Responds even while the tasks of some agents are unknown after a failover.
      schema: {type: boolean}
  responses:
    Committed:
      description: The change is committed.
      headers:
        X-Moor-Sequence: {description: The position of the change in the event stream., schema: {type: string}}
      content: {application/json: {schema: {type: object, properties: {}}}}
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
