paths:
  /workloads/{kind}:
    parameters:
      - {name: kind, in: path, required: true, schema: {type: string}}
    get:
      operationId: listWorkloads
      summary: List the workloads of a kind
      parameters:
        - {name: role, in: query, schema: {type: string}}
      responses:
        '200':
          description: The workloads.
          content: {application/json: {schema: {$ref: '#/components/schemas/WorkloadList'}}}
    post:
      operationId: submitWorkload
      summary: Create or update a workload
      parameters:
        - {name: dryRun, in: query, description: Only validates the definition., schema: {type: boolean}}
        - {name: force, in: query, description: Overrides a running deployment., schema: {type: boolean}}
        - {name: replace, in: query, schema: {type: boolean}}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/WorkloadDefinition'}}}
      responses:
        '200':
          description: The workload was updated or validated.
          content: {application/json: {schema: {$ref: '#/components/schemas/SubmittedWorkload'}}}
        '201':
          description: The workload was created.
          content: {application/json: {schema: {$ref: '#/components/schemas/SubmittedWorkload'}}}
        '400':
          description: The definition is invalid. `details` lists the invalid fields, if any.
          content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}
        '422':
          description: The definition is invalid, as for 400.
          content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}
  /workloads/{kind}/{workloadId}:
    parameters:
      - {name: kind, in: path, required: true, schema: {type: string}}
      - {name: workloadId, in: path, required: true, x-multi-segment: true, schema: {type: string}}
    get:
      operationId: getWorkload
      summary: Get a workload
      responses:
        '200':
          description: The workload.
          content: {application/json: {schema: {$ref: '#/components/schemas/WorkloadDetail'}}}
    patch:
      operationId: scaleWorkload
      summary: Scale a workload
      parameters:
        - {name: force, in: query, description: Overrides a running deployment., schema: {type: boolean}}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ScaleRequest'}}}}
      responses:
        '200':
          description: The new size.
          content: {application/json: {schema: {$ref: '#/components/schemas/ScaledWorkload'}}}
    post:
      operationId: scaleWorkloadByPost
      summary: Scale a workload, for clients that cannot send PATCH, or replace one of its tasks
      parameters:
        - {name: replace, in: query, description: 'The ID of an engine''s task to drain and replace. The body is then ignored.', schema: {type: string}}
        - {name: force, in: query, description: 'Overrides a running deployment, or skips the drain.', schema: {type: boolean}}
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ScaleRequest'}}}}
      responses:
        '200':
          description: The new size, or the name with the `task` that is replaced.
          content:
            application/json:
              schema: {anyOf: [{$ref: '#/components/schemas/ScaledWorkload'}, {$ref: '#/components/schemas/WorkloadName'}]}
    delete:
      operationId: removeWorkload
      summary: Remove a workload and kill its tasks
      parameters:
        - {name: purge, in: query, description: Also deletes its persistent volumes., schema: {type: boolean}}
      responses:
        '200':
          description: The workload is being removed.
          content: {application/json: {schema: {$ref: '#/components/schemas/WorkloadName'}}}
  /engines/templates/{name}:
    parameters:
      - {name: name, in: path, required: true, schema: {type: string}}
    get:
      operationId: getEngineTemplate
      summary: Get a bundled engine template
      responses:
        '200':
          description: The template; docs/extend/engine-templates.md describes its fields.
          content:
            application/json:
              schema:
                type: object
                required: [name, components]
                properties:
                  name: {type: string}
                  components: {type: object, additionalProperties: {type: object, additionalProperties: true}}
                  endpoints: {$ref: '#/components/schemas/Labels'}
                  hints: {$ref: '#/components/schemas/Labels'}
                additionalProperties: true
  /pools/machines:
    get:
      operationId: listPoolMachines
      summary: List the rented machines
      parameters:
        - {name: pool, in: query, schema: {type: string}}
      responses:
        '200':
          description: The machines of all node pools, or of one.
          content:
            application/json:
              schema:
                type: object
                required: [machines]
                properties:
                  machines: {type: array, items: {$ref: '#/components/schemas/PoolMachine'}}
                  bootSeconds:
                    type: object
                    additionalProperties: {type: number}
                    description: By pool, how long its recent machines took to join.
  /pools/costs:
    get:
      operationId: getPoolCosts
      summary: Get the cost of rented machines by pool and role
      parameters:
        - {name: from, in: query, schema: {type: string, format: date-time}}
        - {name: to, in: query, schema: {type: string, format: date-time}}
      responses:
        '200':
          description: The sums of the whole hours that overlap the period.
          content:
            application/json:
              schema:
                type: object
                required: [rows]
                properties:
                  rows: {type: array, items: {$ref: '#/components/schemas/PoolCost'}}
components:
  schemas:
    PoolMachine:
      type: object
      required: [id, pool, type, state, providerId, agentId, pricePerHour, since, keptBy]
      properties:
        id: {type: string}
        pool: {type: string}
        type: {type: [string, 'null']}
        state: {type: string, enum: [STARTING, BUSY, IDLE, DISCONNECTED, DEACTIVATED, DRAINING, TERMINATING]}
        providerId: {type: [string, 'null']}
        agentId: {type: [string, 'null']}
        pricePerHour: {type: number}
        since: {type: string, format: date-time, description: When the machine was requested.}
        keptBy: {type: array, items: {type: string}, description: Why the machine is not returned when it is idle.}
    PoolCost:
      type: object
      required: [pool, role, machineHours, cost]
      properties:
        pool: {type: string}
        role: {type: [string, 'null'], description: 'Null for boot, idle and unallocated time.'}
        machineHours: {type: number}
        cost: {type: number}
    WorkloadList:
      type: object
      required: [workloads]
      properties:
        workloads: {type: array, items: {$ref: '#/components/schemas/Workload'}}
    Workload:
      type: object
      required: [kind, id, role, state, message, ready, desired, components, endpoints]
      properties:
        kind: {type: string}
        id: {type: string}
        role: {type: string}
        state: {type: string, enum: [WAITING, STARTING, READY, RUNNING, STOPPING, SUCCEEDED, FAILED]}
        message: {type: string}
        ready: {type: integer}
        desired: {type: integer}
        scaling: {type: boolean, description: 'Present if the state is STARTING, but the workload works and only its size changes.'}
        notes: {type: array, items: {type: string}}
        components: {type: array, items: {$ref: '#/components/schemas/WorkloadComponent'}}
        revocable: {type: boolean, description: Present if the workload has revocable tasks.}
        evictions: {type: integer}
        protected: {type: boolean, description: Whether only tasks of the same user can connect to its ports. Engines report it.}
        endpoints:
          type: array
          items: {type: object, required: [name, address], properties: {name: {type: string}, address: {type: string}}}
    WorkloadComponent:
      type: object
      required: [name, ready, desired, scalable]
      properties:
        name: {type: string}
        ready: {type: integer}
        desired: {type: integer}
        scalable: {type: boolean}
    WorkloadDetail:
      allOf:
        - {$ref: '#/components/schemas/Workload'}
        - type: object
          required: [hints, tasks, waiting]
          properties:
            hints:
              type: array
              items:
                type: object
                required: [title, command]
                properties:
                  title: {type: string}
                  command: {type: string}
            tasks:
              type: array
              items:
                type: object
                required: [id, component, agentId, state]
                properties:
                  id: {type: string}
                  component: {type: string}
                  agentId: {type: string}
                  state: {$ref: '#/components/schemas/TaskState'}
                  revocable: {type: boolean, description: Present in a revocable workload; false if the task holds regular resources after evictions.}
                  evictions: {type: integer}
            waiting: {type: array, items: {$ref: '#/components/schemas/WaitingWork'}}
            definition: {$ref: '#/components/schemas/WorkloadDefinition'}
    WorkloadDefinition:
      description: The other fields depend on the kind.
      type: object
      properties:
        kind: {type: string}
        role: {type: string}
      additionalProperties: true
    WorkloadName:
      type: object
      required: [kind, id]
      properties:
        kind: {type: string}
        id: {type: string}
    SubmittedWorkload:
      allOf:
        - {$ref: '#/components/schemas/WorkloadName'}
        - type: object
          required: [created, dryRun]
          properties:
            created: {type: boolean}
            dryRun: {type: boolean}
            role: {type: string, description: 'In a dry run, the role that the workload would have. Upload its bundles there.'}
    ScaleRequest:
      type: object
      required: [count]
      properties:
        component: {type: string, description: Required if several components are scalable.}
        count: {type: integer}
    ScaledWorkload:
      allOf: [{$ref: '#/components/schemas/WorkloadName'}, {$ref: '#/components/schemas/ScaleRequest'}]
