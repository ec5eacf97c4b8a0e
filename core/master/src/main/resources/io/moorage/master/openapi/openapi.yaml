# The root of /moorage/v1/openapi.json. OpenApiDocument merges in TAG.yaml for each tag, gives its operations
# that tag and Error as the default response, and sets the version.
# The web UI's types are generated from the schemas.
openapi: 3.1.0
info:
  title: Moorage native API
  description: >-
    The API of the command line and the web UI. Later versions may add fields to any response.
    Operations tagged `internal` are for masters and agents; most authenticate with certificates.
servers:
  - url: /moorage/v1
security: [{token: []}, {password: []}, {}]
tags:
  - {name: cluster, description: Masters and their components}
  - {name: state, description: The whole state and its changes}
  - {name: agents, description: Agents and draining}
  - {name: monitoring, description: Prometheus targets and agent metrics}
  - {name: reservations, description: Reservations and persistent volumes}
  - {name: maintenance, description: Maintenance windows}
  - {name: roles, description: 'Quotas, weights and priorities'}
  - {name: tasks, description: 'Sandbox files, exec and measured usage'}
  - {name: explanations, description: Why work is waiting}
  - {name: plugins, description: Plugins of the master and agents}
  - {name: security, description: Access tokens and secrets}
  - {name: backup, description: Backup and restore}
  - {name: workloads, description: Workloads of every kind}
  - {name: batch, description: Batch jobs and workflows}
  - {name: lists, description: Paged lists for the web UI}
  - {name: usage, description: Usage history and cost}
  - {name: internal, description: Traffic between masters and agents}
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
