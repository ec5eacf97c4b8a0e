components:
  schemas:
    PluginList:
      type: object
      required: [plugins, agent_plugins]
      properties:
        plugins: {type: array, items: {$ref: '#/components/schemas/Plugin'}}
        agent_plugins:
          type: array
          items:
            allOf:
              - {$ref: '#/components/schemas/AgentPlugin'}
              - type: object
                required: [agent, hostname]
                properties:
                  agent: {type: string}
                  hostname: {type: string}
    Plugin:
      type: object
      required:
        [id, version, source, bundled, sha256, out_of_process, place, state, reason, paths, framework, errors, mailbox,
         stops]
      properties:
        id: {type: string}
        version: {type: string}
        source: {type: string}
        bundled: {type: boolean}
        sha256: {type: string}
        out_of_process: {type: boolean}
        place: {type: string, description: The process in which the plugin runs.}
        state: {type: string}
        reason: {type: string}
        paths: {type: array, items: {type: string}}
        framework: {type: string}
        errors: {type: integer, description: The number of callbacks that threw an exception.}
        mailbox: {type: integer, description: The number of queued events.}
        stops:
          type: array
          items:
            type: object
            required: [at, reason]
            properties:
              at: {type: string, format: date-time}
              reason: {type: string}
    AgentPlugin:
      type: object
      required: [id, version, sha256, provides, state, reason]
      properties:
        id: {type: string}
        version: {type: string}
        sha256: {type: string}
        provides: {type: string}
        state: {type: string}
        reason: {type: string}
    PluginSettings:
      description: Null deletes a stored setting.
      type: object
      additionalProperties: {type: [string, 'null']}
    InstallRequest:
      type: object
      required: [file, sha256]
      properties:
        file: {type: string}
        sha256: {type: string}
        settings: {$ref: '#/components/schemas/PluginSettings'}
    RestartRequest:
      type: object
      properties:
        out_of_process: {type: boolean}
        settings: {$ref: '#/components/schemas/PluginSettings'}
