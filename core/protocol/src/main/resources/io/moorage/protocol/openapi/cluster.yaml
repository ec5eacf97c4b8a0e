components:
  schemas:
    Grid:
      type: object
      required: [phase, reason, port, members, lagTurns, lagMillis, failures]
      properties:
        phase: {type: string, enum: ['OFF', WAITING, STARTING, RUNNING, FAILED]}
        reason: {type: string}
        port: {type: integer}
        members: {type: integer}
        lagTurns: {type: integer}
        lagMillis: {type: integer}
        failures: {type: integer}
        term: {type: integer}
        entries: {type: integer}
        bytes: {type: integer}
        appended: {type: integer}
        pages: {type: integer}
        pagesSequence: {type: integer}
        gaps: {type: integer}
    Allocator:
      type: object
      required: [name, state]
      properties:
        name: {type: string}
        state: {type: string}
        version: {type: string}
        reason: {type: string}
        plans: {type: integer}
        offers: {type: integer}
        cut: {type: integer}
        dropped: {type: object, additionalProperties: {type: integer}}
        failures: {type: integer}
    OpenApi:
      type: object
      required: [openapi, info, paths]
      properties:
        openapi: {type: string}
        info: {type: object, additionalProperties: true}
        paths: {type: object, additionalProperties: true}
      additionalProperties: true
