paths:
  /batch:
    get:
      operationId: listBatches
      summary: List the batch jobs and workflows
      parameters:
        - name: jobs
          in: query
          description: If false, the list is left empty, for a client that needs only the framework's ID.
          schema: {type: boolean}
      responses:
        '200': {description: The jobs., content: {application/json: {schema: {$ref: '#/components/schemas/BatchList'}}}}
    post:
      operationId: submitBatch
      summary: Submit a batch job or workflow
      parameters:
        - {name: dryRun, in: query, description: Only validates the definition., schema: {type: boolean}}
        - name: idempotent
          in: query
          description: Returns an existing job with this ID and an equal definition instead of 409.
          schema: {type: boolean}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/BatchDefinition'}}}
      responses:
        '200':
          description: The job exists already, or the definition is valid (dry run).
          content: {application/json: {schema: {$ref: '#/components/schemas/SubmittedBatch'}}}
        '201':
          description: The job was created.
          content: {application/json: {schema: {$ref: '#/components/schemas/SubmittedBatch'}}}
  /batch/_stored:
    get:
      operationId: listStoredBatches
      summary: List the stored definitions
      responses:
        '200':
          description: The definitions.
          content:
            application/json:
              schema:
                type: object
                required: [stored]
                properties:
                  stored: {type: array, items: {$ref: '#/components/schemas/StoredBatch'}}
  /batch/_stored/{storedId}:
    parameters:
      - {name: storedId, in: path, required: true, schema: {type: string}}
    get:
      operationId: getStoredBatch
      summary: Get a stored definition
      responses:
        '200':
          description: The definition.
          content: {application/json: {schema: {$ref: '#/components/schemas/WholeStoredBatch'}}}
    put:
      operationId: storeBatch
      summary: Store or replace a definition without running it
      parameters:
        - {name: dryRun, in: query, description: Only validates the definition., schema: {type: boolean}}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/StoredBatchDefinition'}}}
      responses:
        '200':
          description: The definition was replaced, or is valid (dry run).
          content: {application/json: {schema: {$ref: '#/components/schemas/WholeStoredBatch'}}}
        '201':
          description: The definition was stored.
          content: {application/json: {schema: {$ref: '#/components/schemas/WholeStoredBatch'}}}
    delete:
      operationId: removeStoredBatch
      summary: Remove a stored definition and keep its runs
      responses:
        '200':
          description: The definition was removed.
          content: {application/json: {schema: {type: object, required: [id], properties: {id: {type: string}}}}}
  /batch/_stored/{storedId}/runs:
    parameters:
      - {name: storedId, in: path, required: true, schema: {type: string}}
    post:
      operationId: dispatchBatch
      summary: Run a stored definition under a new ID
      parameters:
        - {name: dryRun, in: query, description: Only validates the request., schema: {type: boolean}}
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                id: {type: string, description: The run's ID. A repeated request returns the same run.}
                parameters: {$ref: '#/components/schemas/Labels'}
      responses:
        '200':
          description: The run exists already, or the request is valid (dry run).
          content: {application/json: {schema: {$ref: '#/components/schemas/SubmittedBatch'}}}
        '201':
          description: The run was created.
          content: {application/json: {schema: {$ref: '#/components/schemas/SubmittedBatch'}}}
  /batch/{batchId}:
    parameters:
      - {name: batchId, in: path, required: true, schema: {type: string}}
    get:
      operationId: getBatch
      summary: Get a job's progress and definition
      responses:
        '200': {description: The job., content: {application/json: {schema: {$ref: '#/components/schemas/WholeBatch'}}}}
    put:
      operationId: correctWorkflow
      summary: Change the steps of a workflow that have failed or not started
      parameters:
        - {name: dryRun, in: query, description: Only validates the change., schema: {type: boolean}}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/BatchDefinition'}}}
      responses:
        '200':
          description: The workflow was corrected, or the change is valid (dry run).
          content:
            application/json:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/SubmittedBatch'}
                  - type: object
                    required: [corrected]
                    properties:
                      corrected: {type: array, items: {type: string}, description: 'Changed, removed and added steps.'}
    delete:
      operationId: cancelBatch
      summary: Kill a job's tasks and delete the job
      responses:
        '200':
          description: The job is being removed.
          content:
            application/json:
              schema:
                type: object
                required: [id, state]
                properties:
                  id: {type: string}
                  state: {type: string, enum: [removing]}
  /batch/{batchId}/results:
    parameters:
      - {name: batchId, in: path, required: true, schema: {type: string}}
    get:
      operationId: listBatchResults
      summary: List the results of a job's tasks
      parameters:
        - {name: state, in: query, schema: {$ref: '#/components/schemas/ResultState'}}
        - {name: from, in: query, description: The `next` of the previous page., schema: {type: integer}}
        - {name: limit, in: query, description: Up to 10000. The default is 1000., schema: {type: integer}}
      responses:
        '200':
          description: One page of results.
          content: {application/json: {schema: {$ref: '#/components/schemas/ResultList'}}}
  /batch/{batchId}/status:
    parameters:
      - {name: batchId, in: path, required: true, schema: {type: string}}
    get:
      operationId: getBatchStatus
      summary: Get a job's progress and dependencies, without its definition
      responses:
        '200': {description: The job., content: {application/json: {schema: {$ref: '#/components/schemas/BatchStatus'}}}}
  /batch/{batchId}/tasks:
    parameters:
      - {name: batchId, in: path, required: true, schema: {type: string}}
    get:
      operationId: pageBatchTasks
      summary: Search and sort a job's tasks
      parameters:
        - $ref: '#/components/parameters/ListSearch'
        - $ref: '#/components/parameters/ListStatus'
        - $ref: '#/components/parameters/ListSort'
        - $ref: '#/components/parameters/ListOffset'
        - $ref: '#/components/parameters/ListLimit'
      responses:
        '200': {description: The page., content: {application/json: {schema: {$ref: '#/components/schemas/ResultPage'}}}}
  /batch/{batchId}/tasks/{taskId}:
    parameters:
      - {name: batchId, in: path, required: true, schema: {type: string}}
      - {name: taskId, in: path, required: true, schema: {type: string}}
    delete:
      operationId: killBatchTask
      summary: Kill one task, which counts as a failed attempt
      responses:
        '202':
          description: The task is being killed.
          content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}
  /batch/{batchId}/lease:
    parameters:
      - {name: batchId, in: path, required: true, schema: {type: string}}
    post:
      operationId: renewBatchLease
      summary: Renew the lease of a job that has one
      responses:
        '200':
          description: The lease starts again.
          content:
            application/json:
              schema:
                type: object
                required: [id, leaseSeconds]
                properties:
                  id: {type: string}
                  leaseSeconds: {type: integer}
  /batch/{batchId}/stop:
    parameters:
      - {name: batchId, in: path, required: true, schema: {type: string}}
    post:
      operationId: stopBatch
      summary: Kill a job's tasks, but keep the job and its outputs, for a day if it has a lease
      responses:
        '202':
          description: The tasks are being killed, unless the job has finished.
          content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}
  /batch/{batchId}/retry:
    parameters:
      - {name: batchId, in: path, required: true, schema: {type: string}}
    post:
      operationId: retryBatch
      summary: Run tasks again; by default, those that failed
      requestBody:
        content:
          application/json:
            schema:
              oneOf:
                - {type: object, required: [failed], properties: {failed: {type: boolean}}}
                - type: object
                  required: [indices]
                  properties:
                    indices: {type: string, description: A range such as 3-9.}
                - type: object
                  required: [from]
                  properties:
                    from: {type: string, description: A step of a workflow.}
      responses:
        '200':
          description: The number of queued tasks.
          content:
            application/json:
              schema:
                type: object
                required: [id, retried]
                properties:
                  id: {type: string}
                  retried: {type: integer}
components:
  schemas:
    BatchList:
      type: object
      required: [frameworkId, jobs]
      properties:
        frameworkId: {type: [string, 'null']}
        jobs: {type: array, items: {$ref: '#/components/schemas/Batch'}}
        unreadableRecords: {$ref: '#/components/schemas/Labels'}
    BatchProgress:
      type: object
      required: [id, state, tasks, waiting, live, succeeded, failed, outcomes, createdAt]
      properties:
        id: {type: string}
        state: {type: string, enum: [waiting, running, succeeded, failed, skipped, removing]}
        tasks: {type: integer}
        waiting: {type: integer}
        live: {type: integer}
        succeeded: {type: integer}
        failed: {type: integer}
        skipped: {type: integer}
        outcomes: {type: object, additionalProperties: {type: integer}, description: Failed tasks by cause.}
        createdAt: {type: string, format: date-time}
        startedAt: {type: string, format: date-time}
        endedAt: {type: string, format: date-time}
        tasksPerSecond: {type: number}
        secondsLeft: {type: number}
        revocable: {type: boolean, description: Present if the workload has revocable tasks.}
        evictions: {type: integer}
        preemptions: {type: integer, description: Present if a regular task was preempted.}
        workflow: {type: string, description: The workflow that this job is a step of.}
    StepLinks:
      description: A step's position in its workflow.
      type: object
      properties:
        name: {type: string}
        after: {type: array, items: {type: string}}
        afterFailure: {type: array, items: {type: string}}
        afterAlways: {type: array, items: {type: string}}
        inputs: {type: array, items: {type: string}}
        outputs: {type: array, items: {type: string}}
    Batch:
      description: A job, a workflow (which has `steps`), or one step.
      allOf:
        - {$ref: '#/components/schemas/BatchProgress'}
        - {$ref: '#/components/schemas/StepLinks'}
        - {type: object, properties: {steps: {type: array, items: {$ref: '#/components/schemas/BatchStep'}}}}
    BatchStep:
      allOf:
        - {$ref: '#/components/schemas/BatchProgress'}
        - {$ref: '#/components/schemas/StepLinks'}
        - {type: object, required: [name], properties: {name: {type: string}}}
    BatchStatus:
      type: object
      required: [job, why, upstream, downstream]
      properties:
        job: {$ref: '#/components/schemas/Batch'}
        frameworkId: {type: string}
        why: {type: array, items: {type: string}, description: Why tasks are waiting.}
        upstream: {type: array, items: {$ref: '#/components/schemas/Batch'}, description: The jobs in its `after`.}
        downstream: {type: array, items: {$ref: '#/components/schemas/Batch'}, description: Jobs that run after it.}
    SubmittedBatch:
      allOf:
        - {$ref: '#/components/schemas/Batch'}
        - type: object
          required: [definition]
          properties:
            definition: {$ref: '#/components/schemas/BatchDefinition'}
            created: {type: boolean, description: Present and false if an earlier request created the job.}
    WholeBatch:
      allOf:
        - {$ref: '#/components/schemas/SubmittedBatch'}
        - type: object
          required: [frameworkId, why, lastFailures]
          properties:
            frameworkId: {type: [string, 'null']}
            why: {type: array, items: {type: string}, description: Why tasks are waiting.}
            lastFailures:
              type: array
              items:
                type: object
                required: [index, taskId, agentId, at, sentence]
                properties:
                  index: {type: integer}
                  taskId: {type: string}
                  agentId: {type: string}
                  at: {type: string, format: date-time}
                  sentence: {type: string}
    BatchDefinition:
      allOf:
        - {$ref: '#/components/schemas/BatchWork'}
        - type: object
          required: [id]
          properties:
            id: {type: string}
            role: {type: string}
            after: {type: array, items: {type: string}}
            forgetAfterSeconds: {type: number}
            leaseSeconds: {type: integer, description: The job is cancelled unless its lease is renewed this often.}
            ports: {type: integer, description: The number of ports for each task. Needs one task or a gang.}
            reuse: {type: boolean, description: Each task runs many indexes one after another.}
            retryDisrupted: {type: boolean, description: A drained or preempted task runs again without using an attempt.}
            outputsFrom: {type: integer, description: The only index that saves the outputs.}
            partialOutputs: {type: boolean, description: The indexes other than `outputsFrom` also save the outputs that they have.}
            steps:
              type: array
              items: {allOf: [{$ref: '#/components/schemas/BatchWork'}, {$ref: '#/components/schemas/StepLinks'}]}
    BatchParameter:
      type: object
      required: [name]
      properties:
        name: {type: string}
        default: {type: string, description: Absent if the parameter is required.}
    StoredBatch:
      type: object
      required: [id, role, parameters]
      properties:
        id: {type: string}
        role: {type: string}
        parameters: {type: array, items: {$ref: '#/components/schemas/BatchParameter'}}
        usage: {type: string, description: 'The parameters as arguments, such as `DAY=VALUE [MODE=fast]`.'}
    WholeStoredBatch:
      allOf:
        - {$ref: '#/components/schemas/StoredBatch'}
        - type: object
          required: [definition]
          properties:
            definition: {$ref: '#/components/schemas/StoredBatchDefinition'}
            created: {type: boolean, description: 'In the response to PUT, whether the ID is new.'}
    StoredBatchDefinition:
      allOf:
        - {$ref: '#/components/schemas/BatchDefinition'}
        - type: object
          required: [parameters]
          properties:
            parameters: {type: array, items: {$ref: '#/components/schemas/BatchParameter'}}
    BatchWork:
      description: See docs/workloads/batch.md and docs/workloads/tasks.md.
      type: object
      properties:
        command: {type: string}
        args: {type: array, items: {type: string}, description: Arguments for the entry point of the image.}
        array: {type: [integer, string], description: A count or a range such as 10-100:5. One task by default.}
        tasks: {type: array, items: {type: string}}
        matrix: {type: object, additionalProperties: {type: array, items: {type: [string, number]}}}
        gang: {type: boolean}
        torchVariables: {type: boolean, description: A gang gets the variables of PyTorch.  The default is true.}
        revocable: {type: boolean}
        priority: {type: integer}
        concurrency: {type: integer}
        timeoutSeconds: {type: number}
        retry: {type: object, properties: {attempts: {type: integer}, exitCodes: {type: array, items: {type: integer}}}}
        unreachableTimeoutSeconds: {type: number}
        retryUnreachable: {type: boolean}
        remoteRegions: {type: boolean}
        interruptible: {type: boolean}
        cpus: {type: number}
        mem: {type: number}
        disk: {type: number}
        gpus: {type: number}
        resources: {$ref: '#/components/schemas/Amounts'}
        user: {type: string}
        executor: {type: string}
        image: {type: string, description: Stored as `container.docker.image`.}
        workdir: {type: string, description: 'The ID of a bundle. Stored in `fetch` as `bundle:ID`.'}
        python: {type: object, additionalProperties: true, description: 'A resolved Python environment, as in the format `moorage: 1`.'}
        outputs: {type: array, items: {type: string}}
        files: {type: object, additionalProperties: true}
        notify: {type: object, additionalProperties: true}
        env:
          type: object
          additionalProperties:
            oneOf: [{type: string}, {type: object, required: [secret], properties: {secret: {type: string}}}]
        secrets:
          type: object
          additionalProperties: {type: object, required: [source], properties: {source: {type: string}}}
        constraints: {type: array, items: {type: array, items: {type: string}}}
        uris: {type: array, items: {type: string}}
        fetch: {type: array, items: {type: object, additionalProperties: true}}
        networks: {type: array, items: {type: object, additionalProperties: true}}
        container: {type: object, additionalProperties: true}
    ResultList:
      type: object
      required: [id, results]
      properties:
        id: {type: string}
        results: {type: array, items: {$ref: '#/components/schemas/Result'}}
        next: {type: integer}
    ResultPage:
      allOf:
        - {$ref: '#/components/schemas/ListPage'}
        - type: object
          required: [items]
          properties:
            items: {type: array, items: {$ref: '#/components/schemas/Result'}}
    ResultState:
      type: string
      enum: [waiting, live, succeeded, failed, skipped]
    Result:
      type: object
      required: [index, state, tries]
      properties:
        index: {type: integer}
        state: {$ref: '#/components/schemas/ResultState'}
        step: {type: string}
        parameters:
          $ref: '#/components/schemas/Labels'
        exitCode: {type: integer}
        signal: {type: integer}
        outcome: {type: string, description: 'How it failed. With `missing_output`, there is no `exitCode`.'}
        sentence: {type: string}
        tries: {type: integer}
        launches: {type: integer, description: 'Present if it exceeds `tries`, which omits disrupted launches and starts again at a retry request.'}
        filePrefix: {type: string, description: 'With reuse, what precedes stdout, stderr and result in the paths of the files of this index.'}
        started: {type: boolean, description: 'For a live task, whether it is running.'}
        revocable: {type: boolean, description: Present in a revocable workload; false if the task prefers or holds regular resources after evictions.}
        evictions: {type: integer}
        preemptions: {type: integer, description: Present if the task was preempted.}
        taskId: {type: string}
        agentId: {type: string}
