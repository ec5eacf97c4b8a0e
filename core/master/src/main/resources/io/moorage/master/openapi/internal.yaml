paths:
  /agent:
    get:
      operationId: connectAgent
      summary: Connect an agent
      security: []
      responses:
        '101': {description: A WebSocket.}
  /agent/leader:
    get:
      operationId: awaitLeader
      summary: Wait for the leader of a later term
      security: []
      parameters:
        - {name: after, in: query, required: true, schema: {type: integer}}
      responses:
        '200':
          description: The new leader.
          content:
            application/json:
              schema:
                type: object
                required: [clusterId, term, leader]
                properties:
                  clusterId: {type: string}
                  term: {type: integer}
                  leader: {type: string}
        '204': {description: No election took place within 20 seconds.}
  /scheduler-host:
    get:
      operationId: connectSchedulerHost
      summary: Connect a plugin that runs in its own process
      security: []
      responses:
        '101': {description: A WebSocket.}
  /cluster/join:
    post:
      operationId: joinCluster
      summary: Exchange a join token for an agent certificate
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [token, publicKey]
              properties:
                token: {type: string}
                publicKey: {type: string}
      responses:
        '200':
          description: The certificate.
          content: {application/json: {schema: {$ref: '#/components/schemas/AgentCertificate'}}}
  /cluster/renewal:
    post:
      operationId: renewCertificate
      summary: Renew an agent certificate
      security: []
      requestBody:
        required: true
        content:
          application/json: {schema: {type: object, required: [publicKey], properties: {publicKey: {type: string}}}}
      responses:
        '200':
          description: The certificate.
          content: {application/json: {schema: {$ref: '#/components/schemas/AgentCertificate'}}}
  /access:
    get:
      operationId: getAccess
      summary: Get what the caller may see on agents
      responses:
        '200':
          description: The permissions.
          content: {application/json: {schema: {$ref: '#/components/schemas/Access'}}}
  /access/container:
    post:
      operationId: authorizeContainerCall
      summary: Authorize a call to an agent's container API
      requestBody:
        required: true
        content:
          application/json:
            schema:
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
      responses:
        '200':
          description: The call is allowed.
          content: {application/json: {schema: {type: object, additionalProperties: true}}}
  /peer/cluster:
    get:
      operationId: getPeer
      summary: Get a master's view of the membership
      security: []
      responses:
        '200':
          description: The membership.
          content:
            application/json:
              schema:
                type: object
                required: [clusterId, address, masters, capabilities]
                properties:
                  clusterId: {type: string}
                  address: {type: string}
                  masters: {type: array, items: {type: string}}
                  capabilities: {type: array, items: {type: string}}
  /peer/usage:
    get:
      operationId: getPeerUsage
      summary: List the files of the usage history, or download one
      security: []
      parameters:
        - {name: block, in: query, description: A file name., schema: {type: string}}
      responses:
        '200':
          description: One name per line, or the file.
          content: {text/plain: {}, application/zip: {}}
  /peer/position:
    get:
      operationId: getPeerPosition
      summary: Get the leader's position in its stream of changes
      security: []
      responses:
        '200':
          description: The position.
          content:
            application/json:
              schema:
                type: object
                required: [term, turn, taskTurn]
                properties:
                  term: {type: integer}
                  turn: {type: integer}
                  taskTurn: {type: integer}
  /peer/grid:
    get:
      operationId: connectGrid
      summary: Open a tunnel to the grid
      security: []
      parameters:
        - {name: from, in: query, required: true, schema: {type: string}}
      responses:
        '101': {description: A TCP tunnel.}
  /peer/keys:
    get:
      operationId: listPeerKeys
      summary: List a master's encryption keys for secrets
      security: []
      responses:
        '200': {description: The key IDs., content: {application/json: {schema: {type: array, items: {type: string}}}}}
    put:
      operationId: importPeerKey
      summary: Send an encryption key to a master
      security: []
      requestBody: {required: true, content: {text/plain: {schema: {type: string}}}}
      responses:
        '200':
          description: The key is stored.
          content: {application/json: {schema: {type: object, additionalProperties: true}}}
  /peer/plugins/{sha256}:
    parameters:
      - {name: sha256, in: path, required: true, schema: {type: string}}
    get:
      operationId: downloadPlugin
      summary: Download a plugin
      security: []
      responses:
        '200': {description: The zip., content: {application/zip: {}}}
        '404': {description: This master lacks the zip.}
  /peer/plugins/{sha256}/present:
    parameters:
      - {name: sha256, in: path, required: true, schema: {type: string}}
    get:
      operationId: probePlugin
      summary: Check whether a master has a plugin
      security: []
      responses:
        '200': {description: This master has the zip.}
        '404': {description: This master lacks the zip.}
components:
  schemas:
    AgentCertificate:
      description: Both are in PEM format.
      type: object
      required: [certificate, authority]
      properties:
        certificate: {type: string}
        authority: {type: string}
    Access:
      description: An absent list of framework IDs or roles allows all.
      type: object
      required: [rights]
      properties:
        principal: {type: string}
        rights: {type: array, items: {type: string}}
        frameworks: {type: array, items: {type: string}}
        sandboxes: {type: array, items: {type: string}}
        roles: {type: array, items: {type: string}, description: The roles whose reservations and volumes are visible.}
