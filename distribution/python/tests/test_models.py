"""Compares the models with the OpenAPI document, which the master of the test cluster serves."""

import ast
import dataclasses
import re
import unittest

import moorage
from moorage._models import json_name

TYPES = {"str": "string", "int": "integer", "float": "number", "bool": "boolean", "list": "array"}
TYPES.update({"dict": "object", "Mapping": "object", "Literal": "string", "os.PathLike": "string"})


def resolve(schemas, schema):
    if "$ref" in schema:
        return resolve(schemas, schemas[schema["$ref"].rpartition("/")[2]])
    merged = {**schema, "properties": dict(schema.get("properties", {})), "required": set(schema.get("required", []))}
    for part in [resolve(schemas, part) for part in schema.get("allOf", [])]:
        merged["properties"].update(part["properties"])
        merged["required"] |= part["required"]
    return merged


def differences(schemas):
    fields = {name: hint.__forward_arg__ for name, hint in moorage.JobFields.__annotations__.items()}
    models = {"BatchDefinition": {"command": "str", **fields}}
    for schema, model in (("Batch", moorage.Status), ("Result", moorage.Result)):
        models[schema] = {json_name(field.name): field.type for field in dataclasses.fields(model)}
    found = []
    for name, hints in models.items():
        schema = resolve(schemas, schemas[name])
        if name == "BatchDefinition":
            found += [f"{field} is not in JobFields" for field in schema["properties"].keys() - hints.keys()]
        for field, hint in hints.items():
            documented = resolve(schemas, schema["properties"].get(field, {"type": "absent"}))
            types = {TYPES[one] for one in re.sub(r"\[.*\]", "", hint).split(" | ") if one != "None"}
            values = ast.literal_eval(hint.removeprefix("Literal")) if hint.startswith("Literal") else None
            expected = set(documented["type"]) if isinstance(documented["type"], list) else {documented["type"]}
            if types != expected or values != documented.get("enum"):
                found.append(f"{name}.{field} differs")
            if name != "BatchDefinition" and hint.endswith("None") == (field in schema["required"]):
                found.append(f"{name}.{field} differs in being required")
    return sorted(found)


class ModelsTest(unittest.TestCase):
    def setUp(self):
        self.schemas = moorage.Client()._transport.json("GET", "/moorage/v1/openapi.json")["components"]["schemas"]

    def test_models_match_the_document(self):
        self.assertEqual(differences(self.schemas), [])

    def test_changes_of_the_document_are_found(self):
        self.schemas["BatchWork"]["properties"].update(color={"type": "string"}, cpus={"type": "string"})
        self.schemas["ResultState"]["enum"].append("paused")
        self.schemas["Result"]["required"].remove("tries")
        del self.schemas["BatchProgress"]["properties"]["endedAt"]
        self.assertEqual(len(differences(self.schemas)), 5)
