components:
  parameters:
    ListSearch: {name: q, in: query, description: 'Words that must all occur, in any case.', schema: {type: string}}
    ListStatus: {name: status, in: query, description: 'Statuses, separated by commas.', schema: {type: string}}
    ListSort: {name: sort, in: query, description: 'A sort key; a leading minus reverses it.', schema: {type: string}}
    ListOffset: {name: offset, in: query, schema: {type: integer, minimum: 0, default: 0}}
    ListLimit: {name: limit, in: query, schema: {type: integer, minimum: 0, maximum: 500, default: 50}}
  schemas:
    StatusCounts: {type: object, additionalProperties: {type: integer}}
    ListPage:
      description: The position of a page. The counts ignore the status parameter.
      type: object
      required: [total, offset, limit, counts]
      properties:
        total: {type: integer}
        offset: {type: integer}
        limit: {type: integer}
        counts: {$ref: '#/components/schemas/StatusCounts'}
    WorkloadPage:
      allOf:
        - {$ref: '#/components/schemas/ListPage'}
        - type: object
          required: [items, unavailable]
          properties:
            items: {type: array, items: {$ref: '#/components/schemas/WorkloadRow'}}
            unavailable: {type: array, items: {type: string}}
    TaskPage:
      allOf:
        - {$ref: '#/components/schemas/ListPage'}
        - type: object
          required: [items, complete]
          properties:
            items: {type: array, items: {$ref: '#/components/schemas/TaskRow'}}
            complete: {type: boolean}
    AgentPage:
      allOf:
        - {$ref: '#/components/schemas/ListPage'}
        - type: object
          required: [items]
          properties:
            items: {type: array, items: {$ref: '#/components/schemas/AgentRow'}}
    AgentPluginPage:
      allOf:
        - {$ref: '#/components/schemas/ListPage'}
        - type: object
          required: [items]
          properties:
            items: {type: array, items: {$ref: '#/components/schemas/AgentPluginRow'}}
    FrameworkPage:
      allOf:
        - {$ref: '#/components/schemas/ListPage'}
        - type: object
          required: [items]
          properties:
            items: {type: array, items: {$ref: '#/components/schemas/FrameworkRow'}}
    RolePage:
      allOf:
        - {$ref: '#/components/schemas/ListPage'}
        - type: object
          required: [items]
          properties:
            items: {type: array, items: {$ref: '#/components/schemas/RoleRow'}}
    ProblemPage:
      allOf:
        - {$ref: '#/components/schemas/ListPage'}
        - type: object
          required: [items]
          properties:
            items: {type: array, items: {$ref: '#/components/schemas/Problem'}}
    ChangePage:
      allOf:
        - {$ref: '#/components/schemas/ListPage'}
        - type: object
          required: [items]
          properties:
            items: {type: array, items: {$ref: '#/components/schemas/ChangeRow'}}
    WorkloadRow:
      description: A workload of any kind. The resources are those of one task.
      type: object
      required: [kind, id, role, status, message, ready, desired, resources, details]
      properties:
        kind: {type: string}
        id: {type: string}
        role: {type: string}
        status: {type: string, enum: [crashing, stuck, failed, unschedulable, unhealthy, waiting, paused, deploying, starting, stopping, running, ready, scheduled, suspended, succeeded]}
        message: {type: string}
        ready: {type: integer}
        desired: {type: integer}
        resources: {$ref: '#/components/schemas/Amounts'}
        changedAt: {type: string, format: date-time}
        details: {$ref: '#/components/schemas/WorkloadColumns'}
    WorkloadColumns:
      description: The columns that depend on the kind. Plugins may add others.
      type: object
      properties:
        running: {type: integer}
        unhealthy: {type: integer}
        owner: {type: string, description: 'The workload that owns it, as KIND:ID.'}
        provider: {type: string, description: Of a node pool.}
        min: {type: integer}
        max: {type: integer}
        costPerHour: {type: string}
        failed: {type: integer}
        steps: {type: integer}
        revocable: {type: string, enum: ['true']}
        evictions: {type: integer}
        type: {type: string}
        image: {type: string}
        command: {type: string}
        notifies: {type: boolean, description: Whether it has a webhook of its own.}
        trigger: {type: string, description: '`schedule` for the batch job of a scheduled run.'}
        skipped: {type: string, description: Why runs of a cron job were skipped.}
        failure: {type: string, description: Why the latest change that failed did so.}
        failedAt: {type: string, format: date-time}
        skippedAt: {type: string, format: date-time}
        deployment: {type: string}
        phase: {type: string, description: 'A more precise status, such as `awaiting promotion`.'}
        schedule: {type: string}
        parents: {type: string}
        lastResult: {type: string, enum: [succeeded, failed]}
        nextRunAt: {type: string, format: date-time}
        lastRunAt: {type: string, format: date-time}
        submittedAt: {type: string, format: date-time}
        endedAt: {type: string, format: date-time}
    TaskRow:
      type: object
      required: [id, name, frameworkId, framework, agentId, hostname, role, state, status, resources]
      properties:
        id: {type: string}
        name: {type: string}
        frameworkId: {type: string}
        framework: {type: string}
        kind: {type: string}
        workload: {type: string}
        agentId: {type: string}
        hostname: {type: string}
        role: {type: string}
        state: {type: string}
        status: {type: string, enum: [failed, lost, unreachable, unhealthy, staging, killing, running, killed, finished]}
        revocable: {type: boolean}
        healthy: {type: boolean}
        resources: {$ref: '#/components/schemas/Amounts'}
        startedAt: {type: string, format: date-time}
        updatedAt: {type: string, format: date-time}
        message: {type: string}
    TaskDetail:
      allOf:
        - {$ref: '#/components/schemas/TaskRow'}
        - type: object
          required: [labels, events]
          properties:
            labels: {$ref: '#/components/schemas/Labels'}
            image: {type: string}
            command: {type: string}
            ports: {type: string}
            imageUser: {type: string, description: "Present for a team's confined container: its user in the image, or empty for the image's default."}
            executorId: {type: string}
            events: {type: array, items: {$ref: '#/components/schemas/TaskEvent'}}
    TaskEvent:
      type: object
      required: [at, state, message]
      properties:
        at: {type: string, format: date-time}
        state: {type: string}
        message: {type: string}
        reason: {type: string}
        healthy: {type: boolean}
        exit: {type: string}
    AgentRow:
      type: object
      required: [id, hostname, status, since, attributes, tasks, total, allocated]
      properties:
        id: {type: string}
        hostname: {type: string}
        status: {type: string, enum: [unreachable, disconnected, draining, drained, deactivated, maintenance, active, gone]}
        since: {type: string, format: date-time}
        ip: {type: string}
        port: {type: integer}
        version: {type: string}
        domain: {type: string}
        attributes: {$ref: '#/components/schemas/Labels'}
        tasks: {type: integer}
        total: {$ref: '#/components/schemas/Amounts'}
        allocated: {$ref: '#/components/schemas/Amounts'}
        reclaim: {$ref: '#/components/schemas/Reclaim'}
    AgentPluginRow:
      description: The agents that report the same plugin in the same state.
      type: object
      required: [id, version, sha256, provides, status, reason, agents, hostnames]
      properties:
        id: {type: string}
        version: {type: string}
        sha256: {type: string}
        provides: {type: string}
        status: {type: string, enum: [failed, unhealthy, unknown, running]}
        reason: {type: string}
        agents: {type: integer}
        hostnames: {type: array, items: {type: string}}
    AgentDetail:
      allOf:
        - {$ref: '#/components/schemas/AgentStatus'}
        - {$ref: '#/components/schemas/AgentRow'}
        - type: object
          required: [executors]
          properties:
            executors: {type: array, items: {$ref: '#/components/schemas/Executor'}}
            tasksWithVolumes:
              description: The IDs of the tasks that a drain cannot move, because they use a persistent volume.
              type: array
              items: {type: string}
    FrameworkRow:
      type: object
      required: [id, name, status, user, webuiUrl, roles, suppressed, tasks, allocated, offered, offers, share]
      properties:
        id: {type: string}
        name: {type: string}
        status: {type: string, enum: [disconnected, connected, completed]}
        user: {type: string}
        plugin: {type: string}
        webuiUrl: {type: string}
        roles: {type: array, items: {type: string}}
        suppressed: {type: array, items: {type: string}}
        tasks: {type: integer}
        allocated: {$ref: '#/components/schemas/Amounts'}
        offered: {$ref: '#/components/schemas/Amounts'}
        revocableInUse: {$ref: '#/components/schemas/Amounts'}
        offers: {type: integer}
        oldestOffer: {type: string, format: date-time}
        share: {type: number}
        failoverDeadline: {type: string, format: date-time}
    RoleRow:
      description: A role. Its amounts and counts include its sub-roles.
      type: object
      required: [role, status, weight, guarantees, limits, allocated, share, tasks, frameworks]
      properties:
        role: {type: string}
        status: {type: string, enum: [limited, active, idle]}
        weight: {type: number}
        priority: {type: integer}
        preemptible: {type: boolean}
        guarantees: {$ref: '#/components/schemas/Amounts'}
        limits: {$ref: '#/components/schemas/Amounts'}
        allocated: {$ref: '#/components/schemas/Amounts'}
        revocableInUse: {$ref: '#/components/schemas/Amounts'}
        share: {type: number}
        tasks: {type: integer}
        frameworks: {type: integer}
    Subject:
      description: The object that a problem or change concerns.
      type: object
      required: [type, id]
      properties:
        type: {type: string, enum: [cluster, master, agent, framework, plugin, role, secret, token, workload, task, volume]}
        id: {type: string}
        kind: {type: string}
        frameworkId: {type: string}
    Problem:
      type: object
      required: [status, type, title, message, subject]
      properties:
        status: {type: string, enum: [critical, warning]}
        type: {type: string, enum: [master, restore, storage, backup, plugin, agent, clock, disk, volume, data, ingress, crashing, stuck, unschedulable, unhealthy, failed, skipped, certificate, notification, framework]}
        title: {type: string}
        message: {type: string}
        since: {type: string, format: date-time}
        subject: {$ref: '#/components/schemas/Subject'}
    ChangeRow:
      type: object
      required: [at, status, message, subject]
      properties:
        at: {type: string, format: date-time}
        status: {type: string, enum: [warning, info]}
        message: {type: string}
        subject: {$ref: '#/components/schemas/Subject'}
    ClusterSummary:
      type: object
      required: [clusterId, term, now, total, allocated, offered, agents, frameworks, tasks, workloads, problems]
      properties:
        clusterId: {type: string}
        term: {type: integer}
        now: {type: string, format: date-time}
        total: {$ref: '#/components/schemas/Amounts'}
        allocated: {$ref: '#/components/schemas/Amounts'}
        offered: {$ref: '#/components/schemas/Amounts'}
        reclaimed: {$ref: '#/components/schemas/Amounts'}
        revocableInUse: {$ref: '#/components/schemas/Amounts'}
        agents: {$ref: '#/components/schemas/StatusCounts'}
        frameworks: {$ref: '#/components/schemas/StatusCounts'}
        tasks: {$ref: '#/components/schemas/StatusCounts'}
        workloads: {type: object, additionalProperties: {$ref: '#/components/schemas/StatusCounts'}}
        problems: {$ref: '#/components/schemas/StatusCounts'}
