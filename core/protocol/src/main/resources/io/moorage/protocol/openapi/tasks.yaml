components:
  schemas:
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
