paths:
  /maintenance/schedule:
    get:
      operationId: getMaintenanceSchedule
      summary: Get the maintenance schedule
      responses:
        '200':
          description: The schedule.
          content: {application/json: {schema: {$ref: '#/components/schemas/MaintenanceSchedule'}}}
    put:
      operationId: setMaintenanceSchedule
      summary: Replace the maintenance schedule
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/MaintenanceSchedule'}}}
      responses:
        '200': {$ref: '#/components/responses/Committed'}
  /maintenance/status:
    get:
      operationId: getMaintenanceStatus
      summary: List the scheduled machines and their agents
      parameters:
        - {$ref: '#/components/parameters/Partial'}
      responses:
        '200':
          description: The machines.
          content: {application/json: {schema: {$ref: '#/components/schemas/MaintenanceStatus'}}}
  /maintenance/down:
    post:
      operationId: startMaintenance
      summary: Take machines down for maintenance
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/MachineList'}}}}
      responses:
        '200': {$ref: '#/components/responses/Committed'}
  /maintenance/up:
    post:
      operationId: finishMaintenance
      summary: Bring machines back up
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/MachineList'}}}}
      responses:
        '200': {$ref: '#/components/responses/Committed'}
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
