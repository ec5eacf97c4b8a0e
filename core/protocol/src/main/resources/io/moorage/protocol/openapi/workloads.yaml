paths:
  /workloads/{kind}:
    parameters:
      - {name: kind, in: path, required: true, schema: {type: string}}
    get:
      operationId: listWorkloads
      summary: List the workloads of a kind
      parameters:
        - {name: role, in: query, schema: {type: string}}
        - name: view
          in: query
          description: '`fields` describes the kind in the format `moorage: 1`. `sources` lists the workloads that `source` owns. `actions` lists the actions that the kind declares. `tasks`, `deployments`, `rebalance`, `costs` and `output` serve the commands of the CLI. `page` describes its list in the console, and `table` returns rows of a table on it.'
          schema: {type: string, enum: [fields, sources, actions, tasks, deployments, rebalance, costs, output, page, table]}
        - {name: command, in: query, description: 'The command whose JSON `view=output` returns, if the kind has its own.', schema: {type: string}}
        - {name: table, in: query, description: 'For `view=table`, its title. The table takes `q`, `status`, `sort`, `offset` and `limit` as the lists do.', schema: {type: string}}
        - {name: q, in: query, schema: {type: string}}
        - {name: status, in: query, schema: {type: string}}
        - {name: sort, in: query, schema: {type: string}}
        - {name: offset, in: query, schema: {type: integer}}
        - {name: limit, in: query, schema: {type: integer}}
        - {name: from, in: query, description: The start of the period of `view=costs`., schema: {type: string}}
        - {name: to, in: query, description: Its end., schema: {type: string}}
        - {name: plan, in: query, description: Adds the planned moves to `view=rebalance`., schema: {type: boolean}}
        - {name: source, in: query, description: The directory for `view=sources`., schema: {type: string}}
      responses:
        '200':
          description: The workloads, or the requested view.
          content:
            application/json:
              schema:
                anyOf:
                  - {$ref: '#/components/schemas/WorkloadList'}
                  - {$ref: '#/components/schemas/WorkloadFields'}
                  - {$ref: '#/components/schemas/WorkloadIds'}
                  - {$ref: '#/components/schemas/KindPage'}
                  - {$ref: '#/components/schemas/PageRows'}
                  - {$ref: '#/components/schemas/WorkloadActions'}
                  - {$ref: '#/components/schemas/WorkloadCommandView'}
    put:
      operationId: putWorkload
      summary: 'Create or replace a workload in the format `moorage: 1`, or convert a definition to it'
      description: >-
        An omitted field has its default, and an unchanged definition changes nothing. A job or workflow goes to the kind
        `batch`, or with a `schedule` to `cron`.
      parameters:
        - {name: dryRun, in: query, description: 'Only validates the definition, and returns `before` and `after`.', schema: {type: boolean}}
        - {name: force, in: query, description: Overrides a running deployment., schema: {type: boolean}}
        - {name: include, in: query, description: Adds the new version and further warnings., schema: {type: string, enum: [rollout]}}
        - {name: takeOver, in: query, description: Replaces a workload that has another `source`., schema: {type: boolean}}
        - {name: retry, in: query, description: 'Retries failed tasks, or starts a failed workload again, even if the definition is unchanged.', schema: {type: boolean}}
        - {name: replaces, in: query, description: 'Workloads, as KIND:ID, for whose routes and volumes this one waits instead of being rejected.', schema: {type: array, items: {type: string}}}
        - {name: image, in: query, description: 'The digests that tags stand for in this version, as NAME:TAG@sha256:DIGEST.', schema: {type: array, items: {type: string}}}
        - {name: revision, in: query, description: 'The revision that the workload must have, or `none` if it must not exist.', schema: {type: string}}
        - {name: convert, in: query, description: 'Changes nothing, and converts a definition in the older syntax.', schema: {type: boolean}}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/WorkloadDefinition'}}}
      responses:
        '200':
          description: The workload was updated, unchanged, validated or converted.
          content:
            application/json:
              schema: {anyOf: [{$ref: '#/components/schemas/AppliedWorkload'}, {$ref: '#/components/schemas/ConvertedWorkload'}]}
        '201':
          description: The workload was created.
          content: {application/json: {schema: {$ref: '#/components/schemas/AppliedWorkload'}}}
        '409':
          description: The workload has another `source`, or cannot be changed now.
          content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}
        '412':
          description: The workload does not have the given `revision`.
          content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}
        '422':
          description: The definition is invalid, or the kind lacks the format. `details` lists the invalid fields, if any.
          content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}
    post:
      operationId: submitWorkload
      summary: Create or update a workload
      parameters:
        - {name: dryRun, in: query, description: Only validates the definition., schema: {type: boolean}}
        - {name: include, in: query, description: Adds the new version and further warnings., schema: {type: string, enum: [rollout]}}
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
      parameters:
        - name: view
          in: query
          description: 'Returns its definition in the format `moorage: 1`, its actions with their latest runs, its versions, or two versions to compare. `page` returns its page in the console, and `table` rows of a table on it.'
          schema: {type: string, enum: [definition, actions, versions, diff, warnings, output, page, table]}
        - {name: command, in: query, description: 'The command whose JSON `view=output` returns, if the kind has its own.', schema: {type: string}}
        - {name: include, in: query, description: 'Adds the `rollout`, or the `details` that are expensive to report. It can be repeated.', schema: {type: string, enum: [rollout, details]}}
        - {name: table, in: query, description: 'For `view=table`, its title. The table takes `q`, `status`, `sort`, `offset` and `limit` as the lists do.', schema: {type: string}}
        - {name: q, in: query, schema: {type: string}}
        - {name: status, in: query, schema: {type: string}}
        - {name: sort, in: query, schema: {type: string}}
        - {name: offset, in: query, schema: {type: integer}}
        - {name: limit, in: query, schema: {type: integer}}
        - {name: allTasks, in: query, description: Also lists the running tasks that a long report leaves out., schema: {type: boolean}}
        - {name: definitions, in: query, description: 'With `false`, `view=versions` omits the definitions.', schema: {type: boolean}}
        - {name: from, in: query, description: 'For `view=diff`, a version or the number of versions after it. The default is 1.', schema: {type: string}}
        - {name: to, in: query, description: 'Like `from`. The default is 0, the current version.', schema: {type: string}}
      responses:
        '200':
          description: The workload, or the requested view.
          content:
            application/json:
              schema:
                anyOf:
                  - {$ref: '#/components/schemas/WorkloadDetail'}
                  - {$ref: '#/components/schemas/ConvertedWorkload'}
                  - {$ref: '#/components/schemas/WorkloadActions'}
                  - {$ref: '#/components/schemas/WorkloadCommandView'}
                  - {$ref: '#/components/schemas/WorkloadVersions'}
                  - {$ref: '#/components/schemas/WorkloadDiff'}
                  - {$ref: '#/components/schemas/PageRows'}
    put:
      operationId: putWorkloadArchive
      summary: Create or replace a workload from a tar archive, such as an application from its directory
      description: >-
        The master stores the archive as a bundle. The kind receives a definition with the bundle's ID in `archive`, and with
        every parameter but `dryRun` as a field. `FIELD.KEY=TEXT` sets an entry of a map, such as `variables.TAG=1.4`.
      parameters:
        - {name: dryRun, in: query, description: 'Only validates the fields, and not the files.', schema: {type: boolean}}
        - {name: role, in: query, description: 'By default the token''s only role, or else `*`.', schema: {type: string}}
        - {name: fields, in: query, description: 'Further fields, such as `path` and `prune`.', style: form, explode: true, schema: {type: object, additionalProperties: {type: string}}}
      requestBody:
        required: true
        content:
          application/x-tar: {schema: {type: string, format: binary}}
          application/gzip: {schema: {type: string, format: binary}}
      responses:
        '200':
          description: The workload was updated, unchanged or validated.
          content: {application/json: {schema: {$ref: '#/components/schemas/AppliedWorkload'}}}
        '201':
          description: The workload was created.
          content: {application/json: {schema: {$ref: '#/components/schemas/AppliedWorkload'}}}
        '400':
          description: The archive is damaged, or has a special file or a path or link that leads out of it.
          content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}
        '413':
          description: The files exceed the limit of a bundle or the quota.
          content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}
        '422':
          description: A field is invalid, or the kind takes no archive.
          content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}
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
      summary: Run an action on a workload, replace one of its tasks, or scale it without PATCH
      parameters:
        - name: action
          in: query
          description: '`restart`, `kill`, `pause`, `resume`, `rollback` or another name from `view=actions`. The body has its arguments.'
          schema: {type: string}
        - {name: confirm, in: query, description: Accepts the consequence of an action that has a `confirmation`., schema: {type: boolean}}
        - {name: replace, in: query, description: The ID of a task to stop and replace. The body is then ignored., schema: {type: string}}
        - {name: force, in: query, description: 'Overrides a running deployment or action, or skips the drain.', schema: {type: boolean}}
      requestBody:
        content:
          application/json:
            schema: {anyOf: [{$ref: '#/components/schemas/ScaleRequest'}, {type: object, additionalProperties: true}]}
      responses:
        '200':
          description: The action's run, which has ended, the new size, or the name with the `task` that is replaced.
          content:
            application/json:
              schema:
                anyOf:
                  - {$ref: '#/components/schemas/StartedAction'}
                  - {$ref: '#/components/schemas/ScaledWorkload'}
                  - {$ref: '#/components/schemas/WorkloadName'}
        '202':
          description: The action continues. Follow its run in `view=actions`.
          content: {application/json: {schema: {$ref: '#/components/schemas/StartedAction'}}}
        '409':
          description: It is not possible now.
          content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}
        '422':
          description: The kind has no such action, or the body is invalid.
          content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}
        '428':
          description: The action needs `confirm`.
          content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}
    delete:
      operationId: removeWorkload
      summary: Remove a workload and kill its tasks
      parameters:
        - {name: purge, in: query, description: 'Also gives up its persistent volumes and stored state. Named volumes stay, including those declared without a name.', schema: {type: boolean}}
        - name: lose
          in: query
          description: The names of the data that a purge may give up, from `losses` in the response 409.
          schema: {type: array, items: {type: string}}
      responses:
        '200':
          description: The workload is being removed.
          content: {application/json: {schema: {$ref: '#/components/schemas/WorkloadName'}}}
        '409':
          description: It is not possible now, or `lose` lacks a name from the response's `losses`.
          content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}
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
                  failures:
                    type: array
                    description: The steps that have recently failed at each pool's provider.
                    items:
                      type: object
                      required: [pool, step, attempts, message]
                      properties:
                        pool: {type: string}
                        step: {type: string, enum: [check, list, delete, create, capacity, join]}
                        attempts: {type: integer, description: How often the step has failed in a row.}
                        message: {type: string}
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
        workload: {type: string, description: The same as `pool`.}
        pool: {type: string}
        provider: {type: [string, 'null'], description: Null for costs that only an earlier release recorded.}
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
        paused: {type: boolean, description: Present if a user has paused the workload.}
        asleep: {type: boolean, description: Present if a plugin's workload has no tasks until a request wakes it.}
        children: {type: array, items: {$ref: '#/components/schemas/WorkloadChild'}}
        owner: {type: string, description: 'The workload that owns this one, as KIND:ID.'}
        images: {type: object, additionalProperties: {type: string}, description: 'The digests that the current version runs, by tag.'}
        phase: {type: string, description: The kind's own word for the state.}
        summary: {type: string}
        columns: {type: object, additionalProperties: {type: string}, description: 'The cells of its row in `moor ps`, by title.'}
        status: {type: object, additionalProperties: true, description: The kind's own status.}
        notes: {type: array, items: {type: string}}
        components: {type: array, items: {$ref: '#/components/schemas/WorkloadComponent'}}
        revocable: {type: boolean, description: Present if the workload has revocable tasks.}
        evictions: {type: integer}
        protected: {type: boolean, description: Whether only tasks of the same user can connect to its ports. Engines report it.}
        endpoints:
          type: array
          items: {type: object, required: [name, address], properties: {name: {type: string}, address: {type: string}}}
        generatedDefinition: {type: boolean}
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
                  frameworkId: {type: string, description: Present for the task of a child.}
                  host: {type: string}
                  ports: {type: array, items: {type: integer}}
                  health: {type: string}
                  outdated: {type: boolean}
                  startedAt: {type: string, format: date-time}
                  revocable: {type: boolean, description: Present in a revocable workload; false if the task holds regular resources after evictions.}
                  evictions: {type: integer}
            waiting: {type: array, items: {$ref: '#/components/schemas/WaitingWork'}}
            definition: {$ref: '#/components/schemas/WorkloadDefinition'}
            definedAs: {type: string, description: 'The kind of its definition, if that is another one.'}
            ownsVolumes: {type: boolean}
            usesCertificates: {type: boolean}
            rollout: {type: object, additionalProperties: true, description: 'The stage of the current version, and the recent exits.'}
            details: {type: array, items: {type: object, properties: {label: {type: string}, text: {type: string}}}}
            tables: {type: array, items: {type: object, additionalProperties: true}}
            afterRun: {type: array, items: {type: string}}
            afterRemoval: {type: array, items: {type: string}}
            dns: {type: object, additionalProperties: true, description: The workloads that compete for its DNS name.}
            page: {$ref: '#/components/schemas/DeclaredPage'}
            moreTasks: {type: boolean, description: Present if `allTasks` would list further tasks.}
            lifetime: {type: string, enum: [finite, recurring]}
            endedAt: {type: string, format: date-time}
            latestRun: {$ref: '#/components/schemas/WorkloadName'}
            advice: {type: string}
            result:
              type: object
              properties: {summary: {type: string}, cause: {type: string}, remedy: {type: string}}
            logs: {type: array, items: {$ref: '#/components/schemas/WorkloadLog'}, description: Replaces the logs of the tasks.}
            failureLog: {$ref: '#/components/schemas/WorkloadLog'}
    WorkloadCommandView:
      type: object
      properties:
        tasks: {type: array, items: {type: object, additionalProperties: true}}
        deployments: {type: array, items: {type: object, additionalProperties: true}}
        active: {type: boolean, description: Whether a rebalancing is in progress.}
        moving: {type: array, items: {type: object, additionalProperties: true}}
        failures: {type: array, items: {type: object, additionalProperties: true}}
        plan: {type: object, additionalProperties: true}
        rows: {type: array, items: {$ref: '#/components/schemas/PoolCost'}}
        output: {type: object, additionalProperties: true}
        warnings: {type: array, items: {type: string}}
        dns: {type: object, additionalProperties: true}
    WorkloadLog:
      type: object
      required: [taskId, agentId, filePrefix]
      properties:
        taskId: {type: string}
        agentId: {type: string}
        filePrefix: {type: string, description: What precedes `stdout` and `stderr` in the sandbox.}
    KindPage:
      description: Experimental. The class `KindPage` describes the fields.
      type: object
      required: [kind, formats]
      properties:
        kind: {type: string}
        formats: {type: array, items: {type: string}, description: The values of `kind` in the definitions that it reads.}
        title: {type: string}
        description: {type: string}
        purpose: {type: string, enum: [COMPOSITE, SERVING, SCHEDULED, FINITE, OTHER, INFRASTRUCTURE]}
        address: {type: string}
        noun: {type: string}
        columns: {type: array, items: {type: object, required: [key, title], properties: {key: {type: string}, title: {type: string}}}}
        sort: {type: string}
        list: {$ref: '#/components/schemas/PageTable'}
        archives: {type: boolean}
        rowButton: {$ref: '#/components/schemas/PageButton'}
        tables: {type: array, items: {$ref: '#/components/schemas/PageTable'}}
        examples:
          type: array
          items: {type: object, required: [name, title, text], properties: {name: {type: string}, title: {type: string}, text: {type: string}}}
        editAdvice: {type: string}
        selectedBy: {type: string}
        killConsequence: {type: string}
        guide: {type: string}
        rebalancing: {type: boolean}
        machineCosts: {type: boolean}
    DeclaredPage:
      description: Experimental. Present with `view=page` if the kind declares a page; the report then lists no tasks. The class `Page` describes the fields.
      type: object
      required: [listed, summary, buttons, placedActions, notices, reasons, cards, tabs]
      properties:
        listed: {type: boolean, description: 'False for a stored definition, which has no status and no tasks.'}
        summary: {$ref: '#/components/schemas/PageContent'}
        parent: {type: object, required: [title, id], properties: {title: {type: string}, id: {type: string}}}
        status: {type: string}
        buttons: {$ref: '#/components/schemas/PageContent'}
        placedActions: {type: array, items: {type: string}}
        scaling: {type: string}
        removal: {type: object, required: [verb, consequence], properties: {verb: {type: string}, consequence: {type: string}}}
        purge: {type: string}
        notices: {type: array, items: {type: string}}
        reasons: {type: array, items: {type: string}}
        advice: {$ref: '#/components/schemas/PageContent'}
        waiting: {type: boolean}
        failure: {type: object, required: [cause], properties: {cause: {type: string}, frameworkId: {type: string}, task: {$ref: '#/components/schemas/WorkloadLog'}}}
        addresses: {type: object, required: [path, dnsName], properties: {path: {type: string}, dnsName: {type: string}}}
        definitionFacts: {type: array, items: {type: object, required: [name, value], properties: {name: {type: string}, value: {type: string}}}}
        cards: {type: array, items: {$ref: '#/components/schemas/PageSection'}}
        tabs: {type: array, items: {$ref: '#/components/schemas/PageSection'}}
    PageSection:
      type: object
      required: [title]
      properties:
        id: {type: string}
        title: {type: string}
        buttons: {$ref: '#/components/schemas/PageContent'}
        definitionFacts: {type: boolean}
        facts:
          type: array
          items: {type: object, required: [name, value], properties: {name: {type: string}, value: {$ref: '#/components/schemas/PageContent'}}}
        lines: {type: array, items: {$ref: '#/components/schemas/PageContent'}}
        nodes:
          type: array
          items:
            type: object
            required: [name, id, status, detail, parents]
            properties:
              name: {type: string}
              id: {type: string}
              status: {type: string}
              detail: {type: string}
              parents: {type: array, items: {type: object, required: [name, condition], properties: {name: {type: string}, condition: {type: string}}}}
        spans:
          type: array
          items:
            type: object
            required: [lane, status, start, target]
            properties:
              lane: {type: string}
              status: {type: string}
              start: {type: string, format: date-time}
              end: {type: string, format: date-time}
              target: {$ref: '#/components/schemas/PageContent'}
        taskSpans:
          type: object
          required: [workload, text, since]
          properties: {workload: {type: string}, text: {type: string}, since: {type: string, format: date-time}}
        table: {$ref: '#/components/schemas/PageTable'}
        output:
          type: object
          properties:
            first: {$ref: '#/components/schemas/WorkloadLog'}
            instances:
              type: object
              required: [tasks, total]
              properties: {tasks: {type: array, items: {$ref: '#/components/schemas/WorkloadLog'}}, total: {type: integer}}
    PageTable:
      type: object
      required: [title, empty, columns]
      properties:
        title: {type: string}
        empty: {type: string}
        sort: {type: string}
        columns: {type: array, items: {type: object, required: [title], properties: {title: {type: string}, sort: {type: string}}}}
    PageRows:
      allOf:
        - {$ref: '#/components/schemas/ListPage'}
        - type: object
          required: [items]
          properties:
            items:
              type: array
              items:
                type: object
                required: [key, cells]
                properties: {key: {type: string}, cells: {type: array, items: {$ref: '#/components/schemas/PageContent'}}}
    PageContent:
      type: array
      items:
        type: object
        required: [type, text]
        properties:
          type: {type: string, enum: [text, detail, status, time, date, duration, break, link, workload, agent, task, logs, outputs, kill, button, changes, edit, copy, progress]}
          text: {type: string}
          url: {type: string}
          kind: {type: string}
          id: {type: string}
          task: {$ref: '#/components/schemas/WorkloadLog'}
          button: {$ref: '#/components/schemas/PageButton'}
          done: {type: integer}
          total: {type: integer}
          segments: {type: array, items: {type: object, required: [status, count], properties: {status: {type: string}, count: {type: integer}}}}
    PageButton:
      type: object
      required: [text, action]
      properties:
        text: {type: string}
        action: {type: string}
        label: {type: string}
        id: {type: string}
        arguments: {type: object, additionalProperties: {type: string}}
        explanation: {type: string}
        submit: {type: string}
        inputs:
          type: array
          items:
            type: object
            required: [argument, label, type]
            properties:
              argument: {type: string}
              label: {type: string}
              type: {type: string, enum: [TEXT, DATE, PAIRS, CHOICE]}
              default: {type: string}
              options: {type: array, items: {type: object, required: [value, text], properties: {value: {type: string}, text: {type: string}}}}
    WorkloadChild:
      type: object
      required: [kind, id, state, message, ready, desired]
      properties:
        kind: {type: string}
        id: {type: string}
        state: {type: string, enum: [WAITING, STARTING, READY, RUNNING, STOPPING, SUCCEEDED, FAILED]}
        message: {type: string}
        ready: {type: integer}
        desired: {type: integer}
        children: {type: array, items: {type: object}, description: 'Its own children, in the same form.'}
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
            version: {type: string, description: With `include=rollout`.}
            dns: {type: object, additionalProperties: true, description: With `include=rollout`.}
    AppliedWorkload:
      allOf:
        - {$ref: '#/components/schemas/SubmittedWorkload'}
        - type: object
          required: [changed, warnings]
          properties:
            changed: {type: boolean}
            repeats: {type: boolean, description: Present if `retry` has found failed work.}
            submission: {type: integer, description: 'For an operator''s kind, the number of this request. An application''s release repeats it.'}
            children: {type: array, items: {type: object, additionalProperties: true}, description: The dry runs of the children that differ.}
            removed: {type: array, items: {type: string}, description: The parts that an application no longer defines.}
            warnings: {type: array, items: {type: string}}
            before: {$ref: '#/components/schemas/WorkloadDefinition'}
            after: {$ref: '#/components/schemas/WorkloadDefinition'}
            nextSlots: {type: array, items: {type: string, format: date-time}, description: 'In a dry run of a schedule, the times of its next runs.'}
            converted: {type: boolean, description: Whether `before` was converted from the older syntax.}
    ConvertedWorkload:
      description: '`definition` is the shortest form, and `complete` has every default.'
      type: object
      required: [definition, complete, converted, lost]
      properties:
        definition: {$ref: '#/components/schemas/WorkloadDefinition'}
        complete: {$ref: '#/components/schemas/WorkloadDefinition'}
        converted: {type: boolean, description: Whether the original is in the older syntax.}
        lost: {type: array, items: {type: string}, description: A message for each setting that the format cannot express.}
        revision: {type: string, description: Present for an existing workload.}
    WorkloadFields:
      type: object
      required: [fields, schema]
      properties:
        fields:
          description: The fields for each value of `kind`.
          type: object
          additionalProperties:
            type: array
            items: {$ref: '#/components/schemas/WorkloadField'}
        schema: {type: object, description: A JSON Schema of draft 7., additionalProperties: true}
    WorkloadField:
      type: object
      required: [path, type, default, description]
      properties:
        path: {type: string}
        type: {type: string}
        default: {type: string}
        description: {type: string}
    WorkloadActions:
      type: object
      required: [kind, versions, actions]
      properties:
        kind: {type: string}
        id: {type: string}
        versions: {type: boolean, description: Whether the kind keeps versions.}
        actions:
          type: array
          items:
            type: object
            required: [name, description, parameters, schema]
            properties:
              name: {type: string}
              description: {type: string}
              confirmation: {type: string, description: The consequence that the user must accept.}
              parameters: {type: array, items: {$ref: '#/components/schemas/WorkloadField'}}
              schema: {type: object, description: The JSON Schema of the arguments., additionalProperties: true}
              available: {type: boolean, description: Present for a workload.}
              reason: {type: string, description: Why it is not available.}
        runs: {type: array, description: The newest first., items: {$ref: '#/components/schemas/ActionRun'}}
    ActionRun:
      type: object
      required: [run, action, role, state, message, startedAt]
      properties:
        run: {type: integer}
        action: {type: string}
        role: {type: string}
        state: {type: string, enum: [RUNNING, SUCCEEDED, FAILED]}
        message: {type: string}
        startedAt: {type: string, format: date-time}
        finishedAt: {type: string, format: date-time}
        author: {type: string}
        output: {type: object, additionalProperties: true, description: Values for scripts. Only the response that starts the run has them.}
    StartedAction:
      allOf: [{$ref: '#/components/schemas/WorkloadName'}, {$ref: '#/components/schemas/ActionRun'}]
    WorkloadVersions:
      type: object
      required: [kind, id, versions]
      properties:
        kind: {type: string}
        id: {type: string}
        rollbackVersion: {type: string, description: The version to which a rollback returns by default.}
        rollbackRefusal: {type: string, description: Why there is no such version.}
        versions:
          type: array
          description: The current one first.
          items:
            type: object
            required: [version, changed, summary]
            properties:
              version: {type: string}
              at: {type: string, format: date-time}
              author: {type: string}
              outcome: {type: string, enum: [healthy, failed]}
              failure: {type: string}
              changed: {type: array, items: {type: string}, description: The fields that differ from the version before it.}
              summary: {type: string, description: The first of them in one line. Empty for the oldest version.}
              replacesUpload: {type: boolean, description: Whether `POST /differences` may name changed files.}
              definition: {$ref: '#/components/schemas/WorkloadDefinition'}
    FieldValue:
      description: Any JSON value.
    WorkloadDiff:
      type: object
      required: [from, to, changed, before, after]
      properties:
        from: {type: string}
        to: {type: string}
        changed: {type: array, items: {type: string}}
        before: {$ref: '#/components/schemas/WorkloadDefinition'}
        after: {$ref: '#/components/schemas/WorkloadDefinition'}
    WorkloadIds:
      type: object
      required: [ids]
      properties:
        ids: {type: array, items: {type: string}}
    ScaleRequest:
      type: object
      required: [count]
      properties:
        component: {type: string, description: Required if several components are scalable.}
        count: {type: integer}
    ScaledWorkload:
      allOf: [{$ref: '#/components/schemas/WorkloadName'}, {$ref: '#/components/schemas/ScaleRequest'}]
