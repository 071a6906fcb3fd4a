"""Sends the example of Echo with the client that OpenAPI Generator has made, and compares the answer.

Usage: echo.py DIRECTORY_OF_THE_CLIENT DOCUMENT URL
"""

import json
import sys

sys.path.insert(0, sys.argv[1])

import openapi_client as service  # noqa: E402

with open(sys.argv[2], encoding="utf-8") as file:
    body = json.load(file)["paths"]["/requests/Echo"]["post"]["requestBody"]
example = body["content"]["application/json"]["example"]
# An example knows nothing of what a converter accepts.
example["value"]["own"]["currency"] = "EUR"
example["value"]["maps"]["byConverted"] = {"EUR": "2.50"}

api = service.RequestsApi(service.ApiClient(service.Configuration(host=sys.argv[3])))
request = service.Echo.from_dict(example)
answer = api.echo_with_http_info(request)

assert json.loads(answer.raw_data) == example["value"], answer.raw_data
assert answer.data.to_dict() == request.value.to_dict(), answer.data
assert api.ping(service.Ping.PING) is None
print("the example has come back")
