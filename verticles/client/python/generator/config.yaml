# OpenAPI Generator fills these two templates. Its own client is not used.
generatorName: python
templateDir: generator
files:
  types.mustache: {templateType: SupportingFiles, folder: windlass, destinationFilename: types.py}
  calls.mustache: {templateType: SupportingFiles, folder: windlass, destinationFilename: _calls.py}
typeMappings: {date: str, DateTime: str, UUID: str, file: bytes, object: Any, AnyType: Any, number+score: Score}
languageSpecificPrimitives: [Any, Score]
additionalProperties: {mapNumberTo: float, hideGenerationTimestamp: true}
