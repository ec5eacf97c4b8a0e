paths:
  /tasks/{frameworkId}/{taskId}/files:
    parameters:
      - {name: frameworkId, in: path, required: true, schema: {type: string}}
      - {name: taskId, in: path, required: true, schema: {type: string}}
    get:
      operationId: listFiles
      summary: List a sandbox directory
      parameters:
        - {$ref: '#/components/parameters/SandboxPath'}
        - {$ref: '#/components/parameters/SandboxAgent'}
      responses:
        '200':
          description: The entries.
          content: {application/json: {schema: {$ref: '#/components/schemas/FileList'}}}
  /tasks/{frameworkId}/{taskId}/file:
    parameters:
      - {name: frameworkId, in: path, required: true, schema: {type: string}}
      - {name: taskId, in: path, required: true, schema: {type: string}}
    get:
      operationId: readFile
      summary: Read a sandbox file
      parameters:
        - {$ref: '#/components/parameters/SandboxPath'}
        - {$ref: '#/components/parameters/SandboxAgent'}
        - {name: offset, in: query, schema: {type: integer}}
        - {name: length, in: query, schema: {type: integer}}
        - name: follow
          in: query
          description: Streams until the task terminates.
          schema: {type: string, enum: ['true']}
      responses:
        '200':
          description: The bytes. With `follow`, a client that accepts server-sent events gets those.
          content: {application/octet-stream: {}, text/event-stream: {schema: {type: string}}}
          headers:
            x-moor-offset: {description: The offset of the first byte returned., schema: {type: integer}}
            x-moor-size: {description: The size of the file., schema: {type: integer}}
  /tasks/{frameworkId}/{taskId}/exec:
    parameters:
      - {name: frameworkId, in: path, required: true, schema: {type: string}}
      - {name: taskId, in: path, required: true, schema: {type: string}}
    post:
      operationId: openExec
      summary: Run a command in a task
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ExecRequest'}}}}
      responses:
        '201':
          description: The session is waiting for its WebSocket.
          content: {application/json: {schema: {$ref: '#/components/schemas/ExecTicket'}}}
  /exec:
    get:
      operationId: attachExec
      summary: Connect to an exec session
      security: []
      parameters:
        - {name: ticket, in: query, required: true, schema: {type: string}}
      responses:
        '101': {description: A WebSocket with the protocol of docs/workloads/exec.md.}
  /usage/tasks:
    get:
      operationId: listTaskUsage
      summary: List the measured resource usage of tasks
      responses:
        '200':
          description: The latest sample of each task.
          content: {application/json: {schema: {$ref: '#/components/schemas/TaskUsageList'}}}
components:
  schemas:
    FileList:
      type: object
      required: [files]
      properties:
        files: {type: array, items: {$ref: '#/components/schemas/FileEntry'}}
    FileEntry:
      type: object
      required: [path, directory, size, modifiedMillis]
      properties:
        path: {type: string}
        directory: {type: boolean}
        size: {type: integer}
        modifiedMillis: {type: integer}
    ExecRequest:
      type: object
      required: [command]
      properties:
        command: {type: array, items: {type: string}}
        env: {$ref: '#/components/schemas/Labels'}
        tty: {type: object, required: [rows, columns], properties: {rows: {type: integer}, columns: {type: integer}}}
    ExecTicket:
      type: object
      required: [path]
      properties:
        path: {type: string, description: Open a WebSocket to this path within 30 seconds.}
    TaskUsageList:
      type: object
      required: [tasks]
      properties:
        tasks:
          type: array
          items:
            type: object
            required: [id, frameworkId, name, role, agentId, at, intervalSeconds, allocated, used]
            properties:
              id: {type: string}
              frameworkId: {type: string}
              name: {type: string}
              role: {type: string}
              agentId: {type: string}
              at: {type: string, format: date-time}
              intervalSeconds: {type: number}
              allocated: {$ref: '#/components/schemas/Amounts'}
              used: {$ref: '#/components/schemas/Amounts'}
  parameters:
    SandboxPath:
      name: path
      in: query
      description: Relative to the sandbox.
      schema: {type: string}
    SandboxAgent:
      name: agent
      in: query
      description: The agent that ran the task; required once the task has terminated.
      schema: {type: string}
