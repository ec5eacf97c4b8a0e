components:
  schemas:
    VolumePage:
      allOf:
        - {$ref: '#/components/schemas/ListPage'}
        - type: object
          required: [items, unavailable]
          properties:
            items: {type: array, items: {$ref: '#/components/schemas/VolumeRow'}}
            unavailable: {type: array, items: {type: string}, description: The plugins that did not list their volumes.}
    VolumeRow:
      type: object
      required: [id, agentId, hostname, role, path, sizeMib, status, workload, owner]
      properties:
        id: {type: string}
        agentId: {type: string}
        hostname: {type: string}
        role: {type: string}
        path: {type: string}
        sizeMib: {type: number, description: The reserved size.}
        status: {type: string, enum: [in-use, idle, kept, unowned, deleting]}
        workload: {type: string, description: The workload that has or had it; may be empty.}
        owner: {type: string, description: 'The workload, else the framework, else the principal that created it.'}
        plugin: {type: string}
        frameworkId: {type: string}
        taskId: {type: string}
        detachedAt: {type: string, format: date-time, description: The same for all volumes of one removal.}
        keptUntil: {type: string, format: date-time, description: The earliest time of its deletion.}
        adoptable: {type: boolean, description: Whether the workload gets it when it is created.}
        replaced: {type: boolean, description: Whether another volume was restored in its place.}
    MesosResources:
      description: Reserved or otherwise special resources, in Mesos' JSON format.
      type: array
      items: {$ref: '#/components/schemas/MesosResource'}
    MesosResource:
      type: object
      required: [name, type]
      properties:
        name: {type: string}
        type: {type: string, enum: [SCALAR, RANGES, SET]}
        scalar: {type: object, required: [value], properties: {value: {type: number}}}
        ranges:
          type: object
          required: [range]
          properties:
            range:
              type: array
              items: {type: object, required: [begin, end], properties: {begin: {type: integer}, end: {type: integer}}}
        set: {type: object, required: [item], properties: {item: {type: array, items: {type: string}}}}
        reservations:
          type: array
          items:
            type: object
            required: [type, role]
            properties:
              type: {type: string, enum: [STATIC, DYNAMIC]}
              role: {type: string}
              principal: {type: string}
              labels: {$ref: '#/components/schemas/MesosLabels'}
        disk: {$ref: '#/components/schemas/MesosDisk'}
        shared: {type: object, additionalProperties: true}
        revocable: {type: object, additionalProperties: true}
        count: {type: integer}
    MesosDisk:
      type: object
      properties:
        persistence: {type: object, required: [id], properties: {id: {type: string}, principal: {type: string}}}
        volume:
          type: object
          required: [container_path, mode]
          properties:
            container_path: {type: string}
            mode: {type: string, enum: [RW, RO]}
        source:
          type: object
          required: [type]
          properties:
            type: {type: string}
            mount: {type: object, required: [root], properties: {root: {type: string}}}
            path: {type: object, required: [root], properties: {root: {type: string}}}
            vendor: {type: string}
            id: {type: string}
            profile: {type: string}
            metadata: {$ref: '#/components/schemas/MesosLabels'}
    MesosLabels:
      type: object
      required: [labels]
      properties:
        labels:
          type: array
          items: {type: object, required: [key, value], properties: {key: {type: string}, value: {type: string}}}
