paths:
  /openapi.json:
    get:
      operationId: getOpenApi
      summary: Get this document
      security: []
      responses:
        '200':
          description: An OpenAPI 3.1 document.
          content:
            application/json:
              schema:
                type: object
                required: [openapi, info, paths]
                properties:
                  openapi: {type: string}
                  info: {type: object, additionalProperties: true}
                  paths: {type: object, additionalProperties: true}
                additionalProperties: true
  /ready:
    get:
      operationId: getReadiness
      summary: Check whether this master is ready
      security: []
      responses:
        '200':
          description: The master is ready.
          content: {application/json: {schema: {$ref: '#/components/schemas/Readiness'}}}
        '503':
          description: The master is not ready.
          content: {application/json: {schema: {$ref: '#/components/schemas/Readiness'}}}
  /version:
    get:
      operationId: getVersion
      summary: Get this master's version
      security: []
      responses:
        '200':
          description: The version.
          content: {application/json: {schema: {$ref: '#/components/schemas/Version'}}}
  /cluster/authority:
    get:
      operationId: getAuthority
      summary: Get the CA certificate
      description: Exists only in a cluster with a cluster secret.
      security: []
      responses:
        '200': {description: The certificate., content: {application/x-pem-file: {schema: {type: string}}}}
  /masters:
    get:
      operationId: listMasters
      summary: List the masters
      responses:
        '200':
          description: The masters, as the leader sees them.
          content: {application/json: {schema: {$ref: '#/components/schemas/MasterList'}}}
  /masters/{address}:
    parameters:
      - {name: address, in: path, required: true, schema: {type: string}}
    put:
      operationId: addMaster
      summary: Add the master at HOST:PORT
      responses:
        '200':
          description: The new membership.
          content: {application/json: {schema: {$ref: '#/components/schemas/MasterList'}}}
    delete:
      operationId: removeMaster
      summary: Remove the master at HOST:PORT
      responses:
        '200':
          description: The new membership.
          content: {application/json: {schema: {$ref: '#/components/schemas/MasterList'}}}
  /grid:
    get:
      operationId: getGrid
      summary: Get the status of replication to standby masters
      responses:
        '200': {description: The status., content: {application/json: {schema: {$ref: '#/components/schemas/Grid'}}}}
  /allocator:
    get:
      operationId: getAllocator
      summary: Get the status of the allocator
      responses:
        '200':
          description: The status. Only a plugin has the optional fields.
          content: {application/json: {schema: {$ref: '#/components/schemas/Allocator'}}}
  /discovery:
    get:
      operationId: getDiscovery
      summary: List the addresses of masters, agents and other frameworks' tasks
      responses:
        '200':
          description: The addresses.
          content: {application/json: {schema: {$ref: '#/components/schemas/Discovery'}}}
components:
  schemas:
    Readiness:
      type: object
      required: [ready]
      properties:
        ready: {type: boolean}
        leader: {type: string}
        missing: {type: array, items: {type: string}}
        message: {type: string}
    Version:
      type: object
      required: [version, capabilities]
      properties:
        version: {type: string}
        capabilities: {type: array, items: {type: string}}
    MasterList:
      type: object
      required: [masters, term]
      properties:
        masters: {type: array, items: {$ref: '#/components/schemas/Master'}}
        term: {type: integer}
        clusterId: {type: string}
    Master:
      type: object
      required: [address, state, capabilities]
      properties:
        address: {type: string}
        state: {type: string, enum: [LEADS, STANDS_BY, SILENT]}
        silentMillis: {type: integer}
        lag: {type: integer, description: The number of committed log entries that this master lacks.}
        capabilities: {type: array, items: {type: string}}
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
