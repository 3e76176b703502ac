name: hostile
description: "*/ \"\"\" \\u000a \\N{x} @internal\n# mypy: ignore-errors\n\u202E end\""
types:
  List: {type: object, properties: {class: {type: string, description: "*/ \\u002a/ \"\"\""}, from: {type: [integer, 'null']}, a_b: {type: string}, aB: {type: boolean}, größe: {type: number}, 名前: {type: string}, '': {type: string}, __x: {type: string}, "q'\"\n\\": {type: string}, toString: {type: string}, list: {type: array, items: {$ref: '#/types/List'}}}, required: [class]}
  list: {enum: [id, -id, '', '1', default, "a\nb", null]}
  Json: {anyOf: [{type: string}, {type: array, items: {$ref: '#/types/Json'}}, {type: object, additionalProperties: {$ref: '#/types/Json'}}]}
  Pay: {oneOf: [{properties: {kind: {const: card}, n: {type: integer}}, required: [kind]}, {properties: {kind: {const: cash}}, required: [kind], additionalProperties: {type: string}}]}
  Node: {type: object, properties: {child: {allOf: [{$ref: '#/types/Node'}, {properties: {x: {type: string, contentEncoding: base64}}}]}}}
  Row: {type: array, prefixItems: [{enum: [a, b]}, {properties: {row: {$ref: '#/types/Row'}}}], items: {$ref: '#/types/Row'}}
procedures:
  hostile.delete: {arguments: {properties: {pay: {$ref: '#/types/Pay'}, o: {$ref: '#/types/list'}}}, result: {$ref: '#/types/List'}, errors: {hostile.error.class: {}}}
  hostile.list: {result: {type: array, items: {type: [string, 'null']}}}
topics:
  hostile.list.{class}: {payload: {$ref: '#/types/Json'}}
