components:
  schemas:
    AgentIdentity:
      description: The fields that /agents and /state have in common.
      type: object
      required: [id, hostname, standing, since, connected]
      properties:
        id: {type: string}
        hostname: {type: string}
        standing: {type: string, enum: [ADMITTED, UNREACHABLE, DOWN, GONE]}
        since: {type: string, format: date-time}
        connected: {type: boolean}
        whyNotOffered: {type: string}
        deactivatedAt: {type: string, format: date-time}
        maintenance: {$ref: '#/components/schemas/Unavailability'}
        runtimes:
          type: array
          items:
            type: object
            required: [name, available, warning]
            properties:
              name: {type: string}
              available: {type: boolean}
              warning: {type: string}
        plugins: {type: array, items: {$ref: '#/components/schemas/AgentPlugin'}}
        resourcesByKind: {$ref: '#/components/schemas/MesosResources'}
        reclaim: {$ref: '#/components/schemas/Reclaim'}
        disk: {$ref: '#/components/schemas/DiskAccount'}
    DiskAccount:
      description: The space on an agent's disks. Absent until the agent has reported it.
      type: object
      required: [managed, fileSystems, usedBytes]
      properties:
        managed: {type: boolean, description: Whether the agent has --manage-disk.}
        taskLogMaxBytes: {type: integer, description: The agent's --task-log-max.}
        fileSystems:
          type: array
          items:
            type: object
            required: [name, status, totalBytes, freeBytes, totalInodes, freeInodes]
            properties:
              name: {type: string, description: 'data, or docker if Docker has a file system of its own.'}
              status: {type: string, enum: [ok, low, critical]}
              totalBytes: {type: integer}
              freeBytes: {type: integer}
              totalInodes: {type: integer, description: 0 if there is no limit.}
              freeInodes: {type: integer}
        usedBytes:
          description: By kind, which is images, layers, logs, caches, sandboxes or volumes. A kind that is not measured is absent.
          type: object
          additionalProperties: {type: integer}
    Reclaim:
      description: The state of reclaim on an agent that is registered with this leader.
      type: object
      required: [enabled, reclaimed, revocableInUse]
      properties:
        enabled: {type: boolean}
        reason: {type: string, description: Why reclaim is off.}
        reclaimed: {$ref: '#/components/schemas/Amounts'}
        revocableInUse: {$ref: '#/components/schemas/Amounts'}
    AgentList:
      type: object
      required: [agents]
      properties:
        agents: {type: array, items: {$ref: '#/components/schemas/AgentStatus'}}
        renting: {type: boolean, description: Whether a node pool can add machines.}
    AgentStatus:
      allOf:
        - {$ref: '#/components/schemas/AgentIdentity'}
        - type: object
          required: [tasks]
          properties:
            tasks: {type: integer}
            drain: {$ref: '#/components/schemas/Drain'}
            customResources:
              type: array
              items:
                type: object
                required: [name, total, used]
                properties:
                  name: {type: string}
                  total: {type: number}
                  used: {type: number}
    Drain:
      type: object
      required: [state, since, markGone]
      properties:
        state: {type: string, enum: [DRAINING, DRAINED]}
        since: {type: string, format: date-time}
        markGone: {type: boolean}
        maxGracePeriodSeconds: {type: number}
        movingUntil: {type: string, format: date-time}
        waitsFor: {type: string}
        namedVolumes: {type: integer, description: How many named volumes have yet to leave the agent.}
