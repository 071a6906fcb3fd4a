"""Validates an OpenAPI document, its examples, and calls that claim to follow it.

Usage: validate.py DOCUMENT CALLS
Each line of CALLS is an array of a request's name, the request, the status and the answer.
"""

import json
import sys

from jsonschema import Draft202012Validator
from openapi_spec_validator import OpenAPIV31SpecValidator

with open(sys.argv[1], encoding="utf-8") as file:
    document = json.load(file)
OpenAPIV31SpecValidator(document).validate()
components = document["components"]
for named in components["schemas"].values():
    Draft202012Validator.check_schema(named)


def errors(content, value):
    """Leaves out numbers that are not finite, which the schemas describe only in words."""
    schema = next(iter(content.values()))["schema"]
    found = Draft202012Validator({**schema, "components": components}).iter_errors(value)
    return [it for it in found if not is_about_infinity(it)]


def is_about_infinity(error):
    if error.validator == "anyOf":
        return all(is_about_infinity(it) for it in error.context if it.relative_schema_path[0] == 0)
    return (
        error.validator == "type"
        and error.schema.get("format") in ("float", "double")
        and error.instance in ("NaN", "Infinity", "-Infinity")
    )


for path in document["paths"].values():
    body = path["post"]["requestBody"]["content"]
    wrong = errors(body, body["application/json"]["example"])
    assert not wrong, wrong[0]

count = 0
with open(sys.argv[2], encoding="utf-8") as file:
    for line in file:
        name, request, status, answer = json.loads(line)
        operation = document["paths"]["/requests/" + name]["post"]
        wrong = errors(operation["requestBody"]["content"], request)
        if status == 200:
            wrong += errors(operation["responses"]["200"]["content"], answer)
        else:
            assert wrong, f"the schema allows {request}, which the port refuses"
            wrong = errors(components["responses"]["Refused"]["content"], answer)
        assert not wrong, wrong[0]
        count += 1
print(f"the document and {count} calls are valid")
