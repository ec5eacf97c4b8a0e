components:
  schemas:
    RestoreStatus:
      type: object
      required: [held]
      properties:
        held: {type: boolean}
        restoredAt: {type: string, format: date-time}
        backupTakenAt: {type: string, format: date-time}
        editsAllowed: {type: boolean}
    RestoreReport:
      allOf:
        - {$ref: '#/components/schemas/RestoreStatus'}
        - type: object
          properties:
            code: {type: string}
            connectedAgents: {type: integer}
            missingAgents: {type: array, items: {$ref: '#/components/schemas/RestoredAgent'}}
            differences:
              type: array
              items:
                allOf:
                  - {$ref: '#/components/schemas/RestoredAgent'}
                  - {type: object, required: [description], properties: {description: {type: string}}}
            newerTasks: {type: array, items: {$ref: '#/components/schemas/RestoredTask'}}
            pendingKills: {type: array, items: {$ref: '#/components/schemas/RestoredTask'}}
            reattachedVolumes: {type: array, items: {$ref: '#/components/schemas/RestoredVolume'}}
            unownedVolumes: {type: array, items: {$ref: '#/components/schemas/RestoredVolume'}}
            destroyedVolumes: {type: array, items: {$ref: '#/components/schemas/RestoredVolume'}}
            repeatedWork:
              type: array
              items:
                type: object
                required: [kind, id, role, description]
                properties:
                  kind: {type: string}
                  id: {type: string}
                  role: {type: string}
                  description: {type: string}
            unavailable:
              description: The kinds and plugins that did not respond, whose work and volumes the report may lack.
              type: array
              items: {type: string}
            missingFrameworks:
              type: array
              items:
                type: object
                required: [frameworkId, name]
                properties:
                  frameworkId: {type: string}
                  name: {type: string}
    RestoredAgent:
      type: object
      required: [agentId, hostname]
      properties:
        agentId: {type: string}
        hostname: {type: string}
    RestoredVolume:
      allOf:
        - {$ref: '#/components/schemas/RestoredAgent'}
        - type: object
          required: [volumeId, role, workload, description]
          properties:
            volumeId: {type: string}
            role: {type: string}
            workload: {type: string}
            description: {type: string}
    RestoredTask:
      allOf:
        - {$ref: '#/components/schemas/RestoredAgent'}
        - type: object
          required: [frameworkId, taskId, name]
          properties:
            frameworkId: {type: string}
            taskId: {type: string}
            name: {type: string}
