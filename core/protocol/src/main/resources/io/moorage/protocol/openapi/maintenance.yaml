components:
  schemas:
    Machine:
      type: object
      properties:
        hostname: {type: string}
        ip: {type: string}
    MachineList:
      type: object
      required: [machines]
      properties:
        machines: {type: array, items: {$ref: '#/components/schemas/Machine'}}
    Unavailability:
      type: object
      required: [start]
      properties:
        start: {type: string, format: date-time}
        durationSeconds: {type: number}
    MaintenanceSchedule:
      type: object
      required: [windows]
      properties:
        windows:
          type: array
          items: {allOf: [{$ref: '#/components/schemas/Unavailability'}, {$ref: '#/components/schemas/MachineList'}]}
    MaintenanceStatus:
      type: object
      required: [machines]
      properties:
        machines: {type: array, items: {$ref: '#/components/schemas/MachineStatus'}}
    MachineStatus:
      allOf:
        - {$ref: '#/components/schemas/Machine'}
        - type: object
          required: [mode, start, agents]
          properties:
            mode: {type: string}
            start: {type: string, format: date-time}
            durationSeconds: {type: number}
            agents: {type: array, items: {$ref: '#/components/schemas/MachineAgent'}}
    MachineAgent:
      type: object
      required: [id, hostname, connected, tasks, inverseOffers]
      properties:
        id: {type: string}
        hostname: {type: string}
        connected: {type: boolean}
        tasks: {type: integer}
        inverseOffers:
          type: array
          items:
            type: object
            required: [frameworkId, status, at, tasks]
            properties:
              frameworkId: {type: string}
              framework: {type: string}
              status: {type: string}
              at: {type: string, format: date-time}
              tasks: {type: integer}
