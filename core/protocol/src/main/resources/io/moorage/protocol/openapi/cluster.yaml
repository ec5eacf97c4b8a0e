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
    Discovery:
      type: object
      required: [leader, masters, complete, agents, tasks]
      properties:
        leader: {$ref: '#/components/schemas/HostAndPort'}
        masters: {type: array, items: {$ref: '#/components/schemas/HostAndPort'}}
        complete: {type: boolean, description: False while agents are reconnecting.}
        agents:
          type: array
          items:
            type: object
            required: [id, ip, port]
            properties:
              id: {type: string}
              ip: {type: string}
              port: {type: integer}
        tasks: {type: array, items: {$ref: '#/components/schemas/DiscoveredTask'}}
    HostAndPort:
      type: object
      required: [host, port]
      properties:
        host: {type: string}
        port: {type: integer}
    DiscoveredTask:
      type: object
      required: [id, name, framework, agentId, ip, hostPorts, ports]
      properties:
        id: {type: string}
        name: {type: string}
        framework: {type: string}
        agentId: {type: string}
        ip: {type: string}
        hostPorts: {type: array, items: {type: integer}}
        ports:
          type: array
          items:
            type: object
            required: [name, protocol, number]
            properties:
              name: {type: string}
              protocol: {type: string}
              number: {type: integer}
    OpenApi:
      type: object
      required: [openapi, info, paths]
      properties:
        openapi: {type: string}
        info: {type: object, additionalProperties: true}
        paths: {type: object, additionalProperties: true}
      additionalProperties: true
