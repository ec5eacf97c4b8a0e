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
