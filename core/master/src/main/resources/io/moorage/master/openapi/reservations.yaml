paths:
  /agents/{agentId}/reserve:
    parameters:
      - {name: agentId, in: path, required: true, schema: {type: string}}
    post:
      operationId: reserve
      summary: Reserve resources for a role
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [resources]
              properties:
                resources: {$ref: '#/components/schemas/MesosResources'}
      responses:
        '200': {$ref: '#/components/responses/Committed'}
  /agents/{agentId}/unreserve:
    parameters:
      - {name: agentId, in: path, required: true, schema: {type: string}}
    post:
      operationId: unreserve
      summary: Release a reservation
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [resources]
              properties:
                resources: {$ref: '#/components/schemas/MesosResources'}
      responses:
        '200': {$ref: '#/components/responses/Committed'}
  /agents/{agentId}/volumes/create:
    parameters:
      - {name: agentId, in: path, required: true, schema: {type: string}}
    post:
      operationId: createVolumes
      summary: Create persistent volumes
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [volumes]
              properties:
                volumes: {$ref: '#/components/schemas/MesosResources'}
      responses:
        '200': {$ref: '#/components/responses/Committed'}
  /agents/{agentId}/volumes/destroy:
    parameters:
      - {name: agentId, in: path, required: true, schema: {type: string}}
    post:
      operationId: destroyVolumes
      summary: Delete persistent volumes and their data
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [volumes]
              properties:
                volumes: {$ref: '#/components/schemas/MesosResources'}
      responses:
        '200': {$ref: '#/components/responses/Committed'}
  /agents/{agentId}/volumes/grow:
    parameters:
      - {name: agentId, in: path, required: true, schema: {type: string}}
    post:
      operationId: growVolume
      summary: Grow a persistent volume
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [volume, addition]
              properties:
                volume: {$ref: '#/components/schemas/MesosResource'}
                addition: {type: number, description: In MiB.}
      responses:
        '200': {$ref: '#/components/responses/Committed'}
  /agents/{agentId}/volumes/shrink:
    parameters:
      - {name: agentId, in: path, required: true, schema: {type: string}}
    post:
      operationId: shrinkVolume
      summary: Shrink a persistent volume
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [volume, subtraction]
              properties:
                volume: {$ref: '#/components/schemas/MesosResource'}
                subtraction: {type: number, description: In MiB.}
      responses:
        '200': {$ref: '#/components/responses/Committed'}
components:
  schemas:
    MesosResources:
      description: Reserved or otherwise special resources, in Mesos' JSON format.
      type: array
      items: {$ref: '#/components/schemas/MesosResource'}
    MesosResource:
      type: object
      required: [name, type]
      properties:
        name: {type: string}
        type: {type: string, enum: [SCALAR, RANGES, SET]}
        scalar: {type: object, required: [value], properties: {value: {type: number}}}
        ranges:
          type: object
          required: [range]
          properties:
            range:
              type: array
              items: {type: object, required: [begin, end], properties: {begin: {type: integer}, end: {type: integer}}}
        set: {type: object, required: [item], properties: {item: {type: array, items: {type: string}}}}
        reservations:
          type: array
          items:
            type: object
            required: [type, role]
            properties:
              type: {type: string, enum: [STATIC, DYNAMIC]}
              role: {type: string}
              principal: {type: string}
              labels: {$ref: '#/components/schemas/MesosLabels'}
        disk: {$ref: '#/components/schemas/MesosDisk'}
        shared: {type: object, additionalProperties: true}
        revocable: {type: object, additionalProperties: true}
        count: {type: integer}
    MesosDisk:
      type: object
      properties:
        persistence: {type: object, required: [id], properties: {id: {type: string}, principal: {type: string}}}
        volume:
          type: object
          required: [container_path, mode]
          properties:
            container_path: {type: string}
            mode: {type: string, enum: [RW, RO]}
        source:
          type: object
          required: [type]
          properties:
            type: {type: string}
            mount: {type: object, required: [root], properties: {root: {type: string}}}
            path: {type: object, required: [root], properties: {root: {type: string}}}
            vendor: {type: string}
            id: {type: string}
            profile: {type: string}
            metadata: {$ref: '#/components/schemas/MesosLabels'}
    MesosLabels:
      type: object
      required: [labels]
      properties:
        labels:
          type: array
          items: {type: object, required: [key, value], properties: {key: {type: string}, value: {type: string}}}
