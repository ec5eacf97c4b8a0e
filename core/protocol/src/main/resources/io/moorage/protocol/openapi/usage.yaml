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
      description: >-
        Memory and disk are in MiB. `used` is absent if no task is measured, and includes `usedByRevocable`. `allocated`
        includes `revocableInUse` only in the row of a task.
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
            reclaimed: {$ref: '#/components/schemas/MeasuredAmounts'}
            revocableInUse: {$ref: '#/components/schemas/UsageAmounts'}
            usedByRevocable: {$ref: '#/components/schemas/MeasuredAmounts'}
            revocableTasks: {type: integer}
            evictions: {type: integer, description: In the last hour.}
    CurrentUsagePage:
      allOf:
        - $ref: '#/components/schemas/ListPage'
        - type: object
          required: [at, items]
          properties:
            at: {type: string, format: date-time}
            totals: {$ref: '#/components/schemas/CurrentUsageRow'}
            items: {type: array, items: {$ref: '#/components/schemas/CurrentUsageRow'}}
    EvictionRow:
      allOf:
        - $ref: '#/components/schemas/UsageName'
        - type: object
          required: [at, taskId, frameworkId, agentId, hostname, cause]
          properties:
            at: {type: string, format: date-time}
            taskId: {type: string}
            frameworkId: {type: string}
            agentId: {type: string}
            hostname: {type: string}
            cause: {type: string}
    EvictionPage:
      allOf:
        - $ref: '#/components/schemas/ListPage'
        - type: object
          required: [items]
          properties:
            items: {type: array, items: {$ref: '#/components/schemas/EvictionRow'}}
    ClusterSize:
      description: Memory and disk are in MiB. The cost is that of keeping this size for the recorded time.
      allOf:
        - $ref: '#/components/schemas/UsageAmounts'
        - type: object
          properties:
            cost: {type: number}
    RolePeak:
      description: The highest request of a role without its sub-roles, revocable work included.
      type: object
      required: [role, peak, cpusPeakAt, meanCpus]
      properties:
        role: {type: string}
        peak: {$ref: '#/components/schemas/ClusterSize'}
        cpusPeakAt: {type: string, format: date-time}
        meanCpus: {type: number}
    SavingsReport:
      description: >-
        Peaks are the highest means over `stepSeconds`. `separate` is the sum of the roles' peaks, `pooled` the peak of
        their sum, and `pool` the peak of that sum less the revocable work that reclaimed resources covered. `capacity`
        is the peak of the agents' resources, and is absent unless the report covers all roles.
      allOf:
        - $ref: '#/components/schemas/ListPage'
        - $ref: '#/components/schemas/UsagePeriod'
        - type: object
          required: [stepSeconds, separate, pooled, pool, savedByPooling, savedByReclaim, saved, items]
          properties:
            stepSeconds: {type: integer}
            separate: {$ref: '#/components/schemas/ClusterSize'}
            pooled: {$ref: '#/components/schemas/ClusterSize'}
            pool: {$ref: '#/components/schemas/ClusterSize'}
            savedByPooling: {$ref: '#/components/schemas/ClusterSize'}
            savedByReclaim: {$ref: '#/components/schemas/ClusterSize'}
            evictions: {type: integer, description: Those of the period that are still in the master's list.}
            lostCpuSeconds: {type: number, description: The requested CPUs of their tasks times their run time.}
            saved: {$ref: '#/components/schemas/ClusterSize'}
            capacity: {$ref: '#/components/schemas/ClusterSize'}
            items: {type: array, items: {$ref: '#/components/schemas/RolePeak'}}
    UsageRow:
      description: In CPU-hours, GiB-hours and GPU-hours. `revocable` and `measured` are parts of `allocated`, and `used` covers `measured`.
      allOf:
        - $ref: '#/components/schemas/UsageName'
        - type: object
          required: [taskHours, coverage, allocated, measured]
          properties:
            taskHours: {type: number}
            coverage: {type: number, description: The measured fraction of the tasks' run time.}
            allocated: {$ref: '#/components/schemas/UsageAmounts'}
            revocable: {$ref: '#/components/schemas/UsageAmounts'}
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
      description: One mean per step, or null if it is unknown. Memory and disk are in MiB. `allocated` excludes `revocable`.
      type: object
      required: [allocated]
      properties:
        allocated: {type: array, items: {type: [number, 'null']}}
        used: {type: array, items: {type: [number, 'null']}}
        revocable: {type: array, items: {type: [number, 'null']}}
        reclaimed: {type: array, items: {type: [number, 'null']}}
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
