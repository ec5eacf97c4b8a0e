components:
  schemas:
    UsageAmounts:
      type: object
      required: [cpus, mem, disk, gpus]
      properties:
        cpus: {type: number}
        mem: {type: number}
        disk: {type: number}
        gpus: {type: number}
    UsagePrices:
      description: Per CPU-hour, GiB-hour and GPU-hour.
      allOf:
        - $ref: '#/components/schemas/UsageAmounts'
        - type: object
          required: [currency]
          properties:
            currency: {type: string}
    UsageName:
      description: Fields that the grouping does not have are empty.
      type: object
      required: [role, kind, workload]
      properties:
        role: {type: string}
        kind: {type: string}
        workload: {type: string}
    UsagePeriod:
      description: The first and last recorded time of the requested period.
      type: object
      required: [from, to, recordedSeconds, unrecordedSeconds]
      properties:
        from: {type: string, format: date-time}
        to: {type: string, format: date-time}
        recordedSeconds: {type: number}
        unrecordedSeconds: {type: number}
        prices: {$ref: '#/components/schemas/UsagePrices'}
    CurrentUsageRow:
      description: Memory and disk are in MiB. `used` is absent if no task is measured.
      allOf:
        - $ref: '#/components/schemas/UsageName'
        - type: object
          required: [agentId, hostname, frameworkId, taskId, tasks, measuredTasks, allocated]
          properties:
            agentId: {type: string}
            hostname: {type: string}
            frameworkId: {type: string}
            taskId: {type: string}
            tasks: {type: integer}
            measuredTasks: {type: integer}
            allocated: {$ref: '#/components/schemas/UsageAmounts'}
            used: {$ref: '#/components/schemas/MeasuredAmounts'}
            capacity: {$ref: '#/components/schemas/UsageAmounts'}
    CurrentUsagePage:
      allOf:
        - $ref: '#/components/schemas/ListPage'
        - type: object
          required: [at, items]
          properties:
            at: {type: string, format: date-time}
            items: {type: array, items: {$ref: '#/components/schemas/CurrentUsageRow'}}
    UsageRow:
      description: In CPU-hours, GiB-hours and GPU-hours. `used` covers the `measured` part of `allocated`.
      allOf:
        - $ref: '#/components/schemas/UsageName'
        - type: object
          required: [taskHours, coverage, allocated, measured]
          properties:
            taskHours: {type: number}
            coverage: {type: number, description: The measured fraction of the tasks' run time.}
            allocated: {$ref: '#/components/schemas/UsageAmounts'}
            measured: {$ref: '#/components/schemas/MeasuredAmounts'}
            used: {$ref: '#/components/schemas/MeasuredAmounts'}
            cost: {type: number}
            idleCost: {type: number}
    UsageReport:
      description: The totals ignore the search and the paging.
      allOf:
        - $ref: '#/components/schemas/ListPage'
        - $ref: '#/components/schemas/UsagePeriod'
        - type: object
          required: [totals, items]
          properties:
            totals: {$ref: '#/components/schemas/UsageRow'}
            items: {type: array, items: {$ref: '#/components/schemas/UsageRow'}}
    OversizedRow:
      description: Sizes are per task, with memory in MiB. `saved` is in CPU-hours and GiB-hours.
      allOf:
        - $ref: '#/components/schemas/UsageName'
        - type: object
          required: [part, measuredHours, requested, mean, peak, suggested, saved]
          properties:
            part: {type: string}
            measuredHours: {type: number}
            requested: {$ref: '#/components/schemas/MeasuredAmounts'}
            mean: {$ref: '#/components/schemas/MeasuredAmounts'}
            peak: {$ref: '#/components/schemas/MeasuredAmounts'}
            suggested: {$ref: '#/components/schemas/MeasuredAmounts'}
            saved: {$ref: '#/components/schemas/MeasuredAmounts'}
            savedCost: {type: number}
    OversizedReport:
      allOf:
        - $ref: '#/components/schemas/ListPage'
        - $ref: '#/components/schemas/UsagePeriod'
        - type: object
          required: [items]
          properties:
            items: {type: array, items: {$ref: '#/components/schemas/OversizedRow'}}
    UsageLines:
      description: One mean per step, or null if it is unknown. Memory and disk are in MiB.
      type: object
      required: [allocated]
      properties:
        allocated: {type: array, items: {type: [number, 'null']}}
        used: {type: array, items: {type: [number, 'null']}}
        capacity: {type: array, items: {type: [number, 'null']}}
    UsageSeries:
      description: The times are the starts of the steps, in epoch seconds.
      type: object
      required: [stepSeconds, times, coverage, cpus, mem, disk, gpus]
      properties:
        stepSeconds: {type: integer}
        times: {type: array, items: {type: integer}}
        coverage: {type: number, description: The measured fraction of the tasks' run time.}
        cpus: {$ref: '#/components/schemas/UsageLines'}
        mem: {$ref: '#/components/schemas/UsageLines'}
        disk: {$ref: '#/components/schemas/UsageLines'}
        gpus: {$ref: '#/components/schemas/UsageLines'}
