paths:
  /quota:
    get:
      operationId: listQuotas
      summary: List the quotas
      parameters:
        - {$ref: '#/components/parameters/Partial'}
      responses:
        '200':
          description: The quotas.
          content: {application/json: {schema: {$ref: '#/components/schemas/QuotaList'}}}
  /quota/{role}:
    parameters:
      - {name: role, in: path, required: true, schema: {type: string}}
    get:
      operationId: getQuota
      summary: Get a role's quota
      parameters:
        - {$ref: '#/components/parameters/Partial'}
      responses:
        '200': {description: The quota., content: {application/json: {schema: {$ref: '#/components/schemas/Quota'}}}}
    put:
      operationId: setQuota
      summary: Set a role's quota
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                guarantees: {$ref: '#/components/schemas/Amounts'}
                limits: {$ref: '#/components/schemas/Amounts'}
                force: {type: boolean, description: Allows guarantees above the capacity of the cluster.}
      responses:
        '200': {$ref: '#/components/responses/Committed'}
    delete:
      operationId: removeQuota
      summary: Remove a role's quota
      responses:
        '200': {$ref: '#/components/responses/Committed'}
  /weights:
    get:
      operationId: listWeights
      summary: List the weights other than 1
      responses:
        '200':
          description: The weights.
          content: {application/json: {schema: {$ref: '#/components/schemas/WeightList'}}}
  /weights/{role}:
    parameters:
      - {name: role, in: path, required: true, schema: {type: string}}
    put:
      operationId: setWeight
      summary: Set a role's weight
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, required: [weight], properties: {weight: {type: number}}}}}
      responses:
        '200': {$ref: '#/components/responses/Committed'}
    delete:
      operationId: removeWeight
      summary: Reset a role's weight to 1
      responses:
        '200': {$ref: '#/components/responses/Committed'}
  /priorities:
    get:
      operationId: listPriorities
      summary: List the priorities
      responses:
        '200':
          description: The priorities.
          content: {application/json: {schema: {$ref: '#/components/schemas/PriorityList'}}}
  /priorities/{role}:
    parameters:
      - {name: role, in: path, required: true, schema: {type: string}}
    put:
      operationId: setPriority
      summary: Set a role's priority
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [priority]
              properties:
                priority: {type: integer}
                preemptible: {type: boolean}
      responses:
        '200': {$ref: '#/components/responses/Committed'}
    delete:
      operationId: removePriority
      summary: Remove a role's priority
      responses:
        '200': {$ref: '#/components/responses/Committed'}
components:
  schemas:
    QuotaUse:
      type: object
      required: [role, guarantees, limits, consumed]
      properties:
        role: {type: string}
        guarantees: {$ref: '#/components/schemas/Amounts'}
        limits: {$ref: '#/components/schemas/Amounts'}
        consumed: {$ref: '#/components/schemas/Amounts'}
    Quota:
      description: '`offered` is part of `consumed`.'
      allOf:
        - {$ref: '#/components/schemas/QuotaUse'}
        - {type: object, required: [offered], properties: {offered: {$ref: '#/components/schemas/Amounts'}}}
    QuotaList:
      type: object
      required: [quotas]
      properties:
        quotas: {type: array, items: {$ref: '#/components/schemas/Quota'}}
    WeightList:
      type: object
      required: [weights]
      properties:
        weights:
          type: array
          items: {type: object, required: [role, weight], properties: {role: {type: string}, weight: {type: number}}}
    PriorityList:
      type: object
      required: [priorities]
      properties:
        priorities:
          type: array
          items:
            type: object
            required: [role, priority, preemptible]
            properties:
              role: {type: string}
              priority: {type: integer}
              preemptible: {type: boolean}
