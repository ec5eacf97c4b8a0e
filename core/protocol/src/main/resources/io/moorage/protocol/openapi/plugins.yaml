components:
  schemas:
    PluginSettings:
      description: Null deletes a stored setting.
      type: object
      additionalProperties: {type: [string, 'null']}
