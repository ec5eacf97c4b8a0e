components:
  schemas:
    State:
      type: object
      required: [sequence, agents, frameworks, offers]
      properties:
        clusterId: {type: string}
        term: {type: integer}
        sequence: {type: integer}
        agents: {type: array, items: {$ref: '#/components/schemas/Agent'}}
        frameworks: {type: array, items: {$ref: '#/components/schemas/Framework'}}
        offers: {type: array, items: {$ref: '#/components/schemas/Offer'}}
    Agent:
      description: An agent with its tasks. Most fields are absent until it has connected to this leader.
      allOf:
        - {$ref: '#/components/schemas/AgentIdentity'}
        - type: object
          required: [awaited]
          properties:
            awaited: {type: boolean, description: True until the agent reregisters with a new leader.}
            drain: {type: string, enum: [DRAINING, DRAINED]}
            ip: {type: string}
            port: {type: integer}
            version: {type: string}
            capabilities: {type: array, items: {type: string}}
            resources: {$ref: '#/components/schemas/Values'}
            used: {$ref: '#/components/schemas/Values'}
            usedByKind: {$ref: '#/components/schemas/MesosResources'}
            offered: {$ref: '#/components/schemas/Values'}
            offeredByKind: {$ref: '#/components/schemas/MesosResources'}
            attributes: {$ref: '#/components/schemas/Values'}
            domain: {type: string}
            tasks: {type: array, items: {$ref: '#/components/schemas/Task'}}
            executors: {type: array, items: {$ref: '#/components/schemas/Executor'}}
    Task:
      type: object
      required: [id, frameworkId, name, state, accepted, killing, resources, labels]
      properties:
        id: {type: string}
        frameworkId: {type: string}
        name: {type: string}
        state: {$ref: '#/components/schemas/TaskState'}
        executorId: {type: string}
        accepted: {type: boolean, description: Whether the agent has confirmed the launch.}
        killing: {type: boolean}
        revocable: {type: boolean}
        resources: {$ref: '#/components/schemas/Values'}
        resourcesByKind: {$ref: '#/components/schemas/MesosResources'}
        labels: {$ref: '#/components/schemas/Labels'}
        message: {type: string}
        at: {type: string, format: date-time, description: The time of the last status update.}
        healthy: {type: boolean}
        reason: {type: string}
    TaskState:
      type: string
      enum:
        [TASK_STAGING, TASK_STARTING, TASK_RUNNING, TASK_KILLING, TASK_FINISHED, TASK_FAILED, TASK_KILLED, TASK_ERROR,
         TASK_LOST, TASK_DROPPED, TASK_UNREACHABLE, TASK_GONE, TASK_GONE_BY_OPERATOR, TASK_UNKNOWN]
    Executor:
      type: object
      required: [id, frameworkId, name, role, resources]
      properties:
        id: {type: string}
        frameworkId: {type: string}
        name: {type: string}
        role: {type: string}
        resources: {$ref: '#/components/schemas/Values'}
        resourcesByKind: {$ref: '#/components/schemas/MesosResources'}
    Framework:
      type: object
      required: [id, name, user, webuiUrl, roles, connected, used, offered, share, tasks, offers, suppressed]
      properties:
        id: {type: string}
        name: {type: string}
        user: {type: string}
        webuiUrl: {type: string}
        plugin: {type: string}
        failoverDeadline: {type: string, format: date-time}
        roles: {type: array, items: {type: string}}
        connected: {type: boolean}
        used: {$ref: '#/components/schemas/Values'}
        usedByKind: {$ref: '#/components/schemas/MesosResources'}
        offered: {$ref: '#/components/schemas/Values'}
        offeredByKind: {$ref: '#/components/schemas/MesosResources'}
        revocableInUse: {$ref: '#/components/schemas/Values'}
        share: {type: number, description: The dominant share.}
        tasks: {type: integer}
        offers: {type: integer}
        sharedOffers: {type: integer, description: Optimistic offers that other frameworks hold.}
        oldestOffer: {type: string, format: date-time}
        suppressed: {type: array, items: {type: string}, description: The roles that want no offers.}
    Offer:
      type: object
      required: [id, frameworkId, agentId, role, madeAt, resources]
      properties:
        id: {type: string}
        frameworkId: {type: string}
        agentId: {type: string}
        role: {type: string}
        madeAt: {type: string, format: date-time}
        resources: {$ref: '#/components/schemas/Values'}
        resourcesByKind: {$ref: '#/components/schemas/MesosResources'}
        sharedWith: {type: array, items: {type: string}}
    TurnEvent:
      description: The changes that the master committed together. A reset has none.
      type: object
      required: [term, sequence]
      properties:
        term: {type: integer}
        sequence: {type: integer}
        changes:
          type: array
          items:
            type: object
            required: ['@']
            properties:
              '@': {type: string, description: The type of the change.}
            additionalProperties: true
        notices:
          type: array
          description: The sentences, with `describe`. They have the fields of a ChangeRow, and `estimated` if the time is a guess.
          items: {type: object, additionalProperties: true}
