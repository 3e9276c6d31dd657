"""Makes each call of calls.json through the generated client, and prints those that fail."""
import json, re, sys
sys.path.append(sys.path[0] + "/client")
from openapi_client import ApiClient, Configuration, WalletApi, models

def members(text):
    return sorted(re.findall(r'"(\w+)":(?! ?null)', text))

def snake(name):
    return re.sub("(?<=.)([A-Z])", r"_\1", name).lower()

wallet = WalletApi(ApiClient(Configuration(host=sys.argv[1])))
for call in json.load(open(sys.argv[2])):
    method, arguments = getattr(wallet, snake(call["operation"]) + "_with_http_info"), call.get("parameters", {})
    arguments = {"var_from" if name == "from" else name: value for name, value in arguments.items()}
    try:
        for name in dir(models):
            if name.endswith("Request") and snake(name) in method.__annotations__:
                arguments[snake(name)] = getattr(models, name).from_dict(call["body"])
        answer = method(**arguments)
        read = json.dumps(wallet.api_client.sanitize_for_serialization(answer.data))
        assert members(answer.raw_data.decode()) == members(read), "has lost members: " + read
    except Exception as failure:
        print(call["operation"], failure)
